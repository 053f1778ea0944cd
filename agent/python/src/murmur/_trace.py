"""W3C trace context: what requests send, and what watches deliver."""

import os
import re
import sys
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from contextvars import ContextVar
from dataclasses import dataclass, field

_PARENT = re.compile(r"(?!ff|00.{53}.)[0-9a-f]{2}-(?!0{32})[0-9a-f]{32}-(?!0{16})[0-9a-f]{16}-[0-9a-f]{2}(-[!-~]*)?")
_STATE = re.compile(r"[\t -~]+")
_TRACE_ID = slice(3, 35)

_continued: ContextVar[str] = ContextVar("murmur_traceparent", default="")
background: ContextVar[bool] = ContextVar("murmur_background", default=False)
"""Set for heartbeats and watches, which would otherwise extend their creator's trace for as long as they run."""


@dataclass(frozen=True, slots=True)
class Traced:
    """Something that a watch delivered. `traceparent` is its W3C trace context, or `None` if it is not traced."""

    traceparent: str | None = field(default=None, kw_only=True, compare=False, repr=False)

    @contextmanager
    def trace(self) -> Iterator[None]:
        """Continues its trace: requests and OpenTelemetry spans within the block become its children."""
        with ExitStack() as stack:
            if self.traceparent and _current()[0][_TRACE_ID] != self.traceparent[_TRACE_ID]:
                stack.callback(_continued.reset, _continued.set(self.traceparent))
                if _uses_opentelemetry():
                    from opentelemetry import context
                    from opentelemetry.trace.propagation.tracecontext import TraceContextTextMapPropagator

                    parent = TraceContextTextMapPropagator().extract(
                        {"traceparent": self.traceparent}, context.get_current()
                    )
                    stack.callback(context.detach, context.attach(parent))
            yield


def headers() -> list[tuple[bytes, bytes]]:
    """Returns the headers of the current context; none if it is absent or malformed."""
    parent, state = ("", "") if background.get() else _current()
    if not _PARENT.fullmatch(parent):
        return []
    sent = [(b"traceparent", parent.encode())]
    return [*sent, (b"tracestate", state.encode())] if _STATE.fullmatch(state) else sent


def _uses_opentelemetry() -> bool:
    """A program that has not imported it has no span, and should not pay for the import."""
    return "opentelemetry.trace" in sys.modules


def _current() -> tuple[str, str]:
    if _uses_opentelemetry():
        from opentelemetry import trace

        span = trace.get_current_span().get_span_context()
        if span.is_valid:
            return f"00-{span.trace_id:032x}-{span.span_id:016x}-{span.trace_flags:02x}", span.trace_state.to_header()
    if continued := _continued.get():
        return continued, ""
    return os.environ.get("TRACEPARENT", "").strip(), os.environ.get("TRACESTATE", "").strip()

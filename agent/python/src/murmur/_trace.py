"""W3C trace context and baggage: what requests send, and what watches deliver."""

import os
import re
import sys
from collections.abc import Iterator
from contextlib import AbstractContextManager, ExitStack, contextmanager
from contextvars import ContextVar
from dataclasses import dataclass, field

_PARENT = re.compile(r"(?!ff|00.{53}.)[0-9a-f]{2}-(?!0{32})[0-9a-f]{32}-(?!0{16})[0-9a-f]{16}-[0-9a-f]{2}(-[!-~]*)?")
_MEMBER = re.compile(r"[\t -~]+")
_STATE_BYTES_MAX, _BAGGAGE_BYTES_MAX = 512, 2048
_TRACE_ID = slice(3, 35)

_continued: ContextVar[tuple[str, str] | None] = ContextVar("murmur_trace", default=None)
_baggage: ContextVar[str | None] = ContextVar("murmur_baggage", default=None)
background: ContextVar[bool] = ContextVar("murmur_background", default=False)
"""Set for heartbeats and watches, which would otherwise extend their creator's trace for as long as they run."""


@dataclass(frozen=True, slots=True)
class Traced:
    """Something that a watch delivered. `traceparent` is its W3C trace context, or `None` if it is not traced."""

    traceparent: str | None = field(default=None, kw_only=True, compare=False, repr=False)

    def trace(self) -> AbstractContextManager[None]:
        """Continues its trace: requests and OpenTelemetry spans within the block become its children."""
        return continuing(self.traceparent)


@contextmanager
def continuing(parent: str | None, state: str | None = None, baggage: str | None = None) -> Iterator[None]:
    """Makes a received context the current one. A current span of the same trace stays the parent."""
    with ExitStack() as stack:
        if parent and _PARENT.fullmatch(parent) and (_active() or [""])[0][_TRACE_ID] != parent[_TRACE_ID]:
            stack.callback(_continued.reset, _continued.set((parent, state or "")))
            if _uses_opentelemetry():
                from opentelemetry import context
                from opentelemetry.trace.propagation.tracecontext import TraceContextTextMapPropagator

                carrier = {"traceparent": parent, "tracestate": state or ""}
                traced = TraceContextTextMapPropagator().extract(carrier, context.get_current())
                stack.callback(context.detach, context.attach(traced))
        if baggage:
            if _uses_opentelemetry():
                from opentelemetry import context
                from opentelemetry.baggage.propagation import W3CBaggagePropagator

                stack.callback(context.detach, context.attach(W3CBaggagePropagator().extract({"baggage": baggage})))
                baggage = ""  # so that what the program removes there is not sent on
            stack.callback(_baggage.reset, _baggage.set(baggage))
        yield


def headers() -> dict[str, str]:
    """Returns the headers of the current context; none if it is absent or malformed."""
    if background.get():
        return {}
    active = _active()
    parent = active[0] if active else os.environ.get("TRACEPARENT", "").strip()
    if not (parent and _PARENT.fullmatch(parent)):
        return {}
    state = _fitting(active[1] if active else os.environ.get("TRACESTATE", ""), _STATE_BYTES_MAX)
    return {"traceparent": parent, "tracestate": state} if state else {"traceparent": parent}


def call_texts() -> list[bytes]:
    """Returns the current context as a call's frame has it. Only calls carry baggage."""
    carrier = headers()
    if _uses_opentelemetry():
        from opentelemetry.baggage.propagation import W3CBaggagePropagator

        W3CBaggagePropagator().inject(carrier)
    if (baggage := carrier.get("baggage") or _baggage.get()) is None:
        baggage = os.environ.get("BAGGAGE", "")
    if not (carrier or baggage):
        return []
    texts = carrier.get("traceparent", ""), carrier.get("tracestate", ""), _fitting(baggage, _BAGGAGE_BYTES_MAX)
    return [text.encode() for text in texts]


def _fitting(members: str, bytes_max: int) -> str:
    """Keeps the whole members that fit, because the agent refuses a request with long headers."""
    kept = ""
    for member in map(str.strip, members.split(",")):
        if _MEMBER.fullmatch(member) and len(kept) + len(member) <= bytes_max:
            kept += member + ","
    return kept[:-1]


def _uses_opentelemetry() -> bool:
    """A program that has not imported it has no span or baggage, and should not pay for the import."""
    return "opentelemetry.context" in sys.modules


def _active() -> tuple[str, str] | None:
    if _uses_opentelemetry():
        from opentelemetry import trace

        span = trace.get_current_span().get_span_context()
        if span.is_valid:
            return f"00-{span.trace_id:032x}-{span.span_id:016x}-{span.trace_flags:02x}", span.trace_state.to_header()
    return _continued.get()

"""The encodings of the HTTP API, without any I/O."""

import base64
import json
import math
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any, TypeAlias
from urllib.parse import quote

from . import errors

Document: TypeAlias = dict[str, Any]
Value: TypeAlias = str | bytes
Where: TypeAlias = Mapping[str, str | Sequence[str]] | Sequence[str] | None
"""Tags that must match: `{"role": "db"}`, or conditions such as `["role=db", "disk!=full"]`.

`{"skills": ["search", "code"]}` requires both items.
"""

_PROBLEM = "urn:murmur:problem:"
_ERRORS_BY_KIND: dict[str, type[errors.MurmurError]] = {
    "outcome-unknown": errors.OutcomeUnknown,
    "not-saved": errors.OutcomeUnknown,
    "internal": errors.OutcomeUnknown,
    # An agent that is stopping may already have acted on the request.
    "not-running": errors.OutcomeUnknown,
    "unknown-agent": errors.UnknownAgent,
    "no-instance": errors.NoInstance,
    "callee-busy": errors.CalleeBusy,
    "callee-unreachable": errors.CalleeUnreachable,
    "call-failed": errors.CallFailed,
    "call-timeout": errors.CallTimeout,
    "copies": errors.TooFewCopies,
    "held": errors.LockHeld,
    "no-session": errors.LockLost,
    # The other problems with status 429 are quotas, which waiting does not free.
    **dict.fromkeys(("busy", "bodies", "events", "contended", "connections", "team-limit"), errors.Unavailable),
    **dict.fromkeys(("watchers", "traces", "calls"), errors.Unavailable),
}
_ERRORS_BY_STATUS: dict[int, type[errors.MurmurError]] = {
    401: errors.Denied,
    403: errors.Denied,
    404: errors.NotFound,
    409: errors.Conflict,
    412: errors.Conflict,
    503: errors.Unavailable,
}


def escape(name: str) -> str:
    """Escapes slashes too, so that no name can be mistaken for another route."""
    return quote(name, safe="", errors="surrogateescape")


def query(**parameters: str | int | list[str] | None) -> str:
    """Returns the query string with its `?`. It omits `None` and `False`, and repeats a parameter for a list."""
    pairs = []
    for name, value in parameters.items():
        if value is None or value is False:
            continue
        for item in value if isinstance(value, list) else [value]:
            pairs.append(f"{name}={'true' if item is True else escape(str(item))}")
    return "?" + "&".join(pairs) if pairs else ""


def extend(target: str, **parameters: str | int | None) -> str:
    more = query(**parameters)
    return f"{target}&{more[1:]}" if more and "?" in target else target + more


def duration(seconds: float | None) -> str | None:
    if seconds is None:
        return None
    if not 0 <= seconds < math.inf:
        raise ValueError(f"a duration must be a finite number of seconds, at least 0, not {seconds}")
    return f"{round(seconds * 1000)}ms"


def conditions(where: Where) -> list[str]:
    if isinstance(where, Mapping):
        lists = {tag: value if isinstance(value, list | tuple) else [value] for tag, value in where.items()}
        return [f"{tag}={item}" for tag, items in lists.items() for item in items]
    return [where] if isinstance(where, str) else list(where or ())


def to_bytes(value: Value) -> bytes:
    if isinstance(value, str):
        return value.encode()
    if isinstance(value, bytes):
        return value
    raise TypeError(f"a value must be str or bytes, not {type(value).__name__}")


def to_base64(value: Value) -> str:
    return base64.b64encode(to_bytes(value)).decode()


def to_json(**fields: object) -> bytes:
    return json.dumps(present(**fields)).encode()


def present(**fields: object) -> Document:
    return {name: value for name, value in fields.items() if value is not None}


def read_bytes(document: Document, field: str) -> bytes:
    """Reads a field that is sent as text if it is UTF-8, and otherwise in Base64."""
    text: str | None = document.get(field)
    return base64.b64decode(document.get(field + "Base64", "")) if text is None else text.encode()


def read_name(document: Document, field: str) -> str:
    """Reads a key. Bytes that are not UTF-8 become surrogates, as in file names, and `escape` restores them."""
    text: str | None = document.get(field)
    return read_bytes(document, field).decode(errors="surrogateescape") if text is None else text


def read_document(body: bytes) -> Document:
    try:
        document = json.loads(body) if body else {}
    except ValueError:
        document = None
    if not isinstance(document, dict):
        raise errors.MurmurError(f"the response is not from a Murmur agent: {body[:80]!r}", "bad-response")
    return document


def read_problem(status: int, body: bytes, retry_after: str = "") -> errors.MurmurError:
    """A frame has the status 0, and leaves it to the problem."""
    try:
        problem = json.loads(body)
        status = status or problem["status"]
        kind, detail = problem["type"].removeprefix(_PROBLEM), problem["detail"]
        detail = f"{problem['title']}: {detail}" if "title" in problem else detail
    except (ValueError, LookupError, TypeError, AttributeError):
        # A proxy that fails may already have forwarded the request.
        error = errors.OutcomeUnknown if status >= 500 else errors.MurmurError
        return error(f"status {status} is not from a Murmur agent: {body[:80]!r}", "bad-response", status)
    failure = (_ERRORS_BY_KIND.get(kind) or _ERRORS_BY_STATUS.get(status, errors.MurmurError))(detail, kind, status)
    if status == 429 and retry_after.isdecimal():
        failure.retry_after = float(retry_after)
    return failure


@dataclass(frozen=True, slots=True)
class ServerEvent:
    name: str
    id: str
    data: Document


class EventParser:
    """Parses server-sent events. It splits bytes, because `str.splitlines` also splits at U+2028 within a value."""

    def __init__(self) -> None:
        self._rest: list[bytes] = []
        self._name = self._id = ""
        self._data: list[bytes] = []

    def feed(self, chunk: bytes) -> list[ServerEvent]:
        self._rest.append(chunk)
        if b"\n" not in chunk:
            return []  # a line of megabytes is joined only once
        *lines, rest = b"".join(self._rest).split(b"\n")
        self._rest = [rest]
        events = []
        for line in lines:
            line = line.removesuffix(b"\r")
            field, _, value = line.partition(b":")
            value = value.removeprefix(b" ")
            if field == b"event":
                self._name = value.decode()
            elif field == b"id":
                self._id = value.decode()
            elif field == b"data":
                self._data.append(value)
            elif not line and self._data:
                events.append(ServerEvent(self._name, self._id, read_document(b"\n".join(self._data))))
                self._name, self._data = "", []
        return events

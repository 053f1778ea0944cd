"""Bounds on what a tool returns, because every character takes up the model's context."""

from collections.abc import AsyncIterable, Iterable
from typing import Annotated, Generic, NotRequired, TypeVar

from pydantic import Field
from pydantic_core import to_json
from typing_extensions import TypedDict

T = TypeVar("T")

LIST_BYTES_MAX = 16_000
VALUE_CHARS_MAX = 16_000
PREVIEW_CHARS_MAX = 200

Limit = Annotated[int, Field(ge=1, le=200, description="The most items to return.")]


class Result(TypedDict):
    partial: bool
    note: NotRequired[str]


class Listing(Result, Generic[T]):
    """A tool returns a subclass, because the SDK would nest a generic type under `result`."""

    items: list[T]


def listing(items: Iterable[T], limit: int, advice: str) -> Listing[T]:
    """Keeps as many items as the limit and the size allow. `advice` says how to get the others."""
    kept: list[T] = []
    size = 0
    for item in items:
        size += len(to_json(item))
        if len(kept) == limit or (kept and size > LIST_BYTES_MAX):
            return {"items": kept, "partial": True, "note": f"Only the first {len(kept)} are shown. {advice}"}
        kept.append(item)
    return {"items": kept, "partial": False}


async def head(items: AsyncIterable[T], limit: int) -> list[T]:
    """Fetches one item more than the limit, which shows whether there are others."""
    found = []
    async for item in items:
        found.append(item)
        if len(found) > limit:
            break
    return found


def mark_partial(result: Result, reason: str) -> None:
    result["partial"] = True
    result["note"] = f"{result.get('note', '')} {reason}".lstrip()


def value_text(value: bytes, result: Result) -> str:
    """Returns a value as text, and marks the result if that is not the whole value."""
    text = value.decode(errors="replace")
    if text.encode() != value:
        mark_partial(result, "The value is not UTF-8, so some bytes were replaced.")
    if len(text) > VALUE_CHARS_MAX:
        mark_partial(result, f"Only the first {VALUE_CHARS_MAX} of {len(text)} characters are shown.")
    return text[:VALUE_CHARS_MAX]


def preview(text: str) -> str:
    return text if len(text) <= PREVIEW_CHARS_MAX else f"{text[:PREVIEW_CHARS_MAX]}… ({len(text)} characters)"

"""Bounds on what a tool returns, because every character takes up the model's context."""

import asyncio
import bisect
import contextlib
from collections.abc import AsyncIterable, Awaitable, Callable, Iterable
from typing import Annotated, Any, Generic, NotRequired, TypeVar

from pydantic import Field
from pydantic_core import to_json
from typing_extensions import TypedDict

from .. import AsyncWatch

T = TypeVar("T")

LIST_BYTES_MAX = 16_000
VALUE_CHARS_MAX = 16_000
ENCODED_CHARS_MAX = 20_000  # JSON has six characters for a control character
PREVIEW_CHARS_MAX = 200

Limit = Annotated[int, Field(ge=1, le=200, description="The most items to return.")]
Offset = Annotated[int, Field(ge=0, description="To read on in a long text: the `next_offset` of the last result.")]
Wait = Annotated[float, Field(ge=0, le=50, description="The longest time to wait.")]


class Result(TypedDict):
    partial: bool
    note: NotRequired[str]


class Excerpt(Result):
    next_offset: NotRequired[int]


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


async def read_until(
    watch: AsyncWatch[Any], seconds: float, read: Callable[[], Awaitable[T]], done: Callable[[T], bool]
) -> T:
    """Reads again after each change. Only a fresh read is returned, so an outage is an error and no old state."""
    if seconds:
        with contextlib.suppress(TimeoutError):
            async with asyncio.timeout(seconds), watch:
                async for _ in watch:
                    if done(state := await read()):
                        return state
    return await read()


def value_text(value: bytes, result: Excerpt, offset: int) -> str:
    """Returns as much of a value as fits, and marks the result if that is not the whole rest."""
    text = value.decode(errors="replace")
    if text.encode() != value:
        mark_partial(result, "The value is not UTF-8, so some bytes were replaced.")
    ends = range(offset + 1, min(offset + VALUE_CHARS_MAX, len(text)) + 1)
    end = offset + bisect.bisect(ends, ENCODED_CHARS_MAX, key=lambda end: len(to_json(text[offset:end]).decode()))
    if end < len(text):
        result["next_offset"] = end
        mark_partial(result, f"The text is cut after {end} of {len(text)} characters: read on with `offset` {end}.")
    return text[offset:end]


def preview(text: str) -> str:
    return text if len(text) <= PREVIEW_CHARS_MAX else f"{text[:PREVIEW_CHARS_MAX]}… ({len(text)} characters)"

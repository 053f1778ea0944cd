"""Tools that share state, as gossiped entries."""

from dataclasses import dataclass
from typing import Annotated, NotRequired

from pydantic import Field
from typing_extensions import TypedDict

from .. import AsyncClient, Entry
from .results import Excerpt, Limit, Listing, Offset, Wait, head, listing, preview, read_until, value_text

Key = Annotated[str, Field(min_length=1, description="The key. Slashes group keys, as in `plan/step-1`.")]


class StateValue(Excerpt):
    found: bool
    value: NotRequired[str]
    version: NotRequired[str]


class StateItem(TypedDict):
    key: str
    preview: str


class StateItems(Listing[StateItem]): ...


class Written(TypedDict):
    version: str


class Deleted(TypedDict):
    existed: bool


@dataclass
class StateTools:
    client: AsyncClient

    async def read_state(self, key: Key, offset: Offset = 0) -> StateValue:
        """Read a key of the state that all agents share. A write at another agent takes a moment to arrive."""
        entry = await self.client.entries.get(key)
        result = StateValue(found=entry is not None, partial=False)
        if entry is not None:
            result["value"] = value_text(entry.value, result, offset)
            result["version"] = entry.version
        return result

    async def wait_for_state(
        self,
        key: Key,
        known_version: Annotated[str | None, Field(description="The `version` that you have already read.")] = None,
        wait_seconds: Wait = 30,
    ) -> StateValue:
        """Wait until a key exists or, with `known_version`, until it changes or is deleted. Then read it.

        If the time runs out, the result is the unchanged state, and you can call again.
        """
        watch = self.client.entries.watch(key)
        return await read_until(
            watch, wait_seconds, lambda: self.read_state(key), lambda state: state.get("version") != known_version
        )

    async def list_state(
        self,
        prefix: Annotated[str, Field(description="Only keys that start with this.")] = "",
        after: Annotated[str, Field(description="Continue after this key.")] = "",
        limit: Limit = 50,
    ) -> StateItems:
        """List keys of the shared state in order, each with the start of its value. `read_state` reads a value."""
        entries = await head(self.client.entries.list(prefix, after=after, page_size=limit + 1), limit)
        return listing(map(_item, entries), limit, "Pass the last key as `after`.")

    async def write_state(
        self,
        key: Key,
        value: Annotated[str, Field(description="Any text, such as JSON.")],
        ttl_seconds: Annotated[int | None, Field(ge=1, description="Delete the key after this time.")] = None,
    ) -> Written:
        """Write a key of the state that all agents share, replacing its value.

        Of concurrent writes the last wins, so do not use a key to decide who does something.
        """
        return {"version": (await self.client.entries.put(key, value, ttl=ttl_seconds)).version}

    async def delete_state(self, key: Key) -> Deleted:
        """Delete a key of the shared state, for all agents."""
        return {"existed": await self.client.entries.delete(key)}


def _item(entry: Entry) -> StateItem:
    # A key need not be UTF-8.
    key = entry.key.encode(errors="replace").decode()
    text = "(a large value)" if entry.content is None else entry.content.decode(errors="replace")
    return {"key": key, "preview": preview(text)}

"""Lists and watches with large values, also when no running agent has them."""

import base64
import contextlib
import os
import signal
import time
from collections.abc import Iterator
from dataclasses import dataclass, replace
from subprocess import Popen

import pytest

from murmur import AsyncClient, Client, Delete, Entry, MurmurError, Put, Snapshot, Unavailable
from support import TIMEOUT, agent_process, eventually, lone_agent

LARGE = "x" * 17_000


@dataclass
class Pair:
    """A writer, and a reader that fetches large values only on demand."""

    writer: Client
    process: Popen[str]
    reader: Client
    api: str

    def write(self, *keys: str) -> list[Entry]:
        written = [self.writer.entries.put(key, key + LARGE) for key in keys]
        eventually(lambda: all(without_content(entry) in self.reader.entries.list(entry.key) for entry in written))
        return written

    @contextlib.contextmanager
    def writer_paused(self) -> Iterator[None]:
        self.process.send_signal(signal.SIGSTOP)
        try:
            yield
        finally:
            self.process.send_signal(signal.SIGCONT)


@pytest.fixture(scope="module")
def pair() -> Iterator[Pair]:
    shared = {"MURMUR_SECURITY_KEYS": base64.b64encode(os.urandom(32)).decode(), "MURMUR_GOSSIP_CONTENT_MAX": "0B"}
    with (
        agent_process(**shared) as (writer_api, process),
        Client(writer_api, timeout=TIMEOUT) as writer,
        lone_agent(MURMUR_AGENT_JOIN=writer.version().address, **shared) as api,
        Client(api, timeout=2) as reader,
    ):
        reader.wait_ready(TIMEOUT)
        yield Pair(writer, process, reader, api)


def without_content(entry: Entry) -> Entry:
    return replace(entry, content=None)


def test_lists_and_watches_can_include_large_values(client: Client, name: str) -> None:
    old = client.entries.put(name, "a" * 17_000)
    with pytest.raises(MurmurError, match="large=True"):
        _ = client.entries.list(name).all()[0].text
    with client.entries.watch(name, large=True) as watch:
        assert watch.next(TIMEOUT) == Snapshot([old])
        for text in ("b" * 17_000, "small"):
            written = client.entries.put(name, text)
            assert watch.next(TIMEOUT) == Put(written)
        client.entries.delete(name)
        assert watch.next(TIMEOUT) == Delete(name)


def test_health_counts_the_values_that_an_agent_lacks() -> None:
    key = base64.b64encode(os.urandom(32)).decode()
    with (
        lone_agent(MURMUR_SECURITY_KEYS=key) as writer_api,
        Client(writer_api, timeout=TIMEOUT) as writer,
        lone_agent(
            MURMUR_SECURITY_KEYS=key, MURMUR_AGENT_JOIN=writer.version().address, MURMUR_LIMITS_CONTENTS="1KiB"
        ) as api,
        Client(api, timeout=TIMEOUT) as small,
    ):
        writer.entries.put("prompt", LARGE)
        eventually(lambda: "values" in small.health().troubles)
        assert (small.health().missing_values, writer.health().missing_values) == (1, 0)


def test_a_read_that_times_out_during_a_fetch_does_not_blame_the_agent(pair: Pair, name: str) -> None:
    pair.write(name)
    with Client(pair.api, timeout=1) as client, pair.writer_paused(), pytest.raises(Unavailable) as failure:
        client.entries.get(name)
    assert failure.value.kind == "timeout"
    assert "may still be fetching" in str(failure.value)


def test_a_list_names_an_unavailable_value_and_has_the_others(
    pair: Pair, name: str, caplog: pytest.LogCaptureFixture
) -> None:
    lost, kept = pair.write(f"{name}/a", f"{name}/b")
    assert pair.reader.entries.get(kept.key) == kept
    with pair.writer_paused():
        assert pair.reader.entries.list(name, large=True).all() == [without_content(lost), kept]
    assert lost.key in caplog.text
    assert kept.key not in caplog.text


def test_a_watch_passes_unavailable_values_and_ends_with_what_a_list_shows(
    pair: Pair, name: str, caplog: pytest.LogCaptureFixture
) -> None:
    entries = pair.reader.entries
    lost = pair.write(*(f"{name}/{number:02}" for number in range(12)))
    with contextlib.ExitStack() as stack:
        with pair.writer_paused():
            watch = stack.enter_context(entries.watch(name, large=True))
            assert watch.next(TIMEOUT) == Snapshot([without_content(entry) for entry in lost])
            assert all(entry.key in caplog.text for entry in lost)
            replaced = entries.put(lost[0].key, "small")
            assert watch.next(2) == Put(replaced)
            entries.delete(lost[1].key)
            assert watch.next(2) == Delete(lost[1].key)
        arrived = [watch.next(TIMEOUT) for _ in lost[2:]]
        assert set(arrived) == {Put(entry) for entry in lost[2:]}
        last = entries.put(f"{name}/last", "small")
        assert watch.next(TIMEOUT) == Put(last)


@pytest.mark.anyio
async def test_changes_overtake_unavailable_values(pair: Pair, name: str) -> None:
    async with AsyncClient(pair.api, timeout=2) as client, client.entries.watch(name, large=True) as watch:
        assert await watch.next(TIMEOUT) == Snapshot([])
        # These calls block the event loop, so the watch reads no value before the pause.
        lost = pair.write(*(f"{name}/{number:02}" for number in range(12)))
        with pair.writer_paused():
            written = time.monotonic()
            small = await client.entries.put(f"{name}/small", "1")
            assert await watch.next(TIMEOUT) == Put(small)
            assert time.monotonic() - written < 5
            assert {await watch.next(TIMEOUT) for _ in lost} == {Put(without_content(entry)) for entry in lost}
        assert {await watch.next(TIMEOUT) for _ in lost} == {Put(entry) for entry in lost}


@pytest.mark.anyio
async def test_mcp_lists_an_unavailable_value_and_says_why_it_cannot_read_it(pair: Pair, name: str) -> None:
    pytest.importorskip("mcp", reason="the extra mcp is not installed")
    from test_mcp import in_process

    (lost,) = pair.write(name)
    async with AsyncClient(pair.api, timeout=6) as client, in_process(client) as model:
        with pair.writer_paused():
            listed = await model.call("list_state", prefix=name)
            assert listed["items"] == [{"key": name, "preview": "(a large value)"}]
            assert "elsewhere: " in await model.error("wait_for_state", key=name, wait_seconds=1)
        assert (await model.call("wait_for_state", key=name))["version"] == lost.version

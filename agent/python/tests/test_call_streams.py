"""Responses that stream."""

import itertools
import queue
import re
import shutil
import subprocess
import threading
from collections.abc import AsyncIterator, Iterator

import pytest

import murmur
from murmur import AsyncClient, Call, Client
from relay import Relay
from support import CHECKOUT, TIMEOUT, lone_agent


def test_parts_arrive_in_order_and_once_while_the_function_runs(clients: list[Client], name: str) -> None:
    read, rest = threading.Event(), [b"\xff", b"x" * 100_000, b"last"]

    @clients[0].calls.serve(name)
    def worker(call: Call) -> Iterator[str | bytes]:
        yield "first"
        assert read.wait(TIMEOUT)
        yield from rest

    with worker:
        parts = clients[1].calls.stream(name, wait=True)
        assert next(parts).text == "first"
        read.set()
        assert [part.value for part in parts] == rest
        assert clients[1].calls.call(name, wait=True).value == b"first" + b"".join(rest)


@pytest.mark.anyio
@pytest.mark.parametrize("kind", ["task", "thread"])
async def test_a_break_closes_the_generator_and_frees_its_place(aclient: AsyncClient, name: str, kind: str) -> None:
    closed = []

    def thread(call: Call) -> Iterator[str]:
        try:
            yield from itertools.repeat("more")
        finally:
            closed.append(call.cancelled)

    async def task(call: Call) -> AsyncIterator[str]:
        try:
            while True:
                yield "more"
        finally:
            closed.append(call.cancelled)

    async with aclient.calls.serve(name)(task if kind == "task" else thread):
        for timeout in (2 * TIMEOUT, TIMEOUT):
            async for _ in aclient.calls.stream(name, wait=True, timeout=timeout):
                break
    assert closed == [True, True]


def test_a_stalled_reader_stops_its_generator(client: Client, name: str) -> None:
    yielded = queue.Queue[int]()

    @client.calls.serve(name)
    def worker(call: Call) -> Iterator[bytes]:
        try:
            for count in itertools.count():  # noqa: B007
                yield b"x" * (1 << 20)
        finally:
            yielded.put(count)

    with worker:
        parts = client.calls.stream(name, wait=True, timeout=3)
        next(parts)
        assert yielded.get(timeout=TIMEOUT) < 32
        with pytest.raises(murmur.OutcomeUnknown):
            list(parts)


def test_long_responses_fit_a_small_heap_beside_stalled_readers() -> None:
    long = b"x" * (1 << 20)
    with (
        lone_agent(MURMUR_JAVA_OPTS="-Xmx64m") as api,
        Client(api, timeout=TIMEOUT) as client,
        client.calls.serve("parts", concurrency=8)(lambda _: itertools.repeat(long, 8)),
        client.calls.serve("whole", concurrency=16)(lambda _: long),
    ):
        stalled = [client.calls.stream("parts", wait=True, timeout=600) for _ in range(8)]
        assert all(next(parts).value == long for parts in stalled)
        assert all(response.value == long for response in client.calls.map("whole", [""] * 16))
        assert [sum(1 for _ in parts) for parts in stalled] == [7] * 8


@pytest.mark.parametrize("how", ["cut", "declined", "grouped"])
def test_a_broken_stream_ends_in_an_error(client: Client, relay: Relay, relayed: Client, name: str, how: str) -> None:
    @client.calls.serve(name)
    def worker(call: Call) -> Iterator[str]:
        yield "first"
        call.wait_cancelled(TIMEOUT if how == "cut" else 0)
        raise murmur.DeclineCall(how) if how == "declined" else ExceptionGroup("tasks", [ValueError(how)])

    with worker:
        parts = relayed.calls.stream(name, wait=True, idempotent=True)
        assert next(parts).text == "first"
        if how == "cut":
            relay.cut()
        with pytest.raises(murmur.MurmurError, match="was lost" if how == "cut" else how) as caught:
            next(parts)
        assert caught.value.may_have_run


@pytest.mark.skipif(not shutil.which("node"), reason="the manual's JavaScript needs node on the PATH")
def test_the_manual_s_javascript_prints_a_stream(client: Client) -> None:
    guide = (CHECKOUT / "docs" / "guides" / "calls.md").read_text(encoding="utf-8")
    [source] = re.findall(r"^```js\n(.*?)^```", guide, re.MULTILINE | re.DOTALL)
    command = ["node", "--input-type=module", "-e", source.replace("http://127.0.0.1:7947", client.api)]
    with client.calls.serve("llm")(lambda call: iter([call.value, b"\n", b"\xff"])):
        assert subprocess.check_output(command, timeout=TIMEOUT) == b"a poem, please\n\xff"

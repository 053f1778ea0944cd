"""Calls that wait for a place, and maps of them."""

import asyncio
import itertools
import queue
import threading

import pytest

import murmur
from murmur import AsyncClient, Call, Client
from support import TIMEOUT, lone_agent


def test_a_map_keeps_the_order_and_runs_a_bounded_way_past_a_slow_call(clients: list[Client], name: str) -> None:
    passed, numbers = threading.Event(), itertools.count()

    @clients[1].calls.serve(name, concurrency=2)
    def worker(call: Call) -> str:
        if call.text == "63":
            passed.set()
        assert call.text != "0" or passed.wait(TIMEOUT)
        return call.text

    with worker:
        responses = clients[0].calls.map(name, map(str, numbers), concurrency=4)
        assert next(responses).text == "0" and next(numbers) == 64
        assert [int(each.text) for each in itertools.islice(responses, 63)] == list(range(1, 64))
        responses.close()


@pytest.mark.anyio
async def test_a_map_raises_or_yields_an_error_in_its_place(aclient: AsyncClient, name: str) -> None:
    async with aclient.calls.serve(name)(lambda call: str(int(call.text))):
        results = [type(each) async for each in aclient.calls.map(name, ["1", "x", "3"], return_exceptions=True)]
        assert results == [murmur.CallResponse, murmur.CallFailed, murmur.CallResponse]
        responses = aclient.calls.map(name, ["1", "x", "3"])
        assert (await anext(responses)).text == "1"
        with pytest.raises(murmur.CallFailed):
            await anext(responses)
        assert [each async for each in aclient.calls.map(name, [])] == []


def test_leaving_a_map_cancels_its_calls(client: Client, name: str) -> None:
    calls = queue.Queue[Call]()

    @client.calls.serve(name, concurrency=3)
    def worker(call: Call) -> str:
        if call.text:
            calls.put(call)
            call.wait_cancelled(2 * TIMEOUT)
        return ""

    with worker:
        for _ in client.calls.map(name, ["", "hang", "hang"]):
            running = [calls.get(timeout=TIMEOUT) for _ in range(2)]
            break
        assert all(call.wait_cancelled(TIMEOUT) for call in running)


@pytest.mark.anyio
async def test_many_waiting_calls_leave_room_for_nested_ones(aclient: AsyncClient, name: str) -> None:
    @aclient.calls.serve(name, concurrency=12)
    async def outer(call: Call) -> str:
        return (await aclient.calls.call(name + "-in", "0", wait=True)).text if call.text == "0" else call.text

    async with outer, aclient.calls.serve(name + "-in")(lambda call: call.text):
        responses = await asyncio.gather(*(aclient.calls.call(name, str(n), wait=True) for n in range(600)))
    assert [int(each.text) for each in responses] == list(range(600))


@pytest.mark.anyio
async def test_beyond_the_agent_s_limit_a_call_is_safely_refused_or_waits(name: str) -> None:
    started, long = list[Call](), b"x" * (1 << 20)

    async def work(call: Call) -> str:
        started.append(call)
        return ""

    with lone_agent(MURMUR_JAVA_OPTS="-Xmx64m") as api:
        async with AsyncClient(api, timeout=TIMEOUT) as client:
            # Seven of them take the agent's memory for calls, while they wait for a worker.
            waiting = asyncio.gather(*(client.calls.call(name, long, wait=True, timeout=600) for _ in range(12)))
            await asyncio.sleep(0)
            with pytest.raises(murmur.Unavailable, match="an eighth of the heap"):
                await client.calls.call(name, long)
            with pytest.raises(murmur.Unavailable, match="did not start"):
                await client.calls.call(name, long, wait=True, timeout=0.1)
            async with client.calls.serve(name)(work):
                assert len(await waiting) == len(started) == 12

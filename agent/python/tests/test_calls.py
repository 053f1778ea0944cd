"""Calls and workers, between real agents."""

import asyncio
import contextlib
import contextvars
import queue
import re
import signal
import subprocess
import sys
import threading
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from typing import Any

import pytest

import murmur
from murmur import Call, Client
from murmur._trace import Traced
from relay import CALL, UPGRADE, Relay
from support import CHECKOUT, TIMEOUT, agent_process, eventually, stopping

MIB = 1 << 20
TRACE = "4bf92f3577b34da6a3ce929d0e0e4736"


def known(client: Client, service: str, count: int = 1) -> None:
    eventually(lambda: len(client.services.nearest(service).instances) == count)


def when_free(client: Client, service: str, request: str = "") -> str:
    def attempt() -> murmur.CallResponse | None:
        with contextlib.suppress(murmur.CalleeBusy, murmur.NoInstance):
            return client.calls.call(service, request)
        return None

    return eventually(attempt).text


@contextlib.contextmanager
def program(client: Client, source: str, monkeypatch: pytest.MonkeyPatch) -> Iterator[subprocess.Popen[str]]:
    monkeypatch.setenv("MURMUR_API", client.api)
    command = [sys.executable, "-u", "-c", source]
    with stopping(subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)) as process:
        yield process


@pytest.fixture
def pool() -> Iterator[ThreadPoolExecutor]:
    with ThreadPoolExecutor() as pool:
        yield pool


def test_the_first_worker_and_caller_run_as_printed(clients: list[Client], monkeypatch: pytest.MonkeyPatch) -> None:
    page = (CHECKOUT / "docs/start/first-program.md").read_text(encoding="utf-8")
    _, worker, caller = re.findall(r"^```python\n(.*?)^```", page, re.MULTILINE | re.DOTALL)
    assert len(worker.splitlines()) <= 10 and len(caller.splitlines()) <= 10
    with program(clients[1], worker, monkeypatch) as serving:
        known(clients[0], "editor")
        with program(clients[0], caller, monkeypatch) as calling:
            assert calling.communicate(timeout=TIMEOUT)[0].splitlines() == re.findall(r"print\(.*  # (.*)", caller)
    assert serving.returncode == 0


def test_a_call_finds_its_worker_by_skill_or_agent_and_carries_any_mebibyte(clients: list[Client], name: str) -> None:
    caller, callee, other = clients[:3]
    here, there = caller.version(), callee.version()
    seen: list[Call] = []

    @callee.calls.serve(name, tags={"skills": ["mirror", "code"]})
    async def mirror(call: Call) -> bytes:
        seen.append(call)
        return call.value[::-1]

    with mirror, other.calls.serve(name, tags={"skills": "code"})(lambda _: "other"):
        known(caller, name, 2)
        for body in (b"", "ü\u2028\n".encode(), b"\x01" * MIB, bytes(range(256)) * 4096):
            response = caller.calls.call(name, body, where={"skills": "mirror"})
            assert response == murmur.CallResponse(body[::-1], there.agent, there.name)
        assert {(call.caller, call.caller_name) for call in seen} == {(here.agent, here.name)}
        assert caller.calls.call(None, "?", agent=other.version().name).text == "other"


def test_each_outcome_has_an_error_that_tells_whether_the_call_may_have_run(client: Client, name: str) -> None:
    release = threading.Event()

    @client.calls.serve(name)
    def worker(call: Call) -> Any:
        if call.text == "raise":
            raise LookupError("no such \udc80 page")
        if call.text == "exit":
            sys.exit(3)
        if call.text == "hang":
            release.wait(TIMEOUT)
        return b"x" * (MIB + 1) if call.text == "large" else None

    def fails(kind: type[murmur.MurmurError], ran: bool, message: str, *arguments: Any, **options: Any) -> None:
        with pytest.raises(kind, match=message) as caught:
            client.calls.call(*arguments, **options)
        assert caught.value.may_have_run == ran

    fails(murmur.NoInstance, False, name, name)
    fails(murmur.UnknownAgent, False, name, None, agent=name)
    fails(murmur.MurmurError, False, "at most 1 MiB", name, b"x" * (MIB + 1))
    with worker:
        known(client, name)
        fails(murmur.CallFailed, True, "LookupError: no such . page", name, "raise")
        fails(murmur.CallFailed, True, "SystemExit: 3", name, "exit")
        fails(murmur.CallFailed, True, "a response has at most 1 MiB", name, "large")
        fails(murmur.CallFailed, True, "a response must be str or bytes, not NoneType", name, "none")
        fails(murmur.CallTimeout, True, ".", name, "hang", timeout=5)  # it must start before it expires
        fails(murmur.CalleeBusy, False, ".", name)  # a cancelled call keeps its place until its function ends
        release.set()
    with pytest.raises(murmur.MurmurError, match="concurrency"):
        client.calls.serve(name, concurrency=0)(worker.function).run()


def test_a_call_is_repeated_only_if_nothing_was_sent(client: Client, relay: Relay, relayed: Client, name: str) -> None:
    with client.calls.serve(name)(lambda _: "done"):
        known(client, name)
        relay.lose_response(UPGRADE)
        assert relayed.calls.call(name).text == "done"
        relay.lose_response(CALL)
        with pytest.raises(murmur.OutcomeUnknown):
            relayed.calls.call(name, idempotent=True)
        assert relay.count(CALL) == 2
        assert relayed.calls.call(name, wait=True).text == "done"
        relay.freeze()
        with pytest.raises(murmur.CallTimeout):
            relayed.calls.call(name, timeout=0.1)
        with pytest.raises(murmur.Unavailable):  # on a new channel, which does not open
            relayed.calls.call(name, timeout=0.1)
    relay.close()
    with Client(relay.api, timeout=TIMEOUT) as refused, pytest.raises(murmur.Unavailable) as caught:
        refused.calls.call(name, timeout=0.2)
    assert not caught.value.may_have_run


def test_a_long_response_arrives_if_its_request_is_lost_or_refused(
    client: Client, relay: Relay, relayed: Client, name: str
) -> None:
    with relayed.calls.serve(name)(lambda call: call.text * 100_000):
        for fault in relay.lose_request, relay.lose_response, lambda each: relay.refuse(each, 413, "body-size"):
            fault(b"POST /v1/call-responses/")
            assert when_free(client, name, "x") == "x" * 100_000
        assert relay.count(b"POST /v1/call-responses/") == 3


def test_a_worker_reuses_its_threads_but_not_their_context_and_ends_them(client: Client, name: str) -> None:
    threads, seen = set[threading.Thread](), contextvars.ContextVar("seen", default="")

    @client.calls.serve(name, concurrency=2)
    def worker(call: Call) -> str:
        threads.add(threading.current_thread())
        seen.set(seen.get() + call.text)
        return seen.get()

    with worker:
        assert "".join(each.text for each in client.calls.map(name, list("abcdefgh"))) == "abcdefgh"
    for thread in threads:
        thread.join(TIMEOUT)
    assert len(threads) <= 2 and not any(thread.is_alive() for thread in threads)


def test_threads_share_one_channel(client: Client, relay: Relay, relayed: Client, name: str) -> None:
    requests = [str(number) * number for number in range(400)]
    with client.calls.serve(name, concurrency=16)(lambda call: call.value), ThreadPoolExecutor(16) as threads:
        held = threading.Event()
        with client.calls.serve(name + "-held")(lambda _: iter(lambda: "" if held.wait(0.1) else "x", "")):
            parts = relayed.calls.stream(name + "-held", wait=True)
            next(parts)
            assert list(threads.map(lambda each: relayed.calls.call(name, each, wait=True).text, requests)) == requests
            held.set()
    assert relay.connections == 1


@pytest.mark.anyio
async def test_a_blocked_loop_sends_no_call_on_a_closed_channel(client: Client, relay: Relay, name: str) -> None:
    with client.calls.serve(name)(lambda _: "done"):
        async with murmur.AsyncClient(relay.api, timeout=TIMEOUT) as relayed:
            for _ in range(2):
                assert (await relayed.calls.call(name, wait=True)).text == "done"
                relay.cut()
                relay.mend()


def test_an_unused_channel_closes(client: Client, name: str) -> None:
    others = set(threading.enumerate())
    with pytest.raises(murmur.NoInstance):
        client.calls.call(name)
    [thread] = set(threading.enumerate()) - others
    thread.join(TIMEOUT)
    assert not thread.is_alive()
    with pytest.raises(murmur.NoInstance):
        client.calls.call(name)


@pytest.mark.anyio
@pytest.mark.parametrize("kind", ["task", "thread"])
async def test_cancellation_reaches_the_function_and_frees_its_place(
    aclient: murmur.AsyncClient, client: Client, name: str, kind: str
) -> None:
    steps = queue.Queue[str]()

    async def task(call: Call) -> str:
        if call.text:
            steps.put("started")
            try:
                await asyncio.Future()
            finally:
                steps.put(f"cancelled {call.cancelled}")
        return "free"

    def thread(call: Call) -> str:
        if call.text:
            steps.put("started")
            steps.put(f"cancelled {call.wait_cancelled(TIMEOUT)}")
        return "free"

    async with aclient.calls.serve(name)(task if kind == "task" else thread):
        await asyncio.to_thread(known, client, name)
        call = asyncio.create_task(aclient.calls.call(name, "wait", timeout=3600))
        assert await asyncio.to_thread(steps.get, timeout=TIMEOUT) == "started"
        call.cancel()
        assert await asyncio.to_thread(steps.get, timeout=TIMEOUT) == "cancelled True"
        assert await asyncio.to_thread(when_free, client, name) == "free"


def test_ctrl_c_cancels_a_call(client: Client, name: str, monkeypatch: pytest.MonkeyPatch) -> None:
    calls = queue.Queue[Call]()
    source = f"""
import murmur, signal
signal.signal(signal.SIGINT, signal.default_int_handler)
try:
    murmur.Client().calls.call({name!r}, timeout=3600)
except KeyboardInterrupt:
    input()
"""

    @client.calls.serve(name)
    def worker(call: Call) -> str:
        calls.put(call)
        return str(call.wait_cancelled(2 * TIMEOUT))

    with worker:
        known(client, name)
        with program(client, source, monkeypatch) as caller:
            call = calls.get(timeout=TIMEOUT)
            caller.send_signal(signal.SIGINT)
            assert call.wait_cancelled(TIMEOUT) and caller.poll() is None


@pytest.mark.parametrize("stop", [signal.SIGTERM, signal.SIGINT])
@pytest.mark.parametrize("run", ["serve(murmur.Client()).run()", "asyncio.run(serve(murmur.AsyncClient()).run())"])
def test_a_signal_drains_a_worker(
    client: Client, name: str, pool: ThreadPoolExecutor, monkeypatch: pytest.MonkeyPatch, run: str, stop: int
) -> None:
    source = f"import asyncio, murmur\nserve = lambda m: m.calls.serve({name!r})(lambda _: input('started\\n'))\n{run}"
    with program(client, source, monkeypatch) as worker:
        response = pool.submit(when_free, client, name)
        assert worker.stdout and worker.stdout.readline() == "started\n"
        worker.send_signal(stop)
        known(client, name, 0)
        worker.communicate("finished\n", TIMEOUT)
        assert (response.result(TIMEOUT), worker.returncode) == ("finished", 0)


def test_a_call_finishes_when_its_worker_and_agent_stop_together(
    name: str, pool: ThreadPoolExecutor, monkeypatch: pytest.MonkeyPatch
) -> None:
    source = f"import murmur\nmurmur.Client().calls.serve({name!r})(lambda _: input('started\\n')).run()"
    with (
        agent_process(MURMUR_API_DRAIN="1m") as (api, agent),
        Client(api) as client,
        program(client, source, monkeypatch) as worker,
    ):
        response = pool.submit(client.calls.call, name, wait=True)
        assert worker.stdout and worker.stdout.readline() == "started\n"
        agent.terminate()
        known(client, name, 0)
        worker.terminate()
        worker.communicate("finished\n", TIMEOUT)
        assert (response.result(TIMEOUT).text, worker.returncode) == ("finished", 0)


def test_the_time_in_a_stalled_worker_s_socket_counts(client: Client, name: str, pool: ThreadPoolExecutor) -> None:
    started, release = queue.Queue[str](), threading.Event()

    @client.calls.serve(name, concurrency=3)
    async def worker(call: Call) -> str:
        started.put(call.text[:7])
        release.wait(TIMEOUT)  # blocks the loop, which then reads nothing
        return str(call.time_left)

    with worker:
        pool.submit(when_free, client, name, "stall")
        assert started.get(timeout=TIMEOUT) == "stall"
        late = pool.submit(client.calls.call, name, "late", timeout=60)
        with pytest.raises(murmur.CallTimeout):
            client.calls.call(name, "expired" * 30_000, timeout=2)
        release.set()
        assert float(late.result(TIMEOUT).text) < 59.5
    assert list(started.queue) == ["late"]


@pytest.mark.parametrize("tags", [{"about": "a, b=c"}, {"a=b": "c"}, {"gpu": 1}, {"gpus": [1]}])
def test_a_tag_that_would_not_arrive_as_given_is_refused(tags: Any) -> None:
    with pytest.raises((TypeError, ValueError), match="a tag"):
        Client().calls.serve("llm", tags=tags)


def test_closing_the_client_drains_its_workers_before_it_releases_their_locks(
    clients: list[Client], name: str, pool: ThreadPoolExecutor
) -> None:
    caller, callee = clients[:2]
    started = threading.Event()

    @callee.calls.serve(name)
    def worker(call: Call) -> str:
        with callee.lock(name) as lock:
            started.set()
            known(caller, name, 0)
            lock.check()
        return "finished"

    running, response = pool.submit(worker.run), pool.submit(when_free, caller, name)
    assert started.wait(TIMEOUT)
    callee.close()
    assert (response.result(TIMEOUT), running.result(TIMEOUT)) == ("finished", None)


def test_the_concurrency_holds_across_a_reconnect(
    client: Client, relay: Relay, relayed: Client, name: str, pool: ThreadPoolExecutor
) -> None:
    calls, release = queue.Queue[Call](), threading.Event()

    @relayed.calls.serve(name)
    def worker(call: Call) -> str:
        calls.put(call)
        return str(release.wait(TIMEOUT))

    with worker:
        lost = pool.submit(when_free, client, name)
        first = calls.get(timeout=TIMEOUT)
        relay.cut()
        assert isinstance(lost.exception(TIMEOUT), murmur.OutcomeUnknown) and first.wait_cancelled(TIMEOUT)
        known(client, name, 0)
        relay.mend()
        known(client, name)
        with pytest.raises(murmur.CallTimeout):
            client.calls.call(name, timeout=1)
        assert calls.empty()
        release.set()
        assert when_free(client, name) == "True"


def test_a_function_continues_the_trace_of_its_caller(client: Client, relay: Relay, relayed: Client, name: str) -> None:
    @client.calls.serve(name)
    def worker(call: Call) -> str:
        relayed.version()
        return call.traceparent or ""

    with worker:
        known(client, name)
        with Traced(traceparent=f"00-{TRACE}-00f067aa0ba902b7-01").trace():
            assert TRACE in client.calls.call(name).text
    assert TRACE.encode() in relay.requests[0]


@pytest.mark.anyio
async def test_hundreds_of_long_calls_block_neither_each_other_nor_a_lock(
    aclient: murmur.AsyncClient, client: Client, name: str
) -> None:
    count = 600
    arrived, release = threading.Barrier(count + 1), threading.Event()

    @client.calls.serve(name, concurrency=count)
    def worker(call: Call) -> str:
        arrived.wait(TIMEOUT)
        release.wait(TIMEOUT)
        return call.text

    with worker:
        known(client, name)
        calls = asyncio.gather(*(aclient.calls.call(name, str(i), timeout=3600) for i in range(count)))
        await asyncio.to_thread(arrived.wait, TIMEOUT)
        async with aclient.lock(name) as lock:
            lock.check()
        release.set()
        assert [response.text for response in await calls] == [str(i) for i in range(count)]

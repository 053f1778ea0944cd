"""What each client's HTTP library must get right."""

import contextlib
import inspect
import os
import socket
import subprocess
import sys
from collections.abc import AsyncIterator, Callable
from functools import partial
from pathlib import Path
from typing import Any

import pytest

import murmur
from conftest import Swarm
from relay import Relay
from support import TIMEOUT, lone_agent

pytestmark = pytest.mark.anyio

Connect = Callable[..., Any]


async def done(result: Any) -> Any:
    return await result if inspect.isawaitable(result) else result


@pytest.fixture(params=[murmur.Client, murmur.AsyncClient])
async def connect(request: pytest.FixtureRequest) -> AsyncIterator[Connect]:
    clients = []

    def connect(api: str, timeout: float = TIMEOUT) -> Any:
        clients.append(client := request.param(api, timeout=timeout))
        return client

    yield connect
    for client in clients:
        await done(client.close())


async def test_a_write_on_a_reused_connection_is_sent_once(connect: Connect, relay: Relay, name: str) -> None:
    entries = connect(relay.api).entries
    for method, write in (b"PUT", partial(entries.put, name, "x")), (b"DELETE", partial(entries.delete, name)):
        await done(entries.get(name))
        relay.lose_response(method)
        with pytest.raises(murmur.OutcomeUnknown, match="was lost"):
            await done(write())
        assert relay.count(method) == 1
    assert relay.connections == 2


async def test_a_closed_connection_is_not_reused(connect: Connect, relay: Relay, name: str) -> None:
    entries = connect(relay.api).entries
    for value in "12":
        assert (await done(entries.put(name, value))).text == value
        relay.cut()
        relay.mend()


async def test_a_write_is_in_doubt_only_if_it_was_sent(connect: Connect, relay: Relay, name: str) -> None:
    relay.freeze()
    with pytest.raises(murmur.OutcomeUnknown, match="did not respond in time"):
        await done(connect(relay.api, 1).entries.put(name, "x"))
    with socket.socket() as unused, pytest.raises(murmur.Unavailable, match="cannot connect"):
        unused.bind(("127.0.0.1", 0))
        await done(connect(f"127.0.0.1:{unused.getsockname()[1]}", 0.1).entries.put(name, "x"))


async def test_keys_and_values_arrive_as_they_are(connect: Connect, swarm: Swarm) -> None:
    entries = connect(swarm.apis[0]).entries.scoped("agent")
    for key, value in ("..", b""), (".", b"\xff"), ("a/../%2F?#é\udc80", bytes(range(256)) * 2000):
        await done(entries.put(key, value))
        entry = await done(entries.get(key))
        assert (entry.key, entry.value, await done(entries.delete(key))) == (key, value, True)
    with pytest.raises(murmur.MurmurError, match="not valid HTTP"):
        await done(entries.put("a", "", if_version="1\r\nHost: other"))
    with pytest.raises(murmur.MurmurError) as refusal:
        await done(entries.put("a", bytes(32 << 20)))
    assert refusal.value.status == 413


async def test_requests_and_calls_use_a_unix_socket(connect: Connect, tmp_path: Path, name: str) -> None:
    with lone_agent(MURMUR_API_SOCKET=str(file := tmp_path / "api.sock")):
        client = connect(f"unix:{file}")
        async with contextlib.AsyncExitStack() as stack:
            enter = stack.enter_async_context if isinstance(client, murmur.AsyncClient) else stack.enter_context
            await done(enter(client.calls.serve(name)(lambda call: call.value)))
            assert (await done(client.calls.call(name, "x", wait=True))).text == "x"
        assert (await done(client.entries.put(name, "y"))).text == "y"


UNCLOSED = """
import asyncio, gc, os, sys, murmur

async def use(client):
    async with client.calls.serve(sys.argv[1] + str(os.getpid()))(lambda _: ""):
        await client.calls.call(sys.argv[1] + str(os.getpid()), wait=True)
    await client.version()

async def main():
    await use(murmur.AsyncClient(timeout=60))
    gc.collect()
    await use(shared)
    if os.fork() == 0:
        asyncio.run(use(shared))
        gc.collect()
        os._exit(0)
    assert os.wait()[1] == 0
    await use(shared)

shared = murmur.AsyncClient(timeout=60)
asyncio.run(main())
asyncio.run(use(shared))
"""


def test_an_unclosed_asyncio_client_survives_a_fork_and_prints_nothing(swarm: Swarm, name: str) -> None:
    command = [sys.executable, "-W", "ignore::DeprecationWarning", "-c", UNCLOSED, name]
    environment = os.environ | {"MURMUR_API": swarm.apis[0]}
    ended = subprocess.run(command, env=environment, capture_output=True, text=True, timeout=3 * TIMEOUT)
    assert (ended.returncode, ended.stderr) == (0, "")

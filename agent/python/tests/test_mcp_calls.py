"""The MCP server's tools for calls."""

import asyncio
import contextlib
import json
import signal
import subprocess
from collections.abc import AsyncIterator
from typing import Any

import pytest

pytest.importorskip("mcp", reason="the extra mcp is not installed")

import mcp

import murmur
from murmur.mcp import calls
from murmur.mcp.server import SwarmServer
from support import TIMEOUT, eventually, stopping
from test_mcp import COMMAND, Model

pytestmark = pytest.mark.anyio


@contextlib.asynccontextmanager
async def serving(client: murmur.AsyncClient, service: str, **options: object) -> AsyncIterator[Model]:
    """A model that has waited once, and so is a worker."""
    server = SwarmServer(client, None, 600)
    with contextlib.closing(server.calls):
        async with mcp.Client(server) as session:
            model = Model(session)
            assert not (await model.call("wait_for_call", service=service, wait_seconds=0, **options))["received"]
            await known(client, service, 1)
            yield model


async def known(client: murmur.AsyncClient, service: str, count: int) -> None:
    async with asyncio.timeout(TIMEOUT):
        while len((await client.services.nearest(service)).instances) != count:
            await asyncio.sleep(0.02)


async def read_all(model: Model, first: Any, field: str, tool: str) -> str:
    parts = [first]
    while "next_offset" in parts[-1]:
        parts.append(await model.call(tool, call=first["call"], offset=parts[-1]["next_offset"]))
    assert len(parts) > 1
    return "".join(part[field] for part in parts)


async def test_models_exchange_long_texts_across_several_waits(aclient: murmur.AsyncClient, name: str) -> None:
    text = " ".join(map(str, range(10_000)))
    async with serving(aclient, name, skills=["code", "prose"]) as model:
        made = await model.call("call_agent", service=name, where=["skills=code"], request=text, wait_seconds=0)
        assert made["status"] == "running"
        taken = await model.until("received", "wait_for_call", service=name, skills=["code", "prose"])
        assert taken["caller"]["name"] == (await aclient.version()).name
        assert await read_all(model, taken, "request", "read_request") == text
        assert (await model.error("call_agent", service=name, request="")).startswith("callee-busy: the call did not")
        assert (await model.error("answer_call", call=taken["call"], response="x" * 2**21)).startswith("body-size: ")

        await model.call("answer_call", call=taken["call"], response=text[::-1])
        done = await model.until("response", "get_response", call=made["call"])
        assert await read_all(model, done, "response", "get_response") == text[::-1]
        assert (await model.error("answer_call", call=taken["call"], response="")).startswith("call-ended: ")


@pytest.mark.parametrize("traced", [True, False])
async def test_a_call_between_models_carries_the_context_in_meta(
    aclient: murmur.AsyncClient, name: str, traced: bool
) -> None:
    parent = f"00-{'12' * 16}-{'34' * 8}-01"
    meta: Any = {"baggage": "id=s1"} | (
        {"traceparent": parent, "tracestate": "ot=th:c"} if traced else {"tracestate": "x"}
    )
    async with serving(aclient, name) as model:
        await model.session.call_tool("call_agent", {"service": name, "request": "?", "wait_seconds": 0}, meta=meta)
        taken = await model.session.call_tool("wait_for_call", {"service": name})
        again = await model.session.call_tool("read_request", {"call": taken.structured_content["call"]})
        for result in taken, again:
            got = result.meta or {}
            assert got["baggage"] == "id=s1"
            assert got.get("tracestate") == ("ot=th:c" if traced else None)
            assert got.get("traceparent", "").startswith(parent[:35]) == traced


async def test_a_model_fails_a_call(aclient: murmur.AsyncClient, name: str) -> None:
    async with serving(aclient, name) as model:
        made = await model.call("call_agent", service=name, request="?", wait_seconds=0)
        taken = await model.until("received", "wait_for_call", service=name)
        await model.call("answer_call", call=taken["call"], response="not my field", failed=True)
        error = await model.error("get_response", call=made["call"])
        assert error.startswith("call-failed: the call ran: ") and error.endswith(": not my field")


@pytest.mark.parametrize("by", ["tool", "protocol"])
async def test_a_cancellation_is_reported_to_the_callee(aclient: murmur.AsyncClient, name: str, by: str) -> None:
    async with serving(aclient, name) as model:
        wait = 0 if by == "tool" else 50
        calling = asyncio.create_task(model.call("call_agent", service=name, request="?", wait_seconds=wait))
        taken = await model.until("received", "wait_for_call", service=name)
        ended = await model.call("cancel_call", call=(await calling)["call"]) if by == "tool" else {}
        calling.cancel()
        [line] = ended.get("lost_calls") or (await model.until("lost_calls", "read_state", key=name))["lost_calls"]
        assert taken["call"] in line
        assert (await model.error("answer_call", call=taken["call"], response="")).startswith("call-ended: ")


@pytest.mark.parametrize("skills", [None, ["code", "go"]])
async def test_a_model_that_restates_its_skills_gets_the_calls_of_its_earlier_wait(
    aclient: murmur.AsyncClient, name: str, skills: list[str] | None
) -> None:
    async with serving(aclient, name, skills=["code"]) as model:
        response = asyncio.create_task(aclient.calls.call(name, where={"skills": "code"}, timeout=TIMEOUT))
        await asyncio.sleep(0)
        call = (await model.call("wait_for_call", service=name, skills=skills))["call"]
        await model.call("answer_call", call=call, response="done")
        assert (await response).text == "done"


async def test_an_absent_model_declines_its_call_and_stops_being_a_worker(
    aclient: murmur.AsyncClient, name: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    async with serving(aclient, name) as model:
        monkeypatch.setattr(calls, "ABSENCE_SECONDS", 0.1)
        with pytest.raises(murmur.CalleeBusy, match="no model took the call"):
            await aclient.calls.call(name)
        assert name in (await model.call("wait_for_call", service=name, wait_seconds=0))["lost_calls"][0]
        await known(aclient, name, 0)


@pytest.mark.parametrize("end", ["signal", "input"])
async def test_a_call_that_is_taken_too_late_returns_and_fails_when_the_server_ends(
    aclient: murmur.AsyncClient, client: murmur.Client, name: str, end: str
) -> None:
    command = [*COMMAND, "--api", client.api, "--allow-writes"]
    with stopping(subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)) as server:

        def send(method: str, params: object, **id: int) -> Any:
            assert server.stdin and server.stdout
            print(json.dumps({"jsonrpc": "2.0", "method": method, "params": params, **id}), file=server.stdin)
            server.stdin.flush()
            return json.loads(server.stdout.readline())["result"] if id else None

        def wait(id: int, seconds: int) -> Any:
            arguments = {"service": name, "wait_seconds": seconds}
            return send("tools/call", {"name": "wait_for_call", "arguments": arguments}, id=id)["structuredContent"]

        info = {"name": "test", "version": "1"}
        send("initialize", {"protocolVersion": "2025-06-18", "capabilities": {}, "clientInfo": info}, id=1)
        send("notifications/initialized", {})
        wait(2, 0)
        eventually(lambda: client.services.nearest(name).instances)
        call = asyncio.create_task(aclient.calls.call(name, timeout=3600))
        taken = await asyncio.to_thread(wait, 3, 50)
        send("notifications/cancelled", {"requestId": 3})
        again = wait(4, 50)
        assert again["call"] == taken["call"] and taken["call"] in again["lost_calls"][0]

        assert server.stdin
        server.send_signal(signal.SIGTERM) if end == "signal" else server.stdin.close()
        assert server.wait(TIMEOUT) == 0
        with pytest.raises(murmur.CallFailed, match="the MCP server stopped"):
            await call

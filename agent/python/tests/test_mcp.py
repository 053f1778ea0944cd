"""The MCP server as a process, driven by the SDK's own client."""

import asyncio
import contextlib
import json
import os
import signal
import subprocess
import sys
from collections.abc import AsyncIterator, Iterator
from pathlib import Path
from typing import Any

import pytest

pytest.importorskip("mcp", reason="the extra mcp is not installed")

import anyio
import mcp
from mcp.server.context import CallNext, HandlerResult, ServerRequestContext
from mcp.types import TextContent

import murmur
from conftest import Swarm
from murmur.mcp.results import ENCODED_CHARS_MAX, LIST_BYTES_MAX, VALUE_CHARS_MAX
from murmur.mcp.server import SwarmServer
from murmur.mcp.tasks import CLAIMS_MAX
from support import TIMEOUT, eventually, launcher, lone_agent, stopping

pytestmark = pytest.mark.anyio

COMMAND = [sys.executable, "-m", "murmur.mcp"]
READING = {
    *("find_agents", "find_service", "list_services", "read_state", "list_state", "wait_for_state"),
    *("get_task", "list_tasks", "list_claims", "get_question", "list_questions"),
}
WRITING = {
    *("write_state", "delete_state", "add_task", "claim_task", "finish_task", "release_task"),
    *("ask_agents", "propose_question", "vote"),
    *("call_agent", "get_response", "cancel_call", "wait_for_call", "read_request", "answer_call"),
}


class Model:
    """Calls tools as a model would."""

    def __init__(self, session: mcp.Client) -> None:
        self.session = session

    async def call(self, tool: str, **arguments: object) -> Any:
        result = await self.session.call_tool(tool, arguments)
        assert not result.is_error, result.content
        return result.structured_content

    async def error(self, tool: str, **arguments: object) -> str:
        result = await self.session.call_tool(tool, arguments)
        line = result.content[0]
        assert result.is_error and isinstance(line, TextContent) and "\n" not in line.text
        return line.text

    async def until(self, field: str, tool: str, **arguments: object) -> Any:
        """Repeats a call until a field of its result is true."""
        async with asyncio.timeout(TIMEOUT):
            while not (result := await self.call(tool, **arguments)).get(field):
                await asyncio.sleep(0.02)
        return result


@contextlib.asynccontextmanager
async def spawned(api: str, *options: str, token: str = "") -> AsyncIterator[Model]:
    environment = {"PYTHONPATH": os.environ["PYTHONPATH"], "MURMUR_API": api, "MURMUR_TOKEN": token}
    server = mcp.StdioServerParameters(command=COMMAND[0], args=[*COMMAND[1:], *options], env=environment)
    async with mcp.Client(server, read_timeout_seconds=2 * TIMEOUT) as session:
        yield Model(session)


@contextlib.asynccontextmanager
async def in_process(client: murmur.AsyncClient, ttl: float = 600) -> AsyncIterator[Model]:
    async with mcp.Client(SwarmServer(client, None, ttl)) as session:
        yield Model(session)


@pytest.fixture(scope="module")
def guarded(tmp_path_factory: pytest.TempPathFactory) -> Iterator[tuple[str, dict[str, str]]]:
    """An agent that requires tokens and has no ledger, and a token for each role."""
    folder = tmp_path_factory.mktemp("guarded")
    tokens = {
        role: subprocess.check_output([*launcher(), "token", role, role], cwd=folder, text=True).strip()
        for role in ("read", "write")
    }
    with lone_agent(MURMUR_API_TOKENS=str(folder / "murmur.tokens")) as api:
        yield api, tokens


async def offered(model: Model) -> set[str]:
    tools = (await model.session.list_tools()).tools
    for tool in tools:
        assert tool.description and tool.annotations and tool.annotations.read_only_hint == (tool.name in READING)
        assert all(parameter["description"] for parameter in tool.input_schema["properties"].values())
    return {tool.name for tool in tools}


@pytest.mark.parametrize(("role", "options"), [("read", []), ("write", ["--read-only"])])
async def test_a_reader_has_no_tools_that_write(
    guarded: tuple[str, dict[str, str]], role: str, options: list[str]
) -> None:
    api, tokens = guarded
    async with spawned(api, *options, token=tokens[role]) as model:
        assert await offered(model) == READING
        assert "Unknown tool" in await model.error("write_state", key="forbidden", value="x")
        assert not (await model.call("read_state", key="forbidden"))["found"]


async def test_a_token_that_may_write_gets_all_tools(guarded: tuple[str, dict[str, str]]) -> None:
    api, tokens = guarded
    async with spawned(api, token=tokens["write"]) as model:
        assert await offered(model) == READING | WRITING
        await model.call("write_state", key="allowed", value="x")
        assert (await model.error("claim_task", task="a")).startswith("no-ledger: ")


async def test_an_api_without_tokens_is_only_read_by_default(swarm: Swarm) -> None:
    async with spawned(swarm.apis[0]) as model:
        assert await offered(model) == READING
        assert "--allow-writes" in (model.session.instructions or "")


def test_a_server_that_cannot_start_says_why_in_one_line(guarded: tuple[str, dict[str, str]], tmp_path: Path) -> None:
    api, tokens = guarded
    (tmp_path / "read").write_text(tokens["read"] + "\n")
    (tmp_path / "empty").write_text("\n")
    for options, words in [
        ([], "MURMUR_TOKEN"),
        (["--token-file", "empty"], "has no token"),
        (["--api", ""], "HOST:PORT"),
        (["--token-file", "read", "--allow-writes"], "has the role read"),
        (["--token-file", "missing"], "No such file"),
    ]:
        run = subprocess.run([*COMMAND, "--api", api, *options], cwd=tmp_path, input="", capture_output=True, text=True)
        assert (run.returncode, run.stdout, run.stderr.count("\n")) == (2, "", 1), run.stderr
        assert words in run.stderr


async def test_every_tool_refuses_unknown_arguments(aclient: murmur.AsyncClient, name: str) -> None:
    async with in_process(aclient) as model:
        for tool in (await model.session.list_tools()).tools:
            assert tool.input_schema["additionalProperties"] is False
            assert tool.output_schema and "lost_claims" in tool.output_schema["properties"]
            valid = ", ".join(tool.input_schema["properties"])
            assert await model.error(tool.name, slip=1) == f"slip: unknown argument. {tool.name} takes: {valid}"
        assert "ttl_seconds" in await model.error("write_state", key=name, value="x", ttl=1)
    assert await aclient.entries.get(name) is None


async def test_a_task_has_one_holder_and_one_result(swarm: Swarm, aclient: murmur.AsyncClient, name: str) -> None:
    async with spawned(swarm.apis[1], "--allow-writes", "--claim-ttl=600") as first, in_process(aclient) as second:
        token = (await first.call("claim_task", task=name, comment="first"))["token"]
        holder = {"task": name, "agent": swarm.names[1], "comment": "first", "token": token}
        for model in (first, second):
            refused = await model.call("claim_task", task=name)
            assert (refused["claimed"], refused["holder"]) == (False, holder)
        assert (await second.call("list_claims", prefix=name))["items"] == [holder]
        assert (await second.error("finish_task", task=name, token=token, result="x")).startswith("claim-lost: ")

        await first.call("release_task", task=name, token=token)
        later = (await second.call("claim_task", task=name))["token"]
        assert later > token
        await second.call("finish_task", task=name, token=later, result="42")
        done = await first.call("claim_task", task=name)
        assert (done["claimed"], done["status"], done["result"]) == (False, "done", "42")
        assert (await first.call("list_claims", prefix=name))["items"] == []

        assert (await first.call("claim_task", task=name + "/left"))["claimed"]
    assert not (await aclient.locks.get(f"task/{name}/left")).holders, "closing the server releases its claims"


async def end_session(client: murmur.AsyncClient, task: str) -> None:
    session = (await client.locks.get("task/" + task)).holders[0].session
    await client._connection.send("DELETE", f"sessions/{session}?force=true", "idempotent")


async def test_the_ledger_refuses_the_result_of_a_loss_that_is_not_noticed_yet(
    aclient: murmur.AsyncClient, name: str
) -> None:
    async with in_process(aclient) as model:
        token = (await model.call("claim_task", task=name))["token"]
        await end_session(aclient, name)
        assert (await model.call("claim_task", task=name))["claimed"]
        assert (await model.error("finish_task", task=name, token=token, result="stale")).startswith("claim-lost: ")
        assert (await model.call("get_task", task=name))["status"] == "held"


async def test_any_tool_reports_a_lost_claim_once(aclient: murmur.AsyncClient, name: str) -> None:
    async with in_process(aclient, ttl=12) as model:
        token = (await model.call("claim_task", task=name))["token"]
        await end_session(aclient, name)
        [loss] = (await model.until("lost_claims", "read_state", key=name))["lost_claims"]
        assert f"'{name}' with token {token} is lost" in loss
        assert "lost_claims" not in await model.call("read_state", key=name)


async def test_only_the_claimant_can_end_a_claim(aclient: murmur.AsyncClient, name: str) -> None:
    async with in_process(aclient) as model:
        claim = await model.call("claim_task", task=name)
        other = await model.call("claim_task", task=name + "/other")
        for tool, arguments in [("claim_task", {"task": name}), ("get_task", {"task": name}), ("list_claims", {})]:
            seen = json.dumps(await model.call(tool, **arguments))
            assert name in seen and claim["handle"] not in seen and '"token"' in seen
        assert (await model.error("finish_task", task=name, result="x")).startswith("bad-request: ")
        for wrong in (
            {"handle": other["handle"]},
            {"handle": "x", "token": claim["token"]},
            {"token": claim["token"] + 9},
        ):
            assert (await model.error("finish_task", task=name, result="x", **wrong)).startswith("claim-lost: ")
            assert (await model.error("release_task", task=name, **wrong)).startswith("claim-lost: ")
        await model.call("finish_task", task=name, handle=claim["handle"], result="mine")
        assert (await model.call("get_task", task=name))["result"] == "mine"


async def test_a_forgotten_claim_ends_without_a_further_call(aclient: murmur.AsyncClient, name: str) -> None:
    async with in_process(aclient) as model:
        handle = (await model.call("claim_task", task=name, hold_seconds=1))["handle"]
        async with aclient.lock("task/" + name, wait=TIMEOUT):
            [loss] = (await model.until("lost_claims", "read_state", key=name))["lost_claims"]
        assert "hold_seconds" in loss
        assert (await model.error("finish_task", task=name, handle=handle, result="x")).startswith("claim-lost: ")


async def test_claims_that_time_out_are_not_held(swarm: Swarm, aclient: murmur.AsyncClient, name: str) -> None:
    answered = set()
    async with spawned(swarm.apis[0], "--allow-writes", "--claim-ttl=600") as model:
        for step in range(30):
            with contextlib.suppress(mcp.MCPError):
                await model.session.call_tool("claim_task", {"task": f"{name}/{step}"}, 0.002 * 1.2**step)
                answered.add(f"task/{name}/{step}")
        async with asyncio.timeout(TIMEOUT):
            while {lock.name async for lock in aclient.locks.list("task/" + name)} != answered:
                await asyncio.sleep(0.02)


async def test_a_claim_that_outlasts_its_cancellation_is_not_held(aclient: murmur.AsyncClient, name: str) -> None:
    cancelled, claimed = asyncio.Event(), asyncio.Event()

    async def claim_after_the_cancellation(ctx: ServerRequestContext[Any, Any], call_next: CallNext) -> HandlerResult:
        """As a cleanup does, which runs to its end."""
        if ctx.method == "notifications/cancelled":
            cancelled.set()
        with anyio.CancelScope(shield=True):
            if ctx.method == "tools/call":
                await cancelled.wait()
            result = await call_next(ctx)
        if ctx.method == "tools/call":
            claimed.set()
        return result

    server = SwarmServer(aclient, None, 600)
    server.middleware.append(claim_after_the_cancellation)
    async with asyncio.timeout(TIMEOUT), mcp.Client(server, mode="legacy") as session:
        with pytest.raises(mcp.MCPError):
            await session.call_tool("claim_task", {"task": name}, 0.01)
        await claimed.wait()
        await (await aclient.lock("task/" + name, wait=TIMEOUT / 4).acquire()).release()


async def test_tasks_are_listed_until_and_after_they_are_done(aclient: murmur.AsyncClient, name: str) -> None:
    async def listed(**arguments: object) -> list[tuple[str, ...]]:
        return [tuple(item.values()) for item in (await model.call("list_tasks", prefix=name, **arguments))["items"]]

    a, b = name + "/a", name + "/b"
    async with in_process(aclient) as model:
        for task, added in [(a, True), (b, True), (a, False)]:
            assert await model.call("add_task", task=task, description=str(added)) == {"added": added}
        claim = await model.call("claim_task", task=a)
        assert claim["description"] == "True"
        assert await listed() == [(a, "held", "True"), (b, "free", "True")]
        assert await listed(limit=1) + await listed(after=a) == await listed()
        waiting = asyncio.create_task(model.call("get_task", task=a, wait_seconds=50))
        assert (await model.call("get_task", task=a, wait_seconds=0.2))["status"] == "held"
        await model.call("finish_task", task=a, handle=claim["handle"], result="42")
        assert (await waiting)["result"] == "42"
        assert not (await model.call("add_task", task=a))["added"]
        assert (await listed(), await listed(done=True)) == ([(b, "free", "True")], [(a, "done", "42")])


async def test_a_key_is_awaited_until_it_exists_or_changes(aclient: murmur.AsyncClient, name: str) -> None:
    async with in_process(aclient) as model:
        state: dict[str, Any] = {}
        for value in ("first", "second", None):
            wait = {"key": name, "known_version": state.get("version")}
            waiting = asyncio.create_task(model.call("wait_for_state", **wait, wait_seconds=50))
            await aclient.entries.put(name + "/other", "x")
            assert (await model.call("wait_for_state", **wait, wait_seconds=0.2)).get("value") == state.get("value")
            await (aclient.entries.put(name, value) if value else aclient.entries.delete(name))
            assert (state := await waiting).get("value") == value


@pytest.mark.parametrize("text", ["aé😀\n" * 4500, "\0" * 16_384], ids=["text", "binary"])
async def test_a_long_text_is_read_in_bounded_parts(aclient: murmur.AsyncClient, name: str, text: str) -> None:
    async def whole(field: str, tool: str, offset: int = 0, **arguments: object) -> str:
        part = await model.call(tool, offset=offset, **arguments)
        assert len(json.dumps(part[field], ensure_ascii=False)) <= ENCODED_CHARS_MAX
        assert part["partial"] == ("next_offset" in part)
        return str(part[field]) + (
            await whole(field, tool, part["next_offset"], **arguments) if part["partial"] else ""
        )

    async with in_process(aclient) as model:
        await model.call("write_state", key=name, value=text)
        await model.call("add_task", task=name, description=text)
        assert await whole("value", "read_state", key=name) == await whole("description", "get_task", task=name) == text
        await model.call(
            "finish_task", task=name, handle=(await model.call("claim_task", task=name))["handle"], result=text
        )
        assert await whole("result", "get_task", task=name) == text
        assert await whole("value", "read_state", 10**6, key=name) == ""
    await aclient.entries.delete(name)


async def test_claims_are_bounded(aclient: murmur.AsyncClient, name: str) -> None:
    async with in_process(aclient) as model:
        calls = [model.session.call_tool("claim_task", {"task": f"{name}/{i}"}) for i in range(CLAIMS_MAX + 3)]
        assert sum(result.is_error for result in await asyncio.gather(*calls)) == 3


def test_a_server_releases_a_claim_that_is_cancelled_late_and_all_when_it_ends(
    client: murmur.Client, name: str
) -> None:
    hello = {"protocolVersion": "2025-06-18", "capabilities": {}, "clientInfo": {"name": "test", "version": "1"}}
    messages: list[dict[str, object]] = [
        {"id": 1, "method": "initialize", "params": hello},
        {"method": "notifications/initialized"},
        {"id": 2, "method": "tools/call", "params": {"name": "claim_task", "arguments": {"task": name}}},
        {"id": 3, "method": "tools/call", "params": {"name": "claim_task", "arguments": {"task": name + "/late"}}},
        {"method": "notifications/cancelled", "params": {"requestId": 3}},
    ]
    command = [*COMMAND, "--api", client.api, "--allow-writes", "--claim-ttl=600"]
    with stopping(subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)) as server:
        assert server.stdin and server.stdout
        for message in messages:
            print(json.dumps({"jsonrpc": "2.0", **message}), file=server.stdin, flush=True)
            if "id" in message:
                result = json.loads(server.stdout.readline())["result"]
                assert message["id"] != 1 or result["serverInfo"]["version"]
        eventually(lambda: not client.locks.get(f"task/{name}/late").holders)
        assert client.locks.get("task/" + name).holders
        server.send_signal(signal.SIGTERM)
        assert server.wait(TIMEOUT) == 0
    assert not client.locks.get("task/" + name).holders


async def test_state_is_shared_as_it_was_written(
    aclient: murmur.AsyncClient, clients: list[murmur.Client], name: str
) -> None:
    async with in_process(aclient) as model:
        written = await model.call("write_state", key=name, value='{"step": 1}')
        assert eventually(lambda: clients[-1].entries.get(name)).text == '{"step": 1}'
        assert (
            await model.call("read_state", key=name)
            == {"found": True, "value": '{"step": 1}', "partial": False} | written
        )
        assert (await model.call("delete_state", key=name))["existed"]
        assert await model.call("read_state", key=name) == {"found": False, "partial": False}


async def test_results_are_bounded_and_say_so(aclient: murmur.AsyncClient, name: str) -> None:
    keys = [f"{name}/{i:03}" for i in range(100)]
    batch = murmur.Batch()
    for key in keys:
        batch.put(key, "v" * 300)
    await aclient.entries.commit(batch)
    await aclient.entries.put(name + "-large", b"\xff" + b"v" * VALUE_CHARS_MAX)
    async with in_process(aclient) as model:
        first = await model.call("list_state", prefix=name + "/", limit=200)
        assert first["partial"] and len(json.dumps(first["items"])) < 1.1 * LIST_BYTES_MAX
        rest = await model.call("list_state", prefix=name + "/", after=first["items"][-1]["key"], limit=200)
        assert not rest["partial"]
        assert [item["key"] for item in first["items"] + rest["items"]] == keys

        large = await model.call("read_state", key=name + "-large")
        assert large["partial"] and len(large["value"]) == VALUE_CHARS_MAX and "not UTF-8" in large["note"]
        assert (await model.error("list_state", limit=0)) == "limit: Input should be greater than or equal to 1"
    await aclient.entries.delete_all(name)


async def test_agents_are_found_and_asked(swarm: Swarm, aclient: murmur.AsyncClient, name: str) -> None:
    await aclient.tags.set(name, "yes")
    where = [f"{name}=yes"]
    async with in_process(aclient) as model:
        [agent] = (await model.until("items", "find_agents", where=where))["items"]
        assert (agent["name"], agent["is_yours"]) == (swarm.names[0], True)
        assert (await model.call("find_agents", limit=1))["partial"]
        [instance] = (await model.until("items", "find_service", service="murmur-api", limit=1))["items"]
        assert f"http://{instance['address']}:{instance['port']}" in swarm.apis
        apis = {"service": "murmur-api", "healthy": 5, "callable": False}
        async with asyncio.timeout(TIMEOUT):  # a partial answer counts only one group
            while apis not in (await model.call("list_services"))["items"]:
                await asyncio.sleep(0.02)
        async with aclient.calls.serve(name + "-w", tags={"skills": name})(lambda _: ""):
            [service] = (await model.until("items", "list_services", where=[f"skills={name}"]))["items"]
            assert (service["service"], service["callable"]) == (name + "-w", True)
        assert "Known services" in (await model.call("find_service", service=name))["note"]

        replies = await model.until("items", "ask_agents", query="version", where=where, wait_seconds=10)
        assert replies["items"] == [{"agent": swarm.names[0], "reply": (await aclient.version()).version}]
        silence = await model.call("ask_agents", query=name, wait_seconds=0.1)
        assert (silence["items"], silence["partial"]) == ([], True)
    await aclient.tags.remove(name)


async def test_a_question_is_proposed_and_decided(
    aclient: murmur.AsyncClient, clients: list[murmur.Client], name: str
) -> None:
    async with in_process(aclient) as model:
        id = (await model.call("propose_question", text=name, choices=["blue", "green"]))["id"]
        assert id in [question["id"] for question in (await model.call("list_questions", limit=200))["items"]]
        assert (await model.error("vote", id=id, choice="red")).startswith("bad-request: ")
        assert (await model.call("vote", id=id, choice="blue"))["your_vote"] == "blue"
        assert (await model.error("vote", id=id, choice="green")).startswith("answered: ")
        assert (await model.call("get_question", id=id, wait_seconds=0.1))["status"] == "open"
        for client in clients[1:]:
            client.questions.answer(id, "blue")
        assert (await model.until("decision", "get_question", id=id[:16], wait_seconds=30))["decision"] == "blue"
        assert (await model.error("get_question", id="0" * 64)).startswith("not-found: ")


async def test_placeholders_for_optional_arguments_count_as_absent(aclient: murmur.AsyncClient, name: str) -> None:
    async with in_process(aclient) as model:
        await model.call("write_state", key=name, value="")
        assert (await model.call("list_state", prefix=name, limit=None))["items"] == [{"key": name, "preview": ""}]
        claim = await model.call("claim_task", task=name)
        wrong = await model.error("finish_task", task=name, handle=claim["handle"], token=claim["token"] + 1, result="")
        assert "pass only the handle" in wrong
        await model.call("release_task", task=name, handle=claim["handle"], token=0)
        await model.call(
            "release_task", task=name, handle="", token=(await model.call("claim_task", task=name))["token"]
        )

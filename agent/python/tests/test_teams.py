"""What a program and a model get with a team's token."""

import subprocess
from collections.abc import Iterator

import pytest

pytest.importorskip("mcp", reason="the extra mcp is not installed")

import mcp

import murmur
from murmur.mcp.server import SwarmServer
from support import TIMEOUT, launcher, lone_agent
from test_mcp import READING, WRITING, Model, offered, spawned
from test_mcp_calls import known

pytestmark = pytest.mark.anyio

OUTSIDE = {"find_agents", "ask_agents", "get_question", "list_questions", "propose_question", "vote"}
TASKS = {"get_task", "list_tasks", "list_claims", "add_task", "claim_task", "finish_task", "release_task"}


@pytest.fixture(scope="module")
def team(tmp_path_factory: pytest.TempPathFactory) -> Iterator[tuple[str, str]]:
    """An agent without a ledger, and a token of the team `research`."""
    folder = tmp_path_factory.mktemp("team")
    token = subprocess.check_output([*launcher(), "token", "ada", "write", "--team", "research"], cwd=folder, text=True)
    with lone_agent(MURMUR_API_TOKENS=str(folder / "murmur.tokens")) as api:
        yield api, token.strip()


async def test_a_worker_learns_the_team_and_job_that_access_shows(team: tuple[str, str], name: str) -> None:
    async with murmur.AsyncClient(team[0], token=team[1], timeout=TIMEOUT) as client:
        access = await client.access()
        assert (access.team, access.ledger) == ("research", False)
        async with client.calls.serve(name)(lambda call: f"{call.team} {call.job} {call.caller}"):
            assert (await client.calls.call(name, wait=True)).text == f"research {access.job} research/{access.job}"


async def test_a_team_s_list_starts_after_a_key(team: tuple[str, str], name: str) -> None:
    async with murmur.AsyncClient(team[0], token=team[1], timeout=TIMEOUT) as client:
        for key in "abc":
            await client.entries.put(name + key, "")
        assert [each.key async for each in client.entries.list(name, after=name + "a")] == [name + "b", name + "c"]


async def test_a_model_in_a_team_gets_only_tools_that_work(team: tuple[str, str], name: str) -> None:
    async with spawned(team[0], token=team[1]) as model, murmur.AsyncClient(team[0], token=team[1]) as client:
        assert await offered(model) == (READING | WRITING) - OUTSIDE - TASKS
        said = f"{model.session.instructions} {await model.session.list_tools()}"
        assert "'research'" in said and not [each for each in (*OUTSIDE, *TASKS, "`agent`") if each in said]

        await model.call("write_state", key=name, value="v")
        assert (await model.call("wait_for_state", key=name))["value"] == "v"
        assert (await model.call("list_state", prefix=name))["items"] == [{"key": name, "preview": "v"}]
        assert (await model.call("delete_state", key=name))["existed"]

        await model.call("wait_for_call", service=name, wait_seconds=0)
        await known(client, name, 1)
        assert (await model.call("find_service", service=name))["items"]
        assert name in [each["service"] for each in (await model.call("list_services"))["items"]]
        made = await model.call("call_agent", service=name, request="?", wait_seconds=0)
        taken = await model.until("received", "wait_for_call", service=name)
        assert (taken["caller"]["team"], taken["caller"]["job"]) == ("research", (await client.access()).job)
        await model.call("answer_call", call=taken["call"], response="!")
        assert (await model.until("response", "get_response", call=made["call"]))["response"] == "!"


async def test_a_team_with_a_ledger_gets_the_tools_for_tasks() -> None:
    access = murmur.Access("write", True, team="research", job="ada", ledger=True)
    async with murmur.AsyncClient() as unused, mcp.Client(SwarmServer(unused, None, 15, access)) as session:
        assert await offered(Model(session)) == (READING | WRITING) - OUTSIDE

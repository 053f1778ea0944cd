"""The manual's recipe for A2A servers, with the official SDK on both sides."""

import contextlib
import re
import socket
import sys
import threading
from collections.abc import Iterator

import pytest
import uvicorn
from a2a.helpers import new_text_message
from a2a.server.agent_execution import AgentExecutor, RequestContext
from a2a.server.events import EventQueue
from a2a.server.request_handlers import DefaultRequestHandler
from a2a.server.routes import create_agent_card_routes, create_jsonrpc_routes
from a2a.server.tasks import InMemoryTaskStore
from a2a.types import AgentCapabilities, AgentCard, AgentInterface, AgentSkill
from starlette.applications import Starlette
from starlette.routing import Mount

from murmur import Client
from support import CHECKOUT, TIMEOUT, eventually

GUIDE = (CHECKOUT / "docs" / "guides" / "a2a.md").read_text(encoding="utf-8")
REGISTER, ASK = re.findall(r"^```python\n(.*?)^```", GUIDE, re.MULTILINE | re.DOTALL)


class Echo(AgentExecutor):
    def __init__(self, skill: str) -> None:
        self._skill = skill

    async def execute(self, context: RequestContext, event_queue: EventQueue) -> None:
        await event_queue.enqueue_event(new_text_message(f"{self._skill}: {context.get_user_input()}"))

    async def cancel(self, context: RequestContext, event_queue: EventQueue) -> None:
        raise NotImplementedError


def mounted(url: str, path: str, skill: str) -> Mount:
    interface = AgentInterface(url=f"{url}{path}/rpc", protocol_binding="JSONRPC", protocol_version="1.0")
    others = [f"research_agent-search_tool_{each}" for each in range(20 if skill == "edit" else 1)]
    card = AgentCard(
        name=skill,
        skills=[AgentSkill(id=each) for each in (*others, skill)],
        capabilities=AgentCapabilities(streaming=True),
        supported_interfaces=[AgentInterface(url="127.0.0.1:1", protocol_binding="GRPC"), interface],
    )
    handler = DefaultRequestHandler(Echo(skill), InMemoryTaskStore(), card)
    return Mount(path, routes=[*create_agent_card_routes(card), *create_jsonrpc_routes(handler, "/rpc")])


@contextlib.contextmanager
def a2a_server(skills_by_path: dict[str, str]) -> Iterator[str]:
    with socket.create_server(("127.0.0.1", 0)) as listener:
        url = f"http://127.0.0.1:{listener.getsockname()[1]}"
        app = Starlette(routes=[mounted(url, path, skill) for path, skill in skills_by_path.items()])
        server = uvicorn.Server(uvicorn.Config(app, log_config=None))
        (thread := threading.Thread(target=server.run, args=([listener],), daemon=True)).start()
        try:
            yield url
        finally:
            server.should_exit = True
            thread.join(TIMEOUT)


def test_an_unchanged_server_is_found_by_skill_until_it_stops(
    clients: list[Client], monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    def run(source: str, client: Client, *arguments: str) -> str:
        monkeypatch.setenv("MURMUR_API", client.api)
        monkeypatch.setattr(sys, "argv", ["recipe", *arguments])
        exec(source, {})
        return capsys.readouterr().out

    host, caller = clients[:2]
    with a2a_server({"": "write_poem"}) as poet, a2a_server({"/a2a/a_b": "review", "/a2a/A-b": "edit"}) as shared:
        for url in (poet, shared + "/a2a/a_b", shared + "/a2a/A-b/"):
            run(REGISTER, host, url)
        eventually(lambda: len(caller.services.nearest("a2a").instances) == 4)
        for skill in ("write_poem", "review", "edit"):
            assert run(ASK, caller, skill, "starlings") == f"{skill}: starlings\n"
        chosen = {caller.services.nearest("a2a", 1, shuffle=True).instances[0].id for _ in range(100)}
        assert len(chosen) == 4
        assert list(eventually(lambda: caller.services.find({"skills": "write_poem"}, partial=True))) == ["a2a"]
    eventually(lambda: not caller.services.nearest("a2a").instances)
    for id in chosen:
        host.services.deregister("a2a", id=id)

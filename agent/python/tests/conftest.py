"""Fixtures: one swarm of real agents for the whole session, and clients of it."""

import contextlib
import json
import os
import secrets
import subprocess
from collections.abc import AsyncIterator, Iterator
from dataclasses import dataclass

import pytest

import murmur
from relay import Relay
from support import PROJECT, TIMEOUT, launcher, stopping


@dataclass(frozen=True)
class Swarm:
    """Five voters with a ledger, in two groups. Any four are a quorum."""

    apis: list[str]
    names: list[str]
    authority: str


def pytest_configure() -> None:
    for variable in ("MURMUR_API", "MURMUR_TOKEN", "MURMUR_CA", "TRACEPARENT", "TRACESTATE", "BAGGAGE"):
        os.environ.pop(variable, None)
    os.environ["MURMUR_API_DRAIN"] = "1s"  # an abandoned call must not delay the end of its agent
    # Programs that tests start import the checkout's package.
    os.environ["PYTHONPATH"] = os.pathsep.join(filter(None, [str(PROJECT / "src"), os.environ.get("PYTHONPATH")]))


@pytest.fixture(scope="session")
def swarm(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Swarm]:
    log = tmp_path_factory.mktemp("swarm") / "stderr"
    command = [*launcher(), "dev", "5", "--port", "0", "--json"]
    with log.open("w") as stderr, stopping(subprocess.Popen(command, stdout=subprocess.PIPE, stderr=stderr)) as process:
        line = process.stdout.readline() if process.stdout else b""
        assert line, log.read_text()
        started = json.loads(line)
        agents = started["agents"]
        yield Swarm([agent["api"] for agent in agents], [agent["name"] for agent in agents], started["authority"])


@pytest.fixture
def clients(swarm: Swarm) -> Iterator[list[murmur.Client]]:
    """A client of each agent."""
    with contextlib.ExitStack() as stack:
        yield [stack.enter_context(murmur.Client(api, timeout=TIMEOUT)) for api in swarm.apis]


@pytest.fixture
def client(clients: list[murmur.Client]) -> murmur.Client:
    return clients[0]


@pytest.fixture
def anyio_backend() -> str:
    return "asyncio"


@pytest.fixture
async def aclient(swarm: Swarm) -> AsyncIterator[murmur.AsyncClient]:
    async with murmur.AsyncClient(swarm.apis[0], timeout=TIMEOUT) as client:
        yield client


@pytest.fixture
def relay(swarm: Swarm) -> Iterator[Relay]:
    """A connection to the agent of `client` that a test can break."""
    with contextlib.closing(Relay(swarm.apis[0])) as relay:
        yield relay


@pytest.fixture
def relayed(relay: Relay) -> Iterator[murmur.Client]:
    with murmur.Client(relay.api, timeout=TIMEOUT) as client:
        yield client


@pytest.fixture
def name() -> str:
    """A name that no other test uses."""
    return "t" + secrets.token_hex(6)

"""Writes that end with the application, whichever process is killed."""

import base64
import contextlib
import os
import subprocess
import sys
from pathlib import Path

import pytest

from murmur import AsyncClient, Client, MurmurError
from processes import Process, free_ports
from relay import Relay
from support import TIMEOUT, eventually, launcher, stopping

PROGRAM = """
import sys, murmur
with murmur.Client(sys.argv[1], timeout=60) as client, client.application() as app:
    app.register(sys.argv[2], 80, tags={"speaks": ["en", "de"]})
    app.tag(sys.argv[2], ["search", "code"])
    app.put(sys.argv[2], "here")
    print(flush=True)
    sys.stdin.read()
"""


def start(api: str, name: str) -> subprocess.Popen[bytes]:
    process = subprocess.Popen(
        [sys.executable, "-c", PROGRAM, api, name], stdin=subprocess.PIPE, stdout=subprocess.PIPE
    )
    assert process.stdout
    assert process.stdout.readline(), "the application did not start"
    return process


def seen(client: Client, name: str) -> list[bool]:
    """Whether the application's service, tag and key are there."""
    return [
        bool(client.services.nearest(name, where={"speaks": "de"}).instances),
        bool(client.members.list(where={name: ["code", "search"]}, status="live", partial=True).all()),
        client.entries.get(name) is not None,
    ]


def test_a_killed_application_vanishes_in_all_groups(clients: list[Client], name: str) -> None:
    with stopping(start(clients[0].api, name)) as application:
        eventually(lambda: all(all(seen(client, name)) for client in clients))
        application.kill()
        eventually(lambda: not any(any(seen(client, name)) for client in clients))


@pytest.mark.parametrize("topology", ["flat", "hierarchical"])
def test_a_killed_agent_gets_back_only_what_running_applications_wrote(topology: str, tmp_path: Path) -> None:
    ports = free_ports()
    gossip, apis = ([f"127.0.0.1:{next(ports)}" for _ in range(2)] for _ in range(2))
    environment = {
        "MURMUR_SECURITY_KEYS": base64.b64encode(os.urandom(32)).decode(),
        "MURMUR_AGENT_JOIN": gossip[0],
        "MURMUR_SWARM_TOPOLOGY": topology,
        "MURMUR_JAVA_OPTS": "-XX:TieredStopAtLevel=1",
    }
    with contextlib.ExitStack() as stack:
        for index, (bind, api) in enumerate(zip(gossip, apis, strict=True)):
            command = [*launcher(), "agent", "--bind", bind, "--api", api, "--data-dir", str(tmp_path / str(index))]
            agent = stack.enter_context(contextlib.closing(Process(command, environment, tmp_path / f"{index}.log")))
        peer, local = (stack.enter_context(Client(api, timeout=TIMEOUT)) for api in apis)
        local.wait_ready()
        local.entries.put("ephemeral", "stays", ephemeral=True)
        with stopping(start(local.api, "doomed")) as doomed:
            eventually(lambda: all(seen(peer, "doomed")))
            agent.close()
            doomed.kill()
        agent.restart()
        local.wait_ready()
        eventually(lambda: not any(seen(peer, "doomed")) and peer.entries.get("ephemeral"))

        with stopping(start(local.api, "survivor")):
            before = local.entries.get("survivor")
            agent.crash_and_restart()
            eventually(lambda: local.entries.get("survivor") not in (None, before))
            eventually(lambda: all(seen(peer, "survivor")) and not any(seen(peer, "doomed")))


def test_the_latest_writes_return_after_an_outage(client: Client, relay: Relay, relayed: Client, name: str) -> None:
    with relayed.application() as app:
        app.tag(name, "old")
        app.tag(name, "new")
        app.register(name, 80, id="a")
        app.register(name, 81, id="b")
        app.report(name, 1)
        with pytest.raises(MurmurError):
            app.tag("not a name", "x")
        relay.cut()
        eventually(lambda: name not in client.tags.get())
        relay.mend()
        app.put(name, "after")
        assert client.tags.get()[name] == "new"
        eventually(lambda: len(client.services.nearest(name).instances) == 2)
    eventually(lambda: client.entries.get(name) is None)
    with pytest.raises(RuntimeError):
        app.put(name, "late")


@pytest.mark.anyio
async def test_it_ends_with_its_block_in_asyncio(aclient: AsyncClient, client: Client, name: str) -> None:
    async with aclient.application() as app:
        await app.tag(name, ["a", "b"])
        assert (await aclient.tags.get())[name] == "a,b"
    eventually(lambda: name not in client.tags.get())

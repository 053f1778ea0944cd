"""Programs in jobs, with real `murmur join`."""

import contextlib
import os
import random
import re
import signal
import socket
import subprocess
import sys
import threading
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from pathlib import Path

import httpx
import pytest

import murmur
from support import TIMEOUT, eventually, launcher, stopping
from test_calls import known


def free_ports() -> int:
    """Returns the first of three: for gossip, the API and the ledger. They are below those that connections take."""
    while True:
        with contextlib.ExitStack() as stack, contextlib.suppress(OSError):
            port = random.randrange(30_000, 32_700, 3)
            for each in range(port, port + 3):
                stack.enter_context(socket.create_server(("127.0.0.1", each)))
            return port


class Servers(contextlib.ExitStack):
    """Agents with a ledger, which are therefore gateways."""

    def __init__(self, folder: Path) -> None:
        super().__init__()
        self._folder = folder
        self._env = os.environ | {"MURMUR_API_DRAIN": "1m"}
        self.processes: dict[str, subprocess.Popen[bytes]] = {}
        self.apis: dict[str, str] = {}

    def add(self, name: str, *words: str) -> None:
        port = free_ports()
        where = [f"--name={name}", f"--dir={name}", f"--bind=127.0.0.1:{port}", f"--api=127.0.0.1:{port + 1}"]
        process = subprocess.Popen([*launcher(), *words, *where, "--ledger"], cwd=self._folder, env=self._env)
        self.processes[name] = self.enter_context(stopping(process))
        self.callback(process.kill)
        self.apis[name] = f"http://127.0.0.1:{port + 1}"
        with murmur.Client(self.apis[name], timeout=TIMEOUT) as client:
            eventually(lambda: client.health().ready)

    def invite(self, *options: str) -> str:
        command = [*launcher(), "invite", "--api", f"unix:{self._folder}/ada/data/api.sock", *options]
        return str(re.findall(r"murmur-join2-[\w-]+", subprocess.check_output(command, text=True))[0])

    def jobs(self) -> httpx.Response:
        return httpx.get(self.apis["ada"] + "/v1/jobs", timeout=TIMEOUT, trust_env=False)

    def job(self, token: str, name: str) -> murmur.Client:
        command = [*launcher(), "join", token, "--name", name, "--", "sh", "-c", "echo $MURMUR_API; exec sleep 600"]
        process = self.enter_context(stopping(subprocess.Popen(command, stdout=subprocess.PIPE, text=True)))
        assert process.stdout
        return self.enter_context(murmur.Client(process.stdout.readline().strip(), timeout=TIMEOUT))


def test_a_worker_takes_calls_at_its_next_gateway_while_it_finishes_others(tmp_path: Path) -> None:
    started, finish, cancelled = threading.Semaphore(0), threading.Event(), threading.Event()

    def work(call: murmur.Call) -> Iterator[str]:
        if call.text != "declined":
            yield "first"
        if call.text != "short":
            started.release()
            if call.text == "cancelled":
                eventually(lambda: call.cancelled)
                cancelled.set()
            assert finish.wait(TIMEOUT)
        if call.text == "declined":
            raise murmur.DeclineCall("not now")
        yield "last"

    with Servers(tmp_path) as servers, ThreadPoolExecutor() as pool:
        servers.add("ada", "init")
        for name in "ben", "cleo":
            servers.add(name, "join", servers.invite())
        job = servers.job(servers.invite("--team", "a"), "worker")
        eventually(lambda: len(servers.jobs().json()["gateways"]) == 3)
        gateway = servers.jobs().json()["jobs"][0]["gateway"]
        elsewhere = next(api for name, api in servers.apis.items() if name != gateway)
        calls = servers.enter_context(murmur.Client(elsewhere, timeout=TIMEOUT)).calls
        with job.calls.serve("work", concurrency=4)(work):
            long, dropped = (
                calls.stream("a--work", each, wait=True, timeout=TIMEOUT) for each in ("long", "cancelled")
            )
            assert (next(long).text, next(dropped).text) == ("first", "first")
            declined = pool.submit(calls.call, "a--work", "declined", timeout=TIMEOUT)
            assert all(started.acquire(timeout=TIMEOUT) for _ in range(3))

            servers.processes[gateway].terminate()

            eventually(lambda: calls.call("a--work", "short", wait=True).agent_name != gateway)
            assert [part.text for part in calls.stream("a--work", "short", wait=True)] == ["first", "last"]
            dropped.close()
            assert cancelled.wait(TIMEOUT)
            finish.set()
            assert [part.text for part in long] == ["last"]
            with pytest.raises(murmur.MurmurError, match="not now") as refusal:
                declined.result()
            assert refusal.value.kind == "callee-busy"
            assert servers.processes[gateway].wait(TIMEOUT) == 0


WORKER = """
import subprocess, sys, murmur
# Like the MCP SDK, it starts its tool in a session of its own. A service manager signals the tool too.
tool = subprocess.Popen(["sh", "-c", "trap '' TERM; cat" if sys.argv[2] == "systemd" else "cat"],
                        stdin=subprocess.PIPE, stdout=subprocess.PIPE, start_new_session=True)
def work(call):
    murmur.Client().entries.put(sys.argv[1], "running")
    with murmur.Client() as client, client.entries.watch(sys.argv[1]) as changes:
        while client.entries.get(sys.argv[1]).text != "finish":
            changes.next()
    return tool.communicate(call.value)[0]
murmur.Client().calls.serve(sys.argv[1])(work).run()
"""


def descendants(pid: int) -> list[int]:
    children = [int(each) for task in Path(f"/proc/{pid}/task").glob("*/children") for each in task.read_text().split()]
    return [each for child in children for each in (child, *descendants(child))]


def test_a_stopped_worker_finishes_its_call_with_its_tool(tmp_path: Path) -> None:
    """STOP_ROUNDS repeats each way to stop it."""
    keyboard, terminal = os.openpty()
    with Servers(tmp_path) as servers, ThreadPoolExecutor() as pool:
        servers.callback(os.close, keyboard)
        servers.callback(os.close, terminal)
        servers.add("ada", "init")
        client = servers.enter_context(murmur.Client(servers.apis["ada"], timeout=TIMEOUT))
        join = ["setsid", "--ctty", *launcher(), "join", servers.invite("--ephemeral"), "--bind=127.0.0.1:0", "--"]
        for number, way in enumerate(["systemd", "container", "terminal"] * int(os.environ.get("STOP_ROUNDS", "1"))):
            name = f"{way}-{number}"
            with stopping(subprocess.Popen([*join, sys.executable, "-c", WORKER, name, way], stdin=terminal)) as job:
                response = pool.submit(client.calls.call, name, "echo", wait=True, timeout=2 * TIMEOUT)
                eventually(partial(client.entries.get, name))
                if way == "terminal":
                    os.write(keyboard, b"\x03")
                else:
                    for pid in [job.pid, *(descendants(job.pid) if way == "systemd" else ())]:
                        os.kill(pid, signal.SIGTERM)
                known(client, name, 0)
                client.entries.put(name, "finish")
                assert (response.result().text, job.wait(TIMEOUT)) == ("echo", 0), name


def test_an_mcp_server_finds_its_job_without_the_variable(tmp_path: Path) -> None:
    with Servers(tmp_path) as servers:
        servers.add("ada", "init")
        find = "from murmur.mcp.job import api_of_job; print(api_of_job())"
        script = 'echo "$MURMUR_API"; env -u MURMUR_API "$0" -c "$1"; true'
        command = [*launcher(), "join", servers.invite("--ephemeral"), "--bind=127.0.0.1:0", "--"]
        given, found = subprocess.check_output([*command, "sh", "-c", script, sys.executable, find], text=True).split()
        assert found == given
    assert subprocess.check_output([sys.executable, "-c", find], text=True) == "None\n"

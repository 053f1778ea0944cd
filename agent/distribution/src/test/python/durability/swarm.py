"""The machines, links and agent processes of one history."""

import http.client
import json
import re
import subprocess
import threading
import time
from collections.abc import Sequence
from contextlib import ExitStack, closing
from pathlib import Path
from typing import Any

from machines import Machine
from measure.system import Word, swarm_key
from support import BARE, until

from .history import Agent, History
from .journal import Journal, Process

PATIENCE = 120  # only ends a history that hangs
TOKEN = re.compile(r"murmur-join\d-[\w-]+")


class Host:
    """An agent's machine. `process` is its latest run."""

    process: Process
    exited: threading.Event

    def __init__(self, machine: Machine, address: str) -> None:
        self.machine, self.address, self.name = machine, address, machine.name

    def limit(self, kbits: int) -> None:
        self.machine.sh(f"tc qdisc replace dev eth0 root tbf rate {kbits}kbit burst 32k latency 100ms")

    def connect(self) -> closing[http.client.HTTPConnection]:
        connection = http.client.HTTPConnection("127.0.0.1", 7947, timeout=PATIENCE)
        self.machine.inside.submit(connection.connect).result()
        connection.auto_open = False  # it would reconnect outside the namespace
        return closing(connection)

    def http(self, method: str, path: str, body: bytes | None = None, accept: str = "*/*") -> tuple[int, bytes]:
        with self.connect() as connection:
            connection.request(method, "/v1/" + path, body, {"Accept": accept})
            response = connection.getresponse()
            return response.status, response.read()

    def get(self, path: str) -> Any:
        status, body = self.http("GET", path)
        assert status == 200, f"{self.name}: {path}: {body.decode()}"
        return json.loads(body)

    def command(self, *words: Word) -> int:
        """Returns the exit code of a command, and logs its output."""
        with open(self.machine.log.with_suffix(".commands.log"), "ab") as log:
            command = [*self.machine.enter, self.machine.launcher, *words]
            env = {**BARE, "HOME": str(self.machine.home)}
            return subprocess.call(command, env=env, stdout=log, stderr=log, timeout=PATIENCE)


class Swarm:
    """Each agent has a machine behind one router. The agents take turns with the `launchers`."""

    def __init__(self, history: History, launchers: Sequence[Path], cleanup: ExitStack) -> None:
        self.history, self.launchers, self.cleanup = history, launchers, cleanup
        self.journal = Journal()
        self.hosts: dict[str, Host] = {}
        self.began = time.monotonic()
        self.key = swarm_key()
        self.issuer: Host | None = None
        self.token = ""
        self.router = Machine("router", launchers[0], cleanup)
        self.partition(())

    def now(self) -> float:
        return time.monotonic() - self.began

    def running(self) -> list[Host]:
        """Returns the agents that have been ready, including those that are stopping."""
        hosts = list(self.hosts.values())
        return [host for host in hosts if host.process.ready <= self.now() < host.process.ended]

    def partition(self, side: Sequence[str]) -> None:
        self.router.sh("nft flush ruleset")
        if self.history.loss_permille:
            self.router.rule("forward", f"numgen random mod 1000 lt {self.history.loss_permille} drop")
        if side:
            addresses = "{" + ", ".join(self.hosts[name].address for name in side) + "}"
            self.router.rule("forward", f"ip saddr {addresses} ip daddr != {addresses} drop")
            self.router.rule("forward", f"ip daddr {addresses} ip saddr != {addresses} drop")

    def new_host(self, name: str) -> Host:
        number = len(self.hosts)
        machine = Machine(name, self.launchers[number % len(self.launchers)], self.cleanup)
        host = Host(machine.plug(self.router, f"10.{number}.0."), f"10.{number}.0.2")
        host.limit(self.history.kbits)
        return host

    def settings(self, agent: Agent) -> dict[str, str]:
        group_max = self.history.group_max
        settings = {
            "MURMUR_API_BODY_MAX": "2MiB",  # for values above the eager limit
            "MURMUR_API_DRAIN": agent.drain_seconds and f"{agent.drain_seconds}s",
            "MURMUR_LIMITS_CONTENTS": agent.contents_mib and f"{agent.contents_mib}MiB",
            "MURMUR_TREE_GROUP_MAX": group_max,
            "MURMUR_TREE_GROUP_MIN": group_max and group_max // 2,
            "MURMUR_SECURITY_KEYS": not self.history.tree and self.key,
        }
        return {name: str(value) for name, value in settings.items() if value}

    def invitation(self) -> str:
        """Returns a join token. Once the issuer is gone, the newest agent becomes one."""
        if self.issuer not in self.running():
            self.issuer = issuer = self.running()[-1]
            key = str(Path("authority.key").absolute())
            until(lambda: issuer.machine.murmur("delegate", "--member=self", "--key", key), PATIENCE, 1)
            self.token = ""
        if not self.token:
            machine = self.issuer.machine
            self.token = TOKEN.findall(until(lambda: machine.murmur("invite", "--uses=100"), PATIENCE, 1))[0]
        return self.token

    def arguments(self, agent: Agent, host: Host) -> list[Word]:
        if not self.history.tree:
            seeds = [f"--join={peer.address}:7946" for peer in self.running()]
            return ["agent", "--bind=0.0.0.0:7946", *seeds, *([f"--data-dir={host.machine.home}/data"] * agent.disk)]
        if agent.name in self.hosts:
            return ["agent", "--config", host.machine.home / ".murmur/swarm/murmur.yaml"]
        if self.hosts:
            return ["join", self.invitation()]
        self.issuer = host
        return ["init", "--key", Path("authority.key").absolute()]

    def start(self, agent: Agent) -> None:
        host = self.hosts.get(agent.name) or self.new_host(agent.name)
        arguments = self.arguments(agent, host)
        process = Process(agent, self.now())
        if agent.name in self.hosts and agent.disk:
            host.process.successor = process
        host.process, host.exited = process, threading.Event()
        self.journal.processes.append(process)
        self.hosts[agent.name] = host
        host.machine.start(*arguments, env=self.settings(agent))
        threading.Thread(target=self.record_exit, args=[host, host.machine.agent], daemon=True).start()
        until(lambda: host.exited.is_set() or host.get("health/ready"), PATIENCE, 0.1)
        assert not host.exited.is_set(), f"{agent.name} exited with {process.code}"
        process.ready = self.now()

    def record_exit(self, host: Host, child: subprocess.Popen[bytes]) -> None:
        host.process.code = child.wait()
        host.process.ended = self.now()
        host.exited.set()

    def stop(self, name: str) -> None:
        self.hosts[name].process.signalled = self.now()
        self.hosts[name].machine.agent.terminate()

    def kill(self, name: str) -> None:
        host = self.hosts[name]
        host.process.killed = not host.exited.is_set()
        host.machine.agent.kill()
        host.exited.wait()

    def await_exits(self) -> None:
        for host in self.running():
            if host.process.signalled <= self.now():
                assert host.exited.wait(PATIENCE), f"{host.name} does not stop"

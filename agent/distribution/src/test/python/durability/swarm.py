"""The machines, links and agent processes of one history."""

import http.client
import json
import re
import subprocess
import threading
import time
from collections.abc import Sequence
from contextlib import ExitStack, closing, suppress
from pathlib import Path
from typing import Any

from machines import Machine
from measure.system import Word, swarm_key
from support import BARE, run, until

from .history import Agent, FillDisks, History
from .journal import Journal, Process

PATIENCE = 120  # only ends a history that hangs
DISK_MIB = 128
TOKEN = re.compile(r"murmur-join\d-[\w-]+")


class Host:
    """An agent's machine. `process` is its latest run."""

    process: Process
    exited: threading.Event

    def __init__(self, machine: Machine, address: str) -> None:
        self.machine, self.address, self.name = machine, address, machine.name

    def limit(self, kbits: int) -> None:
        self.machine.sh(f"tc qdisc replace dev eth0 root tbf rate {kbits}kbit burst 32k latency 100ms")

    def fill_disk(self, full: bool) -> None:
        filler = self.machine.home / "filler"
        if not self.exited.is_set():
            self.process.is_full = full
        if not full:
            filler.unlink(missing_ok=True)
            return
        with suppress(OSError), open(filler, "ab", buffering=0) as file:
            while file.write(bytes(1 << 20)):
                pass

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
        self.tokens: dict[tuple[str, ...], str] = {}
        self.router = Machine("router", launchers[0], cleanup)
        self.partition(())

    def now(self) -> float:
        return time.monotonic() - self.began

    def running(self) -> list[Host]:
        """Returns the lasting agents that have been ready, including those that are stopping."""
        hosts = [host for host in list(self.hosts.values()) if not host.process.agent.ephemeral]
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
        if any(isinstance(step, FillDisks) and name in step.agents for step in self.history.steps):
            run("mount", "-t", "tmpfs", "-o", f"size={DISK_MIB}m,mode=700", "disk", machine.home)
            self.cleanup.callback(run, "umount", "--lazy", machine.home)
        return host

    def fill_disks(self, names: Sequence[str]) -> None:
        if names and self.history.tree:
            self.invitation("--ephemeral")  # an issuer with a full disk can create no token
        for name, host in self.hosts.items():
            if name in names:
                host.process.filled = min(host.process.filled, self.now())
            host.fill_disk(name in names)

    def settings(self, agent: Agent) -> dict[str, str]:
        group_max = self.history.group_max
        settings = {
            "MURMUR_API_BODY_MAX": "2MiB",  # for values above the eager limit
            "MURMUR_API_DRAIN": agent.drain_seconds and f"{agent.drain_seconds}s",
            "MURMUR_EPHEMERAL": agent.ephemeral and not self.history.tree and "true",
            "MURMUR_LIMITS_CONTENTS": agent.contents_mib and f"{agent.contents_mib}MiB",
            "MURMUR_TREE_GROUP_MAX": group_max,
            "MURMUR_TREE_GROUP_MIN": group_max and group_max // 2,
            "MURMUR_SECURITY_KEYS": not self.history.tree and self.key,
        }
        return {name: str(value) for name, value in settings.items() if value}

    def invitation(self, *options: str) -> str:
        """Returns a join token. Once the issuer is gone, the newest agent becomes one."""
        if self.issuer not in self.running():
            self.issuer = issuer = self.running()[-1]
            key = str(Path("authority.key").absolute())
            until(lambda: issuer.machine.murmur("delegate", "--member=self", "--key", key), PATIENCE, 1)
            self.tokens.clear()
        if options not in self.tokens:
            machine = self.issuer.machine
            self.tokens[options] = TOKEN.findall(until(lambda: machine.murmur("invite", *options), PATIENCE, 1))[0]
        return self.tokens[options]

    def arguments(self, agent: Agent, host: Host) -> list[Word]:
        if not self.history.tree:
            peers = [peer for peer in self.hosts.values() if not peer.exited.is_set()]
            seeds = [f"--join={peer.address}:7946" for peer in peers]
            return ["agent", "--bind=0.0.0.0:7946", *seeds, *([f"--data-dir={host.machine.home}/data"] * agent.disk)]
        if agent.ephemeral:
            return ["join", self.invitation("--ephemeral"), "--api=127.0.0.1:7947"]
        if agent.name in self.hosts:
            return ["agent", "--config", host.machine.home / ".murmur/swarm/murmur.yaml"]
        if self.hosts:
            return ["join", self.invitation("--uses=100")]
        self.issuer = host
        return ["init", "--key", Path("authority.key").absolute()]

    def start(self, agents: Sequence[Agent]) -> None:
        for host in [self.launch(agent) for agent in agents]:
            self.await_ready(host)

    def launch(self, agent: Agent) -> Host:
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
        return host

    def await_ready(self, host: Host) -> None:
        until(lambda: host.exited.is_set() or host.get("health/ready"), PATIENCE, 0.1)
        assert not host.exited.is_set(), f"{host.name} exited with {host.process.code}"
        host.process.ready = self.now()

    def record_exit(self, host: Host, child: subprocess.Popen[bytes]) -> None:
        host.process.code = child.wait()
        host.process.ended = self.now()
        host.exited.set()

    def stop(self, name: str) -> None:
        self.hosts[name].process.signalled = self.now()
        self.hosts[name].machine.agent.terminate()

    def kill(self, names: Sequence[str]) -> None:
        hosts = [self.hosts[name] for name in names]
        for host in hosts:
            host.process.killed = not host.exited.is_set()
            host.machine.agent.kill()
        for host in hosts:
            host.exited.wait()

    def await_exits(self) -> None:
        for host in self.hosts.values():
            if host.process.signalled <= self.now():
                assert host.exited.wait(PATIENCE), f"{host.name} does not stop"

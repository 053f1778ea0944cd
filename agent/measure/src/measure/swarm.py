"""Installed agents on loopback, and what Linux reports about them."""

import json
import os
import re
import shutil
import socket
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import ExitStack, contextmanager, suppress
from itertools import islice
from pathlib import Path
from typing import Any, TypeVar
from urllib.parse import quote

from measure.builds import Build, Skipped, Unmeasured, output
from measure.system import Word, cpu_seconds_of, environment, request, swarm_key, write

T = TypeVar("T")
DEATH = r" (?:is|are) dead\b(?! or has left)"
"""In a log. A refused report of a death is none."""
ELECTION = r"this agent leads (?:level \d+ )?group "


def wait_for(what: str, read: Callable[[], T | None], seconds: float = 120, pause: float = 0.2) -> T:
    deadline = time.monotonic() + seconds
    while not (result := read()):
        if time.monotonic() > deadline:
            raise Unmeasured(f"{what}: timed out after {seconds} s")
        time.sleep(pause)
    return result


def free_address() -> str:
    """A join token needs a fixed port."""
    with socket.socket(type=socket.SOCK_DGRAM) as probe:
        probe.bind(("127.0.0.1", 0))
        return f"127.0.0.1:{probe.getsockname()[1]}"


def free_addresses(count: int, also_at: str = "127.0.0.1") -> list[str]:
    """Uses ports below the ephemeral range, which the system gives to no other socket."""
    free = (port for port in range(23000, 32000) if is_free(("127.0.0.1", port)) and is_free((also_at, port)))
    return [f"127.0.0.1:{port}" for port in islice(free, count)]


def is_free(address: tuple[str, int]) -> bool:
    with suppress(OSError), socket.create_server(address), socket.socket(type=socket.SOCK_DGRAM) as probe:
        probe.bind(address)
        return True
    return False


class Process:
    def __init__(self, process: subprocess.Popen[bytes], log: Path) -> None:
        self.process, self.log = process, log

    def resident_mb(self) -> float:
        return total("VmRSS", Path(f"/proc/{self.process.pid}/status")) / 1024

    def peak_resident_mb(self) -> float:
        return total("VmHWM", Path(f"/proc/{self.process.pid}/status")) / 1024

    def proportional_mb(self) -> float:
        """Counts a share of the pages that other processes map too, so it can be summed."""
        return total("Pss", Path(f"/proc/{self.process.pid}/smaps_rollup")) / 1024

    def private_mb(self) -> float:
        """Leaves out the clean pages of files, which agents share and the kernel can reclaim."""
        return total("RssAnon", Path(f"/proc/{self.process.pid}/status")) / 1024

    def children_cpu_seconds(self) -> float:
        """That of the programs that the launcher has run."""
        fields = Path(f"/proc/{self.process.pid}/stat").read_text().rpartition(")")[2].split()
        return (int(fields[13]) + int(fields[14])) / os.sysconf("SC_CLK_TCK")

    def cpu_seconds(self) -> float:
        return cpu_seconds_of(self.process.pid)

    def wake_ups(self) -> int:
        """Counts those of the threads that still run."""
        return total("voluntary_ctxt_switches", *Path(f"/proc/{self.process.pid}/task").glob("*/status"))


class Agent(Process):
    def __init__(self, process: subprocess.Popen[bytes], log: Path) -> None:
        super().__init__(process, log)
        self.address, self.api = wait_for("starting an agent", self.addresses, pause=0.02).groups()

    def addresses(self) -> re.Match[str] | None:
        if self.process.poll() is not None:
            raise Unmeasured(f"an agent exited with {self.process.returncode}\n{self.log.read_text().strip()}")
        return re.search(r" at (\S+), API at (\S+?)[,\n]", self.log.read_text())

    def join_token(self) -> str:
        (token,) = re.findall(r"^murmur join (\S+)", self.log.read_text(), re.MULTILINE)
        return str(token)

    def get(self, path: str) -> Any:
        return json.loads(request(f"{self.api}/v1/{path}")[1])

    def values(self, prefix: str) -> dict[str, str]:
        pages = [self.get(f"entries?prefix={prefix}")]
        while after := pages[-1].get("next"):
            pages.append(self.get(f"entries?prefix={prefix}&after={quote(after)}"))
        return {entry["key"]: entry["value"] for page in pages for entry in page["entries"]}

    def deaths_logged(self) -> int:
        return self.logged(DEATH)

    def logged(self, pattern: str) -> int:
        return len(re.findall(pattern, self.log.read_text()))


def cpu_seconds(processes: Sequence[Process]) -> float:
    return sum(process.cpu_seconds() for process in processes)


def total(field: str, *statuses: Path) -> int:
    found = 0
    for status in statuses:
        try:
            found += sum(map(int, re.findall(rf"^{field}:\s+(\d+)", status.read_text(), re.MULTILINE)))
        except (FileNotFoundError, ProcessLookupError):
            continue  # the thread has just ended
    return found


class Machine:
    """Starts the agents of one swarm, each with a new name and an empty data directory."""

    def __init__(self, build: Build, work: Path, running: ExitStack) -> None:
        self.build, self.work, self.running = build, work, running
        self.started = 0
        self.token = ""
        write(work / "swarm.key", swarm_key())
        self.config = write(work / "murmur.yaml", build.config.read_text().replace("/etc/murmur", str(work)))

    def start(self, seeds: Sequence[Agent], variables: Mapping[str, str]) -> Agent:
        name = f"agent-{self.started}"
        self.started += 1
        if self.build.is_secure:
            words = ["join" if seeds else "init", f"--dir={self.work / name}", f"--bind={free_address()}"]
            agent = self.launch(name, words, {**variables, "MURMUR_JOIN_TOKEN": self.token} if seeds else variables)
            self.token = self.token or agent.join_token()
            return agent
        words = ["agent", f"--config={self.config}", f"--data-dir={self.work / name}", "--bind=127.0.0.1:0"]
        return self.launch(name, [*words, *(f"--join={seed.address}" for seed in seeds)], variables)

    def launch(self, name: str, words: Sequence[str], variables: Mapping[str, str]) -> Agent:
        """Runs any command that starts an agent, and waits until that listens."""
        started = self.spawn_agent(name, words, variables)
        return Agent(started.process, started.log)

    def spawn_agent(self, name: str, words: Sequence[str], variables: Mapping[str, str]) -> Process:
        return self.spawn(name, [self.build.launcher, *words, f"--name={name}", "--api=127.0.0.1:0"], variables)

    def spawn(self, name: str, command: Sequence[Word], variables: Mapping[str, str]) -> Process:
        """Starts a program that is killed at the end: hundreds of agents would take minutes to leave one by one."""
        with open(self.work / f"{name}.log", "wb") as log:
            process = subprocess.Popen(
                command, env=environment(variables), stdin=subprocess.DEVNULL, stdout=log, stderr=log
            )
        self.running.enter_context(process)
        self.running.callback(process.kill)
        return Process(process, Path(log.name))

    def keep_logs(self, why: object) -> None:
        kept = tempfile.mkdtemp(prefix="murmur-logs-")
        for log in self.work.glob("*.log"):
            shutil.copy(log, kept)
        print(f"murmur measure: {self.build.name}: {why}; the logs are in {kept}", file=sys.stderr)

    def start_swarm(self, variables: Sequence[Mapping[str, str]]) -> list[Agent]:
        """Starts an agent with each set of variables, and waits until each is ready and knows all."""
        agents: list[Agent] = []
        for own in variables:
            agents.append(self.start(agents[:1], own))
        if group_max := int(variables[0].get("MURMUR_TREE_GROUP_MAX", 0)):
            wait_for("splitting", lambda: all(is_in_group(agent.get("health"), group_max) for agent in agents))
        else:
            wait_for("joining", lambda: all(has_joined(agent.get("health"), len(agents)) for agent in agents))
        return agents


@contextmanager
def machine(build: Build) -> Iterator[Machine]:
    if not Path("/proc/self/task").is_dir():
        raise Skipped("needs Linux")
    output(build.launcher, "--version", seconds=600)  # a checkout's launcher may first have to build
    with tempfile.TemporaryDirectory(prefix="murmur-measure-") as folder, ExitStack() as running:
        host = Machine(build, Path(folder), running)
        try:
            yield host
        except Exception:
            host.keep_logs("a measurement failed")
            raise


@contextmanager
def swarm(build: Build, size: int, variables: Sequence[Mapping[str, str]] = ()) -> Iterator[list[Agent]]:
    """Starts agents, and waits until each is ready and knows all. `variables` has the own ones of each agent."""
    with machine(build) as host:
        yield host.start_swarm(variables or [{}] * size)


def is_in_group(health: dict[str, Any], size_max: int) -> bool:
    return bool(health["ready"] and 1 < health["members"] <= size_max)


def has_joined(health: dict[str, Any], size: int) -> bool:
    return bool(health["ready"] and health["members"] == size)

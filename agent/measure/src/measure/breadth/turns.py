"""Runs one side of a row in turns, and accounts for its time."""

import json
import time
from collections.abc import Iterator, Mapping
from contextlib import ExitStack, contextmanager
from dataclasses import asdict, dataclass, field
from statistics import median

from measure.breadth.job import Data, Job
from measure.breadth.rows import FILLERS, INTERFACES, Figure, Row, Side
from measure.breadth.runtimes import PYTHON_PATH, Runtimes
from measure.breadth.sites import Servers
from measure.dialogue import Dialogue, dialogue
from measure.swarm import cpu_seconds
from measure.system import cpu_seconds_of

Cost = Mapping[Figure, float]
"""Seconds for each operation, and as `core` the share of a core that all servers used."""
TURNS = 3
SETTLING_SECONDS = 0.2
"""After a turn, for replicating and saving its writes."""


@dataclass
class Bench:
    servers: Servers
    runtimes: Runtimes
    data: Data
    seed: int
    scale: float
    filled: set[tuple[str, str]] = field(default_factory=set)
    jobs: int = 0

    def cost(self, row: Row, side: Side) -> Cost:
        operation, processes = row.operation, self.servers.of(side.system).processes
        if operation.needs:
            self.fill(side.system, operation.needs)
        self.jobs += 1
        loads = [
            (side.client, row.workload, operation.callers),
            (side.worker or side.client, "serve", int(operation.has_worker)),
            (side.client, "list_10", operation.listers),
        ]
        with ExitStack() as running:
            drivers = [running.enter_context(self.driver(side.system, *load)) for load in loads if load[-1]]

            def spent() -> tuple[float, float]:
                tunnels = sum(cpu_seconds_of(driver.process.pid) for driver in drivers if side.system == "team")
                return sum(driver.ask("cpu")[0] for driver in drivers), cpu_seconds(processes) + tunnels

            def turn(seconds: float) -> Cost:
                started, before = time.monotonic(), spent()
                for driver in drivers:
                    driver.send(f"{seconds:f}")
                (count, wall), *_ = [driver.receive(seconds) for driver in drivers]
                time.sleep(SETTLING_SECONDS)
                clients, servers = (after - earlier for after, earlier in zip(spent(), before, strict=True))
                core = servers / (time.monotonic() - started)
                return {"clients": clients / count, "servers": servers / count, "wall": wall / count, "core": core}

            turn(INTERFACES[row.interface].warm_up_seconds * self.scale)
            turns = [turn(operation.turn_seconds * self.scale) for _ in range(TURNS)]
        return {figure: median(each[figure] for each in turns) for figure in turns[0]}

    def fill(self, system: str, workload: str) -> None:
        if (system, workload) not in self.filled:
            with self.driver(system, FILLERS[system], workload, 1) as driver:
                driver.ask("0", self.data.keys / 200)
            self.servers.await_replication(system)
            self.filled.add((system, workload))

    @contextmanager
    def driver(self, system: str, client: str, workload: str, callers: int) -> Iterator[Dialogue]:
        host, urls = self.servers.host, list(self.servers.of(system).urls)
        job = Job(workload, client, urls, callers, f"own{self.jobs}-{self.data.prefix}", self.seed, self.data)
        command = [*(self.runtimes.java if client == "java" else self.runtimes.python), json.dumps(asdict(job))]
        if system == "team":
            command = [host.build.launcher, "join", self.servers.team_token, "--", *command]
        variables = {"PYTHONPATH": PYTHON_PATH, "LAUNCHER": str(host.build.launcher)}
        with dialogue(command, host.work / f"{self.jobs}-{system}-{workload}.log", variables) as driver:
            yield driver
            driver.finish()

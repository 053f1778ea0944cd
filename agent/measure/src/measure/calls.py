"""Calls between two agents, beside request and reply across two routed servers of NATS.

Callers and workers share one JVM, which other agents warm up, so that only the measured ones are cold. `scale`
multiplies all durations.
"""

import hashlib
import re
import shutil
import tempfile
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path
from statistics import median

from measure.builds import CACHE, ROOT, Build, Skipped, Unmeasured, output
from measure.dialogue import PATIENCE_SECONDS, Dialogue, dialogue
from measure.peers import Cluster, nats
from measure.swarm import cpu_seconds, machine, swarm, wait_for
from measure.system import Word, write
from measure.table import Sample

SOURCES = ROOT / "agent/client/src/bench/java/io/murmur/client/bench"
CALLERS = 64
FIRST_CALLS = 5000
"""Not scaled, because the cost of a cold agent depends on it."""
TURNS = 3


@dataclass(frozen=True)
class Turn:
    rate: float
    median_us: float
    cpu_us: float
    """Of both servers, for each call."""


class Clients:
    def __init__(self, program: Dialogue) -> None:
        self.ask = program.ask
        self.failures = 0

    def connect(self, pair: Cluster) -> None:
        wait_for("a first call", lambda: self.ask(f"{' '.join(pair.urls)} 1 1 1000")[0], PATIENCE_SECONDS)

    def disconnect(self) -> None:
        self.ask("")

    def turn(self, pair: Cluster, callers: int, seconds: float, calls: int = 10**9) -> Turn:
        cpu = cpu_seconds(pair.processes)
        done, failures, taken, micros = self.ask(
            f"{' '.join(pair.urls)} {callers} {calls} {1000 * seconds:.0f}", seconds
        )
        if failures >= done:
            raise Unmeasured(f"{failures:,.0f} of {done + failures:,.0f} calls failed")
        self.failures += int(failures)
        return Turn(done / taken, micros, 1e6 * (cpu_seconds(pair.processes) - cpu) / done)


def beside_nats(build: Build, scale: float) -> Sample:
    if not shutil.which("nats-server"):
        raise Skipped("needs nats-server on the PATH")
    with machine(build) as host, dialogue(java(build, "CallLoad.java"), host.work / "clients.log") as program:
        clients = Clients(program)
        with swarm(build, 2) as others:
            warm_up = Cluster([agent.api for agent in others], others)
            clients.connect(warm_up)
            clients.turn(warm_up, CALLERS, 20 * scale)
            clients.disconnect()
        theirs = nats(host, 2)
        clients.connect(theirs)
        clients.turn(theirs, CALLERS, 5 * scale)
        agents = host.start_swarm([{}] * 2)
        ours = Cluster([agent.api for agent in agents], agents)
        clients.connect(ours)
        clients.failures = 0
        cold, cold_alone = clients.turn(ours, CALLERS, PATIENCE_SECONDS, FIRST_CALLS), clients.turn(ours, 1, scale)
        clients.turn(ours, CALLERS, 40 * scale)
        loads = [(pair, callers) for pair in (ours, theirs) for callers in (CALLERS, 1)]
        turns = [[clients.turn(pair, callers, 1.5 * scale) for pair, callers in loads] for _ in range(TURNS)]
        warm, warm_alone, peer, peer_alone = map(medians, zip(*turns, strict=True))
        if clients.failures:
            host.keep_logs("calls failed")
        return {
            f"first {FIRST_CALLS:,}: CPU of both for each, us": cold.cpu_us,
            f"first {FIRST_CALLS:,}: calls a second of {CALLERS} callers": cold.rate,
            f"first {FIRST_CALLS:,}: times NATS": cold.rate / peer.rate,
            "then: latency of one caller, us": cold_alone.median_us,
            f"{40 * scale:g} s later: CPU of both for each, us": warm.cpu_us,
            f"{40 * scale:g} s later: calls a second of {CALLERS} callers": warm.rate,
            f"{40 * scale:g} s later: times NATS": warm.rate / peer.rate,
            f"{40 * scale:g} s later: latency of one caller, us": warm_alone.median_us,
            "NATS: CPU of both for each, us": peer.cpu_us,
            f"NATS: calls a second of {CALLERS} callers": peer.rate,
            "NATS: latency of one caller, us": peer_alone.median_us,
            "failed calls": clients.failures,
            "private memory of the larger agent, MB": max(agent.private_mb() for agent in agents),
        }


def medians(turns: Sequence[Turn]) -> Turn:
    return Turn(*map(median, zip(*((turn.rate, turn.median_us, turn.cpu_us) for turn in turns), strict=True)))


def java(build: Build, program: str) -> list[Word]:
    """Returns the command that runs a source file of the client's benchmarks."""
    jdk = output(ROOT / "murmur", "jdk")
    return [f"{jdk}/bin/java", "-XX:+UseSerialGC", "-Xmn128m", "-cp", class_path(build, jdk), SOURCES / program]


def class_path(build: Build, jdk: str) -> str:
    """Returns the build's own client, with its libraries and that of NATS, which Maven copies to the cache once."""
    client = build.launcher.parents[1] / "java"
    shipped = next(client.glob("murmur-client-*.pom"), None)
    if shipped is None:
        raise Skipped("needs an installation with the Java client")
    (library,) = re.findall(r"<groupId>io\.nats<.*?</version>", (ROOT / "agent/client/pom.xml").read_text(), re.DOTALL)
    pom = shipped.read_text().replace("<dependencies>", f"<dependencies><dependency>{library}</dependency>")
    libraries = CACHE / f"calls-{hashlib.sha256(pom.encode()).hexdigest()[:12]}"
    if not libraries.is_dir():
        CACHE.mkdir(parents=True, exist_ok=True)
        with tempfile.TemporaryDirectory(dir=CACHE) as work:
            write(Path(work, "pom.xml"), pom)
            output("mvn", "-B", "-q", "dependency:copy-dependencies", cwd=Path(work), env={"JAVA_HOME": jdk})
            Path(work, "target/dependency").rename(libraries)
    return f"{client}/*:{libraries}/*"

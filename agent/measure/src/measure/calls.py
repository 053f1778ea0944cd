"""Calls between two agents, beside request and reply across two routed servers of NATS.

Callers and workers share one JVM, which other agents warm up, so that only the measured ones are cold. `scale`
multiplies all durations.
"""

import hashlib
import re
import select
import shutil
import subprocess
import tempfile
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from statistics import median

from measure.builds import CACHE, ROOT, Build, Skipped, Unmeasured, output
from measure.swarm import Machine, Process, cpu_seconds, free_addresses, machine, swarm, wait_for
from measure.system import write
from measure.table import Sample

SOURCE = ROOT / "agent/client/src/bench/java/io/murmur/client/bench/CallLoad.java"
CALLERS = 64
FIRST_CALLS = 5000
"""Not scaled, because the cost of a cold agent depends on it."""
TURNS = 3
PATIENCE_SECONDS = 60


@dataclass(frozen=True)
class Pair:
    urls: Sequence[str]
    processes: Sequence[Process]


@dataclass(frozen=True)
class Turn:
    rate: float
    median_us: float
    cpu_us: float
    """Of both servers, for each call."""


class Clients:
    def __init__(self, process: subprocess.Popen[bytes]) -> None:
        self.process = process
        self.failures = 0

    def ask(self, line: str, seconds: float = 0) -> list[float]:
        assert self.process.stdin and self.process.stdout
        self.process.stdin.write(f"{line}\n".encode())
        has_output = select.select([self.process.stdout], [], [], seconds + PATIENCE_SECONDS)[0]
        if not (has_output and (response := self.process.stdout.readline())):
            raise Unmeasured("the callers do not respond")
        return list(map(float, response.split()))

    def connect(self, pair: Pair) -> None:
        wait_for("a first call", lambda: self.ask(f"{' '.join(pair.urls)} 1 1 1000")[0], PATIENCE_SECONDS)

    def disconnect(self) -> None:
        self.ask("")

    def turn(self, pair: Pair, callers: int, seconds: float, calls: int = 10**9) -> Turn:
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
    with machine(build) as host, clients_on(host) as clients:
        with swarm(build, 2) as others:
            warm_up = Pair([agent.api for agent in others], others)
            clients.connect(warm_up)
            clients.turn(warm_up, CALLERS, 20 * scale)
            clients.disconnect()
        theirs = nats(host)
        clients.connect(theirs)
        clients.turn(theirs, CALLERS, 5 * scale)
        agents = host.start_swarm([{}] * 2)
        ours = Pair([agent.api for agent in agents], agents)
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


def nats(host: Machine) -> Pair:
    addresses = free_addresses(4)
    urls, routes = ([f"nats://{address}" for address in half] for half in (addresses[:2], addresses[2:]))
    servers = []
    for number, (url, route) in enumerate(zip(urls, routes, strict=True)):
        words = ["nats-server", "-a", "127.0.0.1", "-p", url.rpartition(":")[2], "--cluster_name=race"]
        servers.append(host.spawn(f"nats-{number}", [*words, "--cluster", route, "--routes", routes[0]], {}))
    wait_for("starting NATS", lambda: all("Server is ready" in server.log.read_text() for server in servers), 30)
    return Pair(urls, servers)


@contextmanager
def clients_on(host: Machine) -> Iterator[Clients]:
    jdk = output(ROOT / "murmur", "jdk")
    words = [f"{jdk}/bin/java", "-XX:+UseSerialGC", "-Xmn128m", "-cp", class_path(host.build, jdk), str(SOURCE)]
    with (
        open(host.work / "clients.log", "wb") as log,
        subprocess.Popen(words, bufsize=0, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=log) as process,
    ):
        try:
            yield Clients(process)
        finally:
            process.kill()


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

"""The simulator's figures. They use only options and JSON fields that the last release has too."""

import json
import os
import resource
import tempfile
import time
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from measure.builds import Build, Skipped, Unmeasured, output
from measure.counters import allocated_bytes, instruction_counter
from measure.table import Sample

MB = 2**20
LOG_GC = "-Xlog:gc,gc+exit:file=gc.log"
# The unused rest of a thread's allocation buffer counts as allocated, and can be tens of megabytes by default.
SMALL_BUFFERS = "-XX:TLABSize=256k -XX:-ResizeTLAB"
# Long enough that the JIT has done most of its work in the shorter run.
QUIET_ROUNDS = (1000, 4000)


@dataclass(frozen=True)
class Run:
    seconds: float
    cpu_seconds: float
    allocated: int
    result: dict[str, Any]
    """Empty unless the run had `--json result.json`."""
    counted: str
    """The output of an instruction counter."""


def simulate(build: Build, *words: str, jvm: str = "", under: Sequence[str] = (), scenario: str = "") -> Run:
    output(build.launcher, "sim", "--version")  # a checkout's launcher may first have to build
    with tempfile.TemporaryDirectory(prefix="murmur-measure-") as folder:
        work = Path(folder)
        if scenario:
            (work / "scenario.yaml").write_text(scenario)
            words += ("--scenario", "scenario.yaml")
        env = {"MURMUR_JAVA_OPTS": f"{LOG_GC} {jvm} {os.environ.get('MURMUR_JAVA_OPTS', '')}"}
        started, cpu = time.monotonic(), children_cpu_seconds()
        output(*under, build.launcher, "sim", *words, cwd=work, env=env)
        return Run(
            time.monotonic() - started,
            children_cpu_seconds() - cpu,
            allocated_bytes((work / "gc.log").read_text()),
            json.loads((work / "result.json").read_text()) if "--json" in words else {},
            "\n".join(file.read_text(errors="replace") for file in work.glob("counted*")),
        )


def children_cpu_seconds() -> float:
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    return usage.ru_utime + usage.ru_stime


def whole(run: Run) -> dict[str, float]:
    return {"the whole command, s": run.seconds, "its CPU, s": run.cpu_seconds, "it allocates, MB": run.allocated / MB}


def command(build: Build, agents: int, topology: str) -> Sample:
    """The command as a user types it: without `--json`, which would also measure the heap."""
    return whole(simulate(build, f"--agents={agents}", f"--topology={topology}"))


def inputs(build: Build, agents: int, topology: str) -> Sample:
    """The same run until all agents have the update, which is where the simulator stops counting its inputs."""
    words = (f"--agents={agents}", f"--topology={topology}", "--until=held", "--json", "result.json")
    run = simulate(build, *words, jvm=SMALL_BUFFERS)
    return {
        "inputs for each agent": run.result["events"] / agents,
        "CPU for each input, ns": run.result["cpuNanosPerEvent"],
        "allocated for each input, with set-up, bytes": run.allocated / run.result["events"],
        "heap of an agent, bytes": run.result["heapBytesPerAgent"],
    }


def at_rest(build: Build, agents: int) -> Sample:
    return whole(simulate(build, *resting(build, agents)))


def spread_at_rest(build: Build, agents: int) -> Sample:
    run = simulate(build, *resting(build, agents), "--until=held", "--json", "result.json")
    return {"simulated time, ms": run.result["updates"]["maxMillis"]}


def resting(build: Build, agents: int) -> tuple[str, ...]:
    try:
        output(build.launcher, "sim", "--print-scenario", "--scenario=tree-million")
    except Unmeasured:
        raise Skipped("it has no scenario tree-million") from None
    return f"--agents={agents}", "--scenario=tree-million"


def growth(build: Build, agents: int) -> Sample:
    run = simulate(build, f"--agents={agents}", "--scenario=tree-grows-large", "--json", "result.json")
    return whole(run) | {
        "rounds from the last join to one tree": run.result["treeFormed"]["roundsAfterLastJoin"],
        "datagrams for each agent until then": run.result["treeFormed"]["datagramsPerAgent"],
    }


def quiet_input(build: Build, agents: int, topology: str) -> Sample:
    """The difference of two runs that wait for different times before their write, in which start-up cancels."""
    counter = instruction_counter()
    short, long = (
        simulate(
            build,
            *(f"--agents={agents}", f"--topology={topology}", "--threads=1", "--until=held", "--json", "result.json"),
            # Compilation that blocks its caller happens at the same point of both runs.
            jvm=f"{SMALL_BUFFERS} -Xbatch",
            under=counter.words,
            scenario=f"roundsMax: {rounds + 30}\nworkload: {{from: {rounds}}}\n",
        )
        for rounds in QUIET_ROUNDS
    )
    more = long.result["events"] - short.result["events"]
    return {
        f"instructions, by {counter.name}": (counter.count(long.counted) - counter.count(short.counted)) / more,
        "allocated, bytes": (long.allocated - short.allocated) / more,
    }

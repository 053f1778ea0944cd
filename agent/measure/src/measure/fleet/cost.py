"""The command `murmur measure cost`: the CPU time of a write in a warm JVM, beside another build."""

import argparse
import json
import os
import sys
import tempfile
from collections.abc import Sequence
from contextlib import ExitStack, suppress
from pathlib import Path
from statistics import median

from measure.agents import CONNECTIONS, for_seconds
from measure.builds import Unmeasured
from measure.fleet import jars, network
from measure.fleet.command import setting
from measure.fleet.fleet import REQUEST_SECONDS, Fleet, Plan, results
from measure.load import Writer, write_while
from measure.options import positive
from measure.system import request

KEYS = 20_000
TURN_SECONDS = 5
NOT_AGENTS = ("C1 Compiler", "C2 Compiler", "fleet-")
"""The threads of the JIT compilers and of the host."""


class Side:
    """The agents of one build, in one JVM, with the settings of `murmur init`."""

    def __init__(self, plan: Plan, clients: int, logs: Path, resources: ExitStack) -> None:
        self.fleet = fleet = Fleet(plan, logs, resources)
        fleet.found()
        results([fleet.start(agent) for agent in range(1, plan.agents)])
        if not fleet.wait_for(lambda: len(fleet.ready()) == plan.agents, REQUEST_SECONDS):
            raise Unmeasured(f"the agents of {plan.host.name} are not ready after {REQUEST_SECONDS} s")
        self.apis = [f"http://{fleet.api(agent)}" for agent in range(plan.agents)]
        apis = [self.apis[client % plan.agents] for client in range(clients)]
        self.writers = [Writer(api, number, KEYS // len(apis)) for number, api in enumerate(apis)]
        for writer in self.writers:
            resources.enter_context(writer.socket)

    def cpu_seconds(self) -> float:
        (jvm,) = self.fleet.jvms
        ticks = 0
        for task in Path(f"/proc/{jvm.process.pid}/task").glob("*/stat"):
            with suppress(OSError):  # the thread has just ended
                name, _, fields = task.read_text().partition("(")[2].rpartition(")")
                ticks += sum(map(int, fields.split()[11:13])) if name.startswith(NOT_AGENTS) else 0
        return jvm.cpu_seconds() - ticks / os.sysconf("SC_CLK_TCK")

    def agrees(self) -> bool:
        return len({json.loads(request(f"{api}/v1/health")[1])["swarmRoot"] for api in self.apis}) == 1

    def turn(self) -> tuple[float, float, float]:
        """Writes, and waits until all agree. Returns the µs and the datagrams of a write, and the writes a second."""
        cpu, sent = self.cpu_seconds(), network.udp("OutDatagrams")
        writes = write_while(self.writers, for_seconds(TURN_SECONDS))
        if not self.fleet.wait_for(self.agrees, REQUEST_SECONDS):
            raise Unmeasured(f"the agents do not agree after {REQUEST_SECONDS} s")
        datagrams = network.udp("OutDatagrams") - sent
        return 1e6 * (self.cpu_seconds() - cpu) / writes, datagrams / writes, writes / TURN_SECONDS


def main(words: Sequence[str], last_release: str) -> int:
    parser = argparse.ArgumentParser(
        prog="murmur measure cost",
        description="Measures the CPU time of a write without that of the JIT compilers. Each BUILD, a commit or a "
        "checkout in which agent/embedded is built, runs its agents in one JVM, with data directories in TMPDIR. "
        "They take turns of 5 s.",
    )
    add = parser.add_argument
    add("--build", metavar="BUILD", help="what to measure; default: this checkout")
    add("--against", metavar="BUILD", default=last_release, help="default: %(default)s, the last release")
    add("--agents", metavar="N", type=positive, default=10, help="default: %(default)s")
    add("--clients", metavar="N", type=positive, help=f"default: {CONNECTIONS} for each agent")
    add("--turns", metavar="N", type=positive, default=14, help="the first half warms up; default: %(default)s")
    add("--set", metavar="NAME=VALUE", type=setting, action="append", default=[], help="a setting of all agents")
    options = parser.parse_args(words)
    settings = {"api.enabled": "true", **dict(options.set)}
    with tempfile.TemporaryDirectory(prefix="murmur-measure-") as work, ExitStack() as resources:
        builds = options.build, options.against
        hosts = [jars.compile_host(name or "checkout", jars.class_path_of(name), Path(work)) for name in builds]
        network.isolate()  # after the builds, which may download
        sides = [
            Side(
                Plan(host, options.agents, 1, settings, is_secure=True, port_offset=1000 * number, data=Path(work)),
                options.clients or CONNECTIONS * options.agents,
                Path(tempfile.mkdtemp(dir=work)),
                resources,
            )
            for number, host in enumerate(hosts)
        ]
        turns = []
        for number in range(options.turns):
            turns.append([side.turn() for side in sides])
            print(f"turn {number + 1}:", *(f"{micros:,.0f} µs" for micros, _, _ in turns[-1]), file=sys.stderr)
    warm = turns[options.turns // 2 :]
    print(f"{'':32}{hosts[0].name[-14:]:>16}{hosts[1].name[-14:]:>16}{'ratio':>8}")
    for index, title in enumerate(["CPU for each write, µs", "datagrams for each write", "writes a second"]):
        ours, theirs = (median(turn[side][index] for turn in warm) for side in (0, 1))
        print(f"{title:32}{ours:16,.1f}{theirs:16,.1f}{ours / theirs:8.2f}")
    return 0

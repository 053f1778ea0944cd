"""The command line, and the list of figures."""

import argparse
import signal
import sys
from collections.abc import Callable
from dataclasses import dataclass, replace
from functools import partial

from measure import (
    agents,
    builds,
    calls,
    crowd,
    full,
    gossip,
    ledger,
    newcomers,
    saves,
    simulator,
    starts,
    telemetry,
    transfer,
)
from measure.breadth import command as breadth
from measure.builds import Build, Unmeasured
from measure.fleet import command as fleet
from measure.fleet import cost
from measure.options import positive
from measure.table import Comparison, Sample, row

LAST_RELEASE = (builds.ROOT / ".ci/last-release").read_text().strip()
MILLION = 1_000_000


@dataclass(frozen=True)
class Measurement:
    title: str
    measure: Callable[[Build], Sample]
    is_timed: bool = True
    """False for counts, which need only one turn."""


def figures(options: argparse.Namespace) -> dict[str, list[Measurement]]:
    many, few = options.agents or MILLION, options.agents or 1000

    def update(title: str, topology: str) -> list[Measurement]:
        return [
            Measurement(f"{many:,} agents, {title}", partial(simulator.command, agents=many, topology=topology)),
            Measurement("until all have the update", partial(simulator.inputs, agents=many, topology=topology), False),
        ]

    def quiet(title: str, topology: str) -> Measurement:
        measure = partial(simulator.quiet_input, agents=few, topology=topology)
        return Measurement(f"a quiet input of {few:,} agents, {title}", measure, False)

    def installed(title: str, measure: Callable[[Build, int, float], Sample]) -> list[Measurement]:
        size, scale = options.processes, options.percent / 100
        return [Measurement(f"{size} installed agents, {title}", lambda build: measure(build, size, scale))]

    def catch_up(seals: str) -> Measurement:
        measure = partial(newcomers.catch_up, seals=seals, scale=options.percent / 100)
        return Measurement(f"a new agent joins two installed ones, {seals} seals", measure)

    return {
        "flat": update("flat", "flat"),
        "tree": update("in a tree", "hierarchical"),
        "rest": [
            Measurement(f"{many:,} agents at rest, network timing", partial(simulator.at_rest, agents=many)),
            Measurement("until all have the update", partial(simulator.spread_at_rest, agents=many), False),
        ],
        "growth": [Measurement(f"growth to {many:,} agents", partial(simulator.growth, agents=many))],
        "flat-input": [quiet("flat", "flat")],
        "tree-input": [quiet("in a tree", "hierarchical")],
        "starts": [Measurement("an installed agent until it is ready, and a command", starts.starts)],
        "idle": installed("idle: the median agent", agents.idle),
        "gossip": installed(
            "from `init`, beside Serf", lambda build, *load: gossip.beside_serf(replace(build, is_secure=True), *load)
        ),
        "overwrites": installed("memory after overwrites", agents.overwrites),
        "writes": installed("writes by HTTP", agents.writes),
        "writes-groups": installed("writes by HTTP, in groups of up to four", partial(agents.writes, own=agents.SMALL)),
        "saves": [
            Measurement("one client's write, beside etcd", partial(saves.beside_etcd, scale=options.percent / 100))
        ],
        "beside-values": [
            Measurement("a small write beside large values", partial(saves.beside_values, scale=options.percent / 100))
        ],
        "telemetry": installed("writes with and without default telemetry", telemetry.writes),
        "calls": [
            Measurement(
                "calls of 1 KiB between two installed agents, beside NATS",
                partial(calls.beside_nats, scale=options.percent / 100),
            )
        ],
        "crowd": installed("from `init`, form one tree", crowd.crowd),
        "full": [
            Measurement("three full agents under overwrites", partial(full.overwrites, scale=options.percent / 100))
        ],
        "catch-up": [catch_up("batch")],
        "catch-up-single": [catch_up("single")],
        "roll": [
            Measurement("three installed agents are replaced", partial(newcomers.roll, scale=options.percent / 100))
        ],
        "transfer": [Measurement("export and import", partial(transfer.transfer, scale=options.percent / 100))],
        "ledger": [Measurement("the ledger beside etcd", partial(ledger.beside_etcd, scale=options.percent / 100))],
    }


def parser() -> argparse.ArgumentParser:
    parser = argparse.ArgumentParser(
        prog="murmur measure",
        description="Measures two builds in turns, and prints their medians and ratios. A BUILD is a commit, whose "
        "packages are built once and cached, or the directory of an installation or a checkout.",
        epilog="`murmur measure breadth` times every feature through every interface, `murmur measure fleet` takes "
        "hundreds of real agents through faults, and `murmur measure cost` compares writes in warm JVMs; see their "
        "--help.",
    )
    add = parser.add_argument
    add("--build", metavar="BUILD", help="what to measure; default: the packages of this checkout")
    add("--against", metavar="BUILD", default=LAST_RELEASE, help="default: %(default)s, the last release")
    add("--alone", action="store_true", help="measure one build, without ratios")
    add("--secure", action="store_true", help="start installed agents with `murmur init` and `murmur join`")
    add("--turns", metavar="N", type=positive, default=3, help="default: %(default)s")
    add("--agents", metavar="N", type=positive, help="simulated agents; default: a million, or 1,000 for one input")
    add("--processes", metavar="N", type=positive, default=10, help="installed agents; default: %(default)s")
    add("--percent", metavar="P", type=positive, default=100, help="shortens their waits and loads to P percent")
    names = ", ".join(figures(parser.parse_args([])))
    add("figures", metavar="FIGURE", nargs="*", default=["flat", "tree"], help=f"{names}; default: flat and tree")
    return parser


def main() -> int:
    if sys.argv[1:2] == ["fleet"]:
        return fleet.main(sys.argv[2:])
    if sys.argv[1:2] == ["breadth"]:
        return breadth.main(sys.argv[2:])
    if sys.argv[1:2] == ["cost"]:
        return cost.main(sys.argv[2:], LAST_RELEASE)
    arguments = parser()
    options = arguments.parse_intermixed_args()
    known = figures(options)
    for name in options.figures:
        if name not in known:
            arguments.error(f"there is no figure {name!r}; choose from {', '.join(known)}")
    compared = [builds.resolve(name) for name in [options.build] + ([] if options.alone else [options.against])]
    compared = [replace(build, is_secure=options.secure) for build in compared]
    print(row("", [build.name for build in compared], "" if options.alone else "ratio"))
    has_failed = False
    for measurement in (measurement for name in options.figures for measurement in known[name]):
        print(measurement.title, flush=True)
        comparison = Comparison(compared)
        comparison.run(measurement.measure, options.turns if measurement.is_timed else 1)
        print(*comparison.lines(), sep="\n", flush=True)
        has_failed |= comparison.has_failed()
    return int(has_failed)


if __name__ == "__main__":
    signal.signal(signal.SIGTERM, signal.default_int_handler)  # unwind, which stops the processes under measurement
    try:
        sys.exit(main())
    except (Unmeasured, OSError) as problem:
        sys.exit(f"murmur measure: {problem}")
    except KeyboardInterrupt:
        sys.exit(130)

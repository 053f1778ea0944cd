"""The command line of `murmur measure breadth`."""

import argparse
import sys
from collections.abc import Sequence
from dataclasses import replace
from http.client import HTTPException
from subprocess import TimeoutExpired

from measure import builds
from measure.breadth.job import Data
from measure.breadth.report import HEADING, Result, worst_first
from measure.breadth.rows import ROWS, SITES, Row
from measure.breadth.runtimes import runtimes
from measure.breadth.sites import servers_at
from measure.breadth.turns import Bench
from measure.builds import Unmeasured
from measure.fleet.network import isolate
from measure.options import positive

SMALL_KEYS = 1000


def parser() -> argparse.ArgumentParser:
    parser = argparse.ArgumentParser(
        prog="murmur measure breadth",
        description="Times every feature through every interface, beside etcd, NATS and Redis. Prints the CPU time of "
        "clients and servers and the wall time for each operation, and one of these as a ratio to the best peer, worst "
        "first. Exits with 1 if an operation fails.",
    )
    add = parser.add_argument
    add("--build", metavar="BUILD", help="a commit or an installation; default: the packages of this checkout")
    add("--alone", action="store_true", help="start no peers")
    add("--list", action="store_true", help="print the names of the rows, and exit")
    add("--seed", metavar="N", type=positive, default=1, help="chooses sizes, keys and losses; default: %(default)s")
    add("--keys", metavar="N", type=positive, default=100_000, help="of the large state; default: %(default)s")
    add("--percent", metavar="P", type=positive, default=100, help="shortens each turn to P percent")
    add(
        "rows",
        metavar="ROWS",
        nargs="*",
        default=["*"],
        help="parts of a name OPERATION/INTERFACE/SITE, such as lossy, get/asyncio or 'ledger-*/http'; or headline, "
        "for the rows that matter most; default: all",
    )
    return parser


def main(words: Sequence[str]) -> int:
    arguments = parser()
    options = arguments.parse_intermixed_args(words)
    if options.keys % SMALL_KEYS:
        arguments.error(f"--keys must be a multiple of {SMALL_KEYS}")
    for pattern in options.rows:
        if not any(row.matches(pattern) for row in ROWS):
            arguments.error(f"no row matches {pattern!r}; --list names them")
    rows = [row for row in ROWS if any(map(row.matches, options.rows))]
    if options.list:
        print(*(row.name for row in rows), sep="\n")
        return 0
    if options.alone:
        rows = [replace(row, operation=replace(row.operation, peers="")) for row in rows]
    results = measure(rows, options)
    print(f"seed {options.seed}; the small state has {SMALL_KEYS:,} keys, and the large one {options.keys:,}")
    print(HEADING, *(result.line() for result in worst_first(results)), sep="\n")
    return int(any(result.has_failed for result in results))


def measure(rows: Sequence[Row], options: argparse.Namespace) -> list[Result]:
    build = builds.resolve(options.build)
    commands = runtimes(build, rows)
    isolate()
    results: list[Result] = []
    for name, site in SITES.items():
        if here := [row for row in rows if row.site == name]:
            data = Data.of(options.seed, options.keys if site.is_large else SMALL_KEYS)
            with servers_at(site, build, options.seed) as servers:
                bench = Bench(servers, commands, data, options.seed, options.percent / 100)
                for row in here:
                    results.append(compare(bench, row))
                    print(f"{len(results)} of {len(rows)}: {results[-1].line()}", file=sys.stderr)
                if any(result.has_failed for result in results[-len(here) :]):
                    servers.host.keep_logs("a row failed")
    return results


def compare(bench: Bench, row: Row) -> Result:
    result = Result(row)
    for side in row.sides:
        try:
            cost = bench.cost(row, side)
        except Unmeasured as problem:
            result.problems[side.system] = problem
        except (OSError, HTTPException, TimeoutExpired) as failure:  # a server has crashed or hangs
            result.problems[side.system] = Unmeasured(repr(failure))
        else:
            if side == row.sides[0]:
                result.ours = cost
            else:
                result.peers[side.system] = cost
    return result

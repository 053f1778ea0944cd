"""The command line of `murmur measure fleet`."""

import argparse
import shutil
import tempfile
from collections.abc import Sequence
from contextlib import closing
from dataclasses import replace
from pathlib import Path

from measure.fleet import jars, network
from measure.fleet.fleet import SEEDS, Plan
from measure.fleet.run import Baseline, Run
from measure.fleet.stages import STAGES
from measure.fleet.trial import Pace
from measure.options import positive

RELEASE_CPU_RATIO = 1 / 3
SECURE_CPU_RATIO = 1.15
GREETING_SECONDS = 150
"""An agent probes one member a second, so after this time it has a pair key with each one of its group."""


def setting(text: str) -> tuple[str, str]:
    name, equals, value = text.partition("=")
    if not name or not equals or not text.isprintable():
        raise argparse.ArgumentTypeError(f"expected NAME=VALUE, not {text!r}")
    return name, value


def parse(words: Sequence[str]) -> argparse.Namespace:
    parser = argparse.ArgumentParser(
        prog="murmur measure fleet",
        description="Takes a tree of real agents through stages, and prints a verdict for each.\n"
        "A BUILD is a commit, or the directory of a checkout in which Maven has built agent/embedded.\n"
        "MURMUR_JAVA_OPTS adds options to the JVMs.",
        epilog="stages:\n" + "\n".join(f"  {name:<20}  {stage.title}" for name, stage in STAGES.items()),
        formatter_class=argparse.RawDescriptionHelpFormatter,
    )
    build, add = parser.add_mutually_exclusive_group(), parser.add_argument
    build.add_argument("--build", metavar="BUILD", help="what to measure; default: this checkout")
    build.add_argument("--class-path", metavar="PATH", help="or else the embedded agent's classes and libraries")
    add("--secure", action="store_true", help="use the settings of `murmur init`: all agents enrol with one token")
    other = parser.add_mutually_exclusive_group()
    other.add_argument("--against", metavar="BUILD", help="compare the stage idle with this build")
    other.add_argument(
        "--beside-plain",
        action="store_true",
        help="implies --secure; repeat each stage in a plain fleet, and compare growth and idle",
    )
    add("--turns", metavar="N", type=positive, default=3, help="of that comparison; default: %(default)s")
    add("--agents", metavar="N", type=positive, default=300, help="default: %(default)s")
    add("--jvms", metavar="N", type=positive, default=2, help="an even number; default: %(default)s")
    add("--set", metavar="NAME=VALUE", type=setting, action="append", default=[], help="a setting of all agents")
    add("--rate", metavar="N", type=positive, default=10, help="starts a second in growth; default: %(default)s")
    add("--write-every", metavar="S", type=positive, default=5, help="seconds, during a fault; default: %(default)s")
    add("--churn", metavar="S", type=positive, default=600, help="the seconds of churn; default: %(default)s")
    add("--percent", metavar="P", type=positive, default=100, help="shortens long waits and loads to P percent")
    add("--patience", metavar="S", type=positive, help="seconds to wait for a recovery; default: 45, or 180 if untimed")
    add("--untimed", action="store_true", help="drop the limits that depend on the machine's speed")
    add("--logs", metavar="DIR", type=Path, help="keep timelines and logs here, also if all stages pass")
    add("stages", metavar="STAGE", nargs="*", default=list(STAGES), help="default: all")
    options = parser.parse_intermixed_args(words)
    for name in options.stages:
        if name not in STAGES:
            parser.error(f"there is no stage {name!r}; choose from {', '.join(STAGES)}")
    if options.jvms % 2:
        parser.error("--jvms must be even, because some stages pause or cut off half of them")
    if options.agents < 2 * len(SEEDS):
        parser.error(f"--agents must be at least {2 * len(SEEDS)}")
    return options


def run_stages(
    options: argparse.Namespace, plan: Plan, baseline: Baseline | None, pace: Pace, logs: Path
) -> list[tuple[str, str]]:
    """Returns the outcome of each stage. The plain fleet grows first, because its time is the secure one's limit."""
    plain, is_timed, outcomes = replace(plan, is_secure=False), not options.untimed, []
    if options.beside_plain and "growth" in options.stages:
        with closing(Run(plain, pace, logs, is_timed)) as run:
            outcomes.append(("growth(plain)", run.stage("growth")))
        pace = replace(pace, plain_growth=run.growth_seconds)
    with closing(Run(plan, pace, logs, is_timed)) as run:
        outcomes += [(name, run.stage(name, baseline, options.turns)) for name in options.stages]
    if options.beside_plain:
        with closing(Run(plain, pace, logs, is_timed)) as run:
            names = (name for name in options.stages if name not in ("growth", "idle"))
            outcomes += [(f"{name}(plain)", run.stage(name)) for name in names]
    return outcomes


def main(words: Sequence[str]) -> int:
    options = parse(words)
    patience = options.patience or (180 if options.untimed else 45)
    pace = Pace(options.rate, options.write_every, options.churn, options.percent / 100, patience)
    with tempfile.TemporaryDirectory(prefix="murmur-measure-") as work:
        class_path = options.class_path or jars.class_path_of(options.build)
        host = jars.compile_host(options.build or "checkout", class_path, Path(work))
        against = options.against and jars.compile_host(
            options.against, jars.class_path_of(options.against), Path(work)
        )
        network.isolate()  # after the builds, which may download
        logs = options.logs or Path(tempfile.mkdtemp(prefix="murmur-fleet-"))
        is_secure = options.secure or options.beside_plain
        plan = Plan(host, options.agents, options.jvms, dict(options.set), is_secure=is_secure)
        baseline = Baseline(against.name, replace(plan, host=against), RELEASE_CPU_RATIO) if against else None
        if options.beside_plain:
            baseline = Baseline("plain", replace(plan, is_secure=False), SECURE_CPU_RATIO, GREETING_SECONDS)
        outcomes = run_stages(options, plan, baseline, pace, logs)
    for outcome in "passed", "skipped", "FAILED":
        if names := [name for name, actual in outcomes if actual == outcome]:
            print(f"{outcome}: {' '.join(names)}")
    has_failed = any(outcome == "FAILED" for _, outcome in outcomes)
    if not has_failed and not options.logs:
        shutil.rmtree(logs)
    return int(has_failed)

"""Real agents are replaced, stopped, killed and partitioned under writes, and disks fill up: `.ci/run durability`.

DURABILITY_SEEDS selects the seeds, such as 7,100-299, and DURABILITY_JOBS how many run at once.
MURMUR_COMMANDS names installed commands, separated by colons, to run in place of the built archive.
The `python3` on the PATH needs .ci/requirements.txt.
"""

import os
from concurrent.futures import ProcessPoolExecutor, as_completed
from pathlib import Path
from typing import ClassVar

from durability import trial
from durability.draw import drawn, replaced_twice
from durability.history import History
from support import MODULE, NATIVE, NATIVE_TARGET, WorkspaceTest, program, require_isolation

SEEDS = os.environ.get("DURABILITY_SEEDS", "1-3,12")


def numbers(ranges: str) -> list[int]:
    bounds = [part.split("-") for part in ranges.split(",")]
    return [number for bound in bounds for number in range(int(bound[0]), int(bound[-1]) + 1)]


def native_is_newest() -> bool:
    """An older native archive would test other code than the last build's."""
    archives = [*(MODULE / "target").glob("murmur-*.tar.gz"), *NATIVE_TARGET.glob("murmur-native-*.tar.gz")]
    return bool(archives) and max(archives, key=lambda file: file.stat().st_mtime).parent == NATIVE_TARGET


class DurabilityTest(WorkspaceTest):
    launchers: ClassVar[list[Path]]

    @classmethod
    def prepare(cls) -> None:
        require_isolation()
        program("nft")
        program("tc")
        given = [Path(command).resolve() for command in os.environ.get("MURMUR_COMMANDS", "").split(":") if command]
        cls.launchers = given or [cls.unpack(native=NATIVE or native_is_newest())]

    def assert_pass(self, histories: list[History]) -> None:
        jvm = any((launcher.parents[1] / "runtime").exists() for launcher in self.launchers)
        jobs = int(os.environ.get("DURABILITY_JOBS", len(os.sched_getaffinity(0)) * (1 if jvm else 4)))
        failures = []
        print(flush=True)
        with ProcessPoolExecutor(min(jobs, len(histories))) as pool:
            for future in as_completed(pool.submit(trial.run, each, self.launchers, self.work) for each in histories):
                outcome = future.result()
                print(outcome.summary, flush=True)
                if outcome.report:
                    print(outcome.report, flush=True)
                    failures.append(outcome.summary)
        if failures:
            self.fail("\n".join([f"{len(failures)} of {len(histories)} failed; see {trial.KEPT_LOGS}", *failures]))

    def test_seeds(self) -> None:
        self.assert_pass([drawn(seed) for seed in numbers(SEEDS)])

    def test_a_flat_swarm_is_replaced_twice(self) -> None:
        self.assert_pass([replaced_twice(tree=False)])

    def test_a_tree_of_three_groups_is_replaced_twice(self) -> None:
        self.assert_pass([replaced_twice(tree=True)])

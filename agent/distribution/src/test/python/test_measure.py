"""The parsers and ratios of `murmur measure`. These tests need no packages."""

import unittest
from pathlib import Path

from measure.builds import Build, Skipped, Unmeasured
from measure.counters import PERF, VALGRIND, allocated_bytes
from measure.full import collections
from measure.table import Comparison, Sample, number

OURS, THEIRS = (Build(name, Path(), Path()) for name in ("ours", "theirs"))

GC_LOG = """\
[0.014s][info][gc] Using Parallel
[0.616s][info][gc] GC(0) Pause Young (Allocation Failure) 400M->30M(6024M) 28.027ms
[2.221s][info][gc] GC(1) Pause Full (System.gc()) 130M->40M(6024M) 20.257ms
[3.554s][info][gc,exit] Heap
[3.554s][info][gc,exit]  PSYoungGen      total 614400K, used 10240K [0x00000007ff800000, 0x0000000800000000)
[3.554s][info][gc,exit]   eden space 409600K, 2% used [0x00000007ff800000,0x00000007ff9e56a0,0x00000007ffc00000)
[3.554s][info][gc,exit]  ParOldGen       total 6162432K, used 40960K [0x000000050ec00000, 0x0000000686e00000)
[3.555s][info][gc,exit]  Metaspace       used 21582K, committed 21888K, reserved 1114112K
"""


class CountersTest(unittest.TestCase):
    def test_allocation_is_the_growth_of_the_heap_between_collections(self) -> None:
        self.assertEqual((400 + (130 - 30) + 10) * 2**20, allocated_bytes(GC_LOG))

    def test_a_truncated_log_gives_no_figure(self) -> None:
        self.assertRaises(Unmeasured, allocated_bytes, GC_LOG.partition("Heap")[0])

    def test_instructions_are_summed_over_processes(self) -> None:
        self.assertEqual(1234, PERF.count("# started on Monday\n\n1234,,instructions:u,500,100.00,,\n"))
        self.assertEqual(1234, VALGRIND.count("events: Ir\n0 7\nsummary: 34\nevents: Ir\nsummary: 1200\n"))

    def test_a_missing_counter_is_not_zero(self) -> None:
        self.assertRaises(Unmeasured, PERF.count, "<not supported>,,instructions:u,0,100.00,,\n")


class PausesTest(unittest.TestCase):
    def test_the_logs_of_both_runtimes_give_the_longest_pause(self) -> None:
        native = (
            "[1.204s] GC(0) Pause Incremental GC (Collect on allocation) 98.00M->90.50M 3.120ms\n"
            "[9.871s] GC(1) Pause Full GC (Collect on allocation) 120.50M->61.25M 251.004ms\n"
        )
        for log, expected in (GC_LOG, [28.027, 40]), (native, [251.004, 61.25]):
            self.assertEqual(expected, list(collections(log).values()))

    def test_a_log_without_pauses_gives_no_figure(self) -> None:
        self.assertEqual({}, collections("[0.9s][info][gc] GC(3) Concurrent Mark Cycle 812.5ms\n"))


class ComparisonTest(unittest.TestCase):
    def test_builds_alternate_and_ratios_are_taken_within_a_turn(self) -> None:
        runs = [(OURS, 1), (THEIRS, 4), (THEIRS, 20), (OURS, 10), (OURS, 3), (THEIRS, 30)]

        def measure(build: Build) -> Sample:
            expected, seconds = runs.pop(0)
            self.assertEqual(expected, build)
            return {"seconds": seconds}

        comparison = Comparison([OURS, THEIRS])
        comparison.run(measure, turns=3)

        self.assertEqual(["seconds 3 20 0.25 (0.10 to 0.50)"], words(comparison))

    def test_a_build_without_a_figure_gets_a_reason_and_no_ratio(self) -> None:
        for problem, outcome in ((Skipped("why"), "skipped"), (Unmeasured("why"), "FAILED")):

            def measure(build: Build, problem: Unmeasured = problem) -> Sample:
                if build == THEIRS:
                    raise problem
                return {"seconds": 2}

            comparison = Comparison([OURS, THEIRS])
            comparison.run(measure, turns=2)

            self.assertEqual(["seconds 2 -", f"theirs: {outcome}: why"], words(comparison))
            self.assertEqual(outcome == "FAILED", comparison.has_failed())

    def test_numbers_keep_three_digits(self) -> None:
        self.assertEqual(
            ["0", "0.0123", "12.3", "-1.50", "1,235"], list(map(number, (0, 0.01234, 12.34, -1.5, 1234.6)))
        )


def words(comparison: Comparison[Build]) -> list[str]:
    return [" ".join(line.split()) for line in comparison.lines()]

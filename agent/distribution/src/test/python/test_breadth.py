"""`murmur measure breadth`: its table, its checks, and a short run of the rows that need no library."""

import asyncio
import sys
import unittest
from random import Random

from measure.breadth import workloads
from measure.breadth.clients import Client
from measure.breadth.job import Data
from measure.breadth.report import Result, worst_first
from measure.breadth.rows import HEADLINE, ROWS
from measure.breadth.turns import Cost
from measure.builds import ROOT, Skipped, Unmeasured
from support import WorkspaceTest, require_isolation, run

NAMED = {row.name: row for row in ROWS}


def selected(pattern: str) -> list[str]:
    return [row.name for row in ROWS if row.matches(pattern)]


def cost(servers: float) -> Cost:
    return {"clients": 1, "servers": servers, "wall": 1, "core": 1}


class TableTest(unittest.TestCase):
    def test_each_row_has_its_own_name_and_a_workload(self) -> None:
        self.assertEqual(len(ROWS), len(NAMED))
        self.assertEqual([], [row.name for row in ROWS if not hasattr(workloads, row.workload)])

    def test_a_pattern_selects_whole_parts_of_names(self) -> None:
        self.assertEqual(["get/http/small", "get/http/large"], selected("http/get"))
        self.assertEqual(["lock-64/asyncio/small", "lock-idle-64/asyncio/small"], selected("lock-*"))
        self.assertEqual([], [pattern for pattern in HEADLINE if not selected(pattern)])

    def test_failures_come_first_then_the_ratios_to_the_best_peer_then_rows_without_one(self) -> None:
        row = NAMED["get/http/small"]
        results = [
            Result(row, cost(6), problems={"etcd": Unmeasured("why")}),
            Result(row, cost(6), {"etcd": cost(12), "redis": cost(2)}),
            Result(row, cost(8), {"etcd": cost(4)}),
            Result(row, cost(9), problems={"etcd": Skipped("why")}),
        ]
        self.assertEqual(results, worst_first(reversed(results)))
        self.assertEqual(
            "get/http/small 1 s 6 s 1 s servers 3 redis 2 s (3), etcd 12 s (0.500)", " ".join(results[1].line().split())
        )

    def test_a_wrong_result_is_not_counted(self) -> None:
        class Stale(Client):
            async def get(self, key: str) -> bytes:
                return b"old"

        async def first_step() -> None:
            await anext(workloads.get(workloads.Caller([Stale("")], "own", Data.of(1, 1000), Random(1))))

        self.assertRaisesRegex(AssertionError, "but got b'old'", asyncio.run, first_step())


class RunTest(WorkspaceTest):
    def test_rows_are_measured_at_installed_agents(self) -> None:
        require_isolation()
        rows = ["get/http/small", "get/command/small", "lock/http/small"]
        words = ["breadth", f"--build={self.unpack().parents[1]}", "--alone", "--percent=1", *rows]
        printed = run(sys.executable, "-B", "-m", "measure", *words, env={"PYTHONPATH": f"{ROOT}/agent/measure/src"})
        for row in rows:
            self.assertRegex(printed, rf"\n{row}( +[\d.]+ [mu]?s){{3}} ")

"""How `murmur measure fleet` judges what it sees. These tests start no agent."""

import unittest
from dataclasses import replace
from typing import Any

from measure.fleet.health import AgentState, Outages, faults, judge_apart, leaderless_groups, parse_state, wrong_answer
from measure.fleet.verdict import Verdict

FOLLOWER = AgentState(ready=True, led=True, top="1:top", groups=("0:a",), members=2)
LEADER = replace(FOLLOWER, groups=("0:a", "1:top"), leads=("0:a", "1:top"))
ALONE = replace(FOLLOWER, groups=("0:b", "1:top"), leads=("0:b",), members=1)


class HealthTest(unittest.TestCase):
    def test_a_line_of_the_host_is_a_state(self) -> None:
        line = "ready=true led=true top=1:top groups=0:a,1:top leads=0:a,1:top members=2 lost=0 troubles= dead=a7"
        self.assertEqual(replace(LEADER, dead=("a7",)), parse_state(line.split()))

    def test_one_tree_with_all_its_leaders_has_no_fault(self) -> None:
        self.assertEqual({}, faults([LEADER, FOLLOWER, ALONE]))

    def test_one_agent_is_enough_to_make_a_fleet_unhealthy(self) -> None:
        for fault, agent in {
            "unready": replace(ALONE, ready=False),
            "leaderless": replace(ALONE, led=False),
            "leaderless-groups": replace(ALONE, leads=()),
            "extra-trees": replace(ALONE, top="0:b"),
            "lost-groups": replace(ALONE, lost=1),
            "wrong-rosters": replace(ALONE, members=2),
            "trouble-overload": replace(ALONE, troubles=("overload",)),
        }.items():
            self.assertEqual({fault: 1}, faults([LEADER, FOLLOWER, agent]))

    def test_an_agent_that_has_not_reported_is_a_fault(self) -> None:
        self.assertEqual({"unready": 1, "leaderless": 1}, faults([LEADER, FOLLOWER, AgentState()]))

    def test_a_leaving_agent_can_lead_but_needs_no_leader(self) -> None:
        self.assertEqual({"0:a", "1:top"}, leaderless_groups([FOLLOWER, ALONE]))
        self.assertEqual(set(), leaderless_groups([FOLLOWER, ALONE], leaving=[LEADER]))
        self.assertEqual(set(), leaderless_groups([], leaving=[FOLLOWER]))

    def test_outages_of_different_groups_or_times_do_not_add_up(self) -> None:
        outages = Outages()
        for second, leaderless in enumerate(["a", "ab", "b", "b", "a", "a", ""]):
            outages.update(second, leaderless)
        self.assertEqual((3, "b"), (outages.longest, outages.group))

    def test_both_answers_must_be_whole_and_exact(self) -> None:
        members: dict[str, Any] = {"live": 9, "coverage": {"partial": False}}
        count = {"live": 9, "partial": False}
        self.assertEqual("", wrong_answer(9, members, count))
        self.assertTrue(wrong_answer(8, members, count))
        self.assertTrue(wrong_answer(9, members | {"live": 10}, count))
        self.assertTrue(wrong_answer(9, members, count | {"live": 8}))
        self.assertTrue(wrong_answer(9, members | {"coverage": {"partial": True}}, count))
        self.assertTrue(wrong_answer(9, members, count | {"partial": True}))

    def test_a_whole_answer_must_account_for_the_other_half(self) -> None:
        def judge(live: int, *statuses: str, partial: bool = False) -> list[str]:
            members = [{"name": f"a{agent}", "status": status} for agent, status in enumerate(statuses)]
            pages = [{"members": [member], "coverage": {"partial": partial}} for member in members]
            return list(judge_apart(2, {"a1"}, pages, {"live": live, "partial": partial}).values())

        self.assertEqual(["misleading", "misleading"], judge(1, "alive"))
        self.assertEqual(["misleading", "misleading"], judge(1, "alive", "left"))
        self.assertEqual(["whole", "misleading"], judge(1, "alive", "alive"))
        self.assertEqual(["whole", "whole"], judge(1, "alive", "dead"))
        self.assertEqual(["whole", "whole"], judge(2, "alive", "suspect"))
        self.assertEqual(["partial", "partial"], judge(1, "alive", partial=True))


class VerdictTest(unittest.TestCase):
    def test_one_figure_above_its_limit_fails_the_stage(self) -> None:
        verdict = Verdict(is_timed=True)
        verdict.require_if_timed("at the limit", 20, 20)
        self.assertFalse(verdict.has_failed)
        verdict.require_if_timed("above it", 20.1, 20)
        verdict.require("below it", 0, 1)
        self.assertTrue(verdict.has_failed)

    def test_an_untimed_run_forgives_slowness_but_not_loss(self) -> None:
        verdict = Verdict(is_timed=False)
        verdict.require_if_timed("seconds", 100, 20)
        self.assertFalse(verdict.has_failed)
        verdict.require("writes lost", 1, 0)
        self.assertTrue(verdict.has_failed)

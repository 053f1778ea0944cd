"""The checker of `campaign_durability` rejects planted wrong histories, and accepts their right counterparts."""

import unittest

from durability.checker import check
from durability.draw import drawn
from durability.history import EAGER_MAX, WATCHED, Agent
from durability.journal import Journal, Process, Promise, Reading, View, Write

KEY, LARGE = WATCHED + "key", 20_000
UNAVAILABLE = Reading(None, size=LARGE)


class CheckerTest(unittest.TestCase):
    """Three agents without data directories run from the start. Each event takes a second."""

    def setUp(self) -> None:
        self.journal, self.now = Journal(), 0.0
        self.ada, self.ben, self.cleo = self.start(), self.start(), self.start()

    def tick(self) -> float:
        self.now += 1
        return self.now

    def start(self, drain_seconds: int | None = None, roomy: bool = True, job: bool = False) -> Process:
        agent = Agent(f"agent{len(self.journal.processes)}", False, None, roomy, drain_seconds, job)
        self.journal.processes.append(Process(agent, self.tick(), ready=self.tick()))
        return self.journal.processes[-1]

    def stop(self, process: Process, code: int = 0) -> None:
        process.signalled, process.ended, process.code = self.tick(), self.tick(), code

    def kill(self, *processes: Process) -> None:
        for process in processes:
            process.ended, process.code, process.killed = self.tick(), -9, True

    def restart(self, *processes: Process) -> None:
        for process in processes:
            process.successor = self.start()

    def fill_disk(self, process: Process) -> None:
        process.filled, process.is_full = self.tick(), True

    def write(
        self, process: Process, value: str | None, copies: int = 1, size: int = LARGE, saved: bool = True
    ) -> None:
        start, end = self.tick(), self.tick()
        promises = [Promise(copies, start, end, saved)] if copies else []
        self.journal.writes.append(Write(KEY, value, size, process, start, end, promises))

    def rules(self, *views: View) -> set[str]:
        return {violation.rule for violation in check(self.journal, list(views))}

    def verdict(self, *readings: Reading | None, doctor_code: int = 1) -> set[str]:
        return self.rules(*(View(self.cleo, {KEY: each} if each else {}, doctor_code) for each in readings))

    def test_only_the_last_acknowledged_value_may_be_read(self) -> None:
        self.write(self.ada, "old")
        self.write(self.ben, "new")
        self.assertEqual(set(), self.verdict(Reading("new")))
        self.assertEqual({"wrong"}, self.verdict(Reading("old")))
        self.assertEqual({"wrong"}, self.verdict(Reading("never written")))
        self.assertEqual({"lost"}, self.verdict(None))
        self.assertEqual({"lost"}, self.verdict(UNAVAILABLE))

    def test_a_deleted_value_must_not_return(self) -> None:
        self.write(self.ada, "old")
        self.write(self.ben, None)
        self.assertEqual(set(), self.verdict(None))
        self.assertEqual({"wrong"}, self.verdict(Reading("old")))

    def test_a_write_without_a_response_is_everywhere_or_nowhere(self) -> None:
        self.write(self.ada, "old")
        self.write(self.ada, "new", copies=0)
        self.assertEqual(set(), self.verdict(Reading("old")) | self.verdict(Reading("new")))
        self.assertEqual({"diverged"}, self.verdict(Reading("old"), Reading("new")))
        self.assertEqual({"lost"}, self.verdict(UNAVAILABLE))

    def test_a_graceful_stop_excuses_nothing_and_neither_does_an_earlier_kill(self) -> None:
        self.write(self.ada, "value")
        self.kill(self.ben)
        self.stop(self.ada)
        self.assertEqual({"lost"}, self.verdict(None))

    def test_a_stopped_agent_may_have_handed_over_to_one_that_is_killed(self) -> None:
        self.write(self.ada, "value")
        self.stop(self.ada)
        self.kill(self.ben)
        self.assertEqual(set(), self.verdict(None))

    def test_a_restart_keeps_the_promises_of_its_data_directory(self) -> None:
        self.write(self.ada, "value")
        self.stop(self.ada)
        self.restart(self.ada)
        self.kill(self.ben)
        self.assertEqual({"lost"}, self.verdict(None))

    def test_a_kill_excuses_only_what_was_not_saved(self) -> None:
        for saved, expected in (True, {"lost"}), (False, set()):
            with self.subTest(saved=saved):
                self.setUp()
                self.write(self.ada, "value", saved=saved)
                self.kill(self.ada, self.ben, self.cleo)
                self.restart(self.ada)
                self.assertEqual(expected, self.verdict(None))

    def test_a_killed_heir_keeps_what_it_took_over_on_its_disk(self) -> None:
        self.write(self.ada, "value")
        self.stop(self.ada)
        self.kill(self.ben)
        self.restart(self.ben)
        self.assertEqual({"lost"}, self.verdict(None))

    def test_a_peer_has_saved_the_write_of_a_job(self) -> None:
        job = self.start(job=True)
        self.write(job, "value")
        self.kill(job)
        self.assertEqual({"lost"}, self.verdict(None))
        self.kill(self.ben)
        self.assertEqual(set(), self.verdict(None))

    def test_some_agent_has_saved_a_write_at_a_full_disk(self) -> None:
        self.fill_disk(self.ada)
        self.write(self.ada, "value")
        self.stop(self.ada, code=1)
        self.restart(self.ada)
        self.assertEqual({"lost"}, self.verdict(None))
        self.kill(self.ben)
        self.assertEqual(set(), self.verdict(None))

    def test_an_exit_with_0_at_a_full_disk_promises_what_the_agent_has_listed(self) -> None:
        for code, expected in (0, {"lost"}), (1, set()):
            with self.subTest(code=code):
                self.setUp()
                self.fill_disk(self.ada)
                self.write(self.ada, "value", saved=False)
                self.stop(self.ada, code)
                self.restart(self.ada)
                self.assertEqual(expected, self.verdict(None))

    def test_a_write_survives_fewer_kills_than_it_has_copies(self) -> None:
        self.write(self.ada, "value", copies=2)
        self.kill(self.ada)
        self.assertEqual({"lost"}, self.verdict(UNAVAILABLE))
        self.kill(self.ben)
        self.assertEqual(set(), self.verdict(UNAVAILABLE))

    def test_a_lost_overwrite_does_not_excuse_an_absent_key(self) -> None:
        self.write(self.ada, "old")
        self.write(self.ben, "new")
        self.kill(self.ben)
        self.assertEqual(set(), self.verdict(Reading("old")) | self.verdict(UNAVAILABLE))
        self.assertEqual({"lost"}, self.verdict(None))

    def test_a_ready_newcomer_has_the_eager_values_that_all_its_peers_had(self) -> None:
        for size, roomy, expected in (EAGER_MAX, True, {"lost"}), (EAGER_MAX + 1, True, set()), (LARGE, False, set()):
            with self.subTest(size=size, roomy=roomy):
                self.setUp()
                self.write(self.ada, "value", copies=3, size=size)
                self.start(roomy=roomy)
                self.kill(self.ada, self.ben, self.cleo)
                self.assertEqual(expected, self.verdict(Reading(None, size=size)))

    def test_every_agent_reads_what_one_can(self) -> None:
        self.write(self.ada, "value")
        self.kill(self.ada)
        self.assertEqual({"unreadable"}, self.verdict(Reading("value"), UNAVAILABLE))

    def test_a_failed_stop_counts_as_a_kill_but_needs_a_short_drain(self) -> None:
        hasty = self.start(drain_seconds=2)
        self.write(hasty, "value")
        self.stop(hasty, code=1)
        self.assertEqual(set(), self.verdict(None))
        self.stop(self.ada, code=1)
        self.assertEqual({"exit"}, self.verdict(None))

    def test_an_agent_must_not_exit_by_itself(self) -> None:
        self.write(self.ada, "value")
        self.ben.ended, self.ben.code = self.tick(), 0
        self.assertEqual({"exit"}, self.verdict(Reading("value")))

    def test_a_watch_ends_with_what_is_listed(self) -> None:
        self.write(self.ada, "value")
        right = {KEY: Reading("value", "2")}
        self.assertEqual(set(), self.rules(View(self.cleo, right, watched=right)))
        for watched in {}, {KEY: Reading(None, "1")}, {KEY: Reading("other", "2")}, {**right, "gone": Reading("x")}:
            self.assertEqual({"watch", "doctor"}, self.rules(View(self.cleo, right, watched=watched)))

    def test_doctor_reports_even_an_excused_loss_and_no_false_one(self) -> None:
        self.write(self.ada, "value")
        self.assertEqual({"lost", "doctor"}, self.verdict(None, doctor_code=0))
        self.kill(self.ada)
        self.assertEqual({"doctor"}, self.verdict(UNAVAILABLE, doctor_code=0))
        self.assertEqual({"doctor"}, self.rules(View(self.cleo, {KEY: Reading("value")}, 1, ["values"])))

    def test_a_history_without_acknowledged_writes_fails(self) -> None:
        self.assertEqual({"empty"}, self.verdict(None))

    def test_a_seed_determines_its_history(self) -> None:
        for seed in range(300):
            self.assertEqual(drawn(seed), drawn(seed))

"""The example `tasks.py`. The variable EXAMPLE_TASKS sets the number of tasks, such as 1000."""

import contextlib
import hashlib
import itertools
import os
import sys
import time
from collections import defaultdict
from collections.abc import Callable, Sequence
from pathlib import Path

import httpx
import pytest

import murmur
import tasks
from processes import Process, three_agents
from support import TIMEOUT, eventually

COUNT = int(os.environ.get("EXAMPLE_TASKS", "60"))
# One agent is killed in each wave, so three waves include whichever leads the ledger.
WAVES = max(3, COUNT // 50)
WORKERS_PER_AGENT = 2


class Results:
    """Every version of each result that a watch of the ledger has delivered."""

    def __init__(self, watch: murmur.Watch[murmur.Change[murmur.LedgerKey]], processes: Sequence[Process]) -> None:
        self.versions: defaultdict[str, set[int]] = defaultdict(set)
        self._watch = watch
        self._processes = processes

    def wait_for(self, count: int) -> None:
        progress = time.monotonic()
        while len(self.versions) < count:
            for process in self._processes:
                process.check()
            assert time.monotonic() - progress < 2 * TIMEOUT, f"stuck at {len(self.versions)} of {count} results"
            with contextlib.suppress(TimeoutError):
                change = self._watch.next(1)
                assert not isinstance(change, murmur.Delete)
                for key in change.items if isinstance(change, murmur.Snapshot) else [change.item]:
                    self.versions[key.key].add(key.version)
                    progress = time.monotonic()


def retry(call: Callable[..., object], *arguments: object) -> None:
    """Repeats a call while an agent restarts, or the ledger elects a leader."""

    def succeeds() -> bool:
        with contextlib.suppress(murmur.Unavailable, murmur.OutcomeUnknown):
            call(*arguments)
            return True
        return False

    eventually(succeeds)


def test_each_result_is_recorded_once_while_workers_and_agents_are_killed(tmp_path: Path) -> None:
    names = [str(number) for number in range(COUNT)]
    with contextlib.ExitStack() as stack:
        agents = stack.enter_context(three_agents(tmp_path))
        clients = [stack.enter_context(murmur.Client(api, timeout=TIMEOUT)) for api in agents]
        for client in clients:
            retry(client.ledger.get, tasks.FINISHED)
        workers = []
        for number, api in enumerate([*agents] * WORKERS_PER_AGENT):
            worker = Process([sys.executable, tasks.__file__, "work"], {"MURMUR_API": api}, tmp_path / f"{number}.log")
            workers.append(stack.enter_context(contextlib.closing(worker)))
        results = Results(stack.enter_context(clients[0].ledger.watch(tasks.RESULTS)), [*agents.values(), *workers])

        # Tasks arrive in waves, so that there is work in progress at each kill however fast the machine is.
        victims = itertools.cycle(workers)
        for wave, (agent, client) in zip(range(WAVES), itertools.cycle(zip(agents.values(), clients, strict=True))):
            start, end = COUNT * wave // WAVES, COUNT * (wave + 1) // WAVES
            retry(tasks.submit, client, names[start:end])
            for quarter, victim in enumerate([next(victims), agent, next(victims)], 1):
                results.wait_for(start + (end - start) * quarter // 4)
                victim.crash_and_restart()
            retry(client.ledger.get, tasks.FINISHED)
        results.wait_for(COUNT)

        retry(tasks.submit, clients[0], names[:10])  # finished tasks are not queued again
        recorded = clients[1].ledger.list(tasks.RESULTS).all()
        expected = {tasks.RESULTS + name: hashlib.sha256(name.encode()).hexdigest() for name in names}
        assert {key.key: key.text for key in recorded} == expected
        assert results.versions == {key.key: {key.version} for key in recorded}, "a result was written twice"
        assert tasks.status(clients[2]) == f"0 pending, {COUNT} finished"
    print(f"{COUNT} results, each recorded once; {WAVES} agents and {2 * WAVES} workers were killed")


def test_a_worker_that_lost_its_lock_records_nothing(clients: list[murmur.Client], name: str) -> None:
    slow, fast = clients[:2]
    tasks.submit(slow, [name])

    def overtaken(task: str) -> str:
        (holder,) = fast.locks.get(tasks.LOCKS + task).holders
        # As if the worker had paused until its session expired.
        httpx.delete(f"{fast.api}/v1/sessions/{holder.session}?force=true", timeout=TIMEOUT, trust_env=False)
        tasks.attempt(fast, task, lambda _: "from the new holder")
        return "from the former holder"

    with pytest.raises(murmur.LockLost):
        tasks.attempt(slow, name, overtaken)

    result = slow.ledger.get(tasks.RESULTS + name)
    assert result is not None and result.text == "from the new holder"


def test_a_finished_task_is_not_done_again(client: murmur.Client, name: str) -> None:
    tasks.submit(client, [name])
    tasks.attempt(client, name, str.upper)
    tasks.attempt(client, name, lambda _: pytest.fail("the task ran twice"))

"""Calls while workers and agents are killed. The variable KILLED_CALLS sets their number, such as 10000.

Run as a program, this file is a worker.
"""

import contextlib
import hashlib
import itertools
import os
import random
import sys
import time
from collections import Counter
from concurrent.futures import ThreadPoolExecutor, as_completed
from dataclasses import dataclass
from pathlib import Path

import murmur
from processes import Process, three_agents
from support import TIMEOUT, eventually

COUNT = int(os.environ.get("KILLED_CALLS", "300"))
CALLS_PER_KILL = 100
CALLERS = 24
SERVICE = "digest"
# Only a hang is this late, however busy the machine is.
LATENESS_MAX = 10


@dataclass(frozen=True)
class Result:
    idempotent: bool
    outcome: str
    may_have_run: bool
    lateness: float


def digest(request: bytes) -> bytes:
    """As long as the request, so that both directions have long bodies."""
    return hashlib.sha256(request).digest() * (1 + len(request) // 32)


def serve(runs: str) -> None:
    log = os.open(runs, os.O_WRONLY | os.O_APPEND | os.O_CREAT)

    @murmur.Client(timeout=TIMEOUT).calls.serve(SERVICE, concurrency=6)
    def worker(call: murmur.Call) -> bytes:
        number, seconds, _ = call.value.split(b" ", 2)
        os.write(log, number + b"\n")
        call.wait_cancelled(float(seconds))
        return digest(call.value)

    worker.run()


def make_call(clients: list[murmur.Client], number: int) -> Result:
    chance = random.Random(number)
    idempotent = chance.random() < 0.5
    size = chance.choices([10, 20_000, 1_000_000], [90, 9, 1])[0]
    seconds, timeout = (60, 0.5) if chance.random() < 0.02 else (chance.uniform(0, 0.2), 5)
    request = f"{number} {seconds} ".encode() + chance.randbytes(size)
    deadline = time.monotonic() + timeout
    try:
        response = chance.choice(clients).calls.call(SERVICE, request, timeout=timeout, idempotent=idempotent)
    except murmur.MurmurError as error:
        return Result(idempotent, error.kind, error.may_have_run, time.monotonic() - deadline)
    lateness = time.monotonic() - deadline
    assert response.value == digest(request)
    return Result(idempotent, "ok", True, lateness)


def wait_for_workers(clients: list[murmur.Client], count: int) -> None:
    def known() -> bool:
        return all(len(client.services.nearest(SERVICE).instances) >= count for client in clients)

    eventually(known)


def test_a_call_runs_at_most_once_and_ends_while_workers_and_agents_are_killed(tmp_path: Path) -> None:
    log, kills = tmp_path / "runs", Counter[str]()
    with contextlib.ExitStack() as stack:
        agents = stack.enter_context(three_agents(tmp_path, ledger=False))
        clients = [stack.enter_context(murmur.Client(api, timeout=TIMEOUT)) for api in agents]
        workers = []
        for number, api in enumerate([*agents] * 2):
            worker = Process([sys.executable, __file__, str(log)], {"MURMUR_API": api}, tmp_path / f"{number}.log")
            workers.append(stack.enter_context(contextlib.closing(worker)))
        callers = stack.enter_context(ThreadPoolExecutor(CALLERS))
        victims = {"workers": itertools.cycle(workers), "agents": itertools.cycle(agents.values())}

        # Each agent has callers and workers. Calls come in waves, so that some are running at each kill.
        calls = []
        for start, kind in zip(range(0, COUNT, CALLS_PER_KILL), itertools.cycle(["workers", "agents", "workers"])):
            wait_for_workers(clients, len(workers))
            wave = [callers.submit(make_call, clients, n) for n in range(start, min(start + CALLS_PER_KILL, COUNT))]
            calls += wave
            list(itertools.islice(as_completed(wave, TIMEOUT), len(wave) // 4))
            next(victims[kind]).crash_and_restart()
            kills[kind] += 1
        results = [call.result(TIMEOUT) for call in calls]
        wait_for_workers(clients, len(workers))
        for process in (*workers, *agents.values()):
            process.check()

    runs = Counter(map(int, log.read_text().split()))
    outcomes = Counter((r.outcome, "idempotent" if r.idempotent else "plain", runs[n]) for n, r in enumerate(results))
    for (outcome, kind, times), count in sorted(outcomes.items()):
        print(f"{count:6} {outcome}, {kind}, runs: {times}")
    lateness = max(result.lateness for result in results)
    print(f"killed: {dict(kills)}; the latest call ended {lateness:+.3f} s from its deadline")
    for number, result in enumerate(results):
        assert runs[number] <= (0 if not result.may_have_run else 3 if result.idempotent else 1), (number, result)
        assert runs[number] or result.outcome != "ok", number
    assert lateness < LATENESS_MAX
    assert sum(result.outcome == "ok" for result in results) > COUNT // 4


if __name__ == "__main__":
    serve(sys.argv[1])

"""A task queue in the ledger that records each result exactly once, even if workers and agents are killed.

    python tasks.py submit $(seq 100)
    python tasks.py work              # as many as you like, each with its own agent in MURMUR_API
    python tasks.py status

A worker locks a task while it works on it. One transaction then records the result and removes the task, and the
ledger applies it only if the worker still holds the lock. Work that was interrupted is done again, so any effect
outside the ledger must be idempotent, or fenced with `lock.token`.
"""

import argparse
import contextlib
import hashlib
import random
import sys
import time
from collections.abc import Callable, Iterable
from concurrent.futures import ThreadPoolExecutor

import murmur

PENDING = "tasks/pending/"
RESULTS = "tasks/results/"
FINISHED = "tasks/finished"
LOCKS = "tasks/locks/"

# How long a killed worker keeps its task from the others, in seconds.
LOCK_TTL = 5


def compute(task: str) -> str:
    """Stands for the real work, such as a call to a model."""
    time.sleep(0.1)
    return hashlib.sha256(task.encode()).hexdigest()


def submit(client: murmur.Client, tasks: Iterable[str]) -> None:
    """Adds the tasks that have no result yet, so it is safe to repeat after an error."""

    def add(task: str) -> None:
        with contextlib.suppress(murmur.TransactionRefused):
            client.ledger.commit(murmur.Transaction().expect_absent(RESULTS + task).put(PENDING + task, ""))

    with ThreadPoolExecutor(16) as pool:  # the ledger commits concurrent writes together
        list(pool.map(add, tasks))


def attempt(client: murmur.Client, task: str, handler: Callable[[str], str]) -> None:
    """Does a task unless it is finished. Raises `LockHeld` if another worker has it."""
    with client.lock(LOCKS + task, ttl=LOCK_TTL, wait=0) as lock:
        if client.ledger.get(PENDING + task) is None:  # the previous holder finished it
            return
        result = handler(task)
        client.ledger.commit(
            murmur.Transaction().expect_lock(lock).delete(PENDING + task).put(RESULTS + task, result).add(FINISHED, 1)
        )


def work(client: murmur.Client) -> None:
    """Works through the pending tasks, for ever."""
    while True:
        try:
            tasks = [key.key.removeprefix(PENDING) for key in client.ledger.list(PENDING)]
            random.shuffle(tasks)  # so that workers seldom compete for a task
            for task in tasks:
                if client.ledger.get(PENDING + task):  # cheaper than a lock, and the list is ageing
                    with contextlib.suppress(murmur.LockHeld):
                        attempt(client, task, compute)
        except (murmur.Unavailable, murmur.OutcomeUnknown, murmur.LockLost) as error:
            # Either the result was recorded, or the task is still pending. The next pass shows which.
            print(f"retrying: {error}", file=sys.stderr)
        time.sleep(0.2)


def status(client: murmur.Client) -> str:
    finished = client.ledger.get(FINISHED)
    return f"{len(client.ledger.list(PENDING).all())} pending, {finished.text if finished else 0} finished"


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    commands = parser.add_subparsers(dest="command", required=True)
    commands.add_parser("submit", help="add tasks").add_argument("tasks", nargs="+")
    commands.add_parser("work", help="do tasks until interrupted")
    commands.add_parser("status", help="count the tasks")
    arguments = parser.parse_args()
    with murmur.Client() as client:
        if arguments.command == "submit":
            submit(client, arguments.tasks)
        elif arguments.command == "work":
            work(client)
        print(status(client))


if __name__ == "__main__":
    try:
        main()
    except murmur.MurmurError as error:
        sys.exit(str(error))
    except KeyboardInterrupt:
        pass

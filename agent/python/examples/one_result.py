"""Twenty tasks of the queue in tasks.py get one result each, although a sandbox dies in the middle of one."""

import os
import signal
import sys
import time

import murmur
import tasks
from local import first_line, invite, sandbox, server


def die(task: str) -> str:
    print(f"a worker dies while it holds {task}", flush=True)
    os.kill(os.getpid(), signal.SIGKILL)
    return "never recorded"


def submit(client: murmur.Client) -> None:
    tasks.submit(client, (f"report-{n}" for n in range(20)))
    print(tasks.status(client), flush=True)
    while client.ledger.list(tasks.PENDING).all():  # report-7 is free again once its lock has expired
        time.sleep(0.2)
    print(tasks.status(client))


def main() -> None:
    os.environ["MURMUR_LEDGER_REPLICAS"] = "1"  # a real swarm has three servers
    with server("--ledger") as api:
        invite(api, "--team", "reports")
        with sandbox(__file__, "submit") as submitter:
            print(first_line(submitter))
            with sandbox(__file__, "die") as doomed:
                print(first_line(doomed))
            with sandbox(tasks.__file__, "work"), sandbox(tasks.__file__, "work"):
                print(first_line(submitter))


if __name__ == "__main__":
    match sys.argv[1:]:
        case ["submit"]:
            submit(murmur.Client())
        case ["die"]:
            tasks.attempt(murmur.Client(), "report-7", die)
        case _:
            main()

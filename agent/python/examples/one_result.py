"""Twenty tasks of the queue in tasks.py get one result each, although a worker dies in the middle of one."""

import multiprocessing
import os
import signal
import time

import murmur
import tasks
from local import dev_swarm


def die(task: str) -> str:
    print(f"a worker dies while it holds {task}", flush=True)
    os.kill(os.getpid(), signal.SIGKILL)
    return "never recorded"


def work(api: str, doomed: bool) -> None:
    with murmur.Client(api) as client:
        if doomed:
            tasks.attempt(client, "report-7", die)
        tasks.work(client)


def start(api: str, doomed: bool = False) -> multiprocessing.Process:
    worker = multiprocessing.Process(target=work, args=(api, doomed), daemon=True)
    worker.start()
    return worker


if __name__ == "__main__":
    multiprocessing.set_start_method("spawn")
    with dev_swarm(3) as swarm, murmur.Client(swarm["agents"][0]["api"]) as client:
        first, *others = (agent["api"] for agent in swarm["agents"])
        tasks.submit(client, (f"report-{n}" for n in range(20)))
        print(tasks.status(client), flush=True)
        start(first, doomed=True).join()
        workers = [start(api) for api in others]
        while client.ledger.list(tasks.PENDING).all():  # report-7 is free again once its lock has expired
            time.sleep(0.2)
        print(tasks.status(client))
        for worker in workers:
            worker.terminate()

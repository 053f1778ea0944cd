"""The process that runs a job, which it gets as JSON in its argument. Workloads.java is the same for Java.

To a line with a number of seconds, it responds after running that long, with `OPERATIONS WALL_SECONDS`. To `cpu`, it
responds with the CPU time of its client so far. It exits at the first failure.
"""

import asyncio
import json
import os
import pkgutil
import sys
import time
import traceback
from collections.abc import Awaitable, Callable, Coroutine
from concurrent.futures import ThreadPoolExecutor
from random import Random
from typing import Any, TypeVar

from measure.breadth import workloads
from measure.breadth.clients import Client
from measure.breadth.job import Data, Job

T = TypeVar("T")
Run = Callable[[Coroutine[Any, Any, T]], Awaitable[T]]


def on_own_thread() -> Run[Any]:
    """A blocking client would hold up the other callers on a shared loop."""
    thread, runner = ThreadPoolExecutor(1), asyncio.Runner()
    return lambda work: asyncio.wrap_future(thread.submit(runner.run, work))


async def turn(steps: workloads.Steps, end: float) -> list[float]:
    """Returns the wall time of each operation, of which there is at least one."""
    times: list[float] = []
    while (started := time.monotonic()) < end or not times:
        own = await anext(steps)
        times.append(own or time.monotonic() - started)
    return times


async def drive(job: Job) -> None:
    kind: type[Client] = pkgutil.resolve_name(f"measure.breadth.clients.{job.client}")
    # In a team, `murmur join` names the tunnel.
    clients = [kind(os.environ.get("MURMUR_API", url)) for url in job.urls]
    workload = getattr(workloads, job.workload)
    callers: dict[workloads.Steps, Run[Any]] = {}
    for number in range(job.callers):
        caller = workloads.Caller(clients, job.name, job.data, Random(f"{job.seed} {job.name} {number}"))
        callers[workload(caller)] = on_own_thread() if kind.is_blocking else asyncio.ensure_future
    for client in clients:
        await workloads.eventually(client.connect)
    while line := (await asyncio.to_thread(sys.stdin.readline)).strip():
        if line == "cpu":
            print(clients[0].cpu_seconds(), flush=True)
            continue
        end = time.monotonic() + float(line)
        turns = await asyncio.gather(*(run(turn(steps, end)) for steps, run in callers.items()))
        print(sum(map(len, turns)), sum(map(sum, turns)) / job.callers, flush=True)
    await asyncio.gather(*(run(steps.aclose()) for steps, run in callers.items()))


async def main() -> None:
    """Exits at once, because other callers and the threads of libraries may still be waiting."""
    fields = json.loads(sys.argv[1])
    try:
        await drive(Job(**{**fields, "data": Data(**fields["data"])}))
    except Exception as failure:
        traceback.print_exc()
        print(f"{type(failure).__name__}: {' '.join(str(failure).split())}", file=sys.stderr, flush=True)
        os._exit(1)
    os._exit(0)


if __name__ == "__main__":
    asyncio.run(main())

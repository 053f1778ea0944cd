"""Compares the client's rate with that of plain httpx, in alternating turns against one agent.

Each of 16 tasks or threads writes its own entry and reads it back. The entries have the scope `agent`, so that the
speed of gossip does not limit the rate. Usage: benchmark.py [--api URL] [--turns N] [--seconds S]
"""

import argparse
import asyncio
import contextlib
import statistics
import time
from collections.abc import Awaitable, Callable
from concurrent.futures import ThreadPoolExecutor
from functools import partial

import httpx

import murmur

TASKS = 16
VALUE = b"x" * 100
CLIENT, SHARED, SEPARATE = "murmur", "httpx, one shared client", "httpx, a client for each task"

Turn = Callable[[float], float]
"""Runs for some seconds, and returns the requests per second."""


def path(task: int) -> str:
    return f"/v1/entries/benchmark-{task}?scope=agent"


def on_threads(step: Callable[[int], None], seconds: float) -> float:
    def repeat(task: int) -> int:
        requests = 0
        while time.perf_counter() < start + seconds:
            step(task)
            requests += 2
        return requests

    with ThreadPoolExecutor(TASKS) as threads:
        start = time.perf_counter()
        return sum(threads.map(repeat, range(TASKS))) / (time.perf_counter() - start)


def on_tasks(runner: asyncio.Runner, step: Callable[[int], Awaitable[None]], seconds: float) -> float:
    async def repeat(task: int) -> int:
        requests = 0
        while time.perf_counter() < start + seconds:
            await step(task)
            requests += 2
        return requests

    async def run() -> int:
        return sum(await asyncio.gather(*map(repeat, range(TASKS))))

    start = time.perf_counter()
    return runner.run(run()) / (time.perf_counter() - start)


def blocking(api: str, stack: contextlib.ExitStack) -> dict[str, Turn]:
    entries = stack.enter_context(murmur.Client(api)).entries.scoped("agent")
    plain = [stack.enter_context(httpx.Client(base_url=api, trust_env=False)) for _ in range(TASKS + 1)]

    def ours(task: int) -> None:
        entries.put(f"benchmark-{task}", VALUE)
        assert entries.get(f"benchmark-{task}")

    def theirs(client: httpx.Client, task: int) -> None:
        client.put(path(task), content=VALUE).raise_for_status().json()
        assert client.get(path(task)).raise_for_status().json()

    return {
        CLIENT: partial(on_threads, ours),
        SHARED: partial(on_threads, partial(theirs, plain[TASKS])),
        SEPARATE: partial(on_threads, lambda task: theirs(plain[task], task)),
    }


def asynchronous(api: str, stack: contextlib.ExitStack) -> dict[str, Turn]:
    runner = stack.enter_context(asyncio.Runner())
    client = murmur.AsyncClient(api)
    entries = client.entries.scoped("agent")
    plain = [httpx.AsyncClient(base_url=api, trust_env=False) for _ in range(TASKS + 1)]

    async def ours(task: int) -> None:
        await entries.put(f"benchmark-{task}", VALUE)
        assert await entries.get(f"benchmark-{task}")

    async def theirs(client: httpx.AsyncClient, task: int) -> None:
        (await client.put(path(task), content=VALUE)).raise_for_status().json()
        assert (await client.get(path(task))).raise_for_status().json()

    async def close() -> None:
        await asyncio.gather(client.close(), *(each.aclose() for each in plain))

    stack.callback(lambda: runner.run(close()))
    return {
        CLIENT: partial(on_tasks, runner, ours),
        SHARED: partial(on_tasks, runner, partial(theirs, plain[TASKS])),
        SEPARATE: partial(on_tasks, runner, lambda task: theirs(plain[task], task)),
    }


def compare(contenders: dict[str, Turn], turns: int, seconds: float) -> None:
    rates: dict[str, list[float]] = {name: [] for name in contenders}
    for warm_up in contenders.values():
        warm_up(seconds)
    for turn in range(turns):
        for name in reversed(contenders) if turn % 2 else contenders:
            rates[name].append(contenders[name](seconds))
    for name, own in rates.items():
        ratios = [ours / theirs for ours, theirs in zip(rates[CLIENT], own, strict=True)]
        ratio = f"murmur has {statistics.median(ratios):.2f} times this ({min(ratios):.2f} to {max(ratios):.2f})"
        print(f"  {name:30} {statistics.median(own):6.0f} requests/s  {'' if name == CLIENT else ratio}")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--api", default="http://127.0.0.1:7947", help="the URL of a running agent")
    parser.add_argument("--turns", type=int, default=8)
    parser.add_argument("--seconds", type=float, default=1.5, help="the length of a turn")
    options = parser.parse_args()
    for title, contenders in (("asyncio tasks", asynchronous), ("threads", blocking)):
        print(f"{TASKS} {title}, medians of {options.turns} turns")
        with contextlib.ExitStack() as stack:
            compare(contenders(options.api, stack), options.turns, options.seconds)


if __name__ == "__main__":
    main()

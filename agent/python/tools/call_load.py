"""Workers and callers for `campaign_calls`. Usage: call_load.py serve|fail, map COUNT SECONDS, or streams COUNT"""

import asyncio
import json
import sys
import time
from collections.abc import AsyncIterator

import murmur

PARTS_A_SECOND = 50


async def work(call: murmur.Call) -> str:
    print(call.text, flush=True)
    if sys.argv[1] == "fail":
        raise murmur.CallFailed("no model")
    await asyncio.sleep(float(call.text.split()[1]))
    return call.text


async def ticks(_: murmur.Call) -> AsyncIterator[str]:
    """Each part is the time at which it is due, so a worker that is held up counts as late."""
    began = time.monotonic()
    for part in range(10 * PARTS_A_SECOND):
        await asyncio.sleep((due := began + part / PARTS_A_SECOND) - time.monotonic())
        yield repr(due)


async def read(m: murmur.AsyncClient, pause: float) -> list[float]:
    await asyncio.sleep(pause)
    return [time.monotonic() - float(part.text) async for part in m.calls.stream("ticks", wait=True)]


async def main(mode: str, count: str = "0", seconds: str = "0") -> None:
    async with murmur.AsyncClient() as m:
        began = time.monotonic()
        if mode == "map":
            requests = (f"{began}-{number} {seconds}" for number in range(int(count)))
            results = m.calls.map("work", requests, timeout=120, return_exceptions=True)
            errors = [str(each) async for each in results if isinstance(each, Exception)]
            print(json.dumps({"errors": errors, "seconds": time.monotonic() - began}))
        elif mode == "streams":
            streams = await asyncio.gather(*(read(m, number / int(count)) for number in range(int(count))))
            late = sorted(each for stream in streams for each in stream)
            print(json.dumps({"parts": len(late), "p50": late[len(late) // 2], "p99": late[len(late) * 99 // 100]}))
        else:
            async with m.calls.serve("ticks", concurrency=100)(ticks):
                await m.calls.serve("work", concurrency=4)(work).run()


if __name__ == "__main__":
    asyncio.run(main(*sys.argv[1:]))

"""`murmur export` from one swarm of `murmur init`, and `murmur import` into another."""

import base64
import json
import subprocess
import time
from collections.abc import Iterator
from contextlib import closing
from dataclasses import replace
from http.client import HTTPConnection
from pathlib import Path
from random import Random
from urllib.parse import urlsplit

from measure.agents import await_agreement
from measure.builds import Build, Unmeasured
from measure.swarm import Agent, Machine, Process, machine, wait_for
from measure.table import Sample

Record = dict[str, str]


def transfer(build: Build, scale: float) -> Sample:
    figures: dict[str, float] = {}
    small, large = round(10_000 * scale), round(100_000 * scale)
    for count in small, large:
        with machine(replace(build, is_secure=True)) as host:
            file = host.work / "export.jsonl"
            (source,) = new_swarm(host, 1)
            fill(source, count)
            exported = timed(host, file, "export", f"--api={source.api}")
            source.process.kill()
            ends = verify(file, count)
            (target,) = new_swarm(host, 1)
            imported = timed(host, host.work / "output", "import", str(file), f"--api={target.api}")
            figures[f"{count:,}: the file, MB"] = file.stat().st_size / 1e6
            figures |= {f"{count:,}: export, {unit}": value for unit, value in exported.items()}
            figures |= {f"{count:,}: import, {unit}": value for unit, value in imported.items()}
            figures[f"{count:,}: largest change of an expiry, ms"] = verify_swarm(host, [target], count, ends)
            if count == small:
                verify_swarm(host, kill_and_repeat(host, file, count), count, ends)
    return figures


def kill_and_repeat(host: Machine, file: Path, count: int) -> list[Agent]:
    """Kills an import into a new swarm, and at once repeats it at another agent."""
    first, second = new_swarm(host, 2)
    killed = host.spawn("killed", [host.build.launcher, "import", file, f"--api={first.api}"], {})
    wait_for("importing a third", lambda: first.get("health/live")["entries"] > count / 3, pause=0.02)
    killed.process.kill()
    if killed.process.wait() == 0:
        raise Unmeasured("the import ended before it could be killed")
    timed(host, host.work / "output", "import", str(file), f"--api={second.api}")
    return [first, second]


def records(count: int) -> Iterator[Record]:
    """Of 100 values, 10 are elements or fields, 10 binary and 10 expire. One in 1,000 is a counter, and one large."""
    random = Random(count)
    for number in range(count):
        text, kind = f"{number} grüße {random.randbytes(40).hex()}", number % 20
        if number % 1000 == 0:
            yield {"kind": "counter", "key": f"counter-{number}", "value": str(number - 500)}
        elif kind == 1:
            yield {"kind": "set", "key": "set", "element": str(number)}
        elif kind == 2:
            yield {"kind": "map", "key": "map", "element": str(number), "value": text}
        elif kind in (3, 4):
            value = base64.b64encode(b"\xff" + random.randbytes(50_000 if number % 1000 == 3 else 100)).decode()
            yield {"kind": "key", "key": f"binary/{number}", "valueBase64": value, "scope": "swarm"}
        else:
            key = f"{'expiring' if kind in (5, 6) else 'text'}/{number}"
            yield {"kind": "key", "key": key, "value": text, "scope": "swarm"}


def fill(agent: Agent, count: int) -> None:
    def send(method: str, path: str, body: str | bytes) -> None:
        connection.request(method, f"/v1/{path}", body.encode() if isinstance(body, str) else body)
        response = connection.getresponse()
        if (detail := response.read()) and response.status != 200:
            raise Unmeasured(f"writing {path}: {detail.decode()}")

    changes: list[Record] = []
    with closing(HTTPConnection(urlsplit(agent.api).netloc, timeout=30)) as connection:
        for record in records(count):
            kind, key = record.pop("kind"), record["key"]
            if kind == "counter":
                send("POST", f"counters/{key}", json.dumps({"amount": int(record["value"])}))
            elif kind == "set":
                send("PUT", f"sets/{key}/elements/{record['element']}", "")
            elif kind == "map":
                send("PUT", f"maps/{key}/fields/{record['element']}", record["value"])
            elif len(record.get("valueBase64", "")) > 1000:
                send("PUT", f"entries/{key}", base64.b64decode(record["valueBase64"]))
            else:
                changes.append(record | ({"ttl": "1d"} if key.startswith("expiring/") else {}))
        for start in range(0, len(changes), 128):
            send("POST", "entries", json.dumps({"changes": changes[start : start + 128]}))


def new_swarm(host: Machine, size: int) -> list[Agent]:
    host.token = ""
    return host.start_swarm([{}] * size)


def timed(host: Machine, output: Path, *words: str) -> Sample:
    """Samples the peak of the command's memory, because the figure of wait4(2) includes this process's."""
    log, began, peak = host.work / "command.log", time.monotonic(), 0.0
    with output.open("wb") as out, log.open("wb") as err:
        command = Process(subprocess.Popen([host.build.launcher, *words], stdout=out, stderr=err), log)
    with command.process:
        while command.process.poll() is None:
            peak = max(peak, command.peak_resident_mb())
            time.sleep(0.02)
    if command.process.returncode != 0:
        raise Unmeasured(log.read_text().strip())
    return {"s": time.monotonic() - began, "peak RSS in MB": peak}


def verify(file: Path, count: int) -> list[int]:
    """Fails unless an export has the values that were written. Returns their expiry times."""
    found = [json.loads(line) for line in file.read_bytes().splitlines()][1:-1]
    ends = [record.pop("endsMillis") for record in found if record["key"].startswith("expiring/")]
    if sorted(sorted(each.items()) for each in found) != sorted(sorted(each.items()) for each in records(count)):
        raise Unmeasured(f"{file.name} differs from what was written")
    return ends


def verify_swarm(host: Machine, agents: list[Agent], count: int, ends: list[int]) -> float:
    """Stops the agents, and returns the largest change of an expiry time."""
    await_agreement(agents)
    copy = host.work / "copy.jsonl"
    timed(host, copy, "export", f"--api={agents[-1].api}")
    for agent in agents:
        agent.process.kill()
    return max((abs(new - old) for new, old in zip(verify(copy, count), ends, strict=True)), default=0)

"""Reads what the agents show after a history: their data, their watches and `doctor`."""

import base64
import json
import subprocess
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from pathlib import Path
from typing import Any

from support import BARE, MODULE, program, until

from .client import COUNTER_BASE, COUNTER_DIGITS
from .history import WATCHED
from .journal import Promise, Reading, View, digest
from .swarm import PATIENCE, Host, Swarm

PYTHON = MODULE.parent / "python"


def content(document: Any) -> Reading:
    value = base64.b64decode(document["valueBase64"]) if "valueBase64" in document else str(document["value"]).encode()
    return Reading(digest(value), document.get("version"))


def merged(host: Host) -> dict[str, Reading]:
    readings = {f"map:{each['field']}": content(each) for each in host.get("maps/map?limit=1000")["fields"]}
    for each in host.get("sets/set?limit=1000")["elements"]:
        readings[f"set:{each['element']}"] = Reading(digest(b"1"))
    total = int(host.get("counters/counter")["value"])
    for place in range(COUNTER_DIGITS + 2):
        if times := total // COUNTER_BASE**place % COUNTER_BASE:
            readings[f"counter:{place}"] = Reading(digest(str(times).encode()))
    for kind in "maxima", "minima":
        if host.get(kind)["names"]:
            readings[f"{kind}:"] = content(host.get(f"{kind}/{kind}"))
    return readings


def listed(host: Host) -> dict[str, Reading]:
    """Returns all keys, without large values."""
    page = host.get("entries?limit=10000")
    assert "next" not in page
    return merged(host) | {
        entry["key"]: Reading(None, entry["version"], entry["referenceBytes"])
        if "reference" in entry
        else content(entry)
        for entry in page["entries"]
    }


def survey(swarm: Swarm) -> None:
    start, lists = swarm.now(), [listed(host) for host in swarm.running()]
    end = swarm.now()
    for write in list(swarm.journal.writes):
        copies = sum(each[write.key].value == write.value for each in lists if write.key in each)
        if write.value and write.end < start and copies > max((each.copies for each in write.promises), default=0):
            write.promises.append(Promise(copies, start, end))


class Observer:
    def __init__(self) -> None:
        self.watches: dict[Host, Path] = {}
        self.values: dict[tuple[Host, str, Reading], Reading] = {}

    def watch(self, host: Host) -> None:
        """Uses the Python package that came with the agent, if there is one."""
        wheels = (host.machine.launcher.parents[1] / "python").glob("*.whl")
        env = {**BARE, "PYTHONPATH": str(next(wheels, PYTHON / "src")), "PYTHONDONTWRITEBYTECODE": "1"}
        command = [*host.machine.enter, program("python3"), str(PYTHON / "tools/watch_log.py"), WATCHED]
        self.watches[host] = file = Path(f"{host.name}.watch")
        with open(file, "wb") as output, open("watch.log", "wb") as log:
            watcher = host.machine.own(subprocess.Popen(command, env=env, stdout=output, stderr=log))
        until(lambda: file.stat().st_size or watcher.poll() is not None, PATIENCE, 0.1)
        assert file.stat().st_size, "the watcher did not start"

    def watched(self, host: Host) -> dict[str, Reading] | None:
        if host not in self.watches:
            return None
        known: dict[str, Reading] = {}
        for line in self.watches[host].read_text().split("\n")[:-1]:
            match json.loads(line):
                case ["error", _]:
                    return None
                case ["snapshot"]:
                    known.clear()
                case ["put", key, version, value]:
                    known[key] = Reading(value and value[: len(digest(b""))], version)
                case ["delete", key]:
                    known.pop(key, None)
        return known

    def read(self, host: Host, key: str, entry: Reading) -> Reading:
        if entry.value is None and (host, key, entry) not in self.values:
            status, body = host.http("GET", f"entries/{key}", accept="application/octet-stream")
            if status != 200:
                return Reading(None, entry.version, entry.size, f"{status} {json.loads(body)['detail']}")
            self.values[host, key, entry] = Reading(digest(body), entry.version, entry.size)
        return self.values.get((host, key, entry), entry)

    def view(self, host: Host) -> View:
        entries = listed(host)
        with ThreadPoolExecutor(12) as pool:
            readings = dict(zip(entries, pool.map(partial(self.read, host), entries, entries.values()), strict=True))
        troubles = [each["trouble"] for each in json.loads(host.http("GET", "health")[1])["troubles"]]
        return View(host.process, readings, host.command("doctor"), troubles, self.watched(host))

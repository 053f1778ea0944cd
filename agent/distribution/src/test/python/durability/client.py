"""Writes every kind of data, and records each response in the journal."""

import base64
import http.client
import itertools
import json
import os
import random
import threading
from collections.abc import Iterator, Mapping
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from functools import partial
from pathlib import Path

from support import until

from .history import EAGER_MAX, INLINE_MAX, WATCHED, Delete, Flood, Put, Via
from .journal import Process, Promise, Write, digest
from .swarm import PATIENCE, Host, Swarm

# Each addition has a digit of its own, so a counter's value tells which additions it has, and how often.
COUNTER_BASE, COUNTER_DIGITS = 4, 30
# The problems after which a write may be in effect.
UNKNOWN = "internal", "not-running", "not-saved", "outcome-unknown"

Changes = Mapping[str, bytes | None]


def encoded(value: bytes) -> str:
    return base64.b64encode(value).decode()


class Client:
    def __init__(self, swarm: Swarm) -> None:
        self.swarm = swarm
        self.merges = itertools.count()

    def record(self, process: Process, changes: Changes, start: float, copies: int, version: str | None = None) -> None:
        end = self.swarm.now()
        for key, value in changes.items():
            content, size = (None, 0) if value is None else (digest(value), len(value))
            promises = [Promise(copies, start, end, saved=True)] if copies else []
            self.swarm.journal.writes.append(Write(key, content, size, process, start, end, promises, version))

    def send(self, host: Host, method: str, path: str, body: bytes | None, changes: Changes, copies: int = 1) -> int:
        """Returns the number of confirmed copies."""
        start, process = self.swarm.now(), host.process
        try:
            status, text = host.http(method, path + (f"?copies={copies}&within=3s" if copies > 1 else ""), body)
        except ConnectionRefusedError:
            return 0
        except (OSError, http.client.HTTPException):
            status, text = 0, b"{}"
        response = json.loads(text)
        problem = response.get("type", "").rpartition(":")[2]
        assert status not in (400, 403, 405) and (status, path) != (413, "entries"), f"{method} {path}: {response}"
        if status == 200 or problem == "copies":
            confirmed: int = copies if status == 200 else response["copies"]
            if process.agent.ephemeral:  # it counts itself, but needs a peer to succeed
                confirmed = max(confirmed - 1, int(status == 200))
            self.record(process, changes, start, confirmed, response.get("version"))
            return confirmed
        if status == 0 or problem in UNKNOWN:
            self.record(process, changes, start, 0)
        return 0

    def change(self, host: Host, key: str, value: bytes | None, copies: int = 1) -> int:
        return self.send(host, "DELETE" if value is None else "PUT", f"entries/{key}", value, {key: value}, copies)

    def batch(self, host: Host, changes: Changes) -> None:
        listed = [
            {"key": key, "delete": True} if value is None else {"key": key, "valueBase64": encoded(value)}
            for key, value in changes.items()
        ]
        self.send(host, "POST", "entries", json.dumps({"changes": listed}).encode(), changes)

    def run_import(self, host: Host, changes: Changes) -> None:
        records = [{"kind": "key", "key": key, "valueBase64": encoded(value or b"")} for key, value in changes.items()]
        file = Path("import.jsonl").absolute()
        file.write_text("\n".join(map(json.dumps, [{"murmurExport": 1}, *records, {"records": len(records)}])) + "\n")
        start = self.swarm.now()
        self.record(host.process, changes, start, 1 if host.command("import", file) == 0 else 0)

    def apply(self, host: Host, changes: Changes, copies: int, via: Via) -> None:
        if via == "batch":
            self.batch(host, changes)
        elif via == "import":
            self.run_import(host, changes)
        else:
            with ThreadPoolExecutor(8) as pool:
                list(pool.map(partial(self.change, host, copies=copies), changes, changes.values()))

    def put(self, step: Put) -> None:
        changes = {f"{step.key}{number}": os.urandom(step.size) for number in range(step.count)}
        self.apply(self.swarm.hosts[step.agent], changes, step.copies, step.via)

    def delete(self, step: Delete) -> None:
        changes = {f"{step.key}{number}": None for number in range(step.count)}
        self.apply(self.swarm.hosts[step.agent], changes, step.copies, step.via)

    def merge(self, host: Host, copies: int) -> None:
        """A removal affects only what its agent has seen, so it follows its addition at the same agent."""
        number = next(self.merges)
        assert number < COUNTER_DIGITS
        send = partial(self.send, host, copies=copies)
        addition = json.dumps({"amount": COUNTER_BASE**number}).encode()
        send("POST", "counters/counter", addition, {f"counter:{number}": b"1"})
        for kind, offer in ("maxima", number), ("minima", -number):
            send("POST", f"{kind}/{kind}", json.dumps({"value": offer}).encode(), {f"{kind}:": str(offer).encode()})
        for name in f"kept{number}", f"removed{number}":
            value = os.urandom(8).hex().encode()
            send("PUT", f"sets/set/elements/{name}", None, {f"set:{name}": b"1"})
            send("PUT", f"maps/map/fields/{name}", value, {f"map:{name}": value})
        send("DELETE", f"sets/set/elements/{name}", None, {f"set:{name}": None})
        send("DELETE", f"maps/map/fields/{name}", None, {f"map:{name}": None})

    def flood(self, step: Flood) -> None:
        def write(number: int) -> None:
            if number == step.writes - 1:
                self.swarm.kill(step.kills)
            self.change(self.swarm.hosts[step.agent], f"flood/{number % 256}", os.urandom(200), step.copies)

        with ThreadPoolExecutor(16) as pool:
            list(pool.map(write, range(step.writes)))

    def count(self, host: Host) -> None:
        """Each count is a promise. It asks for a few keys, because the swarm limits the rate of counts."""
        latest = {write.key: write for write in list(self.swarm.journal.writes)}
        large = [write for write in latest.values() if write.version and INLINE_MAX < write.size <= EAGER_MAX]
        for write in sorted(large, key=lambda write: -write.size)[:4]:
            until(partial(self.has_spread, host, write), PATIENCE, 0.5)

    def has_spread(self, host: Host, write: Write) -> bool:
        start = self.swarm.now()
        status, text = host.http("GET", f"count/{write.key}")
        count = json.loads(text)
        assert status in (200, 404), count
        if count.get("version") != write.version or not count["holders"]:
            return True  # overwritten, lost, or not here yet
        write.promises.append(Promise(count["holders"], start, self.swarm.now()))
        roomy = sum(each.process.agent.roomy for each in self.swarm.running())
        assert count["holders"] >= roomy, f"{write.key} has not spread to {roomy} agents: {count}"
        return True

    @contextmanager
    def writing(self) -> Iterator[None]:
        """Writes five times a second at any lasting agent, even one that is stopping."""
        done, choices = threading.Event(), random.Random(self.swarm.history.name)

        def write() -> None:
            for number in itertools.count():
                if done.wait(0.2):
                    return
                large = f"steady/large{number // 10 % 20}", 17_000
                shared = f"{WATCHED}steady{number % 7}", 20
                key, size = large if number % 10 == 0 else shared if number % 3 == 0 else (f"steady/{number}", 50)
                if hosts := self.swarm.running():
                    self.change(choices.choice(hosts), key, os.urandom(size))

        with ThreadPoolExecutor(1) as pool:
            result = pool.submit(write)
            try:
                yield
            finally:
                done.set()
            result.result()

"""The jobs of teams use three gateways, in crowds, beside a flood, and through faults: `.ci/run teams`.

TEAM_JOBS run in turn, TEAM_CROWD at once, and TEAM_SEEDS (such as 1-100) each inject one fault.
MURMUR_COMMANDS names an installed command to run in place of the built archive.
A job's command only prints the address of its API, and this process makes its requests.
"""

import contextlib
import http.client
import itertools
import json
import multiprocessing
import os
import random
import re
import resource
import signal
import socket
import subprocess
import threading
import time
from collections import Counter
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from statistics import median
from typing import Any, ClassVar

from campaign_durability import native_is_newest
from support import BARE, NATIVE, WorkspaceTest, require_isolation, run, until

JOBS = int(os.environ.get("TEAM_JOBS", "6"))
CROWD = int(os.environ.get("TEAM_CROWD", "6"))
FIRST_SEED, LAST_SEED = map(int, os.environ.get("TEAM_SEEDS", "1-4").split("-"))
# Each has its API one above this port, its ledger two above, and this number as its group, by which it is cut off.
SERVERS = {"ada": 7956, "ben": 7966, "cleo": 7976}
WORKER = "events: {handlers: [{on: call, name: echo, run: [cat], concurrency: 16}]}"
COMMAND = ["sh", "-c", 'echo "$MURMUR_API"; read -r _; true']
FAULTS = ["kill", "pause", "cut", "drain"]
UNKNOWN = 0
"""The status of a request without a response."""


class Api:
    """One connection, which is replaced when it has failed."""

    def __init__(self, port: int, timeout: float = 10) -> None:
        self.port = port
        self._connection = http.client.HTTPConnection("127.0.0.1", port, timeout=timeout)

    def send(self, method: str, path: str, body: str = "") -> tuple[int, str]:
        try:
            self._connection.request(method, "/v1/" + path, body)
            response = self._connection.getresponse()
            return response.status, response.read().decode()
        except (OSError, http.client.HTTPException) as error:
            self.close()
            return UNKNOWN, repr(error)

    def retried(self, method: str, path: str, body: str = "") -> tuple[int, str]:
        """Repeats a request that had no effect, as the clients do."""
        deadline = time.monotonic() + 20
        while (response := self.send(method, path, body))[0] in (429, 503) and time.monotonic() < deadline:
            time.sleep(0.05)
        return response

    def json(self, method: str, path: str, body: str = "") -> Any:
        status, text = self.retried(method, path, body)
        assert status == 200, f"{method} {path}: {status} {text}"
        return json.loads(text)

    def close(self) -> None:
        self._connection.close()


def serve(port: int, ready: threading.Event, done: threading.Event) -> None:
    """Echoes the calls of the service `work`, and returns after a lost stream."""
    with contextlib.closing(Api(port)) as api:
        while not done.is_set():
            stream = http.client.HTTPConnection("127.0.0.1", port)
            with contextlib.closing(stream), contextlib.suppress(OSError, http.client.HTTPException):
                stream.request("GET", "/v1/calls/work?concurrency=4")
                for line in stream.getresponse():
                    ready.set()
                    if line.startswith(b"data:") and "body" in (call := json.loads(line[5:])):
                        # The connection may have been idle since its gateway went, and a response is safe to repeat.
                        response = "POST", f"call-responses/{call['id']}", call["body"]
                        if api.retried(*response)[0] == UNKNOWN:
                            api.retried(*response)
            done.wait(0.03)


def flood(port: int, kind: str) -> None:
    api = Api(port)
    session = api.json("POST", "sessions?ttl=1h")["session"] if kind == "locks" else ""
    for number in itertools.count(random.getrandbits(40)):
        match kind:
            case "writes":
                api.send("PUT", f"entries/{number}", "x" * 4000)
            case "overwrites":
                api.send("PUT", "ledger/same", "x")
            case "calls":
                api.send("POST", "calls?service=none&timeout=10ms")
            case "locks":
                api.send("PUT", f"locks/{number}?session={session}")
            case _:
                socket.create_connection(("127.0.0.1", port)).close()
                api.send("GET", "version")
                api.close()


class Load:
    """What jobs have done during a fault, as they saw it. Each method runs on a thread until `done` is set."""

    def __init__(self, seed: int, apis: list[Api]) -> None:
        self.seed = seed
        self.sessions = {api.port: api.json("POST", "sessions?ttl=15s")["session"] for api in apis}
        self.done = threading.Event()
        self.written: list[str] = []
        self.additions: Counter[str] = Counter()
        self.calls: Counter[str] = Counter()
        self.holds: list[tuple[int, float, float]] = []
        self.faults: list[str] = []

    def write(self, api: Api) -> None:
        last = ""
        for number in itertools.takewhile(lambda _: not self.done.wait(0.1), itertools.count()):
            key = f"{self.seed}/{api.port}-{number % 20}"
            if api.send("PUT", f"entries/{key}", str(number))[0] == 200:
                self.written.append(last := f"{key}={number}")
            if last and not self.has(api, last):
                self.faults.append(f"its own write {last} is not visible")

    @staticmethod
    def has(api: Api, write: str) -> bool:
        key, number = write.split("=")
        status, text = api.send("GET", f"entries/{key}")
        return int(json.loads(text)["value"]) >= int(number) if status == 200 else status != 404

    def add(self, api: Api) -> None:
        while not self.done.wait(0.1):
            body, start = json.dumps({"amount": 1, "id": str(random.random())}), time.monotonic()
            status = api.send("POST", f"counters/{self.seed}", body)[0]
            if status != 200:
                age = (time.monotonic() - start) * 1000
                status = api.send("POST", f"counters/{self.seed}?age={age:.0f}ms", body)[0]
            self.additions["counted" if status == 200 else "unknown"] += 1

    def call(self, api: Api) -> None:
        while not self.done.wait(0.02):
            status, text = api.retried("POST", "calls?service=work&wait=true&timeout=5s", "x")
            self.calls[json.loads(text)["type"].rpartition(":")[2] if status > 200 else str(status or text)] += 1

    def hold(self, api: Api) -> None:
        """Contends for one lock, and keeps it. A holder is sure of it for one TTL from the start of a renewal."""
        api = Api(api.port, timeout=3)
        session = self.sessions[api.port]
        while not self.done.wait(0.5):
            start = time.monotonic()
            if (status := api.send("PUT", f"sessions/{session}")[0]) == 404:
                self.faults.append("a job has lost its session")
                return
            if status == 200 and (held := api.send("PUT", f"locks/{self.seed}?session={session}"))[0] == 200:
                self.holds.append((json.loads(held[1])["token"], start, start + 15))
        api.close()


class TeamsTest(WorkspaceTest):
    murmur: ClassVar[Path]
    servers: ClassVar[dict[str, subprocess.Popen[bytes]]]

    @classmethod
    def prepare(cls) -> None:
        require_isolation()
        limit = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
        resource.setrlimit(resource.RLIMIT_NOFILE, (limit, limit))
        given = os.environ.get("MURMUR_COMMANDS", "").split(":")[0]
        cls.murmur = Path(given).resolve() if given else cls.unpack(native=NATIVE or native_is_newest())
        Path("worker.yaml").write_text(WORKER)
        cls.servers = {}
        for name in SERVERS:
            cls.launch(name, *(["join", cls.invite()] if cls.servers else ["init"]))
        cls.await_health()

    @classmethod
    def launch(cls, name: str, *words: str) -> None:
        port = SERVERS[name]
        where = [f"--name={name}", f"--dir={name}", f"--bind=127.0.0.1:{port}", f"--api=127.0.0.1:{port + 1}"]
        group = ["setpriv", f"--regid={port}", "--clear-groups"]
        cls.servers[name] = cls.start(name, *group, cls.murmur, *words, *where, "--ledger", "--config=worker.yaml")
        until(lambda: cls.local(name, "health/ready"))

    @staticmethod
    def local(server: str, path: str) -> Any:
        with contextlib.closing(Api(SERVERS[server] + 1)) as api:
            return api.json("GET", path)

    @classmethod
    def await_health(cls) -> None:
        until(lambda: all(len(cls.local(name, "jobs?limit=0")["gateways"]) == 3 for name in SERVERS))
        until(lambda: all(cls.local(name, "ledger-status")["troubles"] == [] for name in SERVERS))

    @classmethod
    def admin(cls, *words: str) -> str:
        return run(cls.murmur, *words, env={"MURMUR_API": f"unix:{cls.work}/ada/data/api.sock"})

    @classmethod
    def invite(cls, *options: str) -> str:
        return str(re.findall(r"murmur-join2-[\w-]+", until(lambda: cls.admin("invite", *options)))[0])

    @contextlib.contextmanager
    def team(self, name: str, quota: str = "4MiB") -> Iterator[str]:
        try:
            yield self.invite("--team", name, "--quota", quota, "--call", "echo")
        finally:
            self.admin("jobs", "stop", "--team", name, "--purge")

    @contextlib.contextmanager
    def job(self, token: str, *wrapper: str) -> Iterator[tuple[subprocess.Popen[bytes], Api]]:
        with open("jobs.log", "ab") as log:
            words, env = [*wrapper, str(self.murmur), "join", "--", *COMMAND], {**BARE, "MURMUR_JOIN_TOKEN": token}
            job = subprocess.Popen(words, env=env, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=log)
        with job:
            assert job.stdout
            address = job.stdout.readline()
            assert address, f"a job exited with {job.wait()} before its command"
            with contextlib.closing(Api(int(address.rsplit(b":", 1)[1]))) as api:
                yield job, api

    def resident(self) -> list[int]:
        statuses = [Path(f"/proc/{each.pid}/status").read_text() for each in self.servers.values()]
        return [int(re.findall(r"VmRSS:\s*(\d+)", status)[0]) >> 10 for status in statuses]

    def test_a_crowd_calls_itself_and_stops_at_once(self) -> None:
        done = threading.Event()
        with self.team("crowd") as token, contextlib.ExitStack() as stack, ThreadPoolExecutor(4) as pool:
            stack.callback(done.set)
            jobs = list(pool.map(lambda _: stack.enter_context(self.job(token)), range(CROWD)))
            for _, api in jobs[::2]:
                threading.Thread(target=serve, args=(api.port, ready := threading.Event(), done), daemon=True).start()
                self.assertTrue(ready.wait(60))
            responses: Counter[tuple[int, str]] = Counter()
            for _ in range(3):
                responses.update(pool.map(lambda job: job[1].send("POST", "calls?service=work&wait=true", "x"), jobs))
            listed = self.local("ada", "jobs?limit=2000")
            print(f"\n{CROWD} jobs at", Counter(job["gateway"] for job in listed["jobs"]), "MiB:", self.resident())
            self.assertEqual({(200, "x"): 3 * CROWD}, responses)
            self.assertEqual(CROWD, len(listed["jobs"]))
            start = time.monotonic()
            self.admin("jobs", "stop", "--team", "crowd")
            print(f"all gateways have stopped the team after {time.monotonic() - start:.2f} s")
            self.assertEqual({143}, {job.wait(120) for job, _ in jobs})
            print(f"all commands have ended after {time.monotonic() - start:.2f} s")

    def test_jobs_come_and_go(self) -> None:
        def one(number: int) -> None:
            with self.job(token) as (job, api):
                self.assertEqual((200, "x"), api.send("POST", "calls?service=echo", "x"))
                if number % 2:
                    job.kill()
            if (number + 1) % max(1, JOBS // 5) == 0:
                print(f"job {number + 1}: the gateways have", self.resident(), "MiB", flush=True)

        with self.team("turns") as token, ThreadPoolExecutor(4) as pool:
            list(pool.map(one, range(JOBS)))
            until(lambda: not self.local("ada", "jobs")["jobs"])

    def test_a_job_starts_sooner_than_a_member(self) -> None:
        def measure(token: str) -> tuple[float, float]:
            before, start = resource.getrusage(resource.RUSAGE_CHILDREN), time.monotonic()
            with self.job(token) as (_, api):
                self.assertEqual((200, "x"), api.retried("POST", "calls?service=echo", "x"))
                seconds = time.monotonic() - start
            after = resource.getrusage(resource.RUSAGE_CHILDREN)
            return seconds, after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime

        batches = int(os.environ.get("TEAM_STATE_BATCHES", "1"))
        for batch in range(batches):
            changes = [{"key": f"fill/{batch}/{each}", "value": "x" * 500} for each in range(128)]
            Path("batch.json").write_text("\n".join(map(json.dumps, changes)))
            self.admin("batch", "batch.json")
        with self.team("starts") as token:
            tokens = {"a team's job": token, "an ephemeral member": self.invite("--ephemeral")}
            turns = [{kind: measure(each) for kind, each in tokens.items()} for _ in range(1 if batches == 1 else 7)]
        for kind in tokens:
            wall, cpu = (median(turn[kind][index] for turn in turns) * 1000 for index in range(2))
            print(f"\n{kind}, beside {batches * 128} keys: first call after {wall:.0f} ms; {cpu:.0f} ms of CPU")
        self.admin("delete", "--prefix", "fill/")

    def test_a_flood_is_held_to_its_limits(self) -> None:
        def sample(apis: list[Api], seconds: float) -> dict[str, float]:
            times: dict[str, list[float]] = {"GET entries/k": [], "PUT entries/k": [], "PUT ledger/k": []}
            times["POST calls?service=work&wait=true"] = []
            deadline = time.monotonic() + seconds
            while time.monotonic() < deadline:
                for api, (request, taken) in itertools.product(apis, times.items()):
                    start = time.monotonic()
                    status, text = api.send(*request.split(), body="x")  # type: ignore[misc]
                    taken.append(time.monotonic() - start)
                    self.assertEqual(200, status, text)
                time.sleep(0.01)
            return {request: sorted(taken)[len(taken) * 99 // 100] * 1000 for request, taken in times.items()}

        seconds, done = float(os.environ.get("TEAM_FLOOD_SECONDS", "4")), threading.Event()
        with self.team("calm") as calm, self.team("flood") as loud, contextlib.ExitStack() as stack:
            stack.callback(done.set)
            apis = [stack.enter_context(self.job(calm))[1] for _ in range(3)]
            # These jobs and their clients stand for other machines, so they must not take the cores that are measured.
            ports = [stack.enter_context(self.job(loud, "nice", "-n19"))[1].port for _ in range(3)]
            threading.Thread(target=serve, args=(apis[0].port, threading.Event(), done), daemon=True).start()
            apis[0].json("PUT", "entries/k")
            until(lambda: all(api.json("GET", "entries/k") for api in apis))
            before = sample(apis, seconds)
            for port, kind in itertools.product(ports, ["writes", "overwrites", "calls", "locks", "connections"] * 2):
                (process := multiprocessing.Process(target=flood, args=(port, kind))).start()
                stack.callback(process.kill)
                os.setpriority(os.PRIO_PROCESS, process.pid or 0, 19)
            during = sample(apis, seconds)
            team = self.local("ada", "jobs?team=flood")["teams"][0]
        print()
        for request in before:
            print(f"99 % of {request}: {before[request]:.1f} ms, and {during[request]:.1f} beside the flood")
        print("the flooding team:", team)
        self.assertLessEqual(team["usage"]["bytes"], 1.1 * team["quota"])

    @contextlib.contextmanager
    def fault(self, kind: str, name: str) -> Iterator[None]:
        server, port = self.servers[name], SERVERS[name]
        if kind == "cut":
            rules = f"""table ip cut {{ chain out {{ type filter hook output priority 0;
                meta skgid {port} tcp sport != {{ {port}, {port + 1} }} drop; meta skgid {port} meta l4proto udp drop;
                udp dport {port} drop; tcp dport {port + 2} drop; }}; }}"""
            run("nft", "-f", "-", stdin=rules)
        else:
            server.send_signal({"kill": signal.SIGKILL, "pause": signal.SIGSTOP, "drain": signal.SIGTERM}[kind])
        try:
            yield
        finally:
            if kind == "cut":
                run("nft", "delete", "table", "ip", "cut")
            elif kind == "pause":
                server.send_signal(signal.SIGCONT)
            else:
                server.wait(60)
                self.launch(name, "join")

    def trial(self, seed: int, apis: list[Api]) -> list[str]:
        draw, load, kind = random.Random(seed), Load(seed, apis), FAULTS[seed % len(FAULTS)]
        name = draw.choice(self.local("ada", "jobs")["jobs"])["gateway"]
        tasks: list[Callable[[Api], None]] = [load.write, load.add, load.call, load.hold]
        with ThreadPoolExecutor(len(apis) * len(tasks)) as pool, contextlib.ExitStack() as stack:
            stack.callback(load.done.set)
            own = [(task, stack.enter_context(contextlib.closing(Api(api.port)))) for api in apis for task in tasks]
            running = [pool.submit(task, api) for task, api in own]
            time.sleep(draw.uniform(1, 1.5))
            with self.fault(kind, name):
                time.sleep(draw.uniform(5, 10) if kind in ("pause", "cut") else draw.uniform(1, 2))
            self.await_health()
            load.done.set()
            for each in running:
                each.result()
        faults, counted = load.faults, load.additions["counted"]
        for api in apis:
            what = "write"
            try:
                until(lambda api=api: all(load.has(api, write) for write in load.written[-60:]), 20)  # type: ignore[misc]
                what = "addition"
                until(lambda api=api: api.json("GET", f"counters/{seed}")["value"] >= counted, 20)  # type: ignore[misc]
            except AssertionError:
                faults.append(f"an acknowledged {what} is lost")
        if apis[0].json("GET", f"counters/{seed}")["value"] > load.additions.total():
            faults.append("an addition has counted twice")
        if any(one[0] < other[0] and other[1] < one[2] for one in load.holds for other in load.holds):
            faults.append("a lock had two holders")
        if not load.holds or (kind == "drain" and set(load.calls) != {"200"}):
            faults.append(f"no job held the lock, or a drain has failed calls: {load.calls}")
        counts = dict(load.additions), dict(load.calls)
        print(f"seed {seed}, {kind} {name}: {len(load.written)} writes,", *counts, *faults)
        return [f"seed {seed}: {fault}" for fault in faults]

    def test_faults_lose_nothing(self) -> None:
        done = threading.Event()
        with self.team("faults") as token, contextlib.ExitStack() as stack:
            stack.callback(done.set)
            apis = [stack.enter_context(self.job(token))[1] for _ in range(3)]
            for api in apis:
                threading.Thread(target=serve, args=(api.port, threading.Event(), done), daemon=True).start()
            faults = [fault for seed in range(FIRST_SEED, LAST_SEED + 1) for fault in self.trial(seed, apis)]
        self.assertEqual([], faults)

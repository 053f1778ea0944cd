"""Jobs come and go beside three servers, and half of them are killed: `.ci/run jobs`.

JOBS is their number, JOBS_AT_ONCE how many run together, and JOBS_PER_SECOND limits their rate.
MURMUR_COMMANDS names an installed command to run in place of the built archive.
A job's command only prints the address of its API, and this process makes its requests, which costs the least CPU.
"""

import http.client
import json
import os
import re
import resource
import subprocess
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path
from statistics import median
from typing import Any, ClassVar

from campaign_durability import native_is_newest
from support import BARE, NATIVE, WorkspaceTest, require_isolation, run, until

JOBS = int(os.environ.get("JOBS", "20"))
AT_ONCE = int(os.environ.get("JOBS_AT_ONCE", "10" if JOBS >= 100 else "4"))
PER_SECOND = float(os.environ.get("JOBS_PER_SECOND", "inf"))
SERVERS = {"ada": 7957, "ben": 7967, "cleo": 7977}
# The heap of the chart's agents, which determines the swarm's capacity.
SERVER_ENV = {"MURMUR_JAVA_OPTS": "-Xmx64m"}
WORKER = "events: {handlers: [{on: call, name: echo, run: [cat], concurrency: 16}]}"
COMMAND = ["sh", "-c", 'echo "$MURMUR_API"; read -r _; true']
# Until the first killed jobs are forgotten, the servers must grow.
STEADY_SECONDS = 120
WINDOW_SECONDS = 30


def request(port: int, method: str, path: str, body: str | None = None) -> bytes:
    connection = http.client.HTTPConnection("127.0.0.1", port, timeout=70)
    try:
        connection.request(method, "/v1/" + path, body, {"Content-Type": "application/json"})
        response = connection.getresponse()
        content = response.read()
        assert response.status == 200, f"{method} {path}: {response.status} {content!r}"
        return content
    finally:
        connection.close()


def get(port: int, path: str) -> Any:
    return json.loads(request(port, "GET", path))


@dataclass(frozen=True)
class Outcome:
    """The seconds from a job's `exec` to the start of its command, and to its first successful call."""

    ready: float
    called: float
    ended_at: float


@dataclass(frozen=True)
class Sample:
    at: float
    server: str
    leader: tuple[object, ...]
    entries: int
    resident_kib: int


class JobsTest(WorkspaceTest):
    murmur: ClassVar[Path]
    servers: ClassVar[dict[str, subprocess.Popen[bytes]]]
    token: ClassVar[str]

    @classmethod
    def prepare(cls) -> None:
        require_isolation()
        given = os.environ.get("MURMUR_COMMANDS", "").split(":")[0]
        cls.murmur = Path(given).resolve() if given else cls.unpack(native=NATIVE or native_is_newest())
        Path("worker.yaml").write_text(WORKER)
        cls.servers = {}
        for name, port in SERVERS.items():
            words = ["join", cls.invite()] if cls.servers else ["init"]
            where = [f"--name={name}", f"--dir={name}", f"--bind=127.0.0.1:{port - 1}", f"--api=127.0.0.1:{port}"]
            cls.servers[name] = cls.start(name, cls.murmur, *words, *where, "--config=worker.yaml", env=SERVER_ENV)
            until(lambda port=port: request(port, "GET", "health/ready"))  # type: ignore[misc]
        until(lambda: all(len(get(port, "services/echo")["instances"]) == 3 for port in SERVERS.values()))
        until(lambda: len({cls.sample(name).leader for name in SERVERS}) == 1 and cls.sample("ada").leader[0])
        cls.token = cls.invite("--ephemeral")

    @classmethod
    def at(cls, server: str, *words: str) -> str:
        return run(cls.murmur, *words, env={"MURMUR_API": f"unix:{cls.work}/{server}/data/api.sock"})

    @classmethod
    def invite(cls, *options: str) -> str:
        return str(re.findall(r"murmur-join2-[\w-]+", until(lambda: cls.at("ada", "invite", *options)))[0])

    @classmethod
    def sample(cls, server: str) -> Sample:
        leader = get(SERVERS[server], "leader?level=top")
        status = Path(f"/proc/{cls.servers[server].pid}/status").read_text()
        return Sample(
            time.monotonic(),
            server,
            (leader.get("leader", {}).get("id"), leader["term"]),
            get(SERVERS[server], "health/live")["entries"],
            int(re.findall(r"VmRSS:\s*(\d+)", status)[0]),
        )

    def job(self, number: int, due: float) -> Outcome:
        time.sleep(max(0.0, due - time.monotonic()))
        words = [str(self.murmur), "join", self.token, "--", *COMMAND]
        with open("jobs.log", "ab") as log:
            start = time.monotonic()
            job = subprocess.Popen(words, env=BARE, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=log)
        with job:
            assert job.stdin and job.stdout
            address = job.stdout.readline()
            assert address, f"job {number} exited with {job.wait()} before its command"
            ready, port = time.monotonic() - start, int(address.rsplit(b":", 1)[1])
            self.assertEqual(b"hello", request(port, "POST", "calls?service=echo", "hello"))
            called = time.monotonic() - start
            request(port, "PUT", "services/runner", json.dumps({"port": 8080, "tags": {"job": str(number)}}))
            if number % 2:
                # A service that had not spread would leave the servers nothing to forget.
                until(lambda: get(SERVERS["ada"], f"services/runner?where=job%3D{number}")["instances"], 60, 0.05)
                job.kill()
        self.assertEqual(-9 if number % 2 else 0, job.returncode, f"the exit code of job {number}")
        if (number + 1) % 500 == 0:
            print(f"job {number + 1}: first call after {called * 1000:.0f} ms;", self.sample("ada"), flush=True)
        return Outcome(ready, called, time.monotonic())

    def watch(self, done: threading.Event) -> list[Sample]:
        samples = [self.sample(name) for name in SERVERS]
        while not done.wait(1):
            samples += map(self.sample, SERVERS)
        return samples

    def is_clean(self) -> bool:
        for port in SERVERS.values():
            listed = [each["name"] for each in get(port, "members")["members"] if each["status"] != "left"]
            assert len(listed) == len(SERVERS), f"{len(listed) - len(SERVERS)} jobs are still listed"
        return all(self.at(name, "doctor") for name in SERVERS)

    def run_jobs(self, start: float) -> tuple[list[Outcome], list[str]]:
        """Returns the outcomes in the order of the jobs, and what went wrong."""
        outcomes, faults = [], []
        with ThreadPoolExecutor(AT_ONCE) as pool:
            for future in [pool.submit(self.job, number, start + number / PER_SECOND) for number in range(JOBS)]:
                try:
                    outcomes.append(future.result())
                except (AssertionError, OSError, http.client.HTTPException) as error:
                    faults.append(f"a job failed: {error}")
                    print(faults[-1], flush=True)
                    if len(faults) == 20:
                        pool.shutdown(cancel_futures=True)
                        break
        seconds = time.monotonic() - start
        used = resource.getrusage(resource.RUSAGE_CHILDREN)
        print(f"\n{len(outcomes)} jobs in {seconds:.0f} s, {AT_ONCE} at a time;", end=" ")
        print(f"{(used.ru_utime + used.ru_stime) / JOBS * 1000:.0f} ms of CPU each", flush=True)
        try:
            until(self.is_clean, 120, 2)
            print(f"all jobs are forgotten, and doctor passes, {time.monotonic() - start - seconds:.0f} s later")
        except AssertionError as error:
            faults.append(f"two minutes after the last job: {error}")
        return outcomes, faults

    def check_times(self, outcomes: list[Outcome]) -> list[str]:
        count = min(100, len(outcomes) // 2)
        ready, called = median(each.ready for each in outcomes), sorted(each.called for each in outcomes)
        first, last = (median(each.called for each in part) for part in (outcomes[:count], outcomes[-count:]))
        print(f"from exec: ready after a median of {ready * 1000:.0f} ms, first call after", end=" ")
        print(f"{median(called) * 1000:.0f} ms (99 %: {called[len(called) * 99 // 100] * 1000:.0f} ms)")
        print(f"first call of the first {count} jobs: {first * 1000:.0f} ms; of the last: {last * 1000:.0f} ms")
        if JOBS < 200 or (self.murmur.parents[1] / "runtime").exists():
            return []  # too few for a comparison, or the times of a JVM's start
        # In a short run, every job that has ended is still listed, so the last ones join a larger swarm than the first.
        is_long = outcomes[-1].ended_at - outcomes[0].ended_at >= STEADY_SECONDS
        return [
            *(["the median time to the first call is above 500 ms"] if median(called) >= 0.5 else []),
            *(["the last jobs start more slowly than the first"] if is_long and last > 1.25 * first else []),
        ]

    def check_growth(self, outcomes: list[Outcome], samples: list[Sample], start: float) -> list[str]:
        ends = sorted(each.ended_at for each in outcomes)
        marks, faults = (ends[len(ends) // 5], ends[-1]), []
        for name in SERVERS:
            own = [each for each in samples if each.server == name]
            windows = [[each for each in own if mark - WINDOW_SECONDS <= each.at <= mark] or own[:1] for mark in marks]
            for field in "entries", "resident_kib":
                early, late = (median(getattr(each, field) for each in window) for window in windows)
                print(f"{name}'s {field}: {getattr(own[0], field)} before, {early:.0f} at job {JOBS // 5},", end=" ")
                print(f"{late:.0f} at job {JOBS}, {getattr(own[-1], field)} afterwards")
                if marks[0] - start >= STEADY_SECONDS and late > 1.1 * early:
                    faults.append(f"{name}'s {field} grew by more than 10 %")
        if marks[0] - start < STEADY_SECONDS:
            print(f"growth is not checked, because a fifth of the jobs took less than {STEADY_SECONDS} s")
        return faults

    def test_servers_are_unaffected_by_jobs_that_come_and_go(self) -> None:
        done, start = threading.Event(), time.monotonic()
        with ThreadPoolExecutor(1) as watcher:
            watching = watcher.submit(self.watch, done)
            try:
                outcomes, faults = self.run_jobs(start)
            finally:
                done.set()
        samples = watching.result()
        leaders = {each.leader for each in samples}
        print("leader and term:", *leaders)
        faults += [] if len(leaders) == 1 else ["the leader or its term has changed"]
        if len(outcomes) >= 2:
            faults += self.check_times(outcomes) + self.check_growth(outcomes, samples, start)
        self.assertEqual([], faults)

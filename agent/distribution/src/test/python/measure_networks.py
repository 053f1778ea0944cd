"""What relays, checks and proofs cost: `agent/distribution/check measure_networks`.

LAUNCHERS names this build's `murmur` and the last release's, separated by a colon.
"""

import http.client
import json
import math
import os
import statistics
import time
from collections import Counter
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from pathlib import Path

from machines import Machine, connect
from measure.system import write
from proof_load import Proofs, shown, writing
from support import MODULE, run, until
from test_networks import InternetTest, call, call_all, is_healthy, timed

BODY = b"x" * 1024
REQUESTS = 180
SECONDS_MAX = 60
# Runs a command with each line of the input as its last argument, all in one JVM.
FOR_EACH = """
void main(String[] words) {
    String[] command = Arrays.copyOf(words, words.length + 1);
    while ((command[words.length] = IO.readln()) != null) {
        var out = new StringWriter();
        int code = io.murmur.sidecar.cli.Murmur.run(new PrintWriter(out), new PrintWriter(System.err), command);
        if (code != 0) System.exit(code);
        IO.println(String.join("", out.toString().lines().toList()));
    }
}
"""


def post(connection: http.client.HTTPConnection, path: str) -> float:
    began = time.perf_counter()
    connection.request("POST", path, BODY)
    with connection.getresponse() as response:
        body = response.read()
        assert response.status < 300, body
    return 1000 * (time.perf_counter() - began)


def serve() -> None:
    with connect(None) as stream, connect() as responses, suppress(OSError, http.client.HTTPException):
        stream.request("GET", "/v1/calls/quick?concurrency=4")
        for line in stream.getresponse():
            if line.startswith(b"data: ") and b'"body"' in line:
                post(responses, "/v1/call-responses/" + json.loads(line[6:])["id"])


def median_millis(callee: Machine, calls: int) -> float:
    with connect() as connection:
        return statistics.median(post(connection, f"/v1/calls?agent={callee.name}&service=quick") for _ in range(calls))


def succeeded(request: Callable[[int], str]) -> tuple[list[float], list[str]]:
    """Makes up to five requests a second. Returns the milliseconds of those that succeed, and why the others failed."""
    millis, failures, began, made = [], [], time.monotonic(), 0
    while made < REQUESTS and time.monotonic() < began + SECONDS_MAX:
        time.sleep(max(0, began + made / 5 - time.monotonic()))
        sent = time.perf_counter()
        failure = request(made)
        took = 1000 * (time.perf_counter() - sent)
        if failure:
            failures.append(f"{failure} at {time.monotonic() - began:.1f} s, after {took:.0f} ms")
        else:
            millis.append(took)
        made += 1
    return millis, failures


def used(machines: list[Machine]) -> tuple[int, int]:
    """Returns the datagrams that the agents have sent, and their CPU ticks."""
    datagrams = ticks = 0
    for process in (Path(f"/proc/{machine.agent.pid}") for machine in machines):
        datagrams += int((process / "net/snmp").read_text().split("\nUdp: ")[2].split()[3])
        ticks += sum(map(int, (process / "stat").read_text().split()[13:15]))
    return datagrams, ticks


class Costs(InternetTest):
    def test_latency(self) -> None:
        servers = [self.machine(f"server{n}").plug(self.internet, f"10.{n}.0.") for n in range(3)]
        laptop = self.machine("laptop").plug(self.router(1), "192.168.1.")
        self.form([*servers, laptop])
        (relay,) = (member["relay"] for member in laptop.get("members")["members"] if member["self"])
        caller, direct = (server for server in servers if server.get("version")["address"] != relay)
        for callee in direct, laptop:
            callee.inside.submit(serve)
        until(lambda: all(caller.inside.submit(median_millis, callee, 1).result() for callee in (direct, laptop)))
        for turn, calls in ("cold", 200), ("warm", 3000), ("warm", 3000), ("warm", 3000), ("80 ms", 20):
            if turn == "80 ms":
                self.internet.degrade(0.04, 0)
            one, two = (caller.inside.submit(median_millis, callee, calls).result() for callee in (direct, laptop))
            print(f"\n{turn}: direct {one:.2f} ms, relayed {two:.2f} ms: {two / one:.2f} times", end=" ")

    def test_proofs(self) -> None:
        java = Path(run(MODULE.parents[1] / "murmur", "jdk", env=os.environ)) / "bin/java"
        collector, (laptop, server, other) = self.two_groups()
        proofs = Proofs(collector, [collector, laptop, server])
        for turn in "cold", "warm", "warm", "warm", "warm", "each after a write":
            print(f"\n{turn}: ", end="")
            millis, began = [], time.monotonic()
            with writing([collector, laptop, server, other]):
                for number in range(200):
                    time.sleep(max(0, began + number / 10 - time.monotonic()))
                    millis.append(proofs.collect(after_write=not number or turn == "each after a write"))
            median, tail = statistics.median(millis), statistics.quantiles(millis, n=20)[-1]
            print(f"median {median:.1f} ms, 95th percentile {tail:.0f} ms, at most {max(millis):.0f} ms", end=" ")
        expected, files = list(proofs.expected.values()), "\n".join(map(str, proofs.expected))
        self.assertEqual(expected, proofs.in_python())
        source = write(Path("ForEach.java"), FOR_EACH)
        printed = run(java, "-cp", "lib/murmur.jar:lib/ledger.jar", source, *proofs.verify_command(), stdin=files)
        self.assertEqual(expected, list(map(shown, printed.splitlines())))
        print(f"\n{len(expected)} verified, of up to {max(file.stat().st_size for file in proofs.expected)} bytes")

    def test_requests_while_writes_saturate(self) -> None:
        caller, callees = self.two_groups()
        laptop, server, _ = callees
        server.inside.submit(serve)
        until(lambda: server.get("services/quick?group=true")["instances"])
        for number in range(REQUESTS):
            self.assertEqual(200, callees[number % 3].http("PUT", f"services/service{number}", b'{"port":1}')[0])
        self.assertLess(caller.http("PUT", "entries/balance?copies=6", b"1")[0], 300)

        marked: Counter[str] = Counter()

        def failure(method: str, path: str, instances: int = 0) -> str:
            status, body = caller.http(method, path, BODY) if method == "POST" else caller.http(method, path)
            found = json.loads(body) if status == 200 and method == "GET" else {}
            coverage = found.get("coverage", {})
            if coverage.get("missingGroups") or len(found.get("instances", ())) != instances:
                return f"{status} {coverage}"
            if coverage.get("partial"):
                marked[path.split("/")[0]] += 1
            return "" if status == 200 else str(status)

        signers = ",".join(each.name for each in (caller, laptop, server))
        kinds: dict[str, Callable[[int], str]] = {
            "calls": lambda _: failure("POST", f"calls?agent={server.name}&service=quick&timeout=3s"),
            "lookups": lambda number: failure("GET", f"services/service{number}", instances=1),
            "gathers": lambda _: failure("GET", "members"),
            "proofs": lambda _: failure("GET", f"signed-proofs/balance?signer={signers}"),
        }
        with writing([*callees, *callees], math.inf, 700), ThreadPoolExecutor(len(kinds)) as pool:
            time.sleep(5)
            results = list(pool.map(succeeded, kinds.values()))
        for kind, (millis, failures) in zip(kinds, results, strict=True):
            times = f", median {statistics.median(millis):.0f} ms, at most {max(millis):.0f} ms" if millis else ""
            print(f"\n{kind}: {len(millis)} of {len(millis) + len(failures)}{times}", *failures, sep="\n  ", end=" ")
        print(f"\nwith all groups, but marked as partial: {dict(marked)}", end=" ")

    def test_twenty_laptops_change_their_relay(self) -> None:
        servers = [self.machine(f"server{n}").plug(self.internet, f"10.{n}.0.") for n in range(2)]
        routers = [self.router(1), self.router(2, "fully-random")]
        laptops = [self.machine(f"laptop{n}").plug(routers[n % 2], f"192.168.{n}.") for n in range(20)]
        self.form([*servers, *laptops], in_turn=True)
        servers.sort(key=lambda server: int(server.get("network")["paths"]["clients"]))
        servers.pop().agent.kill()
        timed("callable", lambda: all(call(servers[0], laptop) for laptop in laptops))
        timed("healthy", lambda: is_healthy(servers + laptops))
        call_all(laptops)

    def test_idle_swarms_side_by_side(self) -> None:
        if "LAUNCHERS" not in os.environ:
            self.skipTest("needs LAUNCHERS")
        swarms = []
        for site, launcher in enumerate(map(Path, os.environ["LAUNCHERS"].split(":"))):
            hosts = [Machine(f"host{n}", launcher, self.cleanup) for n in range(5)]
            swarms.append([host.plug(self.internet, f"10.{site}.{n}.") for n, host in enumerate(hosts)])
            self.form(hosts)
        time.sleep(60)
        for _ in range(3):
            before = list(map(used, swarms))
            time.sleep(120)
            for index, what in enumerate(("datagrams", "CPU ticks")):
                new, old = (used(swarm)[index] - start[index] for swarm, start in zip(swarms, before, strict=True))
                print(f"\n{what}: {new} against {old}: {new / old:.2f} times", end=" ")

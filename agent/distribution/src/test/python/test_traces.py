"""Traces of installed agents from `init` and `join`, in a tree with a member behind NAT."""

import json
import os
import re
import signal
import subprocess
import threading
from collections import defaultdict
from functools import partial
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import Any

import test_networks
from machines import Machine, connect
from measure.system import write
from support import MODULE, program, until

TREE = "tree: {groupMax: 4, groupMin: 2}\n"
COLLECTOR = """
receivers: {otlp: {protocols: {http: {endpoint: "0.0.0.0:4318"}}}}
exporters:
  otlp_http/test: {endpoint: "http://127.0.0.1:4400", encoding: json, compression: none}
  otlp_grpc/check: {endpoint: "127.0.0.1:4401", tls: {insecure: true}}
  nop:
service:
  telemetry: {metrics: {level: none}}
  pipelines:
    traces: {receivers: [otlp], exporters: [otlp_http/test, otlp_grpc/check]}
    metrics: {receivers: [otlp], exporters: [nop]}
    logs: {receivers: [otlp], exporters: [nop]}
"""
OPERATIONS = [
    ("PUT", "entries/key{n}", "value"),
    ("POST", "counters/counter{n}", '{"amount": 1}'),
    ("PUT", "sets/set{n}/elements/x", ""),
    ("POST", "events/event{n}", ""),
    ("POST", "calls?service=echo&agent=laptop", "x"),
    ("POST", "queries/uptime", ""),
    ("GET", "services/service{n}", ""),
    ("GET", "members", ""),
    ("GET", "signed-proofs/key0?signer=laptop,server1", ""),
    ("GET", "entries/absent{n}", ""),
]
FIELDS = "spanId", "parentSpanId", "name", "kind", "startTimeUnixNano", "endTimeUnixNano"


def spans_of(otlp: Any) -> dict[str, set[str]]:
    """Returns the spans by trace, each as a text that is equal for equal spans."""

    def plain(owner: Any) -> dict[str, Any]:
        values = {each["key"]: each["value"] for each in owner.get("attributes", [])}
        # JSON writes a whole double with or without a fraction
        return {key: float(value["doubleValue"]) if "doubleValue" in value else value for key, value in values.items()}

    traces = defaultdict(set)
    for agent in otlp["resourceSpans"]:
        for scope in agent["scopeSpans"]:
            for span in scope["spans"]:
                links = [(link["traceId"], link["spanId"]) for link in span.get("links", [])]
                fields = [span.get(field) or "" for field in FIELDS]
                parts = [fields, span["status"], plain(span), links, plain(agent["resource"]), scope["scope"]]
                traces[span["traceId"]].add(json.dumps(parts, sort_keys=True))
    return traces


class TracesTest(test_networks.InternetTest):
    def tree(self, servers: int, settings: str = "") -> tuple[list[Machine], Machine, Machine]:
        """Returns the servers, a relayed laptop, and its link to its NAT. Only the laptop has a slow worker."""
        echo = "{on: call, name: echo, run: [/usr/bin/cat]}"
        slow = "{on: call, name: slow, run: [/usr/bin/sleep, '0.8']}"
        config = write(Path("server.yaml"), f"{TREE}{settings}\nevents: {{handlers: [{echo}]}}")
        own = write(Path("laptop.yaml"), f"{TREE}{settings}\nevents: {{handlers: [{echo}, {slow}]}}")
        machines = [self.machine(f"server{n}").plug(self.internet, f"10.{n}.0.") for n in range(servers)]
        router = self.router(1)
        link = self.machine("link").plug(router, "192.168.9.")
        router.sh("ip route add 192.168.1.0/24 via 192.168.9.2")
        laptop = self.machine("laptop").plug(link, "192.168.1.")
        token = self.init(machines[0], "--config", str(config))
        for server in machines[1:]:
            server.start("join", token, "--config", config)
        until(lambda: len({self.group(server) for server in machines}) >= (servers + 3) // 4)
        laptop.start("join", token, "--config", own)
        until(lambda: test_networks.reachability([laptop]) == ["relayed"] and self.group(laptop))

        def lists_all(machine: Machine) -> bool:
            members = machine.get("members")
            return not members["coverage"]["partial"] and len(members["members"]) == servers + 1

        until(lambda: all(map(lists_all, [*machines, laptop])))
        return machines, laptop, link

    def assert_trace(self, machine: Machine, words: str, pattern: str) -> None:
        """Retries, because a cold agent on a busy machine can be the slowest step."""

        def shows() -> bool:
            trace = machine.traced(*words.split())
            self.assertRegex(trace, pattern)
            print(f"\n$ murmur {words} --trace\n{trace}", end="", flush=True)
            return True

        until(shows, pause=1)

    def test_a_trace_points_to_a_slow_worker_a_delayed_link_and_a_paused_agent(self) -> None:
        if not Path("/dev/net/tun").exists():
            self.skipTest("needs /dev/net/tun")
        servers, laptop, link = self.tree(5)
        caller = next(server for server in servers if self.group(server) != self.group(laptop))

        self.assert_trace(laptop, "put greeting hello", r"(?s)another group.*at 6 of 6 agents")
        self.assert_trace(caller, "call slow x", r"Slowest step: \d{3,} ms in call slow at laptop")

        link.degrade(0.2, 0)
        self.assert_trace(caller, "call echo x --agent laptop", rf"\d{{3,}} ms between {caller.name} and laptop")
        self.assert_trace(caller, "put greeting again", r"Slowest step: \d{3,} ms between server\d and laptop")

        paused = next(server for server in servers[1:] if server != caller)
        paused.agent.send_signal(signal.SIGSTOP)
        self.assert_trace(caller, "put greeting paused", rf"{paused.name}.* did not respond|not asked: .*{paused.name}")

    def receive_spans(self) -> dict[str, set[str]]:
        """Starts the Collector at the router, and returns the spans that it has forwarded so far."""
        exported: dict[str, set[str]] = defaultdict(set)

        class Receiver(BaseHTTPRequestHandler):
            def do_POST(self) -> None:
                for trace, spans in spans_of(json.loads(self.rfile.read(int(self.headers["Content-Length"])))).items():
                    exported[trace] = exported[trace] | spans
                self.send_response_only(200)
                self.send_header("Content-Length", "0")
                self.end_headers()

        server = self.internet.inside.submit(ThreadingHTTPServer, ("127.0.0.1", 4400), Receiver).result()
        threading.Thread(target=server.serve_forever, daemon=True).start()
        self.cleanup.callback(server.server_close)
        self.cleanup.callback(server.shutdown)
        self.beside("otelcol", program("otelcol"), f"--config={write(Path('collector.yaml'), COLLECTOR)}")
        return exported

    def beside(self, name: str, *words: str) -> subprocess.Popen[bytes]:
        with open(f"{name}.log", "wb") as log:
            return self.internet.own(subprocess.Popen([*self.internet.enter, *words], stdout=log, stderr=log))

    def send(self, machine: Machine, number: int) -> str:
        method, path, body = OPERATIONS[number % len(OPERATIONS)]
        trace = os.urandom(16).hex()

        def request() -> None:
            with connect() as connection:
                headers = {"traceparent": f"00-{trace}-00f067aa0ba902b7-01"}
                connection.request(method, "/v1/" + path.format(n=number), body or None, headers)
                connection.getresponse().read()

        machine.inside.submit(request).result()
        return trace

    def test_the_collector_gets_the_same_spans(self) -> None:
        ports = ["--grpc-port=4401", "--http-port=4402", "--admin-port=4403"]
        check = self.beside("live-check", str(MODULE.parents[1] / "murmur"), "schema", "live-check", *ports)
        exported = self.receive_spans()
        telemetry = "telemetry: {endpoint: 'http://198.18.1.1:4318', spanShare: 0, followsPerSecond: 1000}"
        servers, laptop, _ = self.tree(9, telemetry)
        machines = [laptop, *servers[:2]]

        def are_equal(machine: Machine, trace: str) -> bool:
            self.assertEqual(exported[trace], spans_of(machine.get(f"traces/{trace}"))[trace])
            return True

        sent = []
        for number in range(100):
            machine = machines[number % len(machines)]
            sent.append((machine, self.send(machine, number)))
            until(partial(machine.get, f"traces/{sent[-1][1]}"))
        for machine, trace in sent:
            until(partial(are_equal, machine, trace))

        groups = {self.group(machine) for machine in [*servers, laptop]}
        print(f"{sum(len(exported[trace]) for _, trace in sent)} spans in {len(groups)} groups; ", end="", flush=True)
        self.assertTrue(any(re.search('"laptop"', span) for span in exported[sent[1][1]]))
        self.internet.sh("curl -fsS -X POST 127.0.0.1:4403/stop")
        self.assertEqual(0, check.wait(30), Path("live-check.log").read_text()[-3000:])

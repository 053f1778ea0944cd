"""Calls in a swarm from `init`, across groups and through NAT: `.ci/run assemble rollouts`. Times are printed."""

import json
import signal
import subprocess
import time
from collections.abc import Callable
from functools import partial
from pathlib import Path
from typing import Any

from machines import Machine
from measure.system import stop, write
from support import BARE, MODULE, program, run, until
from test_networks import InternetTest

PYTHON = MODULE.parent / "python"


class CallsTest(InternetTest):
    def setUp(self) -> None:
        super().setUp()
        self.env = {**BARE, "PYTHONPATH": str(PYTHON / "src"), "PYTHONDONTWRITEBYTECODE": "1"}
        self.caller, self.callees = self.two_groups()

    def load(self, machine: Machine, output: Path, *words: str) -> subprocess.Popen[bytes]:
        command = [*machine.enter, program("python3"), str(PYTHON / "tools/call_load.py"), *words]
        with open(output, "ab") as file:
            return machine.own(subprocess.Popen(command, env=self.env, stdout=file))

    def serve(self, machine: Machine, mode: str = "serve") -> subprocess.Popen[bytes]:
        worker = self.load(machine, self.runs, mode)
        until(lambda: self.is_listed(machine))
        return worker

    def is_listed(self, machine: Machine) -> bool:
        return f'"{machine.name}"' in json.dumps(self.caller.get("services/work")["instances"])

    def retire(self, machine: Machine, worker: subprocess.Popen[bytes]) -> None:
        stop(worker)
        until(lambda: not self.is_listed(machine))

    def outcome(self, caller: subprocess.Popen[bytes]) -> Any:
        """Probes the caller's agent meanwhile, as a kubelet does."""
        while caller.poll() is None:
            self.caller.get("health/live")
            time.sleep(0.25)
        runs = self.runs.read_text().splitlines()
        self.assertEqual(len(runs), len(set(runs)))
        return json.loads(Path("result").read_text())

    def calls(self, *words: str) -> subprocess.Popen[bytes]:
        write(self.runs, "")
        return self.load(self.caller, write(Path("result"), ""), *words)

    def assert_survive(self, what: str, fault: Callable[[], object]) -> None:
        with self.subTest(what):
            caller = self.calls("map", "12", "20")
            until(lambda: len(self.runs.read_text().splitlines()) == 12)
            fault()
            self.assertEqual([], self.outcome(caller)["errors"])

    def test_wide_and_streamed_calls(self) -> None:
        laptop, first, second = self.callees
        workers = [self.serve(machine) for machine in self.callees]
        result = self.outcome(self.calls("map", "10000", "0.1"))
        self.assertEqual([], result["errors"])
        print(f"{result['seconds'] / (10_000 * 0.1 / 12):.2f} times the ideal; ", end="", flush=True)

        self.retire(second, workers[2])
        failing = self.serve(second, "fail")
        failed = len(self.outcome(self.calls("map", "1000", "0.1"))["errors"])
        print(f"{failed} of 1,000 failed; ", end="", flush=True)
        self.assertIn(failed, range(1, 51))

        self.retire(second, failing)
        self.retire(laptop, workers[0])
        for turn in "cold", "warm":
            result = self.outcome(self.calls("streams", "100"))
            self.assertEqual(50_000, result["parts"])
            print(f"parts from {first.name}, {turn}: {result}; ", end="", flush=True)

    def test_long_calls(self) -> None:
        laptop, first, second = self.callees
        self.env["MURMUR_TOKEN"] = second.murmur("token", "worker", "write")
        tokens = Path("murmur.tokens").absolute()
        stop(second.agent)
        second.start(
            "join", "--config", write(Path("tokens.yaml"), f"{self.config.read_text()}api: {{tokens: {tokens}}}")
        )
        until(lambda: second.get("health/ready"))
        for machine in self.callees:
            self.serve(machine)

        def pause(machine: Machine) -> None:
            second.murmur("token", machine.name, "read")
            machine.agent.send_signal(signal.SIGSTOP)
            time.sleep(10)
            machine.agent.send_signal(signal.SIGCONT)

        for machine in laptop, first, self.caller:
            self.assert_survive(f"a new token, and a pause of {machine.name}", partial(pause, machine))
        relay = laptop.get("version")["address"].split(":")[0]
        self.assert_survive(
            "a new relay", lambda: self.internet.rule("forward", f"ip saddr {relay} ip daddr 198.18.1.2 drop")
        )
        self.assert_survive("stops", lambda: run("kill", *(str(each.agent.pid) for each in self.callees)))

"""A native executable shows missing metadata only when the code runs, so the tour uses all of the product once.

The JVM's archive passes the same tour. Without MURMUR_NATIVE=1, that is the one which takes it.
"""

import http.client
import json
import os
import platform
import re
import shutil
import signal
import subprocess
from contextlib import closing
from functools import partial
from pathlib import Path
from typing import Any, ClassVar
from unittest import SkipTest

import yaml

from measure.system import request, stop, swarm_key, write
from support import BARE, MODULE, NATIVE, WorkspaceTest, certificate, program, require_isolation, run, until

DOCS = MODULE.parents[1] / "docs"
TOUR = MODULE / "src/test/tour"
STEP = r"^(?:([~&!]) )?(.*?)(?: => (?:\[(\d+)\] ?)?(.*))?$"
CRASH = r"\tat |Exception in thread|NoClassDefFound|ClassNotFound|UnsatisfiedLink|UnsupportedFeature|missing reach"

# The tour gets only a refusal from these routes.
REFUSED = {
    "GET /v1/voters/{voter}/evidence",  # needs a voter that lies
    "DELETE /v1/groups/{id}",  # needs a lost group
}


def commands() -> list[str]:
    manual = (DOCS / "reference/cli.md").read_text().partition("## The simulator")[0]
    return re.findall(r"(?m)^### murmur((?: [a-z]+)+)", manual)


def routes() -> list[str]:
    paths = yaml.load((DOCS / "openapi.yaml").read_text(), yaml.CSafeLoader)["paths"]
    return [f"{method.upper()} {path}" for path, methods in paths.items() for method in methods]


class TourTest(WorkspaceTest):
    env: ClassVar[dict[str, str]]
    processes: ClassVar[dict[str, subprocess.Popen[bytes]]] = {}

    @classmethod
    def prepare(cls) -> None:
        require_isolation()
        tools = [Path(program(name)).parent for name in ("otelcol", "curl", "jq", "dig", "chromium")]
        path = ":".join(map(str, [cls.unpack("installed").parent, BARE["PATH"], *tools]))
        shutil.copytree(TOUR, cls.work, dirs_exist_ok=True)
        cls.env = {"PATH": path, "HOME": str(cls.work), "BASH_ENV": "functions.sh"}
        certificate("ec", "ecparam", "-genkey", "-name", "prime256v1")
        certificate("rsa", "genrsa", "-traditional", "2048")

    def shell(self, command: str, code: int = 0, pattern: str = "") -> bool:
        words = "timeout", "150", "bash", "-o", "pipefail", "-c", command
        # Not a pipe, which a stream in the background would keep open.
        with open("output", "w+", errors="replace") as file:
            Path("output").unlink()
            found = subprocess.call(words, env=self.env, stdin=subprocess.DEVNULL, stdout=file, stderr=file)
            file.seek(0)
            output = file.read()
        assert found == code and re.search(pattern, output), f"exited with {found}:\n{output[-3000:]}"
        assert not re.search(CRASH, output), output
        return True

    def take(self, step: str) -> None:
        ((kind, command, code, pattern),) = re.findall(STEP, step)
        if kind == "&":
            name, command = command.split(" ", 1)
            self.processes[name] = self.start(name, "bash", "-c", f"exec {command}", env=self.env)
            write(Path(f"{name}.pid"), str(self.processes[name].pid))
        elif kind == "!":
            self.assertEqual(int(code or 0), stop(self.processes[command]))
        else:
            until(lambda: self.shell(command, int(code or 0), pattern), 40 if kind == "~" else 0)

    def test_every_command_route_and_setting_works(self) -> None:
        steps = re.findall(r"(?m)^[^#\n].*", Path("steps.txt").read_text())
        for step in steps:
            with self.subTest(step):
                self.take(step)
        for name in self.processes:
            with self.subTest(f"{name}.log"):
                self.assertEqual([], re.findall(f".*(?:{CRASH}).*", Path(f"{name}.log").read_text())[:20])
        missed = self.missed_commands(steps) | self.missed_routes() | self.missed_settings(steps)
        self.assertFalse(missed, "the tour does not reach these")

    def missed_commands(self, steps: list[str]) -> set[str]:
        known = sorted(commands(), key=len, reverse=True)
        return set(known) - set(re.findall(rf"murmur({'|'.join(known)})\b", "\n".join(steps)))

    def missed_routes(self) -> set[str]:
        """The first agent's metrics say which routes it has served, and with which status."""
        reached = set()
        for line in re.findall(r"(?m)^http_server_request_duration_seconds_count.*", Path("ada.metrics").read_text()):
            labels = dict(re.findall(r'(\w+)="([^"]*)"', line))
            route = f"{labels['http_request_method']} {labels.get('http_route')}"
            if int(labels["http_response_status_code"]) < 400 or route in REFUSED:
                reached.add(route)
        return set(routes()) - reached

    def missed_settings(self, steps: list[str]) -> set[str]:
        """Returns those that had their default in every agent that ran."""

        def settings(command: str) -> dict[str, Any]:
            merged: dict[str, Any] = {}  # --print-config takes only one file
            for file in re.findall(r" -c (\S+)", command):
                for name, section in yaml.load(Path(file).read_text(), yaml.BaseLoader).items():
                    merged[name] = merged.get(name, {}) | section if isinstance(section, dict) else section
            command = re.sub(r" -c \S+", "", command) + " -c /dev/stdin --print-config"
            sections = yaml.safe_load(run("bash", "-c", command, env=self.env, stdin=json.dumps(merged)))
            top = {"ephemeral": sections.pop("ephemeral", False)}
            return top | {f"{name}.{key}": value for name, each in sections.items() for key, value in each.items()}

        defaults = settings("murmur agent")
        agents = [settings(step.split(" ", 2)[2]) for step in steps if re.match("& .*murmur agent", step)]
        same = {key for key, value in defaults.items() if all(agent[key] == value for agent in agents)}
        return same - {"ledger.machines"}  # NativeTest has its refusal


class NativeTest(WorkspaceTest):
    """Compares the executable with the JVM's archive."""

    jvm: ClassVar[Path]
    native: ClassVar[Path]

    @classmethod
    def prepare(cls) -> None:
        if not NATIVE:
            raise SkipTest("needs MURMUR_NATIVE=1")
        require_isolation()
        cls.jvm, cls.native = cls.unpack("jvm", native=False), cls.unpack("native")

    def agent(self, launcher: Path, *words: str, env: dict[str, str] | None = None) -> subprocess.Popen[bytes]:
        process = self.start("agent", launcher, *words, env=env)
        self.addCleanup(stop, process)
        until(lambda: request("http://127.0.0.1:7947/v1/health/ready")[0] == 200)
        return process

    def test_every_command_has_the_same_help(self) -> None:
        for command in commands():
            with self.subTest(command):
                jvm, native = (run(launcher, *command.split(), "--help") for launcher in (self.jvm, self.native))
                self.assertEqual(jvm, native)
                self.assertRegex(run(self.native, *command.split(), "--unknown", code=2), "--unknown|Missing required")

    def test_every_route_answers_nonsense_in_the_same_way(self) -> None:
        def answer(route: str, body: str) -> tuple[int, object]:
            method, path = re.sub(r"\{\w+\}", "0123456789abcdef", route).split()
            with closing(http.client.HTTPConnection("127.0.0.1:7947", timeout=70)) as connection:
                connection.request(method, path, body if method in ("PUT", "POST") else None)
                response = connection.getresponse()
                kind = response.headers.get_content_type()
                return response.status, json.load(response).get("type") if "problem" in kind else kind

        answers = []
        for launcher in self.jvm, self.native:
            dev = self.agent(launcher, "dev", "1")
            until(lambda: run(self.native, "ledger", "status") and "ada" in run(self.native, "voters"))
            bodies = '{"x": [', "[]", "{}"
            answers.append({(route, body): answer(route, body) for route in routes() for body in bodies})
            stop(dev)
        self.maxDiff = None
        self.assertEqual(*answers)

    def test_a_data_directory_moves_to_the_executable_and_back(self) -> None:
        settings = {"MURMUR_LEDGER_REPLICAS": "1", "MURMUR_LEDGER_SNAPSHOT_ENTRIES": "3"}
        run(self.jvm, "init", "--dir", "moved", "--bind", "127.0.0.1:7946", "--ledger", "--no-start")
        reads = [
            *("list --json", "counter get jobs", "set list turns", "map list owners", "max get high", "min get low"),
            *("ledger list", "decisions", "invite list --json", "request"),
        ]

        def murmur(line: str) -> str:
            return run(self.native, *line.split(), env={"MURMUR_API": "unix:moved/data/api.sock"})

        stored: list[str] = []
        for turn, launcher in enumerate([self.jvm, self.native, self.jvm, self.native]):
            agent = self.agent(launcher, "agent", "--config", "moved/murmur.yaml", env=settings)
            until(lambda: murmur("ledger status"))
            if stored:
                self.assertEqual(stored, [murmur(read) for read in reads], launcher)
            else:
                until(lambda: murmur("voters appoint self --key moved/authority.key"))
            for change in (
                *(f"put small/{turn} é --ttl 1d", f"put large/{turn} {'x' * 20_000}", f"put gone/{turn} 1"),
                *(f"delete gone/{turn}", "counter add jobs", f"set add turns {turn}", f"map put owners {turn} ada"),
                *(f"max raise high {turn}", f"min lower low -{turn}", "invite"),
                *(f"ledger put {turn}/{key} é" for key in range(5)),
            ):
                murmur(change)
            question = json.loads(until(lambda: murmur("propose move --json")))["id"]
            murmur(f"vote {question} accept")
            murmur(f"decisions {question} --wait 60s --out {turn}.certificate")
            run(self.jvm, "verify", f"{turn}.certificate", "--authority", "moved/data/authority.pub")
            self.assertEqual(str(turn + 1), murmur("counter get jobs"))
            stored = [murmur(read) for read in reads]
            murmur(f"ledger backup {turn}.backup")
            for reader in self.jvm, self.native:
                run(reader, "ledger", "backup", "--verify", f"{turn}.backup")
            self.assertEqual(0, stop(agent))

    def test_both_share_a_ledger(self) -> None:
        shared = {"MURMUR_SECURITY_KEYS": swarm_key(), "MURMUR_LEDGER_FOUNDERS": "jvm,native"}
        shared |= {"MURMUR_AGENT_JOIN": "127.0.0.1:7946", "MURMUR_LEDGER_SHARDS": "2", "MURMUR_LEDGER_REPLICAS": "2"}
        hosts = {"127.0.0.1": ("jvm", self.jvm), "127.0.0.2": ("native", self.native)}
        for host, (name, launcher) in hosts.items():
            options = f"--name {name} --data-dir {name}-data --bind {host}:7946 --api {host}:7947".split()
            self.agent(launcher, "agent", *options, env=shared | {"MURMUR_LEDGER_BIND": f"{host}:7948"})
        steps = json.dumps({"steps": [{"op": "add", "key": key, "amount": 1} for key in "abcdefgh"]})
        for host in hosts:
            api = {"MURMUR_API": f"{host}:7947"}
            until(partial(run, self.native, "ledger", "status", env=api))
            run(self.native, "ledger", "transact", env=api, stdin=steps)
            run(self.native, "lock", "shared", "--", "true", env=api)
        self.assertEqual("2", run(self.native, "ledger", "get", "h"))

    def test_what_needs_the_jvm_is_refused_in_one_line(self) -> None:
        machines = {"MURMUR_LEDGER_BIND": "127.0.0.1:7948", "MURMUR_LEDGER_MACHINES": str(write(Path("a.jar"), ""))}
        for line in "sim", "sim --agents 10", "jdk", "agent --data-dir d":
            with self.subTest(line):
                message = run(self.native, *line.split(), env=machines | {"MURMUR_SECURITY_KEYS": swarm_key()}, code=2)
                self.assertRegex(message, r"\Amurmur: .*JVM.*\Z")

    def test_an_old_cpu_is_refused_in_one_line(self) -> None:
        if platform.machine() != "x86_64":
            self.skipTest("needs x86-64")
        emulated = program("qemu-x86_64"), "-cpu", "Nehalem", os.path.realpath(self.native)
        self.assertRegex(run(*emulated, "--version", code=2), r"\Amurmur: .*(CPU|processor).*\Z")

    def test_an_unusable_start_is_refused_in_one_line(self) -> None:
        for setup, cause in ("ulimit -v 8000000", "ulimit -v"), ("mkdir gone; cd gone; rmdir ../gone", "directory"):
            message = run("sh", "-c", f'{setup}; exec "$0" members', os.path.abspath(self.native), code=2)
            self.assertRegex(message, rf"\Amurmur: .*{cause}.*\Z")

    def test_no_socket_or_file_replaces_a_closed_stream(self) -> None:
        self.agent(self.native, "dev", "1")
        run(self.native, "put", "greeting", "hello")
        for launcher in self.native, self.jvm:
            self.assertIn("cannot write", run("sh", "-c", '"$0" get greeting >&-', launcher, code=4))
            self.assertIn("cannot read", run("sh", "-c", '"$0" put greeting --file - <&-', launcher, code=2))

    def test_it_returns_its_heap_after_a_load_and_survives_a_thread_dump(self) -> None:
        agent = self.agent(self.native, "agent", env={"MURMUR_SECURITY_KEYS": swarm_key()})

        def private_mebibytes() -> float:
            (size,) = re.findall(r"RssAnon:\s*(\d+)", Path(f"/proc/{agent.pid}/status").read_text())
            return int(size) / 1024

        agent.send_signal(signal.SIGQUIT)
        idle = private_mebibytes()
        connection = http.client.HTTPConnection("127.0.0.1:7947")
        self.addCleanup(connection.close)

        def has_grown() -> bool:
            for _ in range(1000):
                connection.request("PUT", "/v1/entries/key", b"x" * 8000)
                connection.getresponse().read()
            return private_mebibytes() > idle + 24

        until(has_grown, pause=0)
        busy = private_mebibytes()
        until(lambda: private_mebibytes() < busy - 12)

    def test_arguments_that_look_like_options_of_the_runtime_reach_the_command(self) -> None:
        self.agent(self.native, "dev", "1")
        words = "-Dx=1", "-Xmx1m", "-Xss1", "-XX:+PrintGC", "-XX:Unknown=1", "@file", ""
        for word in words:
            run(self.native, "put", "option", "--", word)
            self.assertEqual(word, run(self.native, "get", "option"))
        printed = until(lambda: run(self.native, "lock", "options", "--", "printf", "[%s]", *words))
        self.assertEqual("".join(f"[{word}]" for word in words), printed)

    def test_the_heap_has_the_size_that_the_user_sets(self) -> None:
        def limit(options: str) -> float:
            env = {"MURMUR_SECURITY_KEYS": swarm_key(), "MURMUR_TELEMETRY_PROMETHEUS": "127.0.0.1:9464"}
            agent = self.agent(self.native, "agent", env=env | {"MURMUR_JAVA_OPTS": options})
            metrics = request("http://127.0.0.1:9464/metrics")[1]
            stop(agent)
            (size,) = re.findall(r"(?m)^jvm_memory_limit_bytes\S* (\S+)", re.sub(r"\{.*\}", "", metrics))
            return float(size) / 2**20

        for options, mebibytes in ("-Xmx64m", 64), ("-Dunused=1 -Xmn8m -Xmx1g", 1024):
            self.assertTrue(mebibytes / 3 < limit(options) <= mebibytes, options)
        self.assertLessEqual(limit(""), 192)
        self.assertLess(limit("-XX:MaxRAMPercentage=0"), 16)

"""The archive with every optional part enabled, to catch classes or modules missing from its jar and runtime."""

import json
import os
import re
import subprocess
import threading
from contextlib import suppress
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import ClassVar

from measure.system import Word, request, stop, swarm_key, write
from support import MODULE, NATIVE, WorkspaceTest, certificate, needs_jvm, program, run, until

ADA = "https://127.0.0.1:18947"
BEN = "https://127.0.0.1:18957"
OTLP = ("127.0.0.1", 18318)

COMMON = """
swarm: {topology: hierarchical}
security: {keyFile: swarm.key, authority: authority.pub, envelopeMin: 2}
"""

# Settings that exclude each other are divided between the two agents.
ADA_SETTINGS = """
agent: {name: ada, zone: eu/1a, bind: "127.0.0.1:18946", tags: {role: web}, load: true}
transport: {sockets: epoll}
store: {dataDir: ada, sync: always}
api:
  bind: 127.0.0.1:18947
  health: 127.0.0.1:18949
  socket: ada.sock
  tokens: murmur.tokens
  certificate: ada.pem
  privateKey: ada.key
  audit: audit.jsonl
dns: {bind: "127.0.0.1:18953"}
services:
  metrics: true
  register:
    - {name: by-http, port: 1, check: {http: "http://127.0.0.1:18949/v1/health/live", every: 1s}}
    - {name: by-tcp, port: 2, check: {tcp: "127.0.0.1:18949", every: 1s}}
    - {name: by-command, port: 3, check: {command: ["true"], every: 1s}}
events:
  handlers:
    - {on: event, name: deploy, run: [tee, deployed]}
    - {on: query, name: echo, run: [cat]}
ledger: {bind: "127.0.0.1:18948", founders: [ada, ben], shards: 2, replicas: 2, shardSize: 1MiB,
  snapshotEntries: 10, electionTimeout: 2s}
telemetry: {endpoint: "http://127.0.0.1:18318/ada", interval: 1s, prometheus: "127.0.0.1:18464", metrics: all,
  spanShare: 1}
"""

BEN_SETTINGS = """
agent: {name: ben, bind: "127.0.0.1:18956", join: ["127.0.0.1:18946"]}
transport: {sockets: nio}
store: {dataDir: ben}
api: {bind: "127.0.0.1:18957", socket: ben.sock, tokens: murmur.tokens, certificate: ben.pem, privateKey: ben.key}
ledger: {bind: "127.0.0.1:18958", founders: [ada, ben], shards: 2, replicas: 2, shardSize: 1MiB,
  snapshotEntries: 10, electionTimeout: 2s}
log: {format: json}
telemetry: {configuration: telemetry.yaml, spanShare: 1}
"""

DECLARED_TELEMETRY = """
file_format: "1.1"
tracer_provider:
  processors:
    - batch: {schedule_delay: 500, exporter: {otlp_http: {endpoint: "http://127.0.0.1:18318/ben/v1/traces"}}}
meter_provider:
  readers:
    - periodic:
        interval: 1000
        exporter: {otlp_http: {endpoint: "http://127.0.0.1:18318/ben/v1/metrics", compression: gzip}}
    - pull: {exporter: {prometheus/development: {host: 127.0.0.1, port: 18465}}}
logger_provider:
  processors:
    - batch: {schedule_delay: 500, exporter: {otlp_http: {endpoint: "http://127.0.0.1:18318/ben/v1/logs"}}}
"""


def jars_and_caches(pid: int) -> set[str]:
    """Returns the names of the installation's jars and caches that a process has open or mapped."""
    process = Path(f"/proc/{pid}")
    files = (process / "maps").read_text() + "".join(f"{os.path.realpath(fd)}\n" for fd in (process / "fd").iterdir())
    return set(re.findall(r"/murmur/lib/(\w+\.(?:jar|aot))\n", files))


class OtlpReceiver(BaseHTTPRequestHandler):
    """Records the paths that received an export."""

    paths: ClassVar[set[str]] = set()

    def do_POST(self) -> None:
        if self.headers["Content-Length"]:
            self.rfile.read(int(self.headers["Content-Length"]))
        else:
            while size := int(self.rfile.readline(), 16):
                self.rfile.read(size + 2)
            self.rfile.readline()
        self.paths.add(self.path)
        self.send_response(200)
        self.send_header("Content-Length", "0")
        self.end_headers()

    def log_message(self, format: str, *args: object) -> None:
        pass


class ArchiveTest(WorkspaceTest):
    launcher: ClassVar[Path]
    token: ClassVar[str]
    ada: ClassVar[subprocess.Popen[bytes]]

    @classmethod
    def prepare(cls) -> None:
        cls.launcher = cls.unpack("murmur")
        cls.make_credentials()
        if not NATIVE:
            cls.compile_machine()
        receiver = ThreadingHTTPServer(OTLP, OtlpReceiver)
        threading.Thread(target=receiver.serve_forever, daemon=True).start()
        cls.addClassCleanup(receiver.server_close)
        cls.addClassCleanup(receiver.shutdown)

        write(Path("telemetry.yaml"), DECLARED_TELEMETRY)
        ada, ben = write(Path("ada.yaml"), COMMON + ADA_SETTINGS), write(Path("ben.yaml"), COMMON + BEN_SETTINGS)
        machines = {} if NATIVE else {"MURMUR_LEDGER_MACHINES": "echo.jar"}
        passport = {"MURMUR_SECURITY_PASSPORT": "ada/ada.passport", "MURMUR_SECURITY_SEALS": "batch"}
        cls.ada = cls.start("ada", cls.launcher, "agent", "--config", ada, env=passport | machines)
        cls.start("ben", cls.launcher, "agent", "--config", ben, env={"MURMUR_SECURITY_SEALS": "single"} | machines)
        for api in ADA, BEN:
            cls.await_ready(api)
        until(lambda: cls.murmur("ledger", "status"))

    @classmethod
    def make_credentials(cls) -> None:
        write(Path("swarm.key"), swarm_key())
        cls.token = run(cls.launcher, "token", "tester", "admin")
        run(cls.launcher, "ca", "init")
        certificate("ada", "ecparam", "-genkey", "-name", "prime256v1")
        certificate("ben", "genrsa", "-traditional", "2048")
        write(Path("trusted.pem"), Path("ada.pem").read_text() + Path("ben.pem").read_text())

    @classmethod
    def compile_machine(cls) -> None:
        jdk = Path(subprocess.check_output([MODULE.parents[1] / "murmur", "jdk"], text=True).strip())
        run(jdk / "bin/javac", "-cp", "murmur/lib/murmur.jar", "-d", "echo", MODULE / "src/test/machine/Echo.java")
        write(Path("echo/META-INF/services/io.murmur.ledger.api.LedgerMachine"), "Echo\n")
        run(jdk / "bin/jar", "--create", "--file", "echo.jar", "-C", "echo", ".")

    @classmethod
    def await_ready(cls, api: str) -> None:
        until(lambda: cls.https(f"{api}/v1/health/ready")[0] == 200)

    @classmethod
    def murmur(cls, *words: Word, at: str = "ada", stdin: str = "", code: int = 0) -> str:
        return run(cls.launcher, *words, env={"MURMUR_API": f"unix:{at}.sock"}, stdin=stdin, code=code)

    @classmethod
    def https(cls, url: str, method: str = "GET", body: str | None = None) -> tuple[int, str]:
        return request(url, method, body, {"Authorization": f"Bearer {cls.token}"}, Path("trusted.pem"))

    def tearDown(self) -> None:
        # A library may catch these, log them, and continue with a feature disabled.
        for log in "ada.log", "ben.log":
            self.assertNotRegex(Path(log).read_text(), "NoClassDefFound|ClassNotFound|UnsatisfiedLink")

    def test_a_write_reaches_the_other_agent_as_typed_without_a_locale(self) -> None:
        self.murmur("put", "straße", "@münchen", "--copies", "2")
        self.assertEqual("@münchen", self.murmur("get", "straße", at="ben"))
        self.assertIn("@münchen", self.https(f"{BEN}/v1/entries/stra%C3%9Fe")[1])
        self.murmur("proof", "straße", "--verify")

    def test_the_tree_has_a_leader(self) -> None:
        self.assertRegex(until(lambda: self.murmur("leader")), "ada|ben")

    def test_agents_are_chosen_by_tag_and_load(self) -> None:
        self.assertIn("ada", until(lambda: self.murmur("choose", "--by", "load", "--where", "role=web", at="ben")))

    def test_the_api_needs_a_token_and_audits_changes(self) -> None:
        self.assertEqual(401, request(f"{ADA}/v1/members", authority=Path("trusted.pem"))[0])
        run(
            self.launcher,
            "put",
            "audited",
            "yes",
            "--api",
            ADA,
            "--ca",
            "trusted.pem",
            env={"MURMUR_TOKEN": self.token},
        )
        until(lambda: "/v1/entries/audited" in Path("audit.jsonl").read_text())

    def test_the_health_port_needs_no_token(self) -> None:
        self.assertEqual(200, request("http://127.0.0.1:18949/v1/health/ready")[0])

    def test_the_page_has_its_bundled_files(self) -> None:
        for file in "", "page.js", "uplot.js", "uplot.css", "preact.js", "preacthooks.js", "htm.js":
            self.assertEqual(200, self.https(f"{ADA}/ui/{file}")[0], file)

    def test_prometheus_scrapes_both_formats(self) -> None:
        protobuf = "application/vnd.google.protobuf; proto=io.prometheus.client.MetricFamily; encoding=delimited"
        for port, accept in (18464, "text/plain"), (18464, protobuf), (18465, "text/plain"):
            status, metrics = request(f"http://127.0.0.1:{port}/metrics", headers={"Accept": accept})
            self.assertEqual(200, status)
            self.assertRegex(metrics, "murmur.gossip.rounds")
            self.assertRegex(metrics, "jvm.memory")
            self.assertEqual(accept != protobuf, "# TYPE" in metrics)
        until(lambda: "127.0.0.1:18464" in self.https(f"{BEN}/v1/targets")[1])

    def test_otlp_exports_every_signal(self) -> None:
        self.murmur("put", "traced", "yes", "--copies", "2")
        wanted = {f"/{agent}/v1/{signal}" for agent in ("ada", "ben") for signal in ("metrics", "traces", "logs")}

        def all_arrived() -> bool:
            self.assertEqual(wanted, OtlpReceiver.paths)
            return True

        until(all_arrived, 30)

    def test_services_pass_each_kind_of_check(self) -> None:
        until(lambda: [self.murmur("service", "find", f"by-{kind}", at="ben") for kind in ("http", "tcp", "command")])

    def test_dns_resolves_a_member(self) -> None:
        for transport in "+notcp", "+tcp":
            answer = run(program("dig"), "@127.0.0.1", "-p", "18953", transport, "+short", "ben.member.murmur")
            self.assertEqual("127.0.0.1", answer)

    def test_handlers_run_for_events_and_queries(self) -> None:
        self.murmur("event", "deploy", "größe", at="ben")
        until(lambda: "größe" in Path("deployed").read_text())
        until(lambda: "ping" in self.murmur("query", "echo", "ping", "--where", "role=web", at="ben"))

    def test_keys_are_added_and_the_configuration_is_reloaded(self) -> None:
        until(lambda: self.murmur("keys", "add"))
        self.murmur("reload")
        self.assertGreater(len(Path("swarm.key").read_text().split()), 1)

    def test_the_ledger_replicates_and_proves_a_key(self) -> None:
        self.murmur("ledger", "put", "colour", "red")
        self.assertEqual("red", self.murmur("ledger", "get", "colour", at="ben"))
        identities = [json.loads(self.https(f"{api}/v1/version")[1])["identity"] for api in (ADA, BEN)]
        self.murmur(
            "ledger", "verify", "--signer", ",".join(identities), stdin=self.murmur("ledger", "proof", "colour")
        )

    def test_the_ledger_runs_a_state_machine_from_a_jar(self) -> None:
        needs_jvm("users' jars")
        call = {"op": "call", "machine": "echo", "key": "partition", "value": "hello"}
        self.assertIn("hello", self.murmur("ledger", "transact", "--json", stdin=json.dumps({"steps": [call]})))

    def test_the_ledger_is_backed_up_restored_and_erased(self) -> None:
        self.murmur("ledger", "put", "kept", "before")
        self.murmur("ledger", "backup", "ledger.backup")
        self.murmur("ledger", "put", "kept", "a secret written by mistake")
        self.murmur("ledger", "restore", "ledger.backup", "--replace")
        self.assertEqual("before", self.murmur("ledger", "get", "kept", at="ben"))
        self.murmur("ledger", "erase")
        for agent in "ada", "ben":
            files = [Path(folder, name) for folder, _, names in os.walk(agent) for name in names]
            self.assertTrue(files)
            for file in filter(Path.is_file, files):
                with suppress(FileNotFoundError):  # the ledger goes on deleting snapshots and segments
                    self.assertFalse(b"a secret written by mistake" in file.read_bytes(), file)

    def test_only_an_agent_with_a_ledger_opens_its_jar_and_cache(self) -> None:
        needs_jvm("jars and caches")
        options = ["--bind", "127.0.0.1:0", "--api", "127.0.0.1:18967"]
        plain = self.start("plain", self.launcher, "agent", *options, env={"MURMUR_SECURITY_KEYS": swarm_key()})
        self.addCleanup(stop, plain)
        until(lambda: run(self.launcher, "put", "key", "value", "--api", "127.0.0.1:18967"))
        self.assertIn("ledger.bind", run(self.launcher, "ledger", "get", "key", "--api", "127.0.0.1:18967", code=1))
        self.assertEqual({"murmur.jar", "agent.aot"}, until(lambda: jars_and_caches(plain.pid)))
        self.assertEqual({"murmur.jar", "ledger.jar", "ledger.aot"}, until(lambda: jars_and_caches(self.ada.pid)))

    def test_it_runs_from_a_path_with_a_space_and_with_any_collector(self) -> None:
        run("cp", "--archive", "--link", "murmur", "my programs")
        launcher = self.work / "my programs/bin/murmur"
        self.assertIn("murmur", run(launcher, "--version"))
        needs_jvm("a choice of collectors")
        plain = {"MURMUR_SECURITY_KEYS": swarm_key()}
        for settings in plain, plain | {"MURMUR_LEDGER_BIND": "127.0.0.1:18968"}:
            for collector in "G1", "Serial", "Parallel":
                env = settings | {"MURMUR_JAVA_OPTS": f"-XX:+Use{collector}GC"}
                run(launcher, "agent", "--check-config", "--data-dir", "unused", env=env)
                run(launcher, "init", "--help", env=env)

    def test_no_cache_holds_machine_code_for_the_builders_cpu(self) -> None:
        needs_jvm("caches")
        # The launcher would not load such code, so ask for it.
        env = {"MURMUR_JAVA_OPTS": "-XX:+AOTAdapterCaching -Xlog:aot+codecache+init=debug"}
        for command in ["get"], ["sim"], ["init"], ["agent"], ["with-ledger", "agent"]:
            self.assertIn("AOT Code Cache is empty", run(self.launcher, *command, "--help", env=env), command)

    def test_the_simulator_runs_in_a_small_heap(self) -> None:
        needs_jvm("the simulator")
        run(self.launcher, "sim", "--agents", "10", env={"MURMUR_JAVA_OPTS": "-Xmx64m"})

    def test_a_ledger_is_configured_through_a_pipe(self) -> None:
        settings = '{store: {dataDir: piped}, ledger: {bind: "127.0.0.1:18968", machines: [absent.jar]}}'
        message = run(self.launcher, "agent", "--check-config", "--config", "/dev/stdin", stdin=settings, code=2)
        self.assertIn("ledger.machines" if NATIVE else "absent.jar", message)

    def test_a_missing_jar_of_the_ledger_is_reported_in_one_line(self) -> None:
        needs_jvm("jars")
        run("cp", "--archive", "--link", "murmur", "partial")
        Path("partial/lib/ledger.jar").unlink()
        ledger = {"MURMUR_LEDGER_BIND": "127.0.0.1:18968", "MURMUR_SECURITY_KEYS": swarm_key()}
        for words in ["agent", "--data-dir", "unused"], ["dev"], ["demo", "exchange"]:
            message = run("partial/bin/murmur", *words, env=ledger, code=2)
            self.assertRegex(message, r"\Amurmur: the ledger needs lib/ledger.jar.*\Z")
        run("partial/bin/murmur", "agent", "--check-config")

    def test_a_lock_runs_its_command_in_a_process_group_of_its_own(self) -> None:
        script = 'echo $$ $(cut -d " " -f 5 /proc/$$/stat) "$0"; exit 7'
        process, group, word = self.murmur("lock", "büro", "--", "sh", "-c", script, "münchen", code=7).split()
        self.assertEqual((process, "münchen"), (group, word))

    def test_voters_decide_with_a_certificate(self) -> None:
        self.murmur("ca", "issue", "ada/ada.request", "ben/ben.request", "--voter")
        self.murmur("ca", "found", "ada/ada.passport", "ben/ben.passport")
        self.murmur("found", "founding.epoch")
        until(lambda: "ada" in self.murmur("voters", at="ben"))
        question = json.loads(self.murmur("propose", "roll out v2", "--until", "10m", "--json"))["id"]
        until(lambda: self.murmur("vote", question, "accept", at="ben"))
        self.murmur("vote", question, "accept")
        self.murmur("decisions", question, "--wait", "60s", "--out", "v2.certificate")
        self.assertIn("accept", self.murmur("verify", "v2.certificate", "--authority", "authority.pub"))

    def test_the_native_code_for_signatures_loads(self) -> None:
        needs_jvm("Corretto")
        batch = json.dumps({"changes": [{"key": f"load/{key}", "value": "1"} for key in range(128)]})

        def loaded_after_more_writes() -> bool:
            for _ in range(8):
                self.assertEqual(200, self.https(f"{BEN}/v1/entries", "POST", batch)[0])
            return "libamazonCorrettoCryptoProvider" in Path(f"/proc/{self.ada.pid}/maps").read_text()

        until(loaded_after_more_writes)

    def test_a_damaged_store_is_reported_without_a_stack_trace(self) -> None:
        write(Path("damaged/agent.mv"), "no store\n" * 2000)
        options = ["--bind", "127.0.0.1:0", "--api", "127.0.0.1:0", "--data-dir", "damaged"]
        message = run(self.launcher, "agent", *options, env={"MURMUR_SECURITY_KEYS": swarm_key()}, code=2)
        self.assertIn("agent.mv", message)
        self.assertNotIn("\tat ", message)

    def test_a_local_swarm_starts_and_deletes_its_data(self) -> None:
        dev = self.start("dev", self.launcher, "dev", "2", "--port", "0", "--json")
        (line,) = until(lambda: re.findall(r"(?m)^\{.*\}\n", Path("dev.log").read_text()))
        swarm = json.loads(line)
        run(self.launcher, "ledger", "put", "colour", "red", "--api", swarm["agents"][1]["api"])
        self.assertEqual(0, stop(dev))
        self.assertFalse(Path(swarm["directory"]).exists())

    def test_the_simulator_saves_and_resumes_a_swarm(self) -> None:
        needs_jvm("the simulator")
        self.murmur("sim", "--agents", "20", "--save", "swarm.murmur", "--save-at", "2")
        self.murmur("sim", "--from", "swarm.murmur", "--json", "result.json")
        self.assertTrue(json.loads(Path("result.json").read_text()))

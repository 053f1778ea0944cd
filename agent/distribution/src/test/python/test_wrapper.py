"""A command behaves the same bare, under `join` with each kind of token, and under `lock`.

Each test names the differences that it allows, with their reasons.
MURMUR_COMMANDS names an installed command to run in place of the built archive.
"""

import contextlib
import json
import os
import pty
import re
import shlex
import signal
import subprocess
import sys
from collections import Counter
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any, ClassVar, TypeVar

from support import BARE, WorkspaceTest, require_isolation, run, until

T = TypeVar("T")
WRAPPED = [sys.executable, str(Path(__file__).with_name("wrapped.py"))]
SOCKET = "server/data/api.sock"
VARIABLES = {
    # A shell drops these,
    "INPUT_API-KEY": "k",
    "spring.profiles.active": "prod",
    "BASH_FUNC_f%%": "() { :; }",
    # has its own use for these,
    **dict.fromkeys(["name", "self", "home", "command", "options", "cache", "system", "PWD", "OLDPWD"], "mine"),
    # and these are for the command's runtime and telemetry.
    "JAVA_TOOL_OPTIONS": "-javaagent:missing.jar",
    "JDK_JAVA_OPTIONS": "-Xlog:gc",
    "OTEL_TRACES_EXPORTER": "console",
    "OTEL_LOGS_EXPORTER": "console",
    "OTEL_METRICS_EXPORTER": "prometheus",
    "LC_ALL": "C",
    "BINARY": os.fsdecode(b"\xff\n\xc3\xa9="),
    "LONG": "x" * 120_000,
}


def descendants(pid: int) -> list[int]:
    children = [int(each) for task in Path(f"/proc/{pid}/task").glob("*/children") for each in task.read_text().split()]
    return [each for child in children for each in (child, *descendants(child))]


class WrapperTest(WorkspaceTest):
    wrappers: ClassVar[dict[str, list[str]]]

    @classmethod
    def prepare(cls) -> None:
        require_isolation()
        for number in signal.SIGHUP, signal.SIGINT, signal.SIGQUIT:  # a background job's children would ignore these
            cls.addClassCleanup(signal.signal, number, signal.signal(number, signal.SIG_DFL))
        murmur = os.environ.get("MURMUR_COMMANDS", "").split(":")[0] or str(cls.unpack())
        init = ["init", "--dir=server", "--bind=127.0.0.1:7956", "--api=127.0.0.1:7957", "--ledger"]
        cls.start("server", murmur, *init, env={"MURMUR_LEDGER_REPLICAS": "1"})
        cls.wrappers = {"lock": [murmur, "lock", "--api", f"unix:{SOCKET}", "--ttl=1m", "l", "--"]}
        kinds = {"lasting": [], "ephemeral": ["--ephemeral"], "team": ["--team", "a"]}
        for kind, options in kinds.items():
            if kind == "team" and "--team" not in run(murmur, "invite", "--help"):
                continue
            printed = until(lambda: run(murmur, "invite", *options, env={"MURMUR_API": f"unix:{SOCKET}"}))  # noqa: B023
            where = ["--dir=member", "--name=member", "--bind=127.0.0.1:7966"] if kind == "lasting" else []
            cls.wrappers[kind] = [murmur, "join", *where, re.findall(r"murmur-join2-[\w-]+", printed)[0], "--"]
        until(lambda: run(*cls.wrappers["lock"], "true"))

    def compare(self, observe: Callable[[list[str]], T], allowed: Callable[[T], T] = lambda bare: bare) -> T:
        """Returns what the bare command observes."""
        bare = observe([])
        for kind, wrapper in self.wrappers.items():
            with self.subTest(kind):
                self.assertEqual(allowed(bare), observe(wrapper))
        return bare

    @contextlib.contextmanager
    def running(self, words: list[str], **options: Any) -> Iterator[subprocess.Popen[bytes]]:
        Path("report").write_text("")
        defaults: dict[str, Any] = {"env": BARE, "stdin": subprocess.PIPE, "process_group": 0}
        with subprocess.Popen(words, **defaults | options) as process:
            try:
                yield process
            except BaseException:
                for pid in [*descendants(process.pid), process.pid]:
                    os.kill(pid, signal.SIGKILL)
                raise

    @staticmethod
    def reported() -> Counter[str]:
        return Counter(Path("report").read_text().splitlines())

    def await_report(self, *lines: str) -> None:
        until(lambda: all(self.reported()[line] for line in lines), 30, 0.02)

    def test_a_command_starts_with_the_same_state(self) -> None:
        def observe(wrapper: list[str]) -> dict[str, Any]:
            command = [*WRAPPED, "state", "report", "@file", "--", "", "a 'b'", "é"]
            with open("server.log") as passed:
                words = ["prlimit", "--nofile=1024:", *wrapper, *command]
                streams = {"stdout": subprocess.PIPE, "stderr": subprocess.PIPE, "pass_fds": [passed.fileno()]}
                with self.running(words, env=BARE | VARIABLES, umask=0o027, **streams) as process:
                    printed = process.communicate(b"typed", 90)
            self.assertEqual((0, b"output\n", b"errors\n"), (process.returncode, *printed))
            seen: dict[str, Any] = json.loads(Path("report").read_text())
            for name in "MURMUR_API", "MURMUR_LOCK_TOKEN":  # they are what the wrapper is for
                seen["environment"].pop(name, None)
            seen["environment"]["LONG"] = len(seen["environment"].get("LONG", ""))
            return seen

        self.maxDiff = None
        self.assertEqual("typed", self.compare(observe)["input"])

    def test_the_same_signals_are_ignored(self) -> None:
        def observe(wrapper: list[str]) -> int:
            mask = run("nohup", *wrapper, "grep", "SigIgn", "/proc/self/status").split()[1]
            return int(mask, 16) & 0x7FFFFFFF  # glibc's posix_spawn ignores two signals that only glibc uses

        self.assertEqual(1 << signal.SIGHUP - 1, self.compare(observe))

    def test_a_signal_reaches_the_same_processes(self) -> None:
        # Real-time signals, SIGTTIN and SIGTTOU are not forwarded, because Java cannot handle the first, and the
        # wrapper needs the others for the terminal.
        names = ["HUP", "USR1", "USR2", "ALRM", "ABRT", "XCPU", "VTALRM", "PROF", "IO", "PWR", "TERM"]
        from_terminals = ["INT", "QUIT", "WINCH"]

        def observe(wrapper: list[str]) -> Counter[str]:
            with self.running([*wrapper, *WRAPPED, "family", "report"]) as process:
                self.await_report("command ready", "child ready", "tool ready")
                for name in names + from_terminals:
                    process.send_signal(signal.Signals["SIG" + name])
                    self.await_report(f"command SIG{name}")
                process.terminate()
                until(lambda: self.reported()["command SIGTERM"] == 2, 30, 0.02)
                process.communicate(timeout=90)
            self.assertEqual(0, process.returncode)
            return self.reported()

        # The wrapper cannot tell these from the ones that a terminal sends to the whole group.
        self.compare(observe, lambda bare: bare + Counter(f"child SIG{name}" for name in from_terminals))

    def test_a_service_manager_stops_each_process(self) -> None:
        def observe(wrapper: list[str]) -> set[str]:
            with self.running([*wrapper, *WRAPPED, "family", "report"]) as process:
                self.await_report("command ready", "child ready", "tool ready")
                for pid in [process.pid, *descendants(process.pid)]:
                    os.kill(pid, signal.SIGTERM)
                self.await_report("command SIGTERM", "child SIGTERM", "tool SIGTERM")
                process.communicate(timeout=90)
            # The wrapper cannot know that the command has got the signal already.
            counts = self.reported() - Counter(["command SIGTERM"]) | Counter(["command SIGTERM"])
            return {f"{line} {count}" for line, count in counts.items()} | {f"exit {process.returncode}"}

        self.compare(observe)

    def test_the_exit_status_is_the_same(self) -> None:
        def observe(wrapper: list[str]) -> dict[str, int]:
            scripts = ["exit 7", "exit 130", "kill -INT $$", "kill -TERM $$"]
            return {each: subprocess.call([*wrapper, "sh", "-c", each], env=BARE, timeout=90) for each in scripts}

        # Shells report that code either way, and only SIGINT changes what they do next.
        self.compare(observe, lambda bare: bare | {"kill -TERM $$": 128 + signal.SIGTERM})

    def test_a_missing_program_has_the_same_status(self) -> None:
        self.assertEqual(127, self.compare(lambda wrapper: subprocess.call(["env", *wrapper, "./none"], env=BARE)))

    def test_a_slow_reader_of_the_output_finishes(self) -> None:
        script = "exec > >(sleep 0.3; cat); echo logged"
        self.assertEqual("logged", self.compare(lambda wrapper: run(*wrapper, "bash", "-c", script)))

    def test_what_a_stopped_command_leaves_is_ended(self) -> None:
        # Bare, it would run on. Here it would hold a lock or a membership that nobody watches.
        script = f"{shlex.join(WRAPPED)} leftover report < <(sleep 600) & wait"
        with self.running([*self.wrappers["ephemeral"], "bash", "-c", script]) as process:
            self.await_report("leftover ready")
            process.terminate()
            self.assertEqual(143, process.wait(90))
            self.assertEqual(1, self.reported()["leftover SIGTERM"])

    def test_as_the_first_process_it_reaps_orphans(self) -> None:
        run("unshare", "--pid", "--fork", "--mount-proc", *self.wrappers["ephemeral"], *WRAPPED, "orphans", "report")

    @contextlib.contextmanager
    def terminal(self) -> Iterator[Callable[[str], object]]:
        """Yields the keyboard of an interactive shell."""
        keyboard, line = pty.openpty()
        streams = {"stdin": line, "stdout": line, "stderr": line, "process_group": None}
        with contextlib.ExitStack() as stack:
            stack.callback(os.close, line)
            stack.callback(os.close, keyboard)
            shell = stack.enter_context(self.running(["setsid", "--ctty", "bash", "--norc", "-i"], **streams))
            yield lambda keys: os.write(keyboard, keys.encode())
            os.write(keyboard, b"exit\n")
            shell.wait(90)

    def test_a_program_below_the_command_reads_the_terminal(self) -> None:
        def observe(wrapper: list[str]) -> Counter[str]:
            program = "echo asking >>report; read -r line; echo $line >>report"
            with self.terminal() as press:
                press(shlex.join([*wrapper, "timeout", "90", "sh", "-c", program]) + "; echo exit $? >>report\n")
                self.await_report("asking")
                press("typed\n")
                self.await_report("exit 0")
            return self.reported()

        self.assertIn("typed", self.compare(observe))

    def test_a_killed_command_leaves_the_terminal_as_it_was(self) -> None:
        def observe(wrapper: list[str]) -> Counter[str]:
            with self.terminal() as press:
                press(shlex.join([*wrapper, "sh", "-c", "stty -echo; kill -9 $$"]) + "\n")
                press("stty -a | tr ' ' '\\n' | grep -xE -- '-?echo' >>report; echo done >>report\n")
                self.await_report("done")
            return self.reported()

        self.assertIn("echo", self.compare(observe))

    def test_ctrl_c_ends_a_script(self) -> None:
        def observe(wrapper: list[str]) -> list[Counter[str]]:
            reports = []
            for program in "", "read -r _; ":  # a command that reads gets the terminal for itself
                step = [*wrapper, "sh", "-c", f"{program}echo running >>report; exec sleep 90"]
                with self.terminal() as press:
                    press(shlex.join(["bash", "-c", shlex.join(step) + "; echo next >>report"]) + "\n\n")
                    self.await_report("running")
                    press("\x03")
                    until(lambda: press("echo prompt >>report\n") and self.reported()["prompt"], 30)
                reports.append(Counter(set(self.reported())))
            return reports

        self.assertEqual([Counter(["running", "prompt"])] * 2, self.compare(observe))

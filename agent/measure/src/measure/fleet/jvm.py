"""One JVM with embedded agents. `FleetHost.java` describes its requests and responses."""

import itertools
import os
import signal
import subprocess
import threading
import time
from collections.abc import Callable
from concurrent.futures import Future
from contextlib import suppress
from pathlib import Path

from measure.builds import Unmeasured
from measure.fleet.jars import Host

Response = Future[list[str]]

OPTIONS = [
    "--enable-native-access=ALL-UNNAMED",
    "--sun-misc-unsafe-memory-access=allow",
    "-Djava.util.logging.SimpleFormatter.format=%1$tT.%1$tL %4$s %5$s%6$s%n",
    "-Xlog:all=off:stdout",
    "-Xlog:all=warning:stderr",
]


def seconds_of(nanos: str) -> float:
    """Converts a time of the host to one of `time.monotonic`."""
    return int(nanos) / 1e9


class Jvm:
    def __init__(self, host: Host, heap_percent: float, log: Path, observe: Callable[[list[str]], None]) -> None:
        """`observe` gets each line that is not a response, on another thread."""
        self.log, self.observe = log, observe
        self.sampled = 0.0
        self.is_paused = False
        self.ids = itertools.count()
        self.pending: dict[str, Response] = {}
        self.sending = threading.Lock()
        options = [*OPTIONS, f"-XX:MaxRAMPercentage={heap_percent}", *os.environ.get("MURMUR_JAVA_OPTS", "").split()]
        command = [str(host.java), *options, "-cp", host.class_path, "io.murmur.embedded.fleet.FleetHost"]
        with open(log, "ab") as errors:
            self.process = subprocess.Popen(
                command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=errors, encoding="utf-8", bufsize=1
            )
        self.reader = threading.Thread(target=self.read, daemon=True)
        self.reader.start()

    def request(self, *words: str, then: Callable[[], object] = lambda: None) -> Response:
        """Sends a request. `then` runs when it has succeeded, before any later line is observed."""
        assert self.process.stdin
        response = Response()
        response.add_done_callback(lambda done: done.exception() or then())
        with self.sending:
            number = str(next(self.ids))
            self.pending[number] = response
            try:
                self.process.stdin.write("\t".join([number, *words]) + "\n")
            except BrokenPipeError:
                raise self.exit() from None
        return response

    def read(self) -> None:
        assert self.process.stdout
        for line in self.process.stdout:
            if not line.endswith("\n"):
                break  # the process was killed in the middle of a line
            match words := line[:-1].split("\t"):
                case ["done", number, *result]:
                    self.pending.pop(number).set_result(result)
                case ["failed", number, reason]:
                    self.pending.pop(number).set_exception(Unmeasured(reason))
                case ["sampled", nanos]:
                    self.sampled = seconds_of(nanos)
                case _:
                    self.observe(words)
        for response in list(self.pending.values()):
            response.set_exception(self.exit())

    def exit(self) -> Unmeasured:
        return Unmeasured(f"a JVM exited with {self.process.wait()}; see {self.log.name}")

    def pause(self) -> None:
        self.is_paused = True
        self.process.send_signal(signal.SIGSTOP)

    def resume(self) -> None:
        self.process.send_signal(signal.SIGCONT)
        self.is_paused = False

    def cpu_seconds(self) -> float:
        """Returns 0 once the process has ended."""
        try:
            return time.clock_gettime(~self.process.pid << 3 | 2)  # the id that clock_getcpuclockid(3) returns
        except OSError:
            return 0

    def close(self) -> None:
        """Lets the JVM exit by itself, so that a profiler can write its file."""
        assert self.process.stdin and self.process.stdout
        self.resume()
        with suppress(BrokenPipeError):
            self.process.stdin.close()
        try:
            self.process.wait(10)
        except subprocess.TimeoutExpired:
            self.process.kill()
            self.process.wait()
        self.reader.join()
        self.process.stdout.close()

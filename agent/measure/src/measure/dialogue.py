"""A load generator in a process of its own, which responds to each line of input with a line of numbers."""

import select
import subprocess
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

from measure.builds import Unmeasured
from measure.system import Word, environment

PATIENCE_SECONDS = 120


@dataclass(frozen=True)
class Dialogue:
    process: subprocess.Popen[bytes]
    log: Path

    def ask(self, line: str, seconds: float = 0) -> list[float]:
        self.send(line)
        return self.receive(seconds)

    def send(self, line: str) -> None:
        assert self.process.stdin
        try:
            self.process.stdin.write(f"{line}\n".encode())
        except BrokenPipeError:
            raise self.failure() from None

    def receive(self, seconds: float = 0) -> list[float]:
        """Waits for a response that should take `seconds`."""
        assert self.process.stdout
        if not select.select([self.process.stdout], [], [], seconds + PATIENCE_SECONDS)[0]:
            raise Unmeasured("the clients do not respond")
        if not (response := self.process.stdout.readline()):
            raise self.failure()
        return list(map(float, response.split()))

    def finish(self) -> None:
        """Ends the input, so that the program cleans up and exits."""
        self.process.communicate(timeout=PATIENCE_SECONDS)
        if self.process.returncode != 0:
            raise self.failure()

    def failure(self) -> Unmeasured:
        *_, last = "the clients have exited", *self.log.read_text().strip().splitlines()
        return Unmeasured(last)


@contextmanager
def dialogue(command: Sequence[Word], log: Path, variables: Mapping[str, str] | None = None) -> Iterator[Dialogue]:
    pipe, env = subprocess.PIPE, environment(variables or {})
    with (
        open(log, "wb") as errors,
        subprocess.Popen(command, bufsize=0, env=env, stdin=pipe, stdout=pipe, stderr=errors) as process,
    ):
        try:
            yield Dialogue(process, log)
        finally:
            process.kill()

"""Processes that a test kills and restarts."""

import base64
import contextlib
import os
import random
import socket
import subprocess
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path

from support import launcher

NAMES = ("ada", "ben", "cleo")


class Process:
    def __init__(self, command: Sequence[str], environment: Mapping[str, str], log: Path) -> None:
        self._command = command
        self._environment = {**os.environ, **environment}
        self._log = log
        self._process = self._start()

    def check(self) -> None:
        assert self._process.poll() is None, f"{self._log.stem} exited by itself:\n{self._log.read_text()}"

    def crash_and_restart(self) -> None:
        self.check()
        self.close()
        self.restart()

    def restart(self) -> None:
        self._process = self._start()

    def close(self) -> None:
        """Sends SIGKILL."""
        self._process.kill()
        self._process.wait()

    def _start(self) -> subprocess.Popen[bytes]:
        with self._log.open("a") as log:
            return subprocess.Popen(self._command, env=self._environment, stdout=log, stderr=log)


@contextlib.contextmanager
def three_agents(folder: Path, *, ledger: bool = True) -> Iterator[dict[str, Process]]:
    """Starts three agents with data directories, and yields them by the address of their API."""
    subprocess.run([*launcher(), "--version"], check=True, stdout=subprocess.DEVNULL)  # builds once, if necessary
    ports = free_ports()
    gossip = [f"127.0.0.1:{next(ports)}" for _ in NAMES]
    shared = {
        "MURMUR_SECURITY_KEYS": base64.b64encode(os.urandom(32)).decode(),
        "MURMUR_AGENT_JOIN": ",".join(gossip),
        "MURMUR_JAVA_OPTS": "-XX:TieredStopAtLevel=1",  # the agents live too briefly to gain from C2
    }
    with contextlib.ExitStack() as stack:
        agents = {}
        for name, bind in zip(NAMES, gossip, strict=True):
            api = f"127.0.0.1:{next(ports)}"
            options = ["--name", name, "--bind", bind, "--api", api, "--data-dir", str(folder / name)]
            founder = {"MURMUR_LEDGER_FOUNDERS": ",".join(NAMES), "MURMUR_LEDGER_BIND": f"127.0.0.1:{next(ports)}"}
            environment = shared | founder if ledger else shared
            agent = Process([*launcher(), "agent", *options], environment, folder / f"{name}.log")
            agents[api] = stack.enter_context(contextlib.closing(agent))
        yield agents


def free_ports() -> Iterator[int]:
    """The ports are below the ephemeral range, so that no connection takes one while its agent restarts."""
    for port in range(random.randrange(10_000, 30_000), 32_768):
        try:
            with socket.socket() as tcp, socket.socket(type=socket.SOCK_DGRAM) as udp:
                tcp.bind(("127.0.0.1", port))
                udp.bind(("127.0.0.1", port))
        except OSError:
            continue
        yield port

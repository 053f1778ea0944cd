"""Agents of Serf on loopback, with encryption and its settings for a LAN."""

import shutil
import socket
import subprocess
import tempfile
from collections.abc import Iterator, Mapping
from contextlib import ExitStack, contextmanager
from pathlib import Path

from measure.builds import Skipped
from measure.swarm import Process, free_address, wait_for
from measure.system import swarm_key


class Serf(Process):
    def __init__(self, log: Path, key: str, seed: str | None, running: ExitStack) -> None:
        self.name, self.address, rpc = log.stem, free_address(), free_address()
        options = [f"-node={self.name}", f"-bind={self.address}", f"-rpc-addr={rpc}", f"-encrypt={key}"]
        with open(log, "wb") as out:
            command = ["serf", "agent", *options, *([f"-join={seed}"] if seed else [])]
            super().__init__(running.enter_context(subprocess.Popen(command, stdout=out, stderr=out)), log)
        running.callback(self.process.kill)
        self.await_line("Log data will now stream in")
        self.rpc = running.enter_context(socket.create_connection(("127.0.0.1", int(rpc.rpartition(":")[2])), 30))
        self.request("handshake", {"Version": 1})

    def request(self, command: str, body: Mapping[str, str | int]) -> None:
        self.rpc.sendall(message_pack({"Command": command, "Seq": 1}) + message_pack(body))
        self.rpc.recv(1024)

    def await_line(self, text: str) -> None:
        wait_for(f"Serf logging {text!r}", lambda: text in self.log.read_text(), pause=0.002)


def message_pack(value: Mapping[str, str | int] | str | int) -> bytes:
    """Encodes small maps, ASCII strings and integers."""
    if isinstance(value, int):
        return bytes([value])
    if isinstance(value, str):
        return b"\xda" + len(value).to_bytes(2) + value.encode()
    return bytes([0x80 + len(value)]) + b"".join(message_pack(key) + message_pack(each) for key, each in value.items())


@contextmanager
def cluster(size: int) -> Iterator[list[Serf]]:
    if not shutil.which("serf"):
        raise Skipped("needs serf on the PATH")
    with tempfile.TemporaryDirectory(prefix="murmur-measure-") as folder, ExitStack() as running:
        key = swarm_key()
        agents: list[Serf] = []
        for number in range(size):
            agents.append(Serf(Path(folder, f"serf-{number}.log"), key, agents[0].address if agents else None, running))
        wait_for("joining", lambda: all(agent.log.read_text().count("EventMemberJoin") >= size for agent in agents))
        yield agents

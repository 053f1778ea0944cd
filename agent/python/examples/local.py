"""Starts the processes of an example, and stops them when it ends. It needs `murmur` on the PATH."""

import contextlib
import json
import os
import shutil
import socket
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from typing import Any

import murmur

if not shutil.which("murmur"):
    sys.exit("murmur is not on the PATH")


@contextlib.contextmanager
def running(*command: str) -> Iterator[subprocess.Popen[str]]:
    with subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as process:
        try:
            yield process
        finally:
            process.terminate()


def first_line(process: subprocess.Popen[str]) -> str:
    line = process.stdout.readline() if process.stdout else ""
    return line.strip() or sys.exit(f"{process.args!r} did not start")


@contextlib.contextmanager
def dev_swarm(agents: int) -> Iterator[Any]:
    """Runs `murmur dev` on free ports, and yields the JSON that describes it."""
    with running("murmur", "dev", str(agents), "--port", "0", "--json") as process:
        yield json.loads(first_line(process))


def free_address() -> str:
    """Returns an address for gossip over UDP, and for jobs over TCP."""
    with socket.socket() as tcp, socket.socket(type=socket.SOCK_DGRAM) as udp:
        tcp.bind(("127.0.0.1", 0))
        udp.bind(tcp.getsockname())
        return f"127.0.0.1:{tcp.getsockname()[1]}"


@contextlib.contextmanager
def server(*options: str) -> Iterator[str]:
    """Runs a swarm of one from `murmur init`, and yields its API."""
    os.environ["MURMUR_LOG_LEVEL"] = "error"
    with tempfile.TemporaryDirectory() as home:
        init = ["murmur", "init", "--dir", home, "--bind", free_address(), "--api", "127.0.0.1:0", "--no-start"]
        subprocess.run([*init, *options], check=True, capture_output=True)
        with running("murmur", "agent", "--config", f"{home}/murmur.yaml") as agent:
            first_line(agent)
            api = f"unix:{home}/data/api.sock"
            with murmur.Client(api) as client:
                client.wait_ready()
            yield api


def invite(api: str, *options: str) -> None:
    """Creates the token that later sandboxes inherit."""
    token = subprocess.run(["murmur", "invite", "--api", api, *options], check=True, capture_output=True, text=True)
    os.environ["MURMUR_JOIN_TOKEN"] = token.stdout.split()[-1]


def sandbox(*arguments: str) -> contextlib.AbstractContextManager[subprocess.Popen[str]]:
    """Runs Python as a sandbox would. That needs only the token and TCP, and writes no files."""
    return running("murmur", "join", "--", sys.executable, *arguments)

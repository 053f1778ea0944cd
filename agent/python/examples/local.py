"""Starts the processes of an example, and stops them when it ends. It needs `murmur` on the PATH."""

import contextlib
import json
import shutil
import subprocess
import sys
from collections.abc import Iterator
from typing import Any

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

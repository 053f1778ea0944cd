"""What the tests share, besides fixtures."""

import base64
import contextlib
import os
import re
import shlex
import subprocess
import time
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import AnyStr, TypeVar

import murmur

T = TypeVar("T")

PROJECT = Path(__file__).resolve().parents[1]
CHECKOUT = PROJECT.parents[1]
TIMEOUT = 60.0


def launcher() -> list[str]:
    return shlex.split(os.environ.get("MURMUR_COMMAND", "")) or [str(CHECKOUT / "murmur")]


@contextlib.contextmanager
def stopping(process: subprocess.Popen[AnyStr]) -> Iterator[subprocess.Popen[AnyStr]]:
    with process:
        try:
            yield process
        finally:
            process.terminate()
            with contextlib.suppress(subprocess.TimeoutExpired):
                process.wait(TIMEOUT)
            process.kill()


@contextlib.contextmanager
def lone_agent(**variables: str) -> Iterator[str]:
    """Runs a swarm of one agent with these `MURMUR_` variables, and yields the address of its API."""
    with agent_process(**variables) as (api, _):
        yield api


@contextlib.contextmanager
def agent_process(**variables: str) -> Iterator[tuple[str, subprocess.Popen[str]]]:
    command = [*launcher(), "agent", "--bind", "127.0.0.1:0", "--api", "127.0.0.1:0"]
    env = os.environ | {"MURMUR_SECURITY_KEYS": base64.b64encode(os.urandom(32)).decode()} | variables
    with stopping(subprocess.Popen(command, env=env, stdout=subprocess.PIPE, text=True)) as process:
        started = re.search(r"API at (https?://[\d.:]+)", process.stdout.readline() if process.stdout else "")
        assert started, "the agent did not start"
        yield started[1], process


def eventually(read: Callable[[], T | None]) -> T:
    """Returns the first result that is true."""
    end = time.monotonic() + TIMEOUT
    while not (result := read()):
        assert time.monotonic() < end, f"still {result!r} after {TIMEOUT} s"
        time.sleep(0.02)
    return result


def first(watch: murmur.Watch[T], matches: Callable[[T], object]) -> T:
    """Returns the first item that matches."""
    end = time.monotonic() + TIMEOUT
    while not matches(item := watch.next(end - time.monotonic())):
        pass
    return item

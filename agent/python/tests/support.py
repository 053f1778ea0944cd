"""What the tests share, besides fixtures."""

import contextlib
import os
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
PATIENCE = 60.0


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
                process.wait(PATIENCE)
            process.kill()


def eventually(read: Callable[[], T | None]) -> T:
    """Returns the first result that is true."""
    end = time.monotonic() + PATIENCE
    while not (result := read()):
        assert time.monotonic() < end, f"still {result!r} after {PATIENCE} s"
        time.sleep(0.02)
    return result


def first(watch: murmur.Watch[T], matches: Callable[[T], object]) -> T:
    """Returns the first item that matches."""
    end = time.monotonic() + PATIENCE
    while not matches(item := watch.next(end - time.monotonic())):
        pass
    return item

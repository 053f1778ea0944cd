"""Finds the job around this process. MCP clients pass on few variables, and a job's port is random."""

import contextlib
import os
from pathlib import Path


def api_of_job() -> str | None:
    """Returns `None` outside a job, and on systems other than Linux."""
    process, api = Path(f"/proc/{os.getppid()}"), None
    with contextlib.suppress(OSError):  # beyond the first process
        while True:
            words = (process / "cmdline").read_bytes().split(b"\0")
            if b"join" in words and b"--" in words and b"murmur" in b" ".join(words[: words.index(b"join")]):
                if api is None:
                    raise ValueError("it runs in a job whose API it cannot find: pass MURMUR_API on to it")
                return api
            api = _variable(process) or api  # the outermost one is the job's command
            process = Path("/proc", (process / "stat").read_bytes().rpartition(b")")[2].split()[1].decode())
    return None


def _variable(process: Path) -> str | None:
    with contextlib.suppress(OSError):  # it belongs to another user
        for each in (process / "environ").read_bytes().split(b"\0"):
            if each.startswith(b"MURMUR_API="):
                return os.fsdecode(each.partition(b"=")[2])
    return None

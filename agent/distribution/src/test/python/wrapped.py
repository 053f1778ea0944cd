"""The commands of `test_wrapper`. Each reports what it observes, in a file whose name is its second argument."""

import contextlib
import json
import os
import resource
import signal
import socket
import subprocess
import sys
import time
from pathlib import Path

REPORT = Path(sys.argv[2])
UNCATCHABLE = {signal.SIGKILL, signal.SIGSTOP, signal.SIGCHLD, signal.SIGCONT}


def state() -> None:
    """Also uses the port for metrics, and both outputs."""
    socket.create_server(("127.0.0.1", 9464)).close()
    descriptors = {}
    for number in os.listdir("/proc/self/fd"):
        with contextlib.suppress(OSError):
            descriptors[number] = os.readlink(f"/proc/self/fd/{number}").split(":")[0]
    variables = [each.decode("latin-1").split("=", 1) for each in Path("/proc/self/environ").read_bytes().split(b"\0")]
    status = dict(line.split(":", 1) for line in Path("/proc/self/status").read_text().splitlines())
    seen = {
        "environment": dict(variables[:-1]),
        "limits": {name: resource.getrlimit(getattr(resource, name)) for name in dir(resource) if "RLIMIT_" in name},
        "descriptors": descriptors,
        "process": {name: status[name].strip() for name in ("Umask", "SigBlk")} | {"cwd": os.getcwd()},
        "arguments": sys.argv[3:],
        "input": sys.stdin.read(),
    }
    REPORT.write_text(json.dumps(seen))
    print("output")
    print("errors", file=sys.stderr)


def record(name: str) -> None:
    """Notes each signal until the input ends."""

    def note(text: str) -> None:
        with REPORT.open("a") as file:
            file.write(f"{name} {text}\n")

    for number in {*map(signal.Signals, range(1, 32))} - UNCATCHABLE:
        signal.signal(number, lambda received, _: note(signal.Signals(received).name))
    note("ready")
    sys.stdin.read()


def family() -> None:
    """Has a child, and a tool in a session of its own, as the MCP SDK starts its servers."""
    others = [
        subprocess.Popen([sys.executable, __file__, name, REPORT], start_new_session=name == "tool")
        for name in ("child", "tool")
    ]
    record("command")
    for each in others:
        each.wait()


def orphans() -> None:
    """Ends once its orphans are reaped."""
    pids = [subprocess.check_output("true & echo $!", shell=True, start_new_session=True).strip() for _ in range(20)]
    while any(os.path.exists(b"/proc/" + pid) for pid in pids):
        time.sleep(0.05)


if __name__ == "__main__":
    {"state": state, "family": family, "orphans": orphans}.get(sys.argv[1], lambda: record(sys.argv[1]))()

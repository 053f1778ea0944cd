"""Counts that need no help from the measured program: allocated bytes and instructions."""

import re
import shutil
import subprocess
from dataclasses import dataclass
from functools import cache

from measure.builds import Skipped, Unmeasured

UNITS = {"K": 2**10, "M": 2**20}


def allocated_bytes(log: str) -> int:
    """Returns what a JVM allocated, from its `-Xlog:gc,gc+exit` log: all that it collected, and what was left."""
    collections = re.findall(r"Pause .* (\d+)M->(\d+)M\(", log)
    left = re.findall(r"total (?:reserved \d+K, committed )?\d+K, used (\d+)K", log)
    if not left:
        raise Unmeasured("the JVM did not log its heap at exit")
    collected = sum(int(before) - int(after) for before, after in collections)
    return collected * UNITS["M"] + sum(map(int, left)) * UNITS["K"]


@dataclass(frozen=True)
class InstructionCounter:
    """A program that runs a command, and writes its instructions to files `counted*` in the current directory."""

    name: str
    words: tuple[str, ...]
    pattern: str

    def count(self, text: str) -> int:
        counts = re.findall(self.pattern, text, re.MULTILINE)
        if not counts:
            raise Unmeasured(f"{self.name} counted no instructions")
        return sum(map(int, counts))


PERF = InstructionCounter("perf", ("perf", "stat", "-x,", "-e", "instructions:u", "-o", "counted"), r"^(\d+),.*instr")
VALGRIND = InstructionCounter(
    "valgrind",
    (
        "valgrind",
        "--log-file=valgrind.log",
        "--px-default=allregs-at-mem-access",  # the JVM resumes after segmentation faults
        "--smc-check=all-non-file",  # and rewrites its compiled code
        "--tool=cachegrind",
        "--cache-sim=no",
        "--trace-children=yes",
        "--cachegrind-out-file=counted%p",
    ),
    r"^summary: (\d+)",
)


@cache
def instruction_counter() -> InstructionCounter:
    """Prefers the processor's counters, which most virtual machines lack."""
    if shutil.which("perf"):
        trial = subprocess.run(["perf", "stat", "-x,", "-e", "instructions:u", "true"], capture_output=True, text=True)
        if re.search(PERF.pattern, trial.stderr, re.MULTILINE):
            return PERF
    if shutil.which("valgrind"):
        return VALGRIND
    raise Skipped("needs perf with hardware counters, or valgrind")

"""The commands that run drivers. Python's client is that of this checkout, and Java's that of the build."""

import hashlib
import sys
import tomllib
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path

from measure.breadth.rows import Row
from measure.builds import CACHE, ROOT, Build, output
from measure.calls import java
from measure.system import Word

PACKAGE = ROOT / "agent/python"
PYTHON_PATH = f"{ROOT}/agent/measure/src:{PACKAGE}/src"


@dataclass(frozen=True)
class Runtimes:
    python: Sequence[Word]
    java: Sequence[Word]


def runtimes(build: Build, rows: Sequence[Row]) -> Runtimes:
    """Fetches libraries only if these rows need some."""
    is_plain = all(
        row.interface in ("http", "command", "team") and not (row.operation.peers or row.operation.has_worker)
        for row in rows
    )
    python = [sys.executable if is_plain else python_with_libraries(), "-B", "-P", "-m", "measure.breadth.driver"]
    return Runtimes(python, java(build, "Workloads.java") if any(row.interface == "java" for row in rows) else [])


def python_with_libraries() -> str:
    """Installs the package's dependencies and the peers' clients in a virtual environment, once."""
    project = tomllib.loads((PACKAGE / "pyproject.toml").read_text())["project"]
    ours = [*project["dependencies"], *project["optional-dependencies"]["mcp"]]
    theirs = Path(__file__).with_name("requirements.txt")
    home = CACHE / f"breadth-{hashlib.sha256(f'{ours}{theirs.read_text()}'.encode()).hexdigest()[:12]}"
    if not (home / "complete").exists():
        print("murmur measure: installing the clients' libraries ...", file=sys.stderr)
        output(sys.executable, "-m", "venv", "--clear", home)
        output(home / "bin/pip", "install", "--quiet", "--requirement", theirs, *ours)
        (home / "complete").touch()
    return str(home / "bin/python")

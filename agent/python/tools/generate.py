"""Derives the blocking client from the asyncio one. Run it after each change to `src/murmur/_async`."""

import re
import subprocess
import sys
from pathlib import Path

PACKAGE = Path(__file__).resolve().parents[1] / "src" / "murmur"
WRITTEN_FOR_EACH = {"__init__.py", "runtime.py", "transport.py"}
RULES = [
    (r"\basync (def|with|for)\b", r"\1"),
    (r"\bawait ", ""),
    (r"\bAwaitable\[([^][]*)\]", r"\1"),
    (r"\bAwaitable, ", ""),
    (r"Async(?=[A-Z])", ""),
    (r"\b__a(enter|exit|iter|next)__\b", r"__\1__"),
    (r"\basynccontextmanager\b", "contextmanager"),
]


def blocking_sources() -> dict[Path, str]:
    """Returns the text that each generated file should have."""
    sources = {}
    for source in sorted((PACKAGE / "_async").glob("*.py")):
        if source.name in WRITTEN_FOR_EACH:
            continue
        text = f"# Generated from _async/{source.name} by tools/generate.py. Do not edit.\n" + source.read_text()
        for pattern, replacement in RULES:
            text = re.sub(pattern, replacement, text)
        target = PACKAGE / "_blocking" / source.name
        sources[target] = ruff(ruff(text, target, "check", "--select=I", "--fix"), target, "format")
    return sources


def ruff(text: str, path: Path, *arguments: str) -> str:
    command = [sys.executable, "-m", "ruff", *arguments, "--quiet", "--no-cache", f"--stdin-filename={path}"]
    return subprocess.run(command, input=text, stdout=subprocess.PIPE, text=True, check=True).stdout


if __name__ == "__main__":
    for path, text in blocking_sources().items():
        path.write_text(text)

"""The builds to compare: this checkout, a commit, or a directory that is already built."""

import os
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

from measure.system import Word

ROOT = Path(__file__).resolve().parents[4]
CACHE = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache") / "murmur"
DEBIAN_CONFIG = "agent/distribution/src/main/debian/murmur.yaml"


class Unmeasured(Exception):
    """A figure could not be measured, for the reason in the message."""


class Skipped(Unmeasured):
    """The machine or the build lacks something that a figure needs."""


@dataclass(frozen=True)
class Build:
    name: str
    launcher: Path
    config: Path
    """The configuration that the build's Debian package installs."""
    is_secure: bool = False
    """Whether its swarms come from `murmur init` and `murmur join` instead."""


def output(*words: Word, cwd: Path = ROOT, env: Mapping[str, str] | None = None, seconds: float | None = None) -> str:
    """Runs a command that must succeed, and returns its output."""
    done = subprocess.run(
        words,
        cwd=cwd,
        env={**os.environ, **(env or {})},
        stdin=subprocess.DEVNULL,
        capture_output=True,
        text=True,
        timeout=seconds,
    )
    if done.returncode != 0:
        last = (done.stdout + done.stderr).strip().splitlines()[-10:]
        raise Unmeasured("\n".join([f"{' '.join(map(str, words))} exited with {done.returncode}", *last]))
    return done.stdout.strip()


def resolve(name: str | None) -> Build:
    """Returns the build of a directory or a commit, or that of this checkout for None."""
    if name is None:
        return of_checkout()
    return of_directory(name, Path(name).resolve()) if Path(name).is_dir() else of_commit(name)


def of_directory(name: str, home: Path) -> Build:
    launcher = next((path for path in (home / "bin/murmur", home / "murmur") if path.is_file()), None)
    if launcher is None:
        raise Unmeasured(f"{name} is neither an installation nor a checkout")
    configs = (home / "murmur.yaml", home / DEBIAN_CONFIG, ROOT / DEBIAN_CONFIG)
    return Build(name, launcher, next(path for path in configs if path.is_file()))


def of_commit(name: str) -> Build:
    commit = commit_of(name)
    home = CACHE / f"installed-{commit[:7]}"
    if not home.is_dir():
        with export(commit) as sources:
            installation = assemble(name, sources)
            shutil.copy(sources / DEBIAN_CONFIG, installation)
            installation.rename(home)
    return of_directory(name, home)


def commit_of(name: str) -> str:
    try:
        return output("git", "rev-parse", "--verify", "--end-of-options", f"{name}^{{commit}}")
    except Unmeasured:
        raise Unmeasured(f"{name} is neither a commit nor a directory") from None


@contextmanager
def export(commit: str) -> Iterator[Path]:
    """Yields a temporary directory in the cache that has a commit's files."""
    CACHE.mkdir(parents=True, exist_ok=True)
    with tempfile.TemporaryDirectory(dir=CACHE) as work:
        sources = Path(work, "sources")
        sources.mkdir()
        output("git", "archive", "--output", Path(work, "sources.tar"), commit)
        output("tar", "-xf", "../sources.tar", cwd=sources)
        yield sources


def of_checkout() -> Build:
    changed = last_change("*pom.xml", "*/src/main/*", "agent/distribution/assemble", "agent/distribution/rehearse")
    is_current = any(archive.stat().st_mtime > changed for archive in archives(ROOT))
    return of_directory("checkout", installation_in(ROOT) if is_current else assemble("this checkout", ROOT))


def last_change(*patterns: str) -> float:
    files = [ROOT / name for name in output("git", "ls-files", "-co", "--exclude-standard", *patterns).splitlines()]
    return max(file.stat().st_mtime for file in files if file.exists())


def assemble(name: str, sources: Path) -> Path:
    print(f"murmur measure: building the packages of {name}, which takes minutes ...", file=sys.stderr)
    maven(sources, "-Pdist", "-pl", "agent/distribution")
    return installation_in(sources)


def maven(sources: Path, *options: str) -> None:
    """Packages modules and their dependencies, without tests and linter."""
    env = {"JAVA_HOME": output(ROOT / "murmur", "jdk"), "MAVEN_OPTS": "--sun-misc-unsafe-memory-access=allow"}
    # Modules of earlier releases depend on test jars, which -Dmaven.test.skip would leave out.
    tests = "-Dmaven.test.skip" if sources == ROOT else "-DskipTests"
    output("mvn", "-B", "-q", tests, "-Dlint.skip", *options, "-am", "package", cwd=sources, env=env)


def archives(sources: Path) -> list[Path]:
    return list(sources.glob("agent/distribution/target/murmur-*.tar.gz"))


def installation_in(sources: Path) -> Path:
    """Returns the directory from which the newest archive was made."""
    newest = max(archives(sources), key=lambda archive: archive.stat().st_mtime)
    return newest.with_name(newest.name.removesuffix(".tar.gz"))

"""The package installs and works outside the checkout. The build uses this environment's tools, and no network."""

import os
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

from conftest import Swarm
from support import CHECKOUT, PROJECT

PROGRAM = """
import importlib.metadata, pathlib, sys
sys.modules["mcp"] = sys.modules["aiohttp"] = None  # the blocking client needs neither
import murmur
folder = pathlib.Path(murmur.__file__).parent
assert (folder / "py.typed").exists()
print(folder.parent)
print(*(need for need in importlib.metadata.requires("murmur-client") if "extra" not in need))
with murmur.Client(timeout=60) as client:
    print(client.version().name)
"""
OFFLINE = ["--quiet", "--no-deps", "--no-index", "--no-build-isolation", "--no-cache-dir"]


def run(*command: str | Path, cwd: Path, **variables: str) -> str:
    env = {name: value for name, value in os.environ.items() if name != "PYTHONPATH" and not name.startswith("GIT_")}
    return subprocess.run(command, cwd=cwd, env=env | variables, stdout=subprocess.PIPE, text=True, check=True).stdout


def wheel(folder: Path) -> str:
    files = set(PROJECT.rglob("*"))
    run(sys.executable, "-m", "pip", "wheel", *OFFLINE, PROJECT, cwd=folder)
    assert set(PROJECT.rglob("*")) == files, "the build wrote into the checkout"
    return str(next(folder.glob("murmur_client-*.whl")))


def git_url(folder: Path) -> str:
    """Commits a copy, so that the test covers uncommitted changes, and files that git would ignore are missed."""
    repository = folder / "repository"
    shutil.copytree(PROJECT, repository / "agent" / "python", ignore=shutil.ignore_patterns(".*", "node_modules"))
    shutil.copy(CHECKOUT / ".gitignore", repository)
    git = ["git", "-c", "user.name=test", "-c", "user.email=test@localhost", "-c", "commit.gpgSign=false"]
    for arguments in (["init", "--quiet"], ["add", "."], ["commit", "--quiet", "--message", "Copy"]):
        run(*git, *arguments, cwd=repository)
    return f"git+{repository.as_uri()}#subdirectory=agent/python"


def install(source: str, folder: Path) -> Path:
    package = wheel(folder) if source == "wheel" else git_url(folder)
    run(sys.executable, "-m", "pip", "install", *OFFLINE, "--target", folder / "site", package, cwd=folder)
    return folder / "site"


@pytest.mark.parametrize("source", ["wheel", "git"])
def test_the_installed_package_reaches_an_agent(swarm: Swarm, tmp_path: Path, source: str) -> None:
    site = install(source, tmp_path)
    printed = run(sys.executable, "-c", PROGRAM, cwd=tmp_path, PYTHONPATH=str(site), MURMUR_API=swarm.apis[0])
    assert printed.splitlines() == [str(site), "aiohttp>=3.14,<4", swarm.names[0]]

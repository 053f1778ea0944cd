"""The page of uses prints what it shows, outside the checkout, with the package from a wheel and from git."""

import os
import re
import shlex
import shutil
import sys
from pathlib import Path

import pytest

from support import CHECKOUT, PROJECT, launcher
from test_install import install, run

PAGE = (CHECKOUT / "docs" / "start" / "uses.md").read_text(encoding="utf-8")
USES = dict(re.findall(r"^    python (\S+)\n\n```text\n(.*?)^```", PAGE, re.MULTILINE | re.DOTALL))


@pytest.fixture(scope="module", params=["wheel", "git"])
def site(request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory) -> Path:
    return install(request.param, tmp_path_factory.mktemp("package"))


def environment(package: Path, folder: Path) -> dict[str, str]:
    """Puts the program under test on the PATH, as `murmur`."""
    murmur = folder / "murmur"
    murmur.write_text(f'#!/bin/sh\nexec {shlex.join(launcher())} "$@"\n')
    murmur.chmod(0o755)
    return {"PYTHONPATH": str(package), "PATH": f"{folder}{os.pathsep}{os.environ['PATH']}"}


def test_every_use_has_a_command_and_a_limit() -> None:
    assert len(USES) == PAGE.count("**Limit:**") == 4


@pytest.mark.parametrize("example", USES)
def test_a_use_prints_what_the_page_shows(example: str, site: Path, tmp_path: Path) -> None:
    if example == "divide.py":
        pytest.importorskip("mcp", reason="the extra mcp is not installed")
    archived = Path(launcher()[0]).parents[1] / "python" / "examples"
    shutil.copytree(archived if archived.is_dir() else PROJECT / "examples", tmp_path / "examples")
    printed = run(sys.executable, example, cwd=tmp_path / "examples", **environment(site, tmp_path))
    shown = re.escape(USES[example]).replace(re.escape("...\n"), "(.*\n)+")
    assert re.fullmatch(shown, printed), printed

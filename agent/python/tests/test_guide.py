import re

import pytest

from conftest import Swarm
from murmur import Client
from support import CHECKOUT

GUIDE = (CHECKOUT / "docs" / "guides" / "python.md").read_text(encoding="utf-8")
FIRST, *SNIPPETS = re.findall(r"^```python\n(.*?)^```", GUIDE, re.MULTILINE | re.DOTALL)


@pytest.fixture(autouse=True)
def default_agent(swarm: Swarm, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("MURMUR_API", swarm.apis[0])


def test_the_first_program_is_short_and_prints_what_its_comments_state(capsys: pytest.CaptureFixture[str]) -> None:
    exec(FIRST, {})
    assert capsys.readouterr().out.splitlines() == re.findall(r"print\(.*  # (.*)", FIRST)
    assert len(FIRST.splitlines()) <= 20


@pytest.mark.parametrize("snippet", SNIPPETS, ids=lambda snippet: snippet.splitlines()[0][:40])
def test_a_snippet_runs(client: Client, snippet: str) -> None:
    exec("import murmur\n" + snippet, {"m": client})


def test_the_first_steps_show_the_programs_that_other_tests_run() -> None:
    page, hello = (
        (CHECKOUT / name).read_text(encoding="utf-8")
        for name in ("docs/start/first-program.md", "agent/python/examples/hello.py")
    )
    code = re.compile(r"^```python\n(.*?)^```", re.MULTILINE | re.DOTALL)
    assert code.findall(page)[0] == hello

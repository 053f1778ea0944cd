"""The example with a real model. It needs PyTorch, so pytest runs this file only when it is named."""

import os
import subprocess
import sys
from pathlib import Path

from support import PROJECT, lone_agent
from test_install import run
from test_uses import environment


def test_every_prompt_is_answered_and_one_streams_although_a_worker_is_killed() -> None:
    with lone_agent() as api:
        command = [sys.executable, str(PROJECT / "examples" / "model.py")]
        output = subprocess.check_output(command, env=os.environ | {"MURMUR_API": api}, text=True, timeout=540)
    print(output)
    *answers, streamed = output.splitlines()
    assert [int(answer.split()[0]) for answer in answers] == list(range(100))
    assert sum(f" {n} " in answer for n, answer in enumerate(answers)) > 80
    assert streamed.count("|") > 3


def test_the_pool_in_sandboxes_runs_the_model(tmp_path: Path) -> None:
    printed = run(
        sys.executable, "pool.py", "--model", cwd=PROJECT / "examples", **environment(PROJECT / "src", tmp_path)
    )
    print(printed)
    assert "30 of 30 prompts answered; the last: Ich habe 29 " in printed

"""The examples `hello.py` and `rollout.py`, run as programs against `murmur dev`."""

import os
import subprocess
import sys
from pathlib import Path

import murmur
from support import PROJECT, TIMEOUT, eventually, stopping

EXAMPLES = PROJECT / "examples"


def run(client: murmur.Client, example: str, *arguments: str, code: int = 0) -> str:
    done = subprocess.run(
        [sys.executable, EXAMPLES / example, *arguments],
        env={**os.environ, "MURMUR_API": client.api},
        capture_output=True,
        text=True,
        timeout=2 * TIMEOUT,
    )
    assert done.returncode == code, done.stdout + done.stderr
    return done.stdout


def test_hello_shares_state_takes_a_lock_and_votes_in_twenty_lines(clients: list[murmur.Client]) -> None:
    entries, lock, decision = run(clients[0], "hello.py").splitlines()

    assert entries == "entries: ['hello']"
    assert lock.startswith("lock: held")
    assert decision == "decision: accept"
    assert eventually(lambda: clients[-1].entries.get("greeting")).text == "hello"
    assert len((EXAMPLES / "hello.py").read_text().splitlines()) <= 20


def test_every_agent_deploys_an_accepted_version_and_none_a_rejected_one(
    clients: list[murmur.Client], tmp_path: Path
) -> None:
    log = tmp_path / "voters.log"
    command = [sys.executable, str(EXAMPLES / "rollout.py"), "vote", "--all", "--broken", "v3"]
    environment = {**os.environ, "MURMUR_API": clients[0].api}
    with log.open("w") as output, stopping(subprocess.Popen(command, env=environment, stdout=output)):
        eventually(lambda: log.read_text().count("is waiting") == len(clients))

        assert run(clients[1], "rollout.py", "propose", "v3", code=1).startswith("reject: roll out v3")
        assert run(clients[2], "rollout.py", "propose", "v2").startswith("accept: roll out v2")

        eventually(lambda: log.read_text().count("deployed 'v2'") == len(clients))
    assert "v3" not in log.read_text()
    for client in clients:
        assert client.tags.get()["version"] == "v2"
        client.tags.remove("version")

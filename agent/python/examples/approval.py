"""Four voters approve a refund, although one objects. The certificate verifies after the swarm has stopped."""

import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

import murmur
from local import dev_swarm

with tempfile.TemporaryDirectory() as auditor:
    with dev_swarm(4) as swarm, murmur.Client(swarm["agents"][0]["api"]) as client:
        question = client.questions.ask("refund order 4711")
        for agent, choice in zip(swarm["agents"], ["reject", "accept", "accept", "accept"], strict=True):
            with murmur.Client(agent["api"]) as voter:
                voter.questions.answer(question.id, choice)
            print(f"{agent['name']} votes {choice}")
        client.questions.result(question.id)
        Path(auditor, "refund.certificate").write_text(client.questions.certificate(question.id))
        shutil.copy(swarm["authority"], auditor)
    print("the swarm has stopped", flush=True)
    sys.exit(subprocess.call(["murmur", "verify", "refund.certificate", "--authority", "authority.pub"], cwd=auditor))

"""What an agent costs until it is ready, with the settings of `murmur init`."""

import time

from measure.builds import Build
from measure.swarm import Agent, free_address, machine, wait_for
from measure.system import request, stop
from measure.table import Sample


def starts(build: Build) -> Sample:
    figures: dict[str, float] = {}

    def start(label: str, name: str, *words: str, **variables: str) -> Agent:
        began = time.monotonic()
        agent = host.launch(name, [*words, f"--bind={free_address()}"], variables)
        wait_for("becoming ready", lambda: request(f"{agent.api}/v1/health/ready")[0] == 200, pause=0.05)
        figures[f"{label}: CPU, s"] = agent.cpu_seconds() + agent.children_cpu_seconds()
        figures[f"{label}: time, s"] = time.monotonic() - began
        figures[f"{label}: RSS, MB"] = agent.resident_mb()
        return agent

    with machine(build) as host:
        issuer = start("init", "ada", "init", f"--dir={host.work}/ada")
        token = issuer.join_token()
        start("join TOKEN", "ben", "join", token, f"--dir={host.work}/ben")
        joined = start("join, token in a variable", "cleo", "join", f"--dir={host.work}/cleo", MURMUR_JOIN_TOKEN=token)
        stop(joined.process)
        start("a restart", "cleo", "agent", f"--config={host.work}/cleo/murmur.yaml")
    return figures

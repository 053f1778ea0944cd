"""What an agent costs until it is ready, and what a command costs, with the settings of `murmur init`."""

import resource
import time

from measure.builds import Build, output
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
        wait_for("writing", lambda: request(f"{issuer.api}/v1/entries/greeting", "PUT", "hello")[0] == 200)
        began, cpu = time.monotonic(), ended_children_cpu_seconds()
        output(build.launcher, "get", "greeting", f"--api={issuer.api}", seconds=30)
        figures["murmur get: CPU, s"] = ended_children_cpu_seconds() - cpu
        figures["murmur get: time, s"] = time.monotonic() - began
    return figures


def ended_children_cpu_seconds() -> float:
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    return usage.ru_utime + usage.ru_stime

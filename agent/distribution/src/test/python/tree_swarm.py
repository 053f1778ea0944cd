"""Installed agents that form a tree with groups of at most four, for tree_matrix."""

import http.client
import json
import subprocess
from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

from measure.system import Word, request, stop, swarm_key, write
from support import program, run, until

# The last agents join different groups, so these do too.
FOUNDERS = 12, 13, 14
VOTERS = 12, 13, 14, 15
HANDLED = "event", "member-dead", "leader-changed", "group-lost"


class Agent:
    def __init__(self, number: int, launcher: Path) -> None:
        self.number, self.launcher = number, launcher
        self.name = f"a{number}"
        self.role = "web" if number % 4 else "db"
        self.service_address = f"127.0.1.{number}"
        self.gossip, self.api, self.dns, self.ledger, self.metrics = (
            f"127.0.0.1:{19000 + 10 * number + offset}" for offset in range(5)
        )
        self.key_file = Path(self.name, "swarm.key")
        self.config_file = Path(self.name, "murmur.yaml")

    def configure(self, seed: "Agent | None", topology: str) -> None:
        handlers = [{"on": on, "run": ["tee", "-a", f"{self.name}/{on}"]} for on in HANDLED]
        check = {"tcp": self.api, "every": "2s"}
        config: dict[str, dict[str, Any]] = {
            "swarm": {"topology": topology},
            "tree": {"groupMax": 4, "groupMin": 2, "near": "10s"},
            "agent": {
                "name": self.name,
                "bind": self.gossip,
                "join": [seed.gossip] if seed else [],
                "tags": {"role": self.role},
                "load": True,
            },
            "api": {"bind": self.api},
            "dns": {"bind": self.dns},
            "security": {"keyFile": str(self.key_file), "authority": "authority.pub"},
            "store": {"dataDir": f"{self.name}/data"},
            "services": {"register": [{"name": "web", "port": 80, "address": self.service_address, "check": check}]},
            "events": {"handlers": [*handlers, {"on": "query", "name": "who", "run": ["echo", self.name]}]},
        }
        if self.number in FOUNDERS:
            config["ledger"] = {"bind": self.ledger, "founders": [f"a{n}" for n in FOUNDERS], "shards": 1}
        if self.number == VOTERS[-1]:
            config["telemetry"] = {"prometheus": self.metrics}
            config["services"]["metrics"] = True
        write(self.config_file, json.dumps(config))

    def call(self, method: str, path: str, body: str | None = None) -> Any:
        """Returns the JSON of a request that must succeed."""
        status, text = request(f"http://{self.api}/v1/{path}", method, body, {"Cache-Control": "no-cache"})
        assert status in (200, 204), f"{self.name}: {method} {path}: {status} {text[:200]}"
        return json.loads(text or "{}")

    def get(self, path: str) -> Any:
        return self.call("GET", path)

    def value(self, key: str) -> str | None:
        """Returns the value of an entry, or None if there is none."""
        status, text = request(f"http://{self.api}/v1/entries/{key}", headers={"Accept": "application/octet-stream"})
        assert status in (200, 404), f"{self.name}: {key}: {status} {text[:200]}"
        return text if status == 200 else None

    def murmur(self, *words: Word, stdin: str = "", code: int = 0) -> str:
        return run(self.launcher, *words, env={"MURMUR_API": self.api}, stdin=stdin, code=code)

    def dig(self, name: str, record: str = "A") -> list[str]:
        host, port = self.dns.split(":")
        return run(program("dig"), f"@{host}", "-p", port, "+short", name, record).splitlines()

    def providers(self, path: str = "web") -> list[str]:
        """Returns the names of the agents that a service lookup finds."""
        return sorted(instance["agentName"] for instance in self.get(f"services/{path}")["instances"])

    def handled(self, on: str) -> str:
        """Returns all input of a handler."""
        file = Path(self.name, on)
        return file.read_text() if file.exists() else ""

    @contextmanager
    def watch(self, path: str) -> Iterator[Callable[[str], None]]:
        """Opens a watch. The function that it yields blocks until an event contains a text."""
        connection = http.client.HTTPConnection(self.api, timeout=20)
        connection.request("GET", f"/v1/{path}")
        response = connection.getresponse()

        def expect(text: str) -> None:
            heartbeats = 0
            for line in response:
                if text.encode() in line:
                    return
                heartbeats += line.startswith(b":")
                if heartbeats > 1:
                    break
            raise AssertionError(f"{self.name}: no {text} in {path}")

        try:
            yield expect
        finally:
            connection.close()


def names(agents: Iterable[Agent]) -> list[str]:
    return sorted(agent.name for agent in agents)


def equal(wanted: object, found: object) -> bool:
    assert wanted == found, f"expected {str(wanted)[:150]}, found {str(found)[:150]}"
    return True


def whole(document: Any) -> Any:
    """Returns an answer, which must cover the swarm."""
    coverage = document["coverage"]
    assert coverage["scope"] == "swarm" and not coverage["partial"], coverage
    return document


class Swarm:
    def __init__(self, launcher: Path, spawn: Callable[..., subprocess.Popen[bytes]]) -> None:
        self.launcher, self.spawn = launcher, spawn
        self.processes: dict[Agent, subprocess.Popen[bytes]] = {}
        self.key = swarm_key()

    @property
    def agents(self) -> list[Agent]:
        """The running agents."""
        return sorted(self.processes, key=lambda agent: agent.number)

    def __getitem__(self, number: int) -> Agent:
        (agent,) = (agent for agent in self.processes if agent.number == number)
        return agent

    def add(self, number: int, seed: Agent | None, topology: str = "hierarchical") -> Agent:
        agent = Agent(number, self.launcher)
        write(agent.key_file, seed.key_file.read_text() if seed else self.key)
        agent.configure(seed, topology)
        self.start(agent)
        return agent

    def start(self, *agents: Agent) -> None:
        for agent in agents:
            self.processes[agent] = self.spawn(agent.name, self.launcher, "agent", "--config", agent.config_file)

    def stop(self, *agents: Agent) -> None:
        """Sends SIGTERM to all these agents, and waits for them."""
        for agent in agents:
            self.processes[agent].terminate()
        for agent in agents:
            stop(self.processes.pop(agent))

    def kill(self, *agents: Agent) -> None:
        for agent in agents:
            self.processes[agent].kill()
        for agent in agents:
            self.processes.pop(agent).wait()

    def restart(self, agent: Agent) -> None:
        self.stop(agent)
        self.start(agent)
        until(lambda: agent.get("health/ready"))

    def everywhere(self, ask: Callable[[Agent], object], wanted: object, seconds: float = 20) -> None:
        """Waits until each agent has given an answer."""
        waiting = self.agents

        def answered() -> bool:
            while waiting:
                found = ask(waiting[0])
                equal((waiting[0].name, wanted), (waiting[0].name, found))
                waiting.pop(0)
            return True

        until(answered, seconds)

    def groups(self) -> list[list[Agent]]:
        """Returns the running agents by group, smallest first."""
        groups: dict[str, list[Agent]] = {}
        for agent in self.agents:
            groups.setdefault(agent.get("leader").get("group"), []).append(agent)
        return sorted(groups.values(), key=len)

    def peers(self, agent: Agent) -> list[Agent]:
        """Returns the other agents of an agent's group."""
        return [peer for group in self.groups() if agent in group for peer in group if peer != agent]

    def top(self) -> Agent:
        """Returns the one agent that acts as the leader of the swarm."""
        acting = [agent for agent in self.agents if agent.get("leader?level=top")["acts"]]
        assert len(acting) == 1, f"{names(acting)} act at the top"
        return acting[0]

    def settle(self, seconds: float = 60) -> None:
        """Waits for one tree with one top, in which every agent lists exactly the running agents."""

        def settled() -> bool:
            for agent in self.agents:
                members = whole(agent.get("members?status=live"))["members"]
                equal(names(self.agents), sorted(member["name"] for member in members))
            self.top()
            return len(self.groups()[-1]) <= 4

        until(settled, seconds)

    def grow(self) -> None:
        """Starts 16 agents in 5 groups. Each joins the group of its seed (see `near`), and a fifth member splits it."""
        first = self.add(1, None)
        for number in range(2, 6):
            self.add(number, first)
        for number in 6, 8, 10:
            self.settle()
            seed = self.groups()[-1][0]
            self.add(number, seed)
            self.add(number + 1, seed)
        self.settle()
        for number, group in enumerate(self.groups(), 12):
            self.add(number, group[0])
        self.settle()
        equal((16, 5), (len(self.agents), len(self.groups())))

"""The agents of one tree, spread over JVMs. Agents are numbered, and agent 7 is named a7."""

import math
import shutil
import tempfile
import time
from collections import defaultdict
from collections.abc import Callable, Iterable, Mapping
from concurrent.futures import wait
from contextlib import ExitStack
from dataclasses import dataclass
from datetime import datetime
from functools import partial
from pathlib import Path

from measure.builds import Unmeasured
from measure.fleet import relay
from measure.fleet.authority import Authority
from measure.fleet.health import AgentState, parse_state
from measure.fleet.jars import Host
from measure.fleet.jvm import Jvm, Response, seconds_of
from measure.system import swarm_key

SEEDS = range(3)
"""These agents are never replaced, and serve the API."""

ISSUER = 0

FIRST_PORT = 7000
"""The agents of a JVM share a port, by which a partition tells them apart."""

API_PORT = 7947
HEAP_PERCENT = 60
REQUEST_SECONDS = 120


@dataclass(frozen=True)
class Plan:
    host: Host
    agents: int
    jvms: int
    settings: Mapping[str, str]
    round_trip: float = 0
    is_secure: bool = False
    """Whether the agents have the settings of `murmur init`, and enrol with one token."""
    port_offset: int = 0
    """Lets two fleets run at once."""
    data: Path = Path("/dev/shm")
    """The parent of the data directories. Hundreds of agents would queue for one disk."""


def ip_address(agent: int) -> str:
    return f"127.{1 + agent // 62500}.{agent // 250 % 250}.{1 + agent % 250}"


def clock() -> str:
    """Returns the time as the agents' logs have it."""
    return f"{datetime.now():%T.%f}"[:-3]


def results(responses: Iterable[Response]) -> list[list[str]]:
    """Waits for as long as responses keep arriving, because a JVM starts one agent at a time."""
    awaited = list(responses)
    late = set(awaited)
    while late:
        done, late = wait(late, REQUEST_SECONDS)
        if not done:
            raise Unmeasured(f"{len(late)} of {len(awaited)} requests to the JVMs took more than {REQUEST_SECONDS} s")
    return [response.result() for response in awaited]


class Fleet:
    def __init__(self, plan: Plan, logs: Path, resources: ExitStack) -> None:
        """Starts the JVMs, without agents. Closing `resources` ends them."""
        self.plan, self.logs = plan, logs
        self.key = swarm_key()
        self.members: set[int] = set()
        """The agents that were asked to start, and not to stop."""
        self.states: dict[int, AgentState] = {}
        """Those of all agents that run, or are still leaving."""
        self.running: dict[int, float] = {}
        """Since when each agent has run. One that is leaving runs until it has stopped."""
        self.false_deaths: list[str] = []
        """The name of each member that an agent has listed as dead while it ran."""
        self.arrivals: dict[str, dict[int, float]] = defaultdict(dict)
        self.is_founded = False
        self.data = Path(tempfile.mkdtemp(prefix="murmur-fleet-", dir=plan.data))
        resources.callback(shutil.rmtree, self.data)
        self.authority = Authority(plan.host, self.data / "authority", self.key) if plan.is_secure else None
        self.changes = resources.enter_context((logs / "states.log").open("w", buffering=1))
        if plan.round_trip:
            ports = {ip_address(agent): self.port(agent) for agent in range(plan.agents)}
            resources.callback(relay.Relay(ports, plan.round_trip / 2).close)
        self.jvms: list[Jvm] = []
        resources.callback(self.close_jvms)
        self.start_jvms()

    def start_jvms(self) -> None:
        for number in range(self.plan.jvms):
            log = self.logs / f"jvm-{number}.log"
            self.jvms.append(Jvm(self.plan.host, HEAP_PERCENT / self.plan.jvms, log, self.observe))

    def close_jvms(self) -> None:
        while self.jvms:
            self.jvms.pop().close()

    def observe(self, words: list[str]) -> None:
        match words:
            case ["received", name, key, nanos]:
                self.arrivals[key].setdefault(int(name[1:]), seconds_of(nanos))
                return
            case ["dead", _, member, nanos] if self.running.get(int(member[1:]), math.inf) <= seconds_of(nanos):
                self.false_deaths.append(member)
                words = [*words, "although it runs"]
            case ["state", name, *fields] if int(name[1:]) in self.states:
                self.states[int(name[1:])] = parse_state(fields)
        self.changes.write(f"{clock()} {' '.join(words)}\n")

    def jvm(self, agent: int) -> Jvm:
        return self.jvms[agent % self.plan.jvms]

    def port(self, agent: int) -> int:
        return FIRST_PORT + self.plan.port_offset + agent % self.plan.jvms

    def api(self, agent: int) -> str:
        return f"127.0.0.1:{API_PORT + self.plan.port_offset + agent}"

    def advertised(self, agent: int) -> str:
        return f"{ip_address(agent)}:{relay.PORT if self.plan.round_trip else self.port(agent)}"

    def settings(self, agent: int) -> dict[str, str]:
        data = self.data / str(agent)
        settings = {
            "swarm.topology": "hierarchical",
            "store.dataDir": str(data),
            "agent.bind": f"{ip_address(agent)}:{self.port(agent)}",
            "agent.advertise": self.advertised(agent),
            "agent.join": ",".join(map(self.advertised, SEEDS if self.is_founded else [agent])),
        }
        settings |= self.authority.provision(data, agent == ISSUER) if self.authority else {"security.keys": self.key}
        if agent in SEEDS or "api.enabled" in self.plan.settings:
            settings |= {"api.enabled": "true", "api.bind": self.api(agent)}
        return {**settings, **self.plan.settings}

    def command(self, command: str, agent: int, then: Callable[[], object], *words: str) -> Response:
        self.changes.write(f"{clock()} {command} a{agent}\n")
        return self.jvm(agent).request(command, f"a{agent}", *words, then=then)

    def found(self) -> None:
        """Starts the first agent, which in a secure fleet is the issuer."""
        results([self.start(ISSUER)])
        if authority := self.authority:
            authority.delegate(self.data / str(ISSUER))
            api = f"http://{self.api(ISSUER)}"
            if not self.wait_for(lambda: self.states[ISSUER].ready and authority.invite(api), REQUEST_SECONDS):
                raise Unmeasured(f"the first agent is no issuer after {REQUEST_SECONDS} s")

    def start(self, agent: int) -> Response:
        settings = [f"{name}={value}" for name, value in self.settings(agent).items()]
        self.is_founded = True
        self.members.add(agent)
        self.states[agent] = AgentState()
        return self.command("start", agent, lambda: self.running.setdefault(agent, time.monotonic()), *settings)

    def leave(self, agent: int) -> Response:
        self.members.remove(agent)
        return self.command("leave", agent, partial(self.on_stopped, agent))

    def crash(self, agent: int) -> Response:
        self.members.remove(agent)
        return self.command("crash", agent, partial(self.on_stopped, agent))

    def on_stopped(self, agent: int) -> None:
        del self.states[agent], self.running[agent]

    def cut_power(self) -> None:
        """Kills all JVMs, and starts new ones without agents."""
        for jvm in self.jvms:
            jvm.process.kill()
        self.members.clear()
        self.close_jvms()
        self.running.clear()
        self.states.clear()
        self.start_jvms()

    def snapshot(self) -> tuple[list[AgentState], list[AgentState]]:
        """Returns the states of the members, and those of the agents that are leaving."""
        members, states = self.members.copy(), self.states.copy()
        staying = [states.pop(agent, AgentState()) for agent in members]
        return staying, list(states.values())

    def ready(self) -> list[int]:
        return sorted(agent for agent, state in self.states.copy().items() if state.ready and agent in self.members)

    def wait_for(self, condition: Callable[[], object], seconds: float, interval: float = 0.1) -> bool:
        """Returns whether the condition came true in time. Fails if a JVM exits."""
        deadline = time.monotonic() + seconds
        while not condition():
            for jvm in self.jvms:
                if jvm.process.poll() is not None:
                    raise jvm.exit()
            if time.monotonic() > deadline:
                return False
            time.sleep(interval)
        return True

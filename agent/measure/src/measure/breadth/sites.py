"""The servers of a site. A system starts when a row first needs it."""

import re
import shutil
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from functools import cached_property

from measure import peers
from measure.agents import await_agreement
from measure.breadth.link import link
from measure.breadth.rows import Site
from measure.builds import Build, Skipped, output
from measure.ledger import SIZE, leading_agent
from measure.peers import LOOPBACK, Cluster, Network
from measure.swarm import Agent, Machine, has_joined, machine, wait_for

PROGRAMS = {"etcd": "etcd", "nats": "nats-server", "redis": "redis-server"}


class Servers:
    def __init__(self, host: Machine, site: Site, network: Network) -> None:
        self.host, self.site, self.network = host, site, network
        self.clusters: dict[str, Cluster] = {}

    def of(self, system: str) -> Cluster:
        if system in PROGRAMS and not shutil.which(PROGRAMS[system]):
            raise Skipped(f"needs {PROGRAMS[system]} on the PATH")
        if system not in self.clusters:
            self.clusters[system] = self.start(system)
        return self.clusters[system]

    def start(self, system: str) -> Cluster:
        """As a rule, the first server of a system that has a leader is a follower."""
        match system:
            case "etcd":
                return peers.etcd(self.host, SIZE, self.network)
            case "nats":
                return peers.nats(self.host, SIZE, self.network, jetstream=True)
            case "redis":
                return peers.redis(self.host, SIZE, self.network)
        leader = wait_for("electing the ledger's leader", lambda: leading_agent(self.agents))
        return Cluster(sorted((agent.api for agent in self.agents), key=leader.__eq__), self.agents)

    @cached_property
    def agents(self) -> list[Agent]:
        # A team's limit would leave the agents idle, and a native agent's default heap holds only 65,000 keys.
        variables = {"MURMUR_GATEWAY_REQUESTS": "1000000"}
        variables |= {"MURMUR_JAVA_OPTS": "-Xmx768m"} if self.site.is_large else {}
        agents: list[Agent] = []
        for number in range(SIZE):
            name, port = f"agent-{number}", 7000 + 10 * number
            words = (
                ["join", agents[0].join_token()] if agents else ["init", *[f"--voters={SIZE}"] * self.site.has_voters]
            )
            words += ["--ledger", f"--dir={self.host.work / name}", f"--bind={self.network.near}:{port}"]
            words += [f"--advertise={self.network.far}:{port}"]
            agents.append(self.host.launch(name, words, {**variables, "MURMUR_LEDGER_ADVERTISE": self.network.far}))
        wait_for("joining", lambda: all(has_joined(agent.get("health"), SIZE) for agent in agents))
        if self.site.has_voters:
            wait_for("appointing voters", lambda: all(agent.get("voters").get("voters") for agent in agents))
        return agents

    @cached_property
    def team_token(self) -> str:
        (socket,) = re.findall(r"API at (unix:\S+)", self.agents[0].log.read_text())
        printed = output(self.host.build.launcher, "invite", f"--api={socket}", "--team=measured", "--quota=8MiB")
        return str(re.findall(r"murmur-\S+", printed)[0])

    def await_replication(self, system: str) -> None:
        if system not in PROGRAMS:
            await_agreement(self.agents)


@contextmanager
def servers_at(site: Site, build: Build, seed: int) -> Iterator[Servers]:
    with ExitStack() as running:
        network = LOOPBACK if site.loss is None else running.enter_context(link(site.loss, seed))
        yield Servers(running.enter_context(machine(build)), site, network)

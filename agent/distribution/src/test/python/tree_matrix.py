"""Takes 16 installed agents in 5 groups through every feature and operation. Run it with `check tree_matrix`.

It prints one line for each. The variable MURMUR names a command to use instead of the archive's.
"""

import http.client
import os
import time
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import ClassVar

from support import WorkspaceTest, built, program, run, until
from tree_features import FEATURES, ends
from tree_swarm import FOUNDERS, Agent, Swarm, equal, names, whole


class TreeMatrix(WorkspaceTest):
    """The tests share the tree, and run in the order of their names."""

    swarm: ClassVar[Swarm]

    @classmethod
    def prepare(cls) -> None:
        program("dig")
        if "MURMUR" not in os.environ:
            run("tar", "-xzf", built("murmur-*.tar.gz"), "--strip-components=1")
        cls.swarm = Swarm(Path(os.environ.get("MURMUR", cls.work / "bin/murmur")), cls.start)
        run(cls.swarm.launcher, "ca", "init")
        cls.swarm.grow()

    def setUp(self) -> None:
        self.failed: list[str] = []
        print(flush=True)

    def tearDown(self) -> None:
        self.assertEqual([], self.failed)

    @contextmanager
    def cell(self, name: str) -> Iterator[None]:
        """Prints the outcome of a block, and continues after a failure."""
        started, verdict, reason = time.monotonic(), "whole", ""
        try:
            yield
        except (AssertionError, LookupError, ValueError, OSError, http.client.HTTPException) as error:
            verdict, reason = "NOT WHOLE", f": {error!r}"[:400]
            self.failed.append(name)
        print(f"{verdict:9} {time.monotonic() - started:5.1f} s  {name}{reason}", flush=True)

    def assert_intact(self, key: str) -> None:
        """Waits for one tree with the services of exactly the running agents, and for a new write to reach all."""
        self.swarm.settle()
        self.swarm.everywhere(Agent.providers, names(self.swarm.agents), 30)
        self.swarm.agents[-1].call("PUT", f"entries/{key}", "written")
        self.assert_kept(key)

    def assert_kept(self, key: str) -> None:
        self.swarm.everywhere(lambda agent: agent.value(key), "written")

    def test_1_features(self) -> None:
        for feature in FEATURES:
            with self.cell(feature.__name__.replace("_", " ")):
                feature(self.swarm)

    def test_2_an_agent_is_killed(self) -> None:
        swarm = self.swarm
        near, _ = ends(swarm)
        victim = swarm[FOUNDERS[2]]
        peers = swarm.peers(victim)
        with self.cell("with-owner: while its agent lives"):
            victim.call("PUT", "entries/owned?lifetime=owner", "here")
            swarm.everywhere(lambda agent: agent.value("owned"), "here")
        with self.cell("lock: while its holder lives"):
            session = until(lambda: victim.call("POST", "sessions?ttl=5s"), 30)["session"]
            victim.call("PUT", f"locks/chief?session={session}")
            equal(1, len(near.get("locks/chief")["holders"]))
        swarm.kill(victim)
        with self.cell("service: its agent is killed"):
            swarm.everywhere(Agent.providers, names(swarm.agents))
        with self.cell("with-owner: its agent is killed"):
            swarm.everywhere(lambda agent: agent.value("owned"), None)
        with self.cell("handlers of members, in their group"):
            until(lambda: all(victim.name in peer.handled("member-dead") for peer in peers), 20)
        with self.cell("lock: its holder is killed"):
            near.murmur("lock", "--wait", "40s", "chief", "--", "true")
        with self.cell("change of key with an agent down"):
            swarm.settle()
            near.call("PUT", f"keys/{near.call('POST', 'keys')['key']}/use")
        with self.cell("forget, from another group"):
            near.murmur("forget", victim.name)
            until(lambda: equal(0, whole(near.get("swarm"))["dead"]), 20)
        swarm.start(victim)
        with self.cell("the agent returns, and gets the new key"):
            self.assert_intact("returned")
            swarm.everywhere(lambda agent: agent.key_file.read_text().split()[0], near.key_file.read_text().split()[0])

    def test_3_the_top_leader_is_killed(self) -> None:
        swarm = self.swarm
        top = until(swarm.top)
        token = top.get("leader?level=top")["token"]
        peers = {peer: peer.handled("leader-changed") for peer in swarm.peers(top)}
        swarm.kill(top)
        with self.cell("the top leader is killed: another acts, with a higher token"):
            successor = until(swarm.top, 20).get("leader?level=top")
            assert successor["token"] > token, f"{successor} after {token}"
        with self.cell("handlers of leaders, in their group"):
            until(lambda: all(peer.handled("leader-changed") != before for peer, before in peers.items()), 20)
        swarm.start(top)
        with self.cell("the former top leader returns"):
            self.assert_intact("succeeded")

    def test_4_a_group_is_killed(self) -> None:
        swarm = self.swarm
        near = swarm[FOUNDERS[0]]
        doomed = next(group for group in swarm.groups() if all(agent.number not in FOUNDERS for agent in group))
        group = doomed[0].get("leader")["group"]
        swarm.everywhere(Agent.providers, names(swarm.agents))
        swarm.kill(*doomed)
        with self.cell("service: its whole group is killed"):
            swarm.everywhere(Agent.providers, names(swarm.agents), 30)
        with self.cell("a lost group: handlers, health, doctor and partial answers"):
            swarm.everywhere(lambda agent: group in agent.handled("group-lost"), True, 30)
            swarm.everywhere(lambda agent: "lost" in [t["trouble"] for t in agent.get("health")["troubles"]], True)
            assert group in near.murmur("doctor", code=1)
            assert near.get("members")["coverage"]["partial"]
        with self.cell("forget a lost group"):
            near.murmur("forget", "--group", group)
            self.assert_intact("forgotten")

    def test_5_restarts(self) -> None:
        swarm = self.swarm
        agents = swarm.agents
        with self.cell(f"rolling restart of {len(agents)}"):
            for agent in agents:
                swarm.restart(agent)
            self.assert_intact("rolled")
        with self.cell("all stopped, all started"):
            swarm.stop(*swarm.agents)
            swarm.start(*agents)
            self.assert_intact("restarted")
            self.assert_kept("rolled")

    def test_6_shrinking_and_growing(self) -> None:
        swarm = self.swarm
        with self.cell(f"from {len(swarm.agents)} down to 3, each by SIGTERM"):
            for agent in swarm.agents:
                if agent.number not in FOUNDERS:
                    swarm.stop(agent)
            self.assert_intact("shrunk")
            # A merge that would cost the unit its quorum waits for up to a minute.
            until(lambda: equal(1, len(swarm.groups())), 90)
        with self.cell("up again to 16"):
            seed = swarm.agents[0]
            for number in range(21, 34):
                swarm.add(number, seed)
            # On two cores, 13 new agents take most of a minute to verify the entries and decisions.
            swarm.settle(120)
            self.assert_intact("grown")
            self.assert_kept("shrunk")

    def test_7_from_flat_to_a_tree(self) -> None:
        swarm = self.swarm
        swarm.kill(*swarm.agents)
        with self.cell("6 agents from flat to hierarchical by rolling restart"):
            first = swarm.add(41, None, "flat")
            for number in range(42, 47):
                swarm.add(number, first, "flat")
            swarm.everywhere(Agent.providers, names(swarm.agents), 60)
            for agent in swarm.agents:
                agent.configure(None if agent == first else first, "hierarchical")
                swarm.restart(agent)
                agent.call("PUT", f"entries/{agent.name}", "written")
                self.assert_kept(agent.name)
                swarm.everywhere(Agent.providers, names(swarm.agents))
            # Answers stay partial until the evidence of flat agents has expired.
            swarm.settle(120)

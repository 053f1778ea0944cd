"""Installed agents behind NAT, firewalls and broken links, with only `init` and `join`.

Times are printed, not asserted. NETWORKS_LONG=1 adds ten idle minutes, and lets a laptop sleep for five.
The `python3` on the PATH needs .ci/requirements.txt.
"""

import itertools
import os
import re
import signal
import time
from collections.abc import Callable
from contextlib import ExitStack
from functools import partial
from pathlib import Path

from machines import Machine
from measure.system import stop, swarm_key, write
from proof_load import Proofs, shown, writing
from support import WorkspaceTest, program, require_isolation, until

LONG = "NETWORKS_LONG" in os.environ
CALLS = itertools.count()


def timed(what: str, attempt: Callable[[], object], since: float | None = None) -> None:
    began = since or time.monotonic()
    until(attempt)
    print(f"{what} {time.monotonic() - began:.1f} s; ", end="", flush=True)


def is_healthy(machines: list[Machine]) -> bool:
    for machine in machines:
        health, members = machine.get("health"), machine.get("members?group=true")["members"]
        assert health["ready"] and not health.get("troubles"), f"{machine.name}: {health}"
        assert sum(member["status"] == "alive" for member in members) == len(machines), f"{machine.name}: {members}"
    return sum(machine.get("leader")["acts"] for machine in machines) == 1


def call(caller: Machine, callee: Machine) -> bool:
    body = f"{next(CALLS)}\n".encode()
    response = caller.http("POST", f"calls?agent={callee.name}&service=echo&timeout=3s", body)
    assert response == (200, body), f"{caller.name} to {callee.name}: {response}"
    return True


def call_all(machines: list[Machine]) -> bool:
    return all(until(partial(call, *pair)) for pair in itertools.permutations(machines, 2))


def reachability(machines: list[Machine]) -> list[str]:
    return [machine.get("network")["paths"]["reachability"] for machine in machines]


def is_reached(machines: list[Machine], expected: list[str]) -> bool:
    found = reachability(machines)
    assert found == expected, found
    return True


def is_settled(machines: list[Machine]) -> bool:
    """An agent can be healthy before its address is checked."""
    paths = (machine.get("network")["paths"] for machine in machines)
    return is_healthy(machines) and all(each["reachability"] != "unchecked" for each in paths)


class InternetTest(WorkspaceTest):
    """Builds swarms around one router, which stands for the Internet."""

    @classmethod
    def prepare(cls) -> None:
        require_isolation()
        program("nft")
        cls.unpack()
        echo = f"{{on: call, name: echo, run: [/usr/bin/tee, -a, {cls.work}/runs]}}"
        write(Path("echo.yaml"), f"events: {{handlers: [{echo}]}}")

    def setUp(self) -> None:
        self.cleanup = self.enterContext(ExitStack())
        self.internet = self.machine("internet")
        self.runs = write(Path("runs"), "")
        for log in self.work.glob("*.log"):
            log.unlink()

    def machine(self, name: str) -> Machine:
        return Machine(name, self.work / "bin/murmur", self.cleanup)

    def router(self, number: int, flags: str = "") -> Machine:
        return self.machine("router").plug(self.internet, f"198.18.{number}.").translate(flags)

    def init(self, first: Machine, *options: str) -> str:
        first.start("init", *options)
        return str(until(lambda: re.findall(r"^murmur join (\S+)\n", first.log.read_text(), re.MULTILINE))[0])

    def form(self, machines: list[Machine], *init: str, in_turn: bool = False) -> None:
        first, *others = machines
        token = self.init(first, "--config", "echo.yaml", *init)
        began = time.monotonic()
        for count, machine in enumerate(others, 2):
            machine.start("join", token, "--config", "echo.yaml")
            if in_turn:
                until(partial(is_settled, machines[:count]))
        timed("healthy", lambda: is_settled(machines), began)
        call_all(machines)

    def two_groups(self) -> tuple[Machine, list[Machine]]:
        """Of six agents, returns a caller, and a relayed laptop with two servers. Only the last can be in its group."""
        self.config = write(Path("tree.yaml"), "tree: {groupMax: 4, groupMin: 2}\n")
        servers = [self.machine(f"server{n}").plug(self.internet, f"10.{n}.0.") for n in range(5)]
        laptop = self.machine("laptop").plug(self.router(1), "192.168.1.")
        token = self.init(servers[0], "--config", str(self.config))
        for server in servers[1:]:
            server.start("join", token, "--config", self.config)
        until(lambda: len({self.group(server) for server in servers}) == 2)
        laptop.start("join", token, "--config", self.config)
        until(lambda: reachability([laptop]) == ["relayed"] and self.group(laptop))
        *others, caller = until(lambda: sorted(servers, key=lambda each: self.group(each) != self.group(laptop)))
        self.assertNotEqual(self.group(laptop), self.group(caller))
        return caller, [laptop, *others[:2]]

    def group(self, machine: Machine) -> str:
        health = machine.get("health")
        assert health["ready"] and not health.get("troubles"), health
        return str(machine.get("leader")["group"])


class NetworksTest(InternetTest):
    def cloud_and_homes(self) -> tuple[list[Machine], list[Machine]]:
        """Returns two servers behind 1:1 NAT and four laptops, and the laptops' three routers."""
        machines = []
        for number in 1, 2:
            gateway = self.router(number)
            gateway.rule("prerouting", f"iifname eth0 dnat ip to 172.31.{number}.2", "nat")
            machines.append(self.machine(f"server{number}").plug(gateway, f"172.31.{number}."))
        routers = [self.router(3), self.router(4, "fully-random"), self.router(5)]
        for number, router in enumerate([*routers, routers[0]]):
            machines.append(self.machine(f"laptop{number}").plug(router, f"192.168.{number // 3}."))
        self.form(machines, "--address", "198.18.1.2")
        until(lambda: is_reached(machines, ["direct"] * 2 + ["relayed"] * 4))
        if LONG:
            self.stay_idle(machines)
        return machines, routers

    def stay_idle(self, machines: list[Machine]) -> None:
        def changes() -> list[object]:
            return [(each.get("leader")["term"], each.log.read_text().count(" dead")) for each in machines]

        before = changes()
        time.sleep(600)
        self.assertEqual(before, changes())
        self.assertTrue(all(call(*pair) for pair in itertools.permutations(machines, 2)))

    def test_laptops_outlive_their_addresses_and_their_relay(self) -> None:
        machines, routers = self.cloud_and_homes()
        servers, (first, second, sleeper, _) = machines[:2], machines[2:]
        until(lambda: first.murmur("members").count("via:server") == 4)
        self.assertIn("forward UDP port 7946 at 198.18.3.2", until(lambda: first.murmur("doctor")))

        routers[0].sh(
            "ip -4 address flush eth0; ip address add 198.18.3.9/24 dev eth0; ip route add 0/0 via 198.18.3.1"
        )
        timed("a router's new address", lambda: call(second, first))

        sleeper.agent.send_signal(signal.SIGSTOP)
        sleeper.sh("ip link delete eth0")
        until(lambda: servers[0].get("swarm")["dead"] == 1)
        time.sleep(300 if LONG else 0)
        sleeper.plug(self.router(6), "10.9.9.")
        sleeper.agent.send_signal(signal.SIGCONT)
        timed("another network", lambda: call(second, sleeper))

        until(lambda: is_healthy(machines))
        relay = max(servers, key=lambda server: int(server.get("network")["paths"]["clients"]))
        relay.agent.kill()
        machines.remove(relay)
        timed("a dead relay", lambda: call_all(machines))
        until(lambda: is_healthy(machines))
        until(lambda: len(first.get("services/echo")["instances"]) == len(machines))
        self.assertEqual((200, b"any\n"), first.http("POST", "calls?service=echo", b"any\n"))
        runs = self.runs.read_text().split()
        self.assertEqual(len(runs), len(set(runs)))

    def test_a_mebibyte_crosses_a_slow_and_lossy_network(self) -> None:
        if not Path("/dev/net/tun").exists():
            self.skipTest("needs /dev/net/tun")
        self.internet.degrade(0.04, 0.02)
        machines, _ = self.cloud_and_homes()
        body, path = os.urandom(1 << 20), "calls?agent=laptop1&service=echo&timeout=80s"

        def echoed() -> bool:
            status, response = machines[2].http("POST", path, body)
            self.assertEqual(200, status, response[:500])
            return response == body

        timed("1 MiB each way", echoed)

    def test_proofs_are_signed_across_groups_and_through_a_relay_while_others_write(self) -> None:
        collector, (laptop, server, _) = self.two_groups()
        proofs = Proofs(collector, [collector, laptop, server])
        with writing([laptop, server]):
            for _turn in range(10):
                proofs.collect(after_write=True)
        file, expected = next(iter(proofs.expected.items()))
        self.assertEqual(expected, shown(self.machine("stranger").murmur(*proofs.verify_command(), str(file))))
        self.assertEqual(list(proofs.expected.values()), proofs.in_python())

    def test_a_vpn_beside_a_lan_with_one_broken_link(self) -> None:
        machines = [self.machine(f"host{n}").plug(self.machine("lan"), "192.168.1.") for n in range(3)]
        for number, machine in enumerate(machines):
            machine.plug(self.internet, f"10.8.{number}.", device="wg0")
            machine.sh(f"ip route add 10.8.0.0/16 via 10.8.{number}.1")
        self.form(machines, "--address", "wg0")
        self.assertEqual(["direct"] * 3, reachability(machines))

        leader = until(lambda: [number for number, each in enumerate(machines) if each.get("leader")["acts"]])[0]
        ends = f"{{ 10.8.{leader}.2, 10.8.{(leader + 1) % 3}.2 }}"
        self.internet.rule("forward", f"ip saddr {ends} ip daddr {ends} drop")
        timed("a broken link", lambda: call_all(machines) and is_healthy(machines))
        until(lambda: "broken link" in machines[leader].murmur("doctor"))

    def test_only_ipv6_with_one_member_behind_a_firewall(self) -> None:
        machines = [self.machine(f"host{n}").plug(self.internet, f"fd00:{n}::") for n in range(3)]
        machines[2].rule("input", "udp dport 7946 ct state new drop")
        self.form(machines)
        # It is "filtered", and healthy, between a search for a relay that has timed out and the next.
        until(lambda: reachability(machines) == ["direct", "direct", "relayed"])

    def with_temporary_address(self, number: int) -> Machine:
        """Returns a machine whose stable address is fd00:NUMBER::2, and whose routes prefer another."""
        machine = self.machine(f"host{number}").plug(self.internet, f"fd00:{number}::")
        machine.sh("echo 2 >/proc/sys/net/ipv6/conf/eth0/use_tempaddr")
        machine.sh(f"ip address change fd00:{number}::2/64 dev eth0 mngtmpaddr")
        until(lambda: f"src fd00:{number}::2 " not in machine.sh("ip route get fd00:99::1"))
        return machine

    def test_agents_advertise_stable_ipv6_addresses_and_leave_deprecated_ones(self) -> None:
        machines = [self.with_temporary_address(n) for n in (1, 2, 3)]
        machines[2].rule("input", "udp dport 7946 ct state new drop")
        self.form(machines, "--address", "eth0")
        until(lambda: is_reached(machines, ["direct", "direct", "relayed"]))

        def workers_are_at(*hosts: int) -> bool:
            found = sorted(each["address"] for each in machines[0].get("services/echo")["instances"])
            assert found == ["", *(f"fd00:{n}:0:0:0:0:0:{host}" for n, host in enumerate(hosts, 1))], found
            return True

        until(lambda: workers_are_at(2, 2))
        for n, machine in enumerate(machines[:2], 1):
            machine.sh(f"ip address add fd00:{n}::3/64 dev eth0")
            machine.sh(f"ip address change fd00:{n}::2/64 dev eth0 preferred_lft 0")
        timed("new addresses", lambda: workers_are_at(3, 3))
        call_all(machines)

    def test_without_a_relay_an_agent_behind_a_firewall_advertises_its_temporary_address(self) -> None:
        server, laptop = self.machine("server").plug(self.internet, "fd00:1::"), self.with_temporary_address(2)
        laptop.rule("input", "udp dport 7946 ct state new drop")
        config = write(Path("plain.yaml"), f"security: {{keyFile: {write(self.work / 'swarm.key', swarm_key())}}}")
        for machine in server, laptop:
            machine.start("agent", "--config", config, "--bind", "[::]:7946", "--join", "[fd00:1::2]:7946")
        until(lambda: is_reached([laptop], ["filtered"]))

    def test_a_neighbour_in_a_wide_subnet_confirms_no_private_address(self) -> None:
        """The router forwards its port to the desktop, also from inside."""
        router = self.machine("router").plug(self.internet, "198.18.1.")
        router.rule("prerouting", "ip daddr 198.18.1.2 udp dport 7946 dnat ip to 192.168.4.2", "nat")
        router.rule("postrouting", "oifname eth0 ip saddr 192.168.4.2 masquerade", "nat")
        router.rule("postrouting", "ip saddr 192.168.4.0/22 ct status dnat snat ip to 198.18.1.2", "nat")
        router.translate("fully-random").sh("echo 1 >/proc/sys/net/ipv4/conf/all/proxy_arp")
        machines = [self.machine("server").plug(self.internet, "10.1.0.")]
        for name, prefix in ("desktop", "192.168.4."), ("laptop", "192.168.5."):
            machines.append(self.machine(name).plug(router, prefix))
            machines[-1].sh(f"ip address add {prefix}2/22 dev eth0; ip address delete {prefix}2/24 dev eth0")
        self.form(machines, in_turn=True)
        until(lambda: is_reached(machines, ["direct", "direct", "relayed"]), 30)

    def dual_stack(self) -> list[Machine]:
        machines = [self.machine(f"host{n}").plug(self.internet, f"10.{n}.0.", f"fd00:{n}::") for n in range(2)]
        return [*machines, self.machine("six").plug(self.internet, "fd00:6::")]

    def test_a_member_with_only_ipv6_takes_a_relay_in_a_swarm_that_uses_ipv4(self) -> None:
        machines = self.dual_stack()
        self.form(machines, in_turn=True)
        until(lambda: reachability(machines) == ["direct", "direct", "relayed"])

    def test_the_first_agent_changes_to_ipv6_if_the_second_has_nothing_else(self) -> None:
        first, last, six = self.dual_stack()
        self.form([first, six, last], in_turn=True)
        until(lambda: reachability([first, six]) == ["direct"] * 2)
        self.assertRegex(first.get("version")["address"], r"^\[fd00:")

    def test_a_container_on_a_servers_bridge_takes_a_relay_also_after_restarts(self) -> None:
        servers = [self.machine(f"server{n}").plug(self.internet, f"10.{n}.0.") for n in range(2)]
        servers[0].rule("postrouting", "ip saddr 172.17.0.2 masquerade", "nat")
        machines = [*servers, self.machine("container").plug(servers[0], "172.17.0.")]
        self.form(machines)
        for machine in servers[1], servers[0], machines[2]:
            stop(machine.agent)
        for machine in machines:
            machine.start("join", "--config", "echo.yaml")

        until(lambda: is_healthy(machines) and reachability(machines) == ["direct", "direct", "relayed"])
        self.assertEqual("10.0.0.2:7946", servers[0].get("version")["address"])

    def test_a_stale_entry_in_front_of_a_published_port_leads_to_a_relay(self) -> None:
        host = self.router(1, "fully-random")
        host.rule("prerouting", "iifname eth0 udp dport 7946 udp sport != 7946 dnat ip to 172.17.0.2", "nat")
        server, container = self.machine("server"), self.machine("container")
        self.form([server.plug(self.internet, "10.1.0."), container.plug(host, "172.17.0.")])
        until(lambda: reachability([container]) == ["relayed"])

        # This ends only when the relayed member has renewed its passport.
        server.murmur("ca", "rotate", "--key", str(next(server.home.rglob("authority.key"))), "--new", "next.key")
        call_all([server, container])

    def test_two_agents_that_are_cut_off_together_get_the_key_that_they_missed(self) -> None:
        if not LONG:
            self.skipTest("takes minutes, so it needs NETWORKS_LONG")
        machines = [self.machine(f"host{n}").plug(self.internet, f"10.{n // 3}.{n}.") for n in range(5)]
        self.form(machines)
        for side in 0, 1:
            self.internet.rule("forward", f"ip saddr 10.{side}.0.0/16 ip daddr != 10.{side}.0.0/16 drop")
        until(lambda: machines[0].get("swarm")["dead"] == 2)
        machines[0].murmur("keys", "rotate", "--grace=1s")
        machines[0].murmur("put", "later", "value")
        self.internet.sh("nft flush ruleset")
        timed("reunited", lambda: until(lambda: all(m.http("GET", "entries/later")[0] == 200 for m in machines), 240))

    def test_without_pair_keys_a_laptop_names_the_cause_and_harms_nobody(self) -> None:
        """The server has a second address, and the laptop's network comes up late."""
        server, laptop = self.machine("server").plug(self.internet, "10.1.0."), self.machine("laptop")
        server.sh("ip address add 10.1.0.50/24 dev eth0")
        key = write(self.work / "swarm.key", swarm_key())
        config = write(Path("plain.yaml"), f"swarm: {{topology: hierarchical}}\nsecurity: {{keyFile: {key}}}")
        server.start("agent", "--config", config, "--bind", "0.0.0.0:7946", "--advertise", "10.1.0.50")
        laptop.start("agent", "--config", config, "--bind", "0.0.0.0:7946", "--join", "10.1.0.50:7946")
        until(lambda: server.get("leader")["acts"] and "advertising 127.0.0.1" in laptop.log.read_text())
        laptop.plug(self.router(1), "192.168.1.")

        until(lambda: server.get("swarm")["dead"] == 1 and reachability([laptop]) == ["unreachable"])
        cause = "10.1.0.50:7946 cannot reach this agent at 192.168.1.2:7946"
        self.assertIn(cause, laptop.murmur("doctor", code=1))
        until(lambda: server.get("leader")["acts"])
        laptop.murmur("put", "greeting", "hello")
        until(lambda: server.murmur("get", "greeting") == "hello")

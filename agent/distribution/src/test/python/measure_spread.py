"""Measures how long an update takes to reach ten installed agents. Run it with `check measure_spread`."""

import http.client
import json
import statistics
import time

from measure.system import request, swarm_key
from support import WorkspaceTest, built, run, until

AGENTS = 10
UPDATES = 30
WARM_UP_UPDATES = 500


def api(agent: int) -> str:
    return f"127.0.0.1:{18947 + 2 * agent}"


class Spread(WorkspaceTest):
    watches: list[http.client.HTTPResponse]

    @classmethod
    def prepare(cls) -> None:
        run("tar", "-xzf", built("murmur-*.tar.gz"), "--strip-components=1")
        env = {"MURMUR_SECURITY_KEYS": swarm_key()}
        for agent in range(AGENTS):
            addresses = ["--bind", f"127.0.0.1:{18946 + 2 * agent}", "--api", api(agent), "--join", "127.0.0.1:18946"]
            cls.start(str(agent), cls.work / "bin/murmur", "agent", "--data-dir", f"data-{agent}", *addresses, env=env)
        for agent in range(AGENTS):
            cls.await_members(agent)

    @staticmethod
    def await_members(agent: int) -> None:
        until(lambda: json.loads(request(f"http://{api(agent)}/v1/members")[1])["live"] == AGENTS)

    def watch(self, agent: int) -> http.client.HTTPResponse:
        connection = http.client.HTTPConnection(api(agent), timeout=30)
        self.addCleanup(connection.close)
        connection.request("GET", "/v1/watch?prefix=update/")
        return connection.getresponse()

    def update(self, number: int) -> float:
        """Returns the milliseconds from the start of a write until every agent's watch has delivered it."""
        started = time.perf_counter()
        status, _ = request(f"http://{api(number % AGENTS)}/v1/entries/update/{number}", "PUT", "x" * 56)
        self.assertEqual(200, status)
        for watch in self.watches:
            self.assertTrue(any(f'"update/{number}"'.encode() in line for line in watch))
        return 1000 * (time.perf_counter() - started)

    def report(self, when: str, first: int) -> None:
        millis = []
        for number in range(first, first + UPDATES):
            time.sleep(0.33)  # each update is alone, at another point of the gossip interval
            millis.append(self.update(number))
        print(f"\n{when}: median {statistics.median(millis):.0f} ms, longest {max(millis):.0f} ms", flush=True)

    def test_an_update_reaches_all_agents(self) -> None:
        self.watches = [self.watch(agent) for agent in range(AGENTS)]
        self.report("just started", 0)
        for number in range(UPDATES, UPDATES + WARM_UP_UPDATES):
            self.update(number)
        self.report(f"after {WARM_UP_UPDATES} updates", UPDATES + WARM_UP_UPDATES)

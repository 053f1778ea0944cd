"""Rollouts, an upgrade and the loss of issuers on a real node: `.ci/run assemble rollouts`.

With MURMUR_NATIVE=1, the agents run the image of `.ci/native`.

`.ci/run replacements` runs only ReplacementsTest, which fits two cores.

Limits of time are ratios to a control in the same run, unless a CPU limit sets the pace.
PATIENCE only ends a run that hangs.
"""

import http.client
import itertools
import json
import os
import random
import re
import subprocess
import threading
import time
import unittest
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, contextmanager, suppress
from datetime import datetime
from pathlib import Path
from statistics import mean
from typing import TextIO
from urllib.parse import quote

from cluster import CHART, GAP, PATIENCE, ROOT, ClusterTest, Pod, application, bearer, network_of
from measure.system import request, stop, write
from support import NATIVE, folder_in, program, until

SIDECAR_METRICS = "--set metrics=true,sidecar.config.telemetry.ephemeralMetrics=true"
SIDECARS = "--selector=murmur/sidecar"
# Beside starting all sidecars at once. A Deployment replaces at least a quarter of its pods at a time.
ROLLOUT_RATIO_MAX = 4
# Beside a start without a limit, which can use two cores instead of a tenth of one.
THROTTLED_RATIO_MAX = 20
NATIVE_READY_SECONDS_MAX = 3
# A worker over plain HTTP, which records each run as a key. On SIGTERM it drains.
WORKER = r"""
api=http://127.0.0.1:7947/v1
send() {
    (printf '%s /v1/%s HTTP/1.0\r\nHost: localhost\r\nContent-Length: 1\r\n\r\nx' "$@"; sleep 1) |
        busybox nc 127.0.0.1 7947
}
field() { value=${line#*\"$1\":\"}; echo "${value%%\"*}"; }
trap 'send DELETE "workers/$(busybox cat /dev/shm/worker)"; wait' TERM
wget -qO- "$api/calls/job?concurrency=4" | while read -r line; do
    case $line in
        *body*) (send PUT "entries/$(field body).$(field id)"; sleep 19
            wget -qO- --post-data "$(field body)" "$api/call-responses/$(field id)") & ;;
        *clockMillis*) field id >/dev/shm/worker ;;
    esac
done &
wait
"""
ADDITION = """wget -qO- --post-data '{"amount": 1}' --header Content-Type:application/json \
    http://127.0.0.1:7947/v1/counters/runs"""
WORKER_POD = {
    "terminationGracePeriodSeconds": 75,
    "containers": [{"name": "app", "command": ["/bin/sh", "-c", WORKER]}],
}
WORKERS = {"spec": {"replicas": 3, "template": {"spec": WORKER_POD}}}


@contextmanager
def repeating(action: Callable[[], object], seconds: float) -> Iterator[None]:
    """Repeats an action beside the test. Its requests may fail, because pods come and go."""
    done = threading.Event()

    def repeat() -> None:
        while not done.wait(seconds):
            with suppress(OSError, http.client.HTTPException):
                action()

    with ThreadPoolExecutor(1) as pool:
        result = pool.submit(repeat)
        try:
            yield
        finally:
            done.set()
        result.result()


@contextmanager
def timed(what: str) -> Iterator[None]:
    began = time.monotonic()
    yield
    print(f"{what} {time.monotonic() - began:.0f} s; ", end="", flush=True)


def keys(pod: Pod, route: str = "entries") -> set[str]:
    found: set[str] = set()
    after: str | None = ""
    while after is not None:
        page = pod.get(f"{route}?prefix=write&limit=1000" + (f"&after={quote(after)}" if after else ""))
        found |= {entry["key"] for entry in page["entries" if route == "entries" else "keys"]}
        after = page.get("next")
    return found


def sidecars_of(deployment: str) -> set[Path]:
    """Returns their processes, of which Kubernetes tells only later."""
    found = set()
    for process in Path("/proc").glob("[0-9]*"):
        with suppress(OSError):
            if f"MURMUR_AGENT_NAME={deployment}-".encode() in (process / "environ").read_bytes():
                found.add(process)
    return found


def age_when_ready(process: Path) -> float:
    """Returns the seconds from when the runtime created a sidecar's process until it passes its startup probe."""
    started = int((process / "stat").read_text().rpartition(")")[2].split()[19]) / os.sysconf("SC_CLK_TCK")
    with network_of(process.name):
        until(lambda: request("http://127.0.0.1:7949/v1/health/ready")[0] == 200, PATIENCE, 0.1)
    return time.clock_gettime(time.CLOCK_BOOTTIME) - started


class ReplacementsTest(ClusterTest):
    """Sidecars have no volumes, so each rollout replaces every copy that they hold."""

    def setUp(self) -> None:
        super().setUp()
        self.acknowledged: dict[str, str] = {}
        self.names = (f"write{number}" for number in itertools.count())
        self.sidecars: list[Pod] = []

    def discover(self) -> None:
        """Includes stopping pods, whose applications still write."""
        self.sidecars = [pod for pod in self.pods() if "initContainers" in pod.spec and pod.agent.get("started")]

    def put(self, size: int) -> None:
        name, value = next(self.names), os.urandom(size // 2).hex()
        if random.choice(self.sidecars).http(f"entries/{name}", "PUT", value)[0] == 200:
            self.acknowledged[name] = value

    def lost(self, pod: Pod) -> list[str]:
        def has(name: str) -> bool:
            return pod.http(f"entries/{name}", accept="application/octet-stream") == (200, self.acknowledged[name])

        until(lambda: keys(pod) >= self.acknowledged.keys())
        with ThreadPoolExecutor(8) as pool:
            found = list(pool.map(has, self.acknowledged))
        return [name for name, kept in zip(self.acknowledged, found, strict=True) if not kept]

    def assert_two_rollouts_lose_nothing(self, agents: int) -> None:
        self.discover()
        # Together they stay below the 3 MiB of large values that a native sidecar accepts.
        for size in [20_000] * 40 + [400_000]:
            self.put(size)
        self.assertEqual(41, len(self.acknowledged))
        small, large = repeating(lambda: self.put(20), 0.2), repeating(lambda: self.put(17_000), 1.5)
        with repeating(self.discover, 2), small, large:
            for _ in range(2):
                before = {pod.uid for pod in self.sidecars}
                with timed("rolling update"):
                    self.kubectl("rollout", "restart", "deployment")
                    self.await_removal(before)
        pods = self.swarm(agents)
        sizes = [len(value) for value in self.acknowledged.values()]
        print(f"{len(sizes)} writes, {sum(size > 16 << 10 for size in sizes)} large; ", end="")
        self.assertGreater(len(sizes), 41)
        for pod in pods:
            self.assertEqual([], self.lost(pod), pod.name)
        self.assert_never_restarted()

    def test_the_manifests_sidecars_are_the_whole_swarm(self) -> None:
        self.create_secret_with_a_key()
        self.apply_manifest("sidecar.yaml")
        self.swarm(3)
        self.assert_two_rollouts_lose_nothing(3)

    def test_the_charts_sidecars_run_beside_issuers(self) -> None:
        self.install_sidecars(2)
        self.assert_two_rollouts_lose_nothing(6)

    def test_a_jobs_pod_completes_and_its_write_remains(self) -> None:
        issuer = self.install_sidecars(0)[0]
        template = application("once", 1)["spec"]["template"]
        template["spec"]["restartPolicy"] = "Never"
        template["spec"]["containers"][0]["command"] = ["sh", "-c", ADDITION]
        spec = {"backoffLimit": 0, "template": template}
        job = {"apiVersion": "batch/v1", "kind": "Job", "metadata": {"name": "once"}, "spec": spec}
        write(Path("job.json"), json.dumps(job))
        patch = self.kubectl("get", "configmap", "murmur-sidecar", "-o", "jsonpath={.data.kubectl-patch}")
        self.apply(json.loads(self.kubectl("patch", "--local", "-f", "job.json", "-o", "json", "--patch", patch)))

        until(lambda: self.items("jobs")[0]["status"].get("succeeded"), PATIENCE, 1)

        self.assertEqual(0, self.pods("--selector=app=once")[0].agent["state"]["terminated"]["exitCode"])
        until(lambda: str(issuer.get("counters/runs")["value"]) == "1")
        self.assertEqual([], issuer.get("health")["troubles"])


class RolloutsTest(ClusterTest):
    @classmethod
    def images(cls) -> list[Path]:
        return super().images() + ([folder_in("EARLIER_IMAGE")] if "EARLIER_IMAGE" in os.environ else [])

    def setUp(self) -> None:
        super().setUp()
        self.acknowledged: list[str] = []
        self.names = (f"write{number}" for number in itertools.count())
        self.sidecars: list[Pod] = []
        self.logs: dict[str, TextIO] = {}

    def start_prometheus(self) -> None:
        config = {
            "global": {"scrape_interval": "15s", "evaluation_interval": "15s"},
            "rule_files": [str(CHART / "files/murmur.rules.yaml")],
            "scrape_configs": [{"job_name": "murmur", "file_sd_configs": [{"files": ["pods.json"]}]}],
        }
        write(Path("prometheus.yaml"), json.dumps(config))
        flags = "--config.file=prometheus.yaml", "--storage.tsdb.path=series", "--web.listen-address=127.0.0.1:9090"
        self.addCleanup(stop, self.start("prometheus", program("prometheus"), *flags))

    def series(self, selector: str) -> list[dict[str, str]]:
        _, text = request("http://127.0.0.1:9090/api/v1/query?query=" + quote(f"max_over_time({selector}[2h])"))
        return [each["metric"] for each in json.loads(text)["data"]["result"]]

    def discover(self) -> None:
        pods = self.pods()
        self.sidecars = [pod for pod in pods if pod.ready and "initContainers" in pod.spec]
        targets = [{"targets": [f"{pod.address}:9464" for pod in pods if pod.address]}]
        write(Path("pods.new"), json.dumps(targets)).replace("pods.json")
        # The kubelet deletes a pod's logs with it, but an open file stays readable.
        for link in self.node_file("/var/log/containers").glob(f"*_{self.namespace}_*"):
            if link.name not in self.logs:
                with suppress(FileNotFoundError):
                    self.logs[link.name] = self.enterContext(self.node_file(os.readlink(link)).open(errors="replace"))

    def assert_no_death_and_no_alert(self, agents: int) -> None:
        """No agent has crashed, so each death is false. Requires the logs and metrics of so many agents."""
        lines = [f"{name.split('_')[0]}: {line}" for name, log in list(self.logs.items()) for line in log]
        with self.subTest("no false death"):
            self.assertGreaterEqual(sum("API at" in line for line in lines), agents)
            deaths = [line for line in lines if re.search(" (is|are) dead", line)]
            self.assertFalse(deaths)
        self.assertEqual([], [line for line in lines if GAP in line])
        with self.subTest("no alert"):
            self.assertGreaterEqual(len({each["instance"] for each in self.series("murmur_membership_size")}), agents)
            self.assertFalse(self.series('ALERTS{alertstate="firing"}'))

    def assert_ratio(self, what: str, seconds: float, control: float, limit: float) -> None:
        print(f"{what} {seconds:.0f} s, {seconds / control:.1f} times the control; ", end="", flush=True)
        with self.subTest(what):
            self.assertLessEqual(seconds / control, limit)

    def put(self) -> None:
        name, pods = next(self.names), self.sidecars
        if pods and random.choice(pods).http(f"entries/{name}", "PUT", name)[0] == 200:
            self.acknowledged.append(name)

    def assert_kept(self, pods: list[Pod], wanted: set[str]) -> None:
        def kept() -> bool:
            for pod in pods:
                self.assertEqual(set(), wanted - keys(pod), pod.name)
            return True

        self.assertTrue(wanted)
        until(kept)

    def settle(self, sidecars: int) -> None:
        until(lambda: self.kubectl("rollout", "status", "deployment", "--timeout=2m"), PATIENCE)
        self.assert_kept(self.swarm(2 + sidecars), set(until(lambda: self.acknowledged)))
        with self.subTest("no failed liveness probe"):
            self.assert_always_live()

    def roll_out(self, sidecars: int, *command: str) -> float:
        """Returns the seconds from a command of kubectl until the swarm is healthy and has all writes."""
        began = time.monotonic()
        self.kubectl(*command)
        self.settle(sidecars)
        return time.monotonic() - began

    def start_one_by_one(self, deployment: str, count: int) -> list[float]:
        """Returns the seconds for which each application waited for its sidecar."""
        for replicas in range(1, count + 1):
            self.kubectl("scale", "deployment", deployment, f"--replicas={replicas}")
            self.swarm(2 + replicas)
        waits = []
        for pod in self.items("pods", SIDECARS):
            containers = pod["status"]["initContainerStatuses"] + pod["status"]["containerStatuses"]
            agent, app = (datetime.fromisoformat(each["state"]["running"]["startedAt"]) for each in containers)
            waits.append((app - agent).total_seconds())
        return waits

    def forget_lost_groups(self, issuer: Pod) -> None:
        """The manual's step: issuers that were down cannot know that the former sidecars have stopped."""
        for lost in issuer.get("swarm")["lostGroups"]:
            self.murmur(issuer, "forget", "--group", lost["group"])
            print("a lost group forgotten; ", end="")

    def test_twenty_sidecars_roll_without_a_lost_write_a_false_death_or_an_alert(self) -> None:
        issuer, *_ = self.install_sidecars(0, SIDECAR_METRICS)
        self.start_prometheus()
        with repeating(self.discover, 3), repeating(self.put, 0.5):
            control = self.roll_out(20, "scale", "deployment", "--all", "--replicas=10")
            for _ in range(3):
                seconds = self.roll_out(20, "rollout", "restart", "deployment")
                self.assert_ratio("rolling update", seconds, control, ROLLOUT_RATIO_MAX)
            for replicas in 1, 10:
                seconds = self.roll_out(2 * replicas, "scale", "deployment", "--all", f"--replicas={replicas}")
                self.assert_ratio(f"scaled to {2 * replicas}", seconds, control, ROLLOUT_RATIO_MAX)
            with timed("kubelet restarted"):
                self.restart_kubelet()
                until(lambda: self.murmur(issuer, "health"))
                self.settle(20)
            self.assert_no_death_and_no_alert(22)
            with timed("all deleted"):
                held = keys(issuer)
                self.delete_pods()
                until(lambda: self.kubectl("wait", "pods", "--all", "--for=condition=Ready", "--timeout=2m"), PATIENCE)
                self.assert_kept(self.pods(), held)
            self.forget_lost_groups(self.pods()[0])
            self.assert_kept(self.swarm(22), held)
        self.assert_always_live()
        print(f"{len(self.acknowledged)} writes; ", end="")

    def test_long_calls_survive_a_rolling_update(self) -> None:
        issuer, *_ = self.install_sidecars(0)
        self.kubectl("patch", "deployment", "shop", "--patch", json.dumps(WORKERS))
        before = {pod.name for pod in self.swarm(5)}
        responses: list[tuple[int, str]] = []

        def call() -> None:
            name = next(self.names)
            try:
                status, text = issuer.http("calls?service=job&wait=true", "POST", name)
            except (OSError, http.client.HTTPException) as error:
                status, text = 0, repr(error)
            responses.append((status, text.removeprefix(name)))

        with ExitStack() as callers:
            for number in range(6):
                callers.enter_context(repeating(call, 0.1 + number / 2))
            until(lambda: responses)
            with timed("rolling update"):
                self.kubectl("rollout", "restart", "deployment", "shop")
                until(lambda: len(before & {pod.name for pod in self.pods()}) == 2, PATIENCE, 2)
        self.assertEqual({(200, "")}, set(responses))
        runs = [key.split(".")[0] for key in keys(issuer)]
        self.assertEqual((len(responses), len(responses)), (len(runs), len(set(runs))))
        print(f"{len(responses)} calls; ", end="")

    def test_sidecars_with_a_tenth_of_a_core_cause_no_false_death_and_no_alert(self) -> None:
        self.install_sidecars(0, f"{SIDECAR_METRICS},agent.resources.limits.cpu=100m")
        unlimited = [{"op": "remove", "path": "/spec/template/spec/initContainers/0/resources/limits/cpu"}]
        self.kubectl("patch", "deployment", "stock", "--type=json", "--patch", json.dumps(unlimited))
        control = mean(self.start_one_by_one("stock", 3))
        self.kubectl("scale", "deployment", "stock", "--replicas=0")
        self.swarm(2)
        self.start_prometheus()
        with repeating(self.discover, 3):
            for seconds in self.start_one_by_one("shop", 5):
                self.assert_ratio("an application waited", seconds, control, THROTTLED_RATIO_MAX)
            with repeating(self.put, 2):
                until(lambda: len(self.acknowledged) >= 300, 2 * PATIENCE)  # ten minutes
        self.assert_kept(self.pods(), set(self.acknowledged))
        self.assert_no_death_and_no_alert(7)
        self.assert_always_live()

    @unittest.skipUnless(NATIVE, "needs MURMUR_NATIVE")
    def test_a_native_sidecar_with_a_tenth_of_a_core_and_96_mib_is_ready_in_3_s(self) -> None:
        resources = {"requests": {"memory": "48Mi"}, "limits": {"cpu": "100m", "memory": "96Mi"}}
        issuer, _ = self.install_sidecars(0, f"--set-json 'agent.resources={json.dumps(resources)}'")
        self.start_one_by_one("shop", 1)  # until then, the cluster's DNS may cache that there are no issuers
        ages: list[float] = []
        earlier = sidecars_of("shop")
        for replicas in range(2, 7):
            self.kubectl("scale", "deployment", "shop", f"--replicas={replicas}")
            (process,) = until(lambda: sidecars_of("shop") - earlier, PATIENCE, 0.1)
            earlier.add(process)
            ages.append(age_when_ready(process))
            *_, sidecar = self.swarm(2 + replicas)
        self.assert_shares(sidecar, issuer, "entries/greeting")
        self.assert_always_live()
        print("ready after", *(f"{age:.1f}" for age in ages), "s; ", end="", flush=True)
        self.assertLessEqual(max(ages), NATIVE_READY_SECONDS_MAX)

    def test_an_upgrade_from_the_last_release_loses_no_write_and_doubles_no_lock(self) -> None:
        folder_in("EARLIER_IMAGE")
        self.add_volumes("issuer", 2)
        self.add_volumes("ledger", 3)
        self.sh("\n".join(self.manual("Install")[:3]))
        earlier = self.earlier_chart((ROOT / ".ci/last-release").read_text().strip())
        self.helm("install", "murmur", earlier, "--set", "issuer.enabled=true,ledger.enabled=true")
        before = self.swarm(6)
        self.assert_shares(before[0], before[1], "entries/greeting")
        url = "http://" + self.kubectl("get", "service", "murmur-ledger", "-o", "jsonpath={.spec.clusterIP}") + ":7947"

        def commit() -> None:
            name = next(self.names)
            if request(f"{url}/v1/ledger/{name}", "PUT", name, bearer("ops"))[0] == 200:
                self.acknowledged.append(name)

        def hold() -> None:
            held = "exec 9>held; flock -n 9 && echo alone || echo overlap; until [ -e upgraded ]; do sleep 1; done"
            command = ["murmur", "lock", "--api", url, "--token-file=ops.token", "job", "--", "sh", "-c", held]
            with open("holders", "ab") as holders:
                subprocess.run(command, env=self.env, stdout=holders, stderr=subprocess.DEVNULL, timeout=2 * PATIENCE)

        with repeating(commit, 0.5), repeating(hold, 2), repeating(hold, 2):
            try:
                until(lambda: self.acknowledged and len(Path("holders").read_text()))
                with timed("upgraded"):
                    self.helm("upgrade", "murmur", CHART, "--reuse-values")
                    until(lambda: self.kubectl("rollout", "status", "statefulset,daemonset", "--timeout=2m"), PATIENCE)
                    after = self.swarm(6)
            finally:
                Path("upgraded").touch()
        self.assertFalse({pod.agent["image"] for pod in before} & {pod.agent["image"] for pod in after})
        self.assertTrue(all("hello" in pod.http("entries/greeting")[1] for pod in after))
        ledger = next(pod for pod in after if "ledger" in pod.name)
        self.assertEqual(set(), set(self.acknowledged) - keys(ledger, "ledger"))
        holders = Path("holders").read_text().split()
        self.assertEqual({"alone"}, set(holders))
        print(f"{len(self.acknowledged)} writes, {len(holders)} holders; ", end="")

    def lose_volume(self, issuer: Pod) -> None:
        self.add_volume(f"data-{issuer.name}")
        self.kubectl("delete", f"pvc/data-{issuer.name}", f"pod/{issuer.name}")

    def test_one_issuer_loses_its_volume_and_the_other_is_revoked(self) -> None:
        self.add_volumes("ledger", 1)
        values = "--set ledger.enabled=true,ledger.agents=1,ledger.replicas=1,https=false"
        first, second, ledger, shop, _ = self.install_sidecars(1, values, others=1)
        self.assert_shares(shop, second, "entries/greeting")
        self.assert_shares(ledger, ledger, "ledger/order")
        self.forwarded(first, "delegate --key=authority.key")
        self.murmur(first, "keys", "rotate")  # the Secret now has only the removed key
        with timed("a lost volume"):
            self.lose_volume(first)
            first, *_ = self.swarm(5)

        with timed("a revoked issuer"), network_of(first.pid()):
            self.add_volume("data-murmur-issuer-1")
            (token,) = (each for each in first.get("join-tokens")["tokens"] if "ephemeral" not in each)
            for command in self.manual("A stolen issuer"):
                if "NEW_ID" in command:
                    command = command.replace("NEW_ID", self.pods()[1].get("version")["agent"])
                self.sh(command.replace(" ID ", f" {token['id']} "))
            _, second, ledger, shop, _ = self.swarm(5)
        self.assertIn("hello", shop.http("entries/greeting")[1])
        until(lambda: "hello" in ledger.http("ledger/order")[1])
        self.assertIn("murmur-issuer-1", self.murmur(first, "delegate", "--list"))

    def test_new_pods_join_with_a_new_token_after_the_authority_is_replaced(self) -> None:
        first, second, *_ = self.install_sidecars(1)
        self.forwarded(first, "ca rotate --key=authority.key --new=next.key")
        self.sh("\n".join(self.manual("A new authority")))
        self.kubectl("delete", "pod", first.name)
        self.swarm(4)
        self.lose_volume(second)
        _, second, *_ = self.swarm(4)
        self.forwarded(second, "delegate --member=self --key=next.key")
        self.delete_pods(SIDECARS)
        self.swarm(4)

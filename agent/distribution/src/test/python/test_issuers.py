"""The chart with issuers: a tree with passports from one Secret."""

import json
import shutil
from pathlib import Path
from unittest.mock import patch

from cluster import CHART, ClusterTest, Pod
from support import Word, beside, request, run, until, write

VALUES = """
issuer: {enabled: true}
ledger: {enabled: true, agents: 1, replicas: 1}
secretFiles: [extra.pem]
"""


class IssuersTest(ClusterTest):
    @classmethod
    def prepare(cls) -> None:
        super().prepare()
        run(cls.launcher, "init", "--secret", "secret", "--address", "murmur-issuer")
        write(Path("ops.token"), run(cls.launcher, "token", "ops", "admin"))
        files = [*Path("secret").iterdir(), Path("murmur.tokens"), write(Path("extra.pem"), "extra")]
        cls.secret = {file.name: file.read_text() for file in files}

    def install(self, namespace: str) -> list[Pod]:
        """Returns the pods, which have not started: two issuers, a ledger agent and a node's agent."""
        self.namespace(namespace, "restricted")
        self.helm("install", "murmur", CHART, "--namespace", namespace, "--values", write(Path("values.yaml"), VALUES))
        workloads = self.items(f"apis/apps/v1/namespaces/{namespace}/statefulsets")
        workloads += self.items(f"apis/apps/v1/namespaces/{namespace}/daemonsets")
        return [
            self.new_pod(metadata, spec)
            for workload in workloads
            for metadata, spec in self.admit(namespace, workload, workload["spec"].get("replicas", 1))
        ]

    def replace(self, pods: list[Pod], index: int, *, keeps_volume: bool) -> Pod:
        """Replaces a pod with one at another address."""
        old = pods[index]
        old.delete()
        pods[index] = self.new_pod(old.metadata, old.spec)
        if keeps_volume:
            volume = pods[index].container.root / "var/lib/murmur"
            shutil.rmtree(volume)
            (old.container.root / "var/lib/murmur").rename(volume)
        return pods[index]

    def assert_one_swarm(self, namespace: str, pods: list[Pod]) -> None:
        self.converge(namespace, pods)

        def agree() -> bool:
            self.assertEqual([(len(pods), [])] * len(pods), list(map(self.health, pods)))
            return True

        until(agree)

    def forwarded(self, pod: Pod, *words: str) -> str:
        """Runs a command outside the pod's container, as through `kubectl port-forward`."""
        assert pod.process
        return run(*beside(pod.process, self.launcher, *words, "--token-file=ops.token"))

    def health(self, pod: Pod) -> tuple[int, list[object]]:
        document = json.loads(request(pod.url("health", "/v1/health"))[1])
        return document["members"], document["troubles"]

    def test_each_pod_mounts_only_its_own_token_and_none_the_authoritys_key(self) -> None:
        self.assertNotIn(Path("authority.key").read_text().strip(), "".join(self.secret.values()))
        maps: dict[str, dict[str, str]] = {f"murmur-{component}": {} for component in ("issuer", "ledger", "agent")}
        names = {text: name for name, text in self.secret.items()}
        tokens = "issuer-0.token", "issuer-1.token", "join.token", "join.token"
        for pod, token in zip(self.install("mounts"), tokens, strict=True):
            pod.configure(maps | {"murmur": self.secret})
            files = (file for file in (pod.container.root / "etc/murmur").rglob("*") if file.is_file())
            self.assertEqual({token, "murmur.tokens", "extra.pem"}, {names[file.read_text()] for file in files})

    def test_an_upgrade_that_omits_the_value_keeps_the_issuers(self) -> None:
        self.install("omitted")
        release: list[Word] = ["murmur", CHART, "--namespace", "omitted", "--set", "metrics=true"]
        self.assertIn("issuer.enabled must stay true", self.helm("upgrade", *release, code=1))
        self.helm("upgrade", *release, "--reuse-values")

    def test_the_swarm_forms_and_outlasts_a_key_rotation_new_pods_and_a_lost_volume(self) -> None:
        pods = self.install("care")
        first, second, ledger, node = pods
        for pod in first, second, ledger:
            (pod.container.root / "var/lib/murmur/lost+found").mkdir(0o700)
        self.assert_one_swarm("care", pods)
        self.assertIn("passport", node.container.murmur("doctor"))
        self.assert_serves_with_a_token(node, ledger, "/v1/entries/greeting")
        self.assert_serves_with_a_token(ledger, ledger, "/v1/ledger/order")

        delegation = second.container.root / "var/lib/murmur/data/agent.delegation"
        before = delegation.read_text()
        self.forwarded(first, "delegate", "--key=authority.key")
        self.assertNotEqual(before, delegation.read_text())

        key = first.container.root / "var/lib/murmur/data/swarm.key"
        before = key.read_text().strip()
        first.container.murmur("keys", "rotate")
        self.assertNotIn(before, key.read_text())

        # The Secret has only the removed key. This issuer has to get the current one, and then admits a new pod alone.
        self.replace(pods, 1, keeps_volume=False)
        self.assert_one_swarm("care", pods)
        first.delete()
        node = self.replace(pods, 3, keeps_volume=False)
        self.assert_one_swarm("care", pods[1:])
        self.assertIn("hello", request(node.url("api", "/v1/entries/greeting"), headers=self.token)[1])

        self.replace(pods, 0, keeps_volume=True)
        ledger = self.replace(pods, 2, keeps_volume=True)
        self.assert_one_swarm("care", pods)
        until(lambda: "hello" in request(ledger.url("api", "/v1/ledger/order"), headers=self.token)[1])

    def test_new_pods_join_with_a_new_token_after_the_authority_is_replaced(self) -> None:
        first, second, _, node = self.install("authority")
        pods = [first, second, node]
        self.assert_one_swarm("authority", pods)
        self.forwarded(first, "ca", "rotate", "--key=authority.key", "--new=next.key")
        token = first.container.murmur("invite", "--uses=unlimited", "--ttl=never", "--address=murmur-issuer")
        self.enterContext(patch.dict(self.secret, {name: token for name in self.secret if name.endswith(".token")}))

        self.replace(pods, 0, keeps_volume=True)
        self.assert_one_swarm("authority", pods)
        second = self.replace(pods, 1, keeps_volume=False)
        self.assert_one_swarm("authority", pods)
        self.forwarded(second, "delegate", "--member=self", "--key=next.key")
        pods[0].delete()
        self.replace(pods, 2, keeps_volume=False)
        self.assert_one_swarm("authority", pods[1:])

"""The chart and the manifests: a real API server admits them, and their pods work as it stores them."""

import base64
import json
import os
import re
from pathlib import Path

import yaml

from cluster import CHART, ClusterTest, Json
from container import Container
from support import MODULE, SOURCES, Word, request, run, until, write

PATHS = {"Service": "api/v1", "DaemonSet": "apis/apps/v1", "Deployment": "apis/apps/v1"}

# Every value that is off or empty by default.
EVERY_VALUE = """
image: {pullSecrets: [{name: registry}]}
metrics: true
observe: {dashboards: true, collector: true, labels: {team: platform}}
config:
  limits: {entries: 2000000}
  events: {handlers: [{"on": query, name: java, run: [java, --version]}]}
agent: &pod
  config: {agent: {tags: {role: node}}}
  javaOptions: -Xmx96m
  podAnnotations: {team: platform}
  priorityClassName: system-node-critical
  nodeSelector: {kubernetes.io/os: linux}
  tolerations: [{operator: Exists}]
  affinity:
    nodeAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        nodeSelectorTerms: [{matchExpressions: [{key: pool, operator: Exists}]}]
ledger:
  <<: *pod
  enabled: true
  config: {agent: {tags: {role: ledger}}, ledger: {electionTimeout: 2s}}
  javaOptions: -Xmx512m
  storage: {className: fast}
"""

SWEEP = """
agent: {enabled: false}
sweep:
  enabled: true
  parts: 2
  axes: ["faults[0].share=0.1,0.5", program.settings.step=1..2]
  runs: 2
  args: [--agents, 20, --seed, 1000000]
  scenarioText: "faults: [{kind: loss, from: 0, to: 5, share: 0.1}]"
  program: {class: Steps, volume: {configMap: {name: steps}}}
  results: {claim: results}
  merge: true
  javaOptions: -Xmx256m
"""

STEPS = """
import io.murmur.program.*;

public class Steps implements Program {
    private final long step;

    public Steps(Settings settings) {
        step = settings.integer("step", 0);
    }

    @Override
    public void onStart(Context context) {
        context.count("steps", step);
    }
}
"""


class KubernetesTest(ClusterTest):
    def apply(self, namespace: str, manifest: str) -> Json:
        """Creates the objects of a manifest, and returns its workload."""
        stored = [
            self.create(f"{PATHS[item['kind']]}/namespaces/{namespace}/{item['kind'].lower()}s", item)
            for item in yaml.safe_load_all((SOURCES / "kubernetes" / manifest).read_text())
        ]
        return next(item for item in stored if item["kind"] != "Service")

    def run_job_pod(self, namespace: str, job: Json, container: Container, index: int, code: int = 0) -> str:
        """Does the work of the Job controller and the kubelet for one pod. Its container keeps the claim's files."""
        (_, spec), *_ = self.admit(namespace, job, 1)
        (own,) = spec["containers"]
        fields = {"metadata.annotations['batch.kubernetes.io/job-completion-index']": str(index)}
        env = {
            variable["name"]: variable.get("value") or fields[variable["valueFrom"]["fieldRef"]["fieldPath"]]
            for variable in own.get("env", [])
        }
        maps = {item["metadata"]["name"]: item for item in self.items(f"api/v1/namespaces/{namespace}/configmaps")}
        volumes = {volume["name"]: volume for volume in spec["volumes"]}
        for mount in own["volumeMounts"]:
            if source := volumes[mount["name"]].get("configMap"):
                content = maps[source["name"]]
                container.volume(mount["mountPath"], content.get("data", {}))
                for name, data in content.get("binaryData", {}).items():
                    file = write(container.root / mount["mountPath"].lstrip("/") / name, "", 0o644)
                    file.write_bytes(base64.b64decode(data))
            else:
                container.volume(mount["mountPath"])
        words = [re.sub(r"\$\((\w+)\)", lambda name: env[name[1]], word) for word in own["command"] + own["args"]]
        return run(*container.command(*words), env=container.env | env, code=code)

    def program_jar(self) -> Path:
        jdk = Path(run(MODULE.parents[1] / "murmur", "jdk", env=os.environ)) / "bin"
        source = write(Path("Steps.java"), STEPS)
        run(jdk / "javac", "-cp", self.launcher.parents[1] / "lib/murmur.jar", source)
        run(jdk / "jar", "--create", "--file", "steps.jar", "Steps.class")
        return Path("steps.jar")

    def test_the_daemonset_serves_the_pods_of_its_node(self) -> None:
        self.namespace("daemonset", "privileged")
        first, second = self.run_pods(
            "daemonset", self.admit("daemonset", self.apply("daemonset", "daemonset.yaml"), 2)
        )
        self.assertIn((7947, 7947), [(port.get("hostPort"), port["containerPort"]) for port in first.agent["ports"]])
        self.assert_serves_with_a_token(first, second, "/v1/entries/greeting")

    def test_the_sidecar_runs_at_the_restricted_level(self) -> None:
        self.namespace("sidecar", "restricted")
        first, _ = self.run_pods("sidecar", self.admit("sidecar", self.apply("sidecar", "sidecar.yaml"), 2))
        until(lambda: json.loads(request(first.url("health", "/v1/health"))[1])["members"] == 2)

    def test_the_chart_runs_a_swarm_with_a_ledger_at_the_restricted_level(self) -> None:
        self.namespace("chart", "restricted")
        values = write(Path("values.yaml"), EVERY_VALUE)
        self.helm("install", "murmur", CHART, "--namespace", "chart", "--values", values)
        (agents,) = self.items("apis/apps/v1/namespaces/chart/daemonsets")
        (ledger,) = self.items("apis/apps/v1/namespaces/chart/statefulsets")
        admitted = self.admit("chart", agents, 1) + self.admit("chart", ledger, ledger["spec"]["replicas"])
        node, first, _, third = self.run_pods("chart", admitted)

        self.assert_serves_with_a_token(node, first, "/v1/entries/greeting")
        self.assert_serves_with_a_token(first, third, "/v1/ledger/order")
        until(lambda: first.container.murmur("ledger", "status"))
        self.assertIn("Runtime", first.container.murmur("lock", "job", "--", "java", "--version"))
        self.assertIn("murmur_", request(node.url("metrics", "/metrics"))[1])
        until(lambda: "Runtime" in node.container.murmur("query", "java", "--where", "role=node"))

    def test_the_chart_adds_agents_without_restarting_or_changing_the_founders(self) -> None:
        self.namespace("upgrade", "restricted")
        release: list[Word] = ["shop", CHART, "--namespace", "upgrade", "--set", "ledger.enabled=true"]
        self.helm("install", *release)
        (before,) = self.items("apis/apps/v1/namespaces/upgrade/statefulsets")
        self.helm("upgrade", *release, "--set", "ledger.agents=5,agent.hostPort=7947")
        (after,) = self.items("apis/apps/v1/namespaces/upgrade/statefulsets")
        self.assertEqual(5, after["spec"]["replicas"])
        self.assertEqual(before["spec"]["template"], after["spec"]["template"])
        self.admit("upgrade", after, 1)

    def test_an_upgrade_from_the_chart_of_release_0_3_changes_no_security_setting(self) -> None:
        chart = CHART.relative_to(MODULE.parents[1])
        run("git", "-C", MODULE.parents[1], "archive", "--output", self.work / "earlier.tar", f"1bb1b2e:{chart}")
        Path("earlier").mkdir()
        run("tar", "-xf", "earlier.tar", "-C", "earlier")
        self.namespace("earlier", "restricted")
        options = ["--namespace", "earlier", "--set", "ledger.enabled=true"]

        def security() -> list[object]:
            maps = self.items("api/v1/namespaces/earlier/configmaps")
            configs = [yaml.safe_load(item["data"]["murmur.yaml"]) for item in maps]
            found: list[object] = [[config.get(name) for name in ("swarm", "security", "api")] for config in configs]
            for kind in "daemonsets", "statefulsets":
                for workload in self.items(f"apis/apps/v1/namespaces/earlier/{kind}"):
                    spec = workload["spec"]["template"]["spec"]
                    found += [spec["volumes"], *(spec["containers"][0][name] for name in ("args", "env"))]
            return found

        self.helm("install", "murmur", "./earlier", *options)
        before = security()
        for values in "--reuse-values", "--reset-values":
            self.helm("upgrade", "murmur", CHART, values, *options)
            self.assertEqual(before, security())
        refusal = self.helm("upgrade", "murmur", CHART, *options, "--set", "issuer.enabled=true", code=1)
        self.assertIn("issuer.enabled must stay false", refusal)

    def ledger_object(self, kind: str, *options: str) -> Json:
        rendered = yaml.safe_load_all(self.helm("template", "murmur", CHART, "--set=ledger.enabled=true", *options))
        (found,) = (item for item in rendered if (item["kind"], item["metadata"]["name"]) == (kind, "murmur-ledger"))
        return dict(found)

    def test_readiness_spaces_the_ledgers_restarts_where_kubernetes_ignores_min_ready_seconds(self) -> None:
        for version, delay in ("1.26.0", 30), ("1.33.5-gke.1", 30), ("1.34.1", None):
            spec = self.ledger_object("StatefulSet", "--kube-version", version)["spec"]["template"]["spec"]
            self.assertEqual(delay, spec["containers"][0]["readinessProbe"].get("initialDelaySeconds"))

    def test_ledger_agents_store_no_more_than_fits_in_the_heap_of_a_nodes_agent(self) -> None:
        for value, heap in {
            "metrics=false": "65536KiB",
            "agent.resources.limits.memory=1Gi": "262144KiB",
            "agent.javaOptions=-Xmx96m": "96MiB",
            "agent.javaOptions=-XX:MaxRAMPercentage=50": None,
            "agent.enabled=false": None,
            "config.limits.heap=0B": "0B",
        }.items():
            config = yaml.safe_load(self.ledger_object("ConfigMap", "--set", value)["data"]["murmur.yaml"])
            self.assertEqual(heap, config.get("limits", {}).get("heap"), value)

    def test_the_chart_runs_a_sweep_in_parts_and_merges_them(self) -> None:
        self.namespace("sweep", "restricted")
        jar = self.program_jar()
        files = {"program.jar": base64.b64encode(jar.read_bytes()).decode()}
        self.create("api/v1/namespaces/sweep/configmaps", {"metadata": {"name": "steps"}, "binaryData": files})
        self.helm("install", "steps", CHART, "--namespace", "sweep", "--values", write(Path("sweep.yaml"), SWEEP))
        merge, parts = self.items("apis/batch/v1/namespaces/sweep/jobs")
        self.assertEqual(("Indexed", 2), (parts["spec"]["completionMode"], parts["spec"]["completions"]))
        self.assertEqual([], self.items("api/v1/namespaces/sweep/services"))

        container = Container(self.image, self.work / "sweep")
        self.run_job_pod("sweep", parts, container, 0)
        self.assertIn("missing: part 2 of 2", self.run_job_pod("sweep", merge, container, 0, code=2))
        self.run_job_pod("sweep", parts, container, 1)
        self.assertIn("steps", self.run_job_pod("sweep", merge, container, 0))

        values = yaml.safe_load(SWEEP)["sweep"]
        whole: list[Word] = ["--scenario", write(Path("scenario.yaml"), values["scenarioText"]), "--runs=2"]
        whole += [*(f"--sweep={axis}" for axis in values["axes"]), *map(str, values["args"])]
        run(self.launcher, "sim", *whole, "--program=Steps", "--program-path", jar, "--json=whole.json")
        self.assertEqual(Path("whole.json").read_text(), (container.root / "results/sweep.json").read_text())

    def test_the_manuals_sweep_can_be_changed_and_is_no_seed_of_the_agents(self) -> None:
        (example,) = re.findall(r"```yaml\n(.*?)```", (MODULE.parents[1] / "docs/guides/sweeps.md").read_text(), re.S)
        self.namespace("liars", "restricted")
        release: list[Word] = ["liars", CHART, "--namespace", "liars"]
        self.helm("install", *release, "--values", write(Path("liars.yaml"), example))
        (before,) = self.items("apis/batch/v1/namespaces/liars/jobs")
        self.helm("upgrade", *release, "--reuse-values", "--set", "sweep.merge=true")
        _, unchanged = self.items("apis/batch/v1/namespaces/liars/jobs")
        self.assertEqual(before["metadata"]["uid"], unchanged["metadata"]["uid"])

        self.helm("upgrade", *release, "--reuse-values", "--set", "sweep.merge=false,sweep.runs=50,agent.enabled=true")
        (after,) = self.items("apis/batch/v1/namespaces/liars/jobs")
        ((metadata, spec),) = self.admit("liars", after, 1)
        self.assertIn("50", spec["containers"][0]["args"])
        services = self.items("api/v1/namespaces/liars/services")
        self.assertEqual(
            [False, False], [s["spec"]["selector"].items() <= metadata["labels"].items() for s in services]
        )

    def test_the_chart_passes_lint_and_rejects_invalid_values(self) -> None:
        self.helm("lint", "--strict", CHART, "--set", "ledger.enabled=true,issuer.enabled=true")
        self.assertIn("enable", self.helm("template", CHART, "--set", "ledger.enable=true", code=1))
        self.helm("lint", "--strict", CHART, "--values", write(Path("sweep.yaml"), SWEEP))
        self.assertNotIn("kind: Job", self.helm("template", CHART))
        self.assertIn("sweep.axes", self.helm("template", CHART, "--set", "sweep.enabled=true", code=1))
        no_claim = ["--values", "sweep.yaml", "--set", "sweep.results.claim="]
        self.assertIn("sweep.results.claim", self.helm("template", CHART, *no_claim, code=1))
        too_few = ["--set", "ledger.enabled=true,ledger.agents=2"]
        self.assertIn("at least ledger.replicas", self.helm("template", CHART, *too_few, code=1))

"""The chart and the manifests: a real API server admits them, and their pods work as it stores them."""

import base64
import json
import os
import re
from pathlib import Path
from typing import Any, ClassVar

import yaml

from container import Container, Image
from support import (
    MODULE,
    SOURCES,
    Word,
    WorkspaceTest,
    certificate,
    program,
    request,
    require_isolation,
    run,
    stop,
    swarm_key,
    until,
    write,
)

CHART = SOURCES / "helm/murmur"
API_SERVER = "https://127.0.0.1:16443"
ADMIN = swarm_key()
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

Json = dict[str, Any]


class Pod:
    """A pod as the kubelet would run it: a network namespace on the test's bridge, and the agent's container."""

    addresses = (f"10.244.0.{host}" for host in range(2, 255))

    def __init__(self, name: str, spec: Json, container: Container) -> None:
        self.name, self.spec, self.container = name, spec, container
        self.agent: Json = (spec.get("initContainers") or spec["containers"])[0]
        self.address = next(self.addresses)

    def configure(self, files: dict[str, dict[str, str]], hosts: str) -> None:
        """`files` has the content of each Secret and ConfigMap, and `hosts` stands in for the cluster's DNS."""
        fields = {"metadata.name": self.name, "spec.nodeName": f"node-of-{self.name}", "status.podIP": self.address}
        for variable in self.agent["env"]:
            value = variable.get("value") or fields[variable["valueFrom"]["fieldRef"]["fieldPath"]]
            self.container.env[variable["name"]] = value
        volumes = {volume["name"]: volume for volume in self.spec["volumes"]}
        for mount in self.agent["volumeMounts"]:
            volume = volumes.get(mount["name"], {})
            if source := volume.get("secret") or volume.get("configMap"):
                content = files[source.get("secretName") or source["name"]]
                self.container.volume(mount["mountPath"], content, source["defaultMode"])
            else:
                self.container.volume(mount["mountPath"])
        write(self.container.root / "etc/hosts", f"127.0.0.1 localhost\n{hosts}", 0o644)

    def command(self) -> list[Word]:
        link = "pod" + self.address.split(".")[-1]
        network = f"""
            ip link add eth0 type veth peer name {link} netns {os.getpid()}
            nsenter --target {os.getpid()} --net ip link set {link} master pods up
            ip address add {self.address}/24 dev eth0 && ip link set eth0 up && ip link set lo up
        """
        script = f'(set -e; PATH=/usr/sbin:/usr/bin:/sbin:/bin; {network}) && exec "$@"'
        entry_point = self.container.entry_point(self.agent.get("args"))
        return ["/usr/bin/unshare", "--net", "/bin/sh", "-c", script, "sh", *entry_point]

    def url(self, port_name: str, path: str) -> str:
        (port,) = (port["containerPort"] for port in self.agent["ports"] if port["name"] == port_name)
        return f"http://{self.address}:{port}{path}"

    def passes_probes(self) -> bool:
        probes = [probe["httpGet"] for name, probe in self.agent.items() if name.endswith("Probe")]
        return all(request(self.url(probe["port"], probe["path"]))[0] == 200 for probe in probes)


class KubernetesTest(WorkspaceTest):
    image: ClassVar[Image]
    launcher: ClassVar[Path]
    secret: ClassVar[dict[str, str]]
    token: ClassVar[dict[str, str]]

    @classmethod
    def prepare(cls) -> None:
        require_isolation()
        program("helm")
        cls.start_api_server()
        cls.image = Image(cls.work)
        cls.launcher = cls.image.root / "usr/lib/murmur/bin/murmur"
        cls.token = {"Authorization": "Bearer " + run(cls.launcher, "token", "apps", "write")}
        cls.secret = {"swarm.key": swarm_key(), "murmur.tokens": Path("murmur.tokens").read_text()}
        run("ip", "link", "add", "pods", "up", "type", "bridge")
        cls.addClassCleanup(run, "ip", "link", "delete", "pods")
        run("ip", "address", "add", "10.244.0.1/24", "dev", "pods")
        until(lambda: cls.api("GET", "readyz")[0] == 200)

    @classmethod
    def start_api_server(cls) -> None:
        etcd, peer = "http://127.0.0.1:12379", "http://127.0.0.1:12380"
        urls = [f"--listen-client-urls={etcd}", f"--advertise-client-urls={etcd}", f"--listen-peer-urls={peer}"]
        cls.start("etcd", program("etcd"), "--data-dir=etcd", *urls)
        certificate("server", "genrsa", "2048")
        write(Path("tokens.csv"), f"{ADMIN},admin,admin,system:masters\n")
        options = f"""
            --etcd-servers={etcd} --bind-address=127.0.0.1 --advertise-address=127.0.0.1 --secure-port=16443
            --endpoint-reconciler-type=none --service-cluster-ip-range=10.96.0.0/24 --token-auth-file=tokens.csv
            --tls-cert-file=server.pem --tls-private-key-file=server.key --disable-admission-plugins=ServiceAccount
            --service-account-issuer=test --service-account-key-file=server.key
            --service-account-signing-key-file=server.key
        """
        server = cls.start("kube-apiserver", program("kube-apiserver"), *options.split())
        cls.addClassCleanup(server.kill)  # it would drain connections for a minute

    @classmethod
    def api(cls, method: str, path: str, body: Json | None = None) -> tuple[int, str]:
        headers = {"Authorization": f"Bearer {ADMIN}", "Content-Type": "application/json"}
        return request(f"{API_SERVER}/{path}", method, json.dumps(body) if body else None, headers, Path("server.pem"))

    def helm(self, *words: Word, code: int = 0) -> str:
        env = {"HELM_KUBEAPISERVER": API_SERVER, "HELM_KUBETOKEN": ADMIN, "HELM_KUBECAFILE": "server.pem"}
        return run(program("helm"), *words, env=env | {"HOME": str(self.work)}, code=code)

    def create(self, path: str, body: Json, query: str = "") -> Json:
        status, text = self.api("POST", f"{path}?fieldValidation=Strict{query}", body)
        self.assertEqual(201, status, text)
        return dict(json.loads(text))

    def namespace(self, name: str, level: str) -> None:
        labels = {"pod-security.kubernetes.io/enforce": level}
        self.create("api/v1/namespaces", {"metadata": {"name": name, "labels": labels}})

    def items(self, path: str) -> list[Json]:
        return list(json.loads(self.api("GET", path)[1])["items"])

    def apply(self, namespace: str, manifest: str) -> Json:
        """Creates the objects of a manifest, and returns its workload."""
        stored = [
            self.create(f"{PATHS[item['kind']]}/namespaces/{namespace}/{item['kind'].lower()}s", item)
            for item in yaml.safe_load_all((SOURCES / "kubernetes" / manifest).read_text())
        ]
        return next(item for item in stored if item["kind"] != "Service")

    def admit(self, namespace: str, workload: Json, count: int) -> list[tuple[Json, Json]]:
        """Does the work of a controller. Pod security is enforced only for pods. Returns metadata and specs."""
        template = json.loads(json.dumps(workload["spec"]["template"]))
        for claim in workload["spec"].get("volumeClaimTemplates", []):
            template["spec"]["volumes"].append({"name": claim["metadata"]["name"], "emptyDir": {}})
        pods = []
        for ordinal in range(count):
            template["metadata"]["name"] = f"{workload['metadata']['name']}-{ordinal}"
            pod = self.create(f"api/v1/namespaces/{namespace}/pods", template, "&dryRun=All")
            pods.append((pod["metadata"], pod["spec"]))
        return pods

    def run_pods(self, namespace: str, admitted: list[tuple[Json, Json]]) -> list[Pod]:
        """Does the work of the kubelet and the cluster's DNS, and waits for the probes."""
        pods, hosts = [], ""
        services = self.items(f"api/v1/namespaces/{namespace}/services")
        for metadata, spec in admitted:
            root = self.work / f"{namespace}-{metadata['name']}"
            pods.append(Pod(metadata["name"], spec, Container(self.image, root)))
            for service in services:
                headless = service["spec"]["clusterIP"] == "None"
                if headless and service["spec"]["selector"].items() <= metadata["labels"].items():
                    hosts += f"{pods[-1].address} {service['metadata']['name']}\n"
        maps = {
            item["metadata"]["name"]: item["data"] for item in self.items(f"api/v1/namespaces/{namespace}/configmaps")
        }
        for pod in pods:
            pod.configure(maps | {"murmur": self.secret}, hosts)
            write(pod.container.root / "etc/host.conf", "multi on\n", 0o644)
            self.addCleanup(stop, self.start(pod.name, *pod.command(), env=pod.container.env))
        until(lambda: all(pod.passes_probes() for pod in pods))
        return pods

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

    def assert_serves_with_a_token(self, writer: Pod, reader: Pod, path: str) -> None:
        self.assertEqual(401, request(writer.url("api", path), "PUT", "hello")[0])
        until(lambda: request(writer.url("api", path), "PUT", "hello", self.token)[0] == 200)
        until(lambda: "hello" in request(reader.url("api", path), headers=self.token)[1])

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

    def test_the_manuals_values_for_join_tokens_give_a_valid_configuration(self) -> None:
        page = (MODULE.parents[1] / "docs/operate/admission.md").read_text()
        (example,) = re.findall(r"```yaml\n(config:.*?)```", page, re.DOTALL)
        values = write(Path("enrolment.yaml"), example)
        rendered = self.helm("template", CHART, "--values", values, "--set", "ledger.enabled=true")
        configs = [item["data"]["murmur.yaml"] for item in yaml.safe_load_all(rendered) if item["kind"] == "ConfigMap"]
        self.assertEqual(2, len(configs))

        secret = self.work / "secret"
        for name, text in self.secret.items():
            write(secret / name, text, 0o440)
        run(self.launcher, "ca", "init", "--out", secret)
        env = {"MURMUR_STORE_DATA_DIR": str(self.work)}  # the image sets it
        for config in configs:
            self.assertIn("joinTokenFile", config)
            file = write(Path("enrolling.yaml"), re.sub("/(etc|run)/murmur", str(self.work), config))
            result = run(self.launcher, "agent", "--check-config", "--config", file, env=env)
            self.assertEqual("the configuration is valid", result)

    def test_the_chart_passes_lint_and_rejects_invalid_values(self) -> None:
        self.helm("lint", "--strict", CHART, "--set", "ledger.enabled=true")
        self.assertIn("enable", self.helm("template", CHART, "--set", "ledger.enable=true", code=1))
        self.helm("lint", "--strict", CHART, "--values", write(Path("sweep.yaml"), SWEEP))
        self.assertNotIn("kind: Job", self.helm("template", CHART))
        self.assertIn("sweep.axes", self.helm("template", CHART, "--set", "sweep.enabled=true", code=1))
        no_claim = ["--values", "sweep.yaml", "--set", "sweep.results.claim="]
        self.assertIn("sweep.results.claim", self.helm("template", CHART, *no_claim, code=1))
        too_few = ["--set", "ledger.enabled=true,ledger.agents=2"]
        self.assertIn("at least ledger.replicas", self.helm("template", CHART, *too_few, code=1))

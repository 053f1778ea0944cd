"""The chart and the manifests on a real node. campaign_kubernetes has the long tests."""

import http.client
import itertools
import json
import os
import re
import unittest
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from pathlib import Path

import yaml

from cluster import CHART, PATIENCE, ROOT, ClusterTest, Json, Pod, application, bearer, network_of
from container import COMMAND
from measure.system import Word, request, swarm_key, write
from support import NATIVE, WorkspaceTest, program, run, until

# A program of the image, and what its --version prints.
PROGRAM, VERSION = ("murmur", r"murmur \d") if NATIVE else ("java", "Runtime")

# Every value that is off or empty by default.
EVERY_VALUE = """
image: {pullSecrets: [{name: registry}]}
metrics: true
https: false
env: [{name: MURMUR_AGENT_ZONE, valueFrom: {secretKeyRef: {name: site, key: zone}}}]
observe: {dashboards: true, collector: true, labels: {team: platform}}
config:
  limits: {entries: 2000000}
  events: {handlers: [{"on": query, name: version, run: [PROGRAM, --version]}]}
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
""".replace("PROGRAM", PROGRAM)

SWEEP = """
agent: {enabled: false}
sweep:
  enabled: true
  parts: 4
  axes: ["faults[0].share=0.1,0.5", program.settings.step=1..2]
  runs: 2
  args: [--agents, 20, --seed, 1000000]
  scenarioText: "faults: [{kind: loss, from: 0, to: 5, share: 0.1}]"
  program: {class: Steps, volume: {configMap: {name: steps}}}
  results: {claim: results}
  resources: {requests: {cpu: 200m, memory: 512Mi}}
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
    def forbid_pods(self) -> None:
        self.kubectl("create", "quota", "none", "--hard=pods=0")

    def assert_calls(self, caller: Pod, callee: Pod) -> None:
        """The caller is the application's own container."""
        with (
            closing(http.client.HTTPConnection("127.0.0.1", 7947, timeout=120)) as worker,
            ThreadPoolExecutor() as pool,
        ):
            with network_of(callee.pid()):
                worker.request("GET", f"/v1/calls/{callee.name}")
            stream = worker.getresponse()
            url = f"http://127.0.0.1:7947/v1/calls?service={callee.name}"
            command = f"kubectl exec {caller.name} -c app -- wget -qO- --post-data=ping {url}"
            response = pool.submit(until, lambda: self.sh(command))
            call = next(json.loads(line[6:]) for line in stream if b'"body"' in line)
            self.assertEqual(("ping", True), (call["body"], call["proven"]))
            callee.http(f"call-responses/{call['id']}", "POST", "pong")
            self.assertEqual("pong", response.result())

    def test_six_commands_give_two_deployments_sidecars_with_passports(self) -> None:
        self.assertLessEqual(len(self.manual("Install")), 6)
        first_steps = re.findall(r"^    .+", (ROOT / "docs/start/sidecar.md").read_text(), re.MULTILINE)
        self.assertEqual(
            self.manual("Install"), [line.replace("murmur-VERSION.tgz", str(CHART)) for line in first_steps[:-1]]
        )
        first, second, shop, stock = pods = self.install_sidecars(1)
        self.assert_shares(shop, stock, "entries/greeting")
        self.assert_calls(shop, stock)
        self.assert_calls(stock, shop)
        self.assertIn("passport", until(lambda: self.murmur(shop, "doctor")))
        self.assertEqual(2000, shop.spec["securityContext"]["fsGroup"])
        self.assertIn(shop.http("keys", "POST", swarm_key())[0], (401, 403))
        self.assertEqual(["config"], os.listdir(shop.file("/etc/murmur")))
        for ordinal, issuer in enumerate((first, second)):
            own = Path(f"secret/issuer-{ordinal}.token").read_text()
            self.assertEqual(own, issuer.file("/etc/murmur/issuer.token").read_text())
            self.assertEqual(["murmur.tokens"], os.listdir(issuer.file("/etc/murmur/secret/..data")))
        for pod in pods:
            self.assertNotRegex(self.kubectl("logs", pod.name, "-c", pod.agent["name"]), "too small|Picked up|ERROR")

        # The Secret has only the removed key. Volumes keep the entries, and issuers admit pods of any namespace.
        self.murmur(first, "keys", "rotate")
        other, patch = (
            self.new_namespace(),
            self.kubectl("get", "cm/murmur-sidecar", "-o=jsonpath={.data.kubectl-patch}"),
        )
        self.kubectl("delete", "deployment", "--all")
        self.delete_pods()
        self.sh(self.manual("Sidecars")[0].replace("-n shop", f"-n {other}"))
        self.apply(application("shop", 1) | {"metadata": {"name": "shop", "namespace": other}})
        self.kubectl("patch", "-n", other, "deployment/shop", "--patch", patch)

        def read() -> bool:
            return any("hello" in pod.http("entries/greeting")[1] for pod in self.pods("-n", other) if pod.ready)

        until(read, PATIENCE, 2)
        self.assert_never_restarted()

    def test_the_manifests_run_without_helm(self) -> None:
        self.create_secret_with_a_key()
        self.apply_manifest("sidecar.yaml")
        first, _, third = self.swarm(3)
        self.assert_shares(first, third, "entries/greeting")

        self.kubectl(
            "label", "--overwrite", "namespace", self.namespace, "pod-security.kubernetes.io/enforce=privileged"
        )
        self.apply_manifest("daemonset.yaml")
        (node,) = self.swarm(1, "--selector=app!=shop")
        self.assertIn(7947, [port.get("hostPort") for port in node.spec["containers"][0]["ports"]])
        self.assert_needs_a_token(f"http://{node.address}:7947/v1/entries/greeting")

    def assert_needs_a_token(self, url: str) -> None:
        until(lambda: request(url, "PUT", "hello", bearer("ops"))[0] == 200)
        self.assertEqual(401, request(url)[0])

    def test_the_chart_runs_a_swarm_with_a_ledger_at_the_restricted_level(self) -> None:
        self.create_secret_with_a_key()
        self.kubectl("create", "secret", "generic", "site", "--from-literal=zone=cellar")
        self.add_volumes("ledger", 3, "fast")
        self.helm("install", "murmur", CHART, "--values", write(Path("values.yaml"), EVERY_VALUE))
        node, first, _, third = sorted(self.swarm(4), key=lambda pod: "ledger" in pod.name)

        services = {each["metadata"]["name"]: each["spec"]["clusterIP"] for each in self.items("services")}
        self.assert_needs_a_token(f"http://{services['murmur']}:7947/v1/entries/greeting")
        self.assert_needs_a_token(f"http://{services['murmur-ledger']}:7947/v1/ledger/order")
        until(lambda: "hello" in third.http("entries/greeting")[1] and "hello" in third.http("ledger/order")[1])
        locked = self.sh(f"kubectl exec {first.name} -- {' '.join(COMMAND)} lock job -- {PROGRAM} --version 2>&1")
        self.assertRegex(locked, VERSION)
        self.assertNotIn("Picked up", locked)
        self.assertIn("cellar", node.http("members")[1])
        self.assertIn("murmur_", request(f"http://{node.address}:9464/metrics")[1])
        until(lambda: re.search(VERSION, self.murmur(node, "query", "version", "--where", "role=node")))

    def test_the_chart_adds_agents_without_restarting_or_changing_the_founders(self) -> None:
        self.forbid_pods()
        release: list[Word] = ["shop", CHART, "--set", "ledger.enabled=true"]
        self.helm("install", *release)
        (before,) = self.items("statefulsets")
        self.helm("upgrade", *release, "--set", "ledger.agents=5,agent.hostPort=7947")
        (after,) = self.items("statefulsets")
        self.assertEqual(5, after["spec"]["replicas"])
        self.assertEqual(before["spec"]["template"], after["spec"]["template"])

    @unittest.skipIf(NATIVE, "that chart has no native image")
    def test_an_upgrade_from_the_chart_of_release_0_3_changes_no_security_setting(self) -> None:
        def security() -> list[object]:
            maps = self.items("configmaps", "murmur-agent", "murmur-ledger")
            configs = [yaml.safe_load(item["data"]["murmur.yaml"]) for item in maps]
            found: list[object] = [[config.get(name) for name in ("swarm", "security", "api")] for config in configs]
            for workload in self.items("daemonsets,statefulsets"):
                spec = workload["spec"]["template"]["spec"]
                (agent,) = spec["containers"]
                found += [spec["volumes"], agent["args"], [each for each in agent["env"] if "MURMUR" in each["name"]]]
            return found

        self.forbid_pods()
        self.helm("install", "murmur", self.earlier_chart("1bb1b2e"), "--set=ledger.enabled=true")
        before = security()
        for values in "--reuse-values", "--reset-values":
            self.helm("upgrade", "murmur", CHART, values, "--set=ledger.enabled=true,https=false")
            self.assertEqual(before, security())
        refusal = self.helm("upgrade", "murmur", CHART, "--set=issuer.enabled=true", code=1)
        self.assertIn("issuer.enabled must stay false", refusal)

    def test_no_tool_drops_the_issuers(self) -> None:
        self.forbid_pods()
        self.helm("install", "murmur", CHART, "--set=issuer.enabled=true")
        release: list[Word] = ["murmur", CHART, "--set=metrics=true"]
        self.assertIn("issuer.enabled must stay true", self.helm("upgrade", *release, code=1))
        self.helm("upgrade", *release, "--reuse-values")
        rendered = write(Path("rendered.yaml"), self.helm("template", *release))
        self.assertIn("immutable", self.kubectl("apply", "--dry-run=server", "-f", rendered, code=1))

    def program_jar(self) -> Path:
        jdk = Path(run(ROOT / "murmur", "jdk", env=os.environ)) / "bin"
        run(jdk / "javac", "-cp", self.work / "lib/murmur.jar", write(Path("Steps.java"), STEPS))
        run(jdk / "jar", "--create", "--file", "program.jar", "Steps.class")
        return Path("program.jar")

    @unittest.skipIf(NATIVE, "the simulator needs the JVM")
    def test_a_sweep_in_four_parts_has_the_result_of_a_local_one(self) -> None:
        jar, results = self.program_jar(), self.add_volume("results")
        claim = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
        self.apply(
            {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "results"}, "spec": claim}
        )
        self.kubectl("create", "configmap", "steps", f"--from-file={jar}")
        self.helm("install", "steps", CHART, "--values", write(Path("sweep.yaml"), SWEEP))
        values = yaml.safe_load(SWEEP)["sweep"]
        whole: list[Word] = ["--scenario", write(Path("scenario.yaml"), values["scenarioText"]), "--runs=2"]
        whole += [*(f"--sweep={axis}" for axis in values["axes"]), *map(str, values["args"])]
        run("murmur", "sim", *whole, "--program=Steps", "--program-path", jar, "--json=whole.json", env=self.env)

        wait = "wait", "jobs", "--all", "--for=condition=complete", "--timeout=4m"
        self.kubectl(*wait)
        self.helm("upgrade", "steps", CHART, "--reuse-values", "--set=sweep.merge=true")
        self.kubectl(*wait)
        self.assertEqual(([], 5), (self.items("services"), len(self.pods())))
        self.assertEqual(Path("whole.json").read_text(), (results / "steps/sweep.json").read_text())

    def test_the_manuals_sweep_can_be_changed_and_is_no_seed_of_the_agents(self) -> None:
        (example,) = re.findall(r"```yaml\n(.*?)```", (ROOT / "docs/guides/sweeps.md").read_text(), re.S)
        self.forbid_pods()
        self.helm("install", "liars", CHART, "--values", write(Path("liars.yaml"), example))
        self.helm("upgrade", "liars", CHART, "--reuse-values", "--set", "sweep.runs=50,agent.enabled=true")
        (pod,) = (job["spec"]["template"] for job in self.items("jobs"))
        self.assertIn("50", pod["spec"]["containers"][0]["args"])
        selectors = [service["spec"]["selector"] for service in self.items("services")]
        self.assertEqual([False, False], [each.items() <= pod["metadata"]["labels"].items() for each in selectors])


class ChartTest(WorkspaceTest):
    """Needs no cluster."""

    def helm(self, *words: Word, code: int = 0) -> str:
        return run(program("helm"), *words, env={"HOME": str(self.work)}, code=code)

    def test_only_issuers_mount_an_issuers_token(self) -> None:
        pod = self.ledger_object("StatefulSet", "--set=issuer.enabled=true,secretFiles={extra.pem}")["spec"]["template"]
        (secret,) = (volume["secret"] for volume in pod["spec"]["volumes"] if "secret" in volume)
        self.assertEqual(
            {"join.token", "murmur.tokens", "api.pem", "api.key", "extra.pem"},
            {item["key"] for item in secret["items"]},
        )

    def rendered(self, kind: str, values: str) -> dict[str, Json]:
        items = yaml.safe_load_all(self.helm("template", "murmur", CHART, "--set", values))
        return {item["metadata"]["name"]: item for item in items if item["kind"] == kind}

    def test_some_agents_have_volumes_and_all_others_know_that_theirs_is_temporary(self) -> None:
        for values, name in (
            ("metrics=false", "store"),
            ("ledger.enabled=true", "ledger"),
            ("issuer.enabled=true", "issuer"),
        ):
            self.assertEqual([f"murmur-{name}"], list(self.rendered("StatefulSet", values)))
        components = self.components("metrics=false").items()
        temporary = {name for name, (_, config) in components if config.get("store", {}).get("temporary")}
        self.assertEqual({"agent", "sidecar"}, temporary)

    def test_only_on_request_a_service_leads_to_the_gateways_which_advertise_it(self) -> None:
        self.assertNotIn("gateway", self.helm("template", CHART, "--set", "issuer.enabled=true,ledger.enabled=true"))
        self.assertIn("issuer.enabled", self.helm("template", CHART, "--set", "gateway.expose=true", code=1))
        for more, component, address in (
            ("ledger.enabled=false", "issuer", "murmur-gateway.default:7946"),
            (
                "ledger.enabled=true,gateway.type=LoadBalancer,gateway.port=443,gateway.advertise=a.b",
                "ledger",
                "a.b:443",
            ),
            ("gateway.type=NodePort,gateway.nodePort=30946,gateway.advertise=a.b:30946", "issuer", "a.b:30946"),
        ):
            values = f"issuer.enabled=true,gateway.expose=true,{more}"
            service = self.rendered("Service", values)["murmur-gateway"]["spec"]
            self.assertEqual(component, service["selector"]["app.kubernetes.io/component"])
            self.assertEqual("ClientIP", service["sessionAffinity"])
            pod = self.rendered("StatefulSet", values)[f"murmur-{component}"]["spec"]["template"]["spec"]
            port = {"name": "gateway", "containerPort": service["ports"][0]["targetPort"], "protocol": "TCP"}
            self.assertIn(port, pod["containers"][0]["ports"])
            configs = {
                name: item["data"].get("murmur.yaml", "") for name, item in self.rendered("ConfigMap", values).items()
            }
            advertised = {name: yaml.safe_load(text)["gateway"] for name, text in configs.items() if "gateway" in text}
            self.assertEqual({f"murmur-{component}": {"advertise": address}}, advertised)

    def test_no_token_crosses_the_network_in_the_clear(self) -> None:
        for values in "metrics=false", "ledger.enabled=true,issuer.enabled=true":
            for name, item in self.rendered("ConfigMap", values).items():
                if "murmur.yaml" in item["data"]:
                    api = yaml.safe_load(item["data"]["murmur.yaml"])["api"]
                    self.assertTrue(api["bind"].startswith("127.") or "certificate" in api, name)

    def sidecar_patches(self, values: Json) -> Json:
        options = "--set=issuer.enabled=true", "--show-only=templates/sidecar.yaml"
        file = write(Path("values.json"), json.dumps(values))
        return dict(yaml.safe_load(self.helm("template", "murmur", CHART, "--values", file, *options))["data"])

    def patched(self, workload: Json, patch: str) -> Json:
        words = "patch", "--local", "--filename=-", "--output=json", "--patch", patch
        return dict(json.loads(run(program("kubectl"), *words, stdin=json.dumps(workload))))

    def test_sidecars_are_ephemeral_only_on_request_and_then_need_no_data_volume(self) -> None:
        job = application("batch", 1) | {"apiVersion": "batch/v1", "kind": "Job"}
        for values, token in ({}, "join.token"), ({"sidecar": {"ephemeral": True}}, "ephemeral.token"):
            pod = self.patched(job, self.sidecar_patches(values)["kubectl-patch"])["spec"]["template"]
            (sidecar,) = pod["spec"]["initContainers"]
            self.assertEqual("Always", sidecar["restartPolicy"])  # it does not keep the pod from completing
            self.assertEqual(token, sidecar["env"][0]["valueFrom"]["secretKeyRef"]["key"])
            self.assertEqual(not values, "murmur-data" in json.dumps(pod))
            self.assertEqual(bool(values), "bind: 127.0.0.1:7947" in pod["metadata"]["annotations"]["murmur/config"])

    def test_patching_again_equals_patching_once_and_keeps_what_the_workload_has(self) -> None:
        bare, rich = application("shop", 1), application("shop", 1)
        own = {name: [{"name": "own"}] for name in ("initContainers", "volumes", "imagePullSecrets")}
        rich["spec"]["template"]["spec"] |= own
        rich["spec"]["template"]["metadata"]["annotations"] = {"team": "shop"}
        other = {
            "env": [{"name": "MURMUR_AGENT_ZONE", "value": "east"}],
            "agent": {"resources": {"limits": {"cpu": "1"}, "requests": None}},
            "issuer": {"storage": {"size": "2Gi"}},
            "secret": "other",
        }
        # Pull secrets belong to the whole pod, so the patch removes none.
        common = {"image": {"pullSecrets": [{"name": "registry"}]}}
        patches = [
            self.sidecar_patches(each | common)["kubectl-patch"] for each in ({}, yaml.safe_load(EVERY_VALUE), other)
        ]
        for workload in bare, rich:
            once = {patch: self.patched(workload, patch) for patch in patches}
            for old, new in itertools.product(patches, repeat=2):
                self.assertEqual(once[new], self.patched(once[old], new))
            self.assertNotIn("$patch", json.dumps(list(once.values())))
            before, after = (each["spec"]["template"] for each in (workload, once[patches[1]]))
            for name in own:
                kept = [each for each in after["spec"].pop(name) if not re.match("murmur|registry", each["name"])]
                self.assertEqual(before["spec"].pop(name, []), kept)
            self.assertEqual(before["spec"] | {"terminationGracePeriodSeconds": 105}, after["spec"])
            for name, pairs in before["metadata"].items():
                self.assertLessEqual(pairs.items(), after["metadata"][name].items())

    def test_kustomize_gives_the_same_workload_as_the_patch(self) -> None:
        workload, patches = application("shop", 1), self.sidecar_patches({})
        write(Path("shop.json"), json.dumps(workload))
        write(Path("patch.json"), json.dumps(workload | yaml.safe_load(patches["patch"])))
        write(Path("kustomization.yaml"), "{resources: [shop.json], patches: [{path: patch.json}]}")
        self.assertEqual(
            self.patched(workload, patches["kubectl-patch"]), yaml.safe_load(run(program("kubectl"), "kustomize"))
        )

    def ledger_object(self, kind: str, *options: str) -> Json:
        rendered = yaml.safe_load_all(self.helm("template", "murmur", CHART, "--set=ledger.enabled=true", *options))
        (found,) = (item for item in rendered if (item["kind"], item["metadata"]["name"]) == (kind, "murmur-ledger"))
        return dict(found)

    def test_readiness_spaces_the_ledgers_restarts_where_kubernetes_ignores_min_ready_seconds(self) -> None:
        for version, delay in ("1.26.0", 30), ("1.33.5-gke.1", 30), ("1.34.1", None):
            spec = self.ledger_object("StatefulSet", "--kube-version", version)["spec"]["template"]["spec"]
            self.assertEqual(delay, spec["containers"][0]["readinessProbe"].get("initialDelaySeconds"))

    def test_the_grace_period_follows_api_drain(self) -> None:
        for values, seconds in {
            "metrics=false": 75,
            "config.api.drain=0s": 15,
            "config.api.drain=1500ms": 17,
            "config.api.drain=1h,ledger.config.api.drain=5m": 315,
            "config.api.drain=1h,env[0].name=MURMUR_API_DRAIN,env[0].value=90s": 105,
            "env[0].name=MURMUR_API_DRAIN,env[0].valueFrom.configMapKeyRef.key=drain": 75,
        }.items():
            spec = self.ledger_object("StatefulSet", "--set", values)["spec"]["template"]["spec"]
            self.assertEqual(seconds, spec["terminationGracePeriodSeconds"], values)
        patch = self.sidecar_patches({"sidecar": {"applicationStopSeconds": 0, "config": {"api": {"drain": "5s"}}}})
        self.assertEqual(
            20, yaml.safe_load(patch["patch"])["spec"]["template"]["spec"]["terminationGracePeriodSeconds"]
        )
        self.assertIn("api.drain", self.helm("template", CHART, "--set=config.api.drain=90", code=1))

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

    def components(self, values: str) -> dict[str, tuple[Json, Json]]:
        """Returns each component's container and settings."""
        every = (
            "--values",
            write(Path("sweep.yaml"), SWEEP),
            "--set=agent.enabled=true,issuer.enabled=true,ledger.enabled=true",
        )
        items = list(yaml.safe_load_all(self.helm("template", "murmur", CHART, *every, "--set", values)))
        maps = {item["metadata"]["name"]: item["data"] for item in items if item["kind"] == "ConfigMap"}
        pod = yaml.safe_load(maps["murmur-sidecar"]["patch"])["spec"]["template"]
        found = {
            "sidecar": (
                pod["spec"]["initContainers"][0],
                yaml.safe_load(pod["metadata"]["annotations"]["murmur/config"]),
            )
        }
        for pod in (item["spec"]["template"] for item in items if "template" in item.get("spec", {})):
            name = pod["metadata"]["labels"]["app.kubernetes.io/component"]
            found[name] = (
                pod["spec"]["containers"][0],
                yaml.safe_load(maps.get(f"murmur-{name}", {}).get("murmur.yaml", "{}")),
            )
        return found

    def test_only_the_chosen_components_get_the_native_image_and_its_variable(self) -> None:
        agents = {"sidecar", "agent", "issuer", "ledger"}
        for values, chosen in {
            "image.native=null": set(),
            "image.native={sidecar}": {"sidecar"},
            "image.native={sidecar,agent,issuer,ledger}": agents,
            "image.tag=v1-native": agents,
        }.items():
            components = self.components(f"image.tag=v1,agent.javaOptions=-Xmx96m,{values}")
            self.assertEqual(agents | {"sweep"}, set(components))
            for name, (container, _) in components.items():
                text = json.dumps(container)
                found = (
                    container["image"] == "localhost/murmur:v1-native",
                    "MURMUR_JAVA_OPTS" in text,
                    not re.search('JDK_|"java"', text),
                )
                self.assertEqual((name in chosen,) * 3, found, f"{name} with {values}")

    def test_a_digest_must_pin_the_image_that_each_component_needs(self) -> None:
        pinned = "--set=image.tag=v1-native@sha256:0,agent.javaOptions=-Xmx96m"
        self.assertRegex(self.helm("template", CHART, pinned), r'(?s)murmur:v1-native@sha256:0".*MURMUR_JAVA_OPTS')
        sweep = write(Path("sweep.yaml"), SWEEP)
        self.assertIn("sweep needs the full image", self.helm("template", CHART, pinned, "--values", sweep, code=1))
        other = "--set=image.tag=v1@sha256:0,image.native={agent}"
        self.assertIn("agent needs the native image", self.helm("template", CHART, other, code=1))

    def test_no_agent_stores_more_than_a_native_one_can_hold(self) -> None:
        for value, heap in {
            "metrics=false": "43008KiB",
            "agent.resources.limits.memory=96Mi": "21162KiB",
            "agent.resources.limits.memory=4Gi": "130389KiB",
            "agent.javaOptions=-Xmx3g": "2097152KiB",
            "agent.javaOptions=-XX:MaxRAMPercentage=50": None,
            "config.limits.heap=0B": "0B",
        }.items():
            components = self.components(f"image.native={{sidecar}},{value}")
            del components["sweep"]
            self.assertEqual({heap}, {config.get("limits", {}).get("heap") for _, config in components.values()}, value)
        limited = [name for name, (_, config) in self.components("image.native={ledger}").items() if "limits" in config]
        self.assertEqual(["ledger"], limited)

    def test_the_chart_passes_lint_and_rejects_invalid_values(self) -> None:
        self.helm("lint", "--strict", CHART, "--set", "ledger.enabled=true,issuer.enabled=true,gateway.expose=true")
        self.assertIn("enable", self.helm("template", CHART, "--set", "ledger.enable=true", code=1))
        self.helm("lint", "--strict", CHART, "--values", write(Path("sweep.yaml"), SWEEP))
        self.assertIn("native", self.helm("template", CHART, "--set", "image.native={sweep}", code=1))
        self.assertNotIn("kind: Job", self.helm("template", CHART))
        self.assertIn("sweep.axes", self.helm("template", CHART, "--set", "sweep.enabled=true", code=1))
        no_claim = ["--values", "sweep.yaml", "--set", "sweep.results.claim="]
        self.assertIn("sweep.results.claim", self.helm("template", CHART, *no_claim, code=1))
        too_few = ["--set", "ledger.enabled=true,ledger.agents=2"]
        self.assertIn("at least ledger.replicas", self.helm("template", CHART, *too_few, code=1))

"""A real API server, and stand-ins for the controllers, the kubelet and the cluster's DNS."""

import json
import re
import subprocess
from pathlib import Path
from typing import Any, ClassVar

from container import Container, Image
from support import (
    SOURCES,
    Word,
    WorkspaceTest,
    certificate,
    on_bridge,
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

Json = dict[str, Any]


class Pod:
    """A pod as the kubelet would run it: a network namespace on the test's bridge, and the agent's container."""

    addresses = (f"10.244.0.{host}" for host in range(2, 255))

    def __init__(self, metadata: Json, spec: Json, container: Container) -> None:
        self.metadata, self.spec, self.container = metadata, spec, container
        self.name: str = metadata["name"]
        self.agent: Json = (spec.get("initContainers") or spec["containers"])[0]
        self.address = next(self.addresses)
        self.process: subprocess.Popen[bytes] | None = None

    def configure(self, files: dict[str, dict[str, str]]) -> None:
        """`files` has the content of each Secret and ConfigMap."""
        fields = {"metadata.name": self.name, "spec.nodeName": f"node-of-{self.name}", "status.podIP": self.address}
        for variable in self.agent["env"]:
            value = variable.get("value") or fields[variable["valueFrom"]["fieldRef"]["fieldPath"]]
            self.container.env[variable["name"]] = value
        volumes = {volume["name"]: volume for volume in self.spec["volumes"]}
        for mount in self.agent["volumeMounts"]:
            volume = volumes[mount["name"]]
            source = volume.get("secret") or volume.get("configMap")
            if not source:
                self.container.volume(mount["mountPath"])
                continue
            content = files[source.get("secretName") or source["name"]]
            if "items" in source:
                content = {item["path"]: content[item["key"]] for item in source["items"]}
            path = Path(mount["mountPath"])
            if "subPathExpr" in mount:
                name = re.sub(r"\$\((\w+)\)", lambda variable: self.container.env[variable[1]], mount["subPathExpr"])
                path, content = path.parent, {path.name: content[name]}
            self.container.volume(str(path), content, source["defaultMode"])

    def command(self) -> list[Word]:
        return on_bridge(self.address, *self.container.entry_point(self.agent.get("args")))

    def delete(self) -> None:
        if self.process:
            stop(self.process)
            self.process = None

    def url(self, port_name: str, path: str) -> str:
        (port,) = (port["containerPort"] for port in self.agent["ports"] if port["name"] == port_name)
        return f"http://{self.address}:{port}{path}"

    def passes_probes(self) -> bool:
        probes = [probe["httpGet"] for name, probe in self.agent.items() if name.endswith("Probe")]
        return all(request(self.url(probe["port"], probe["path"]))[0] == 200 for probe in probes)


class ClusterTest(WorkspaceTest):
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
        cls.add_bridge()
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

    def new_pod(self, metadata: Json, spec: Json) -> Pod:
        root = self.work / f"pod-{len(list(self.work.glob('pod-*')))}"
        return Pod(metadata, spec, Container(self.image, root))

    def run_pods(self, namespace: str, admitted: list[tuple[Json, Json]]) -> list[Pod]:
        """Starts the pods at once, and waits for their probes."""
        pods = [self.new_pod(metadata, spec) for metadata, spec in admitted]
        self.converge(namespace, pods)
        return pods

    def converge(self, namespace: str, pods: list[Pod]) -> None:
        """Does the work of the cluster's DNS and the kubelet: starts the pods that do not run, and waits for all."""
        hosts = "127.0.0.1 localhost\n"
        for service in self.items(f"api/v1/namespaces/{namespace}/services"):
            for pod in pods:
                selected = service["spec"]["selector"].items() <= pod.metadata["labels"].items()
                if selected and service["spec"]["clusterIP"] == "None":
                    hosts += f"{pod.address} {service['metadata']['name']}\n"
        maps = {
            item["metadata"]["name"]: item["data"] for item in self.items(f"api/v1/namespaces/{namespace}/configmaps")
        }
        for pod in pods:
            write(pod.container.root / "etc/hosts", hosts, 0o644)
            write(pod.container.root / "etc/host.conf", "multi on\n", 0o644)
            if pod.process is None:
                pod.configure(maps | {"murmur": self.secret})
                pod.process = self.start(pod.name, *pod.command(), env=pod.container.env)
                self.addCleanup(pod.delete)
        until(lambda: all(pod.passes_probes() for pod in pods), 180)

    def assert_serves_with_a_token(self, writer: Pod, reader: Pod, path: str) -> None:
        self.assertEqual(401, request(writer.url("api", path), "PUT", "hello")[0])
        until(lambda: request(writer.url("api", path), "PUT", "hello", self.token)[0] == 200)
        until(lambda: "hello" in request(reader.url("api", path), headers=self.token)[1])

"""A real Kubernetes of one node. Its tests run in the node's network, and each has a namespace."""

import ctypes
import itertools
import json
import os
import re
import subprocess
import unittest
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import Any, ClassVar

from container import COMMAND, SLIM, tested_image
from machines import CLONE_NEWNET
from measure.system import Word, request, swarm_key, write
from support import MODULE, NATIVE, SOURCES, WorkspaceTest, built, folder_in, program, require_isolation, run, until

ROOT = MODULE.parents[1]
CHART = SOURCES / "helm/murmur"
NUMBERS = itertools.count()
# All pods share the machine's cores while they start.
PATIENCE = 600
NATIVE_VALUE = "--set=image.native={sidecar,agent,issuer,ledger}"
GAP = "missing reachability metadata"

Json = dict[str, Any]


@contextmanager
def network_of(pid: str) -> Iterator[None]:
    """Moves this thread, and what it starts, to the network namespace of a process."""
    with open("/proc/thread-self/ns/net") as own, open(f"/proc/{pid}/ns/net") as other:
        assert ctypes.CDLL(None).setns(other.fileno(), CLONE_NEWNET) == 0
        try:
            yield
        finally:
            assert ctypes.CDLL(None).setns(own.fileno(), CLONE_NEWNET) == 0


def application(name: str, replicas: int) -> Json:
    """Returns a Deployment that knows nothing of Murmur, and has a user and a group of its own."""
    limits = {"allowPrivilegeEscalation": False, "capabilities": {"drop": ["ALL"]}}
    user = {"runAsNonRoot": True, "runAsUser": 1000, "fsGroup": 2000, "seccompProfile": {"type": "RuntimeDefault"}}
    container = {"name": "app", "image": "localhost/busybox:1", "securityContext": limits}
    template = {"metadata": {"labels": {"app": name}}, "spec": {"securityContext": user, "containers": [container]}}
    spec = {"replicas": replicas, "selector": {"matchLabels": {"app": name}}, "template": template}
    return {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": name}, "spec": spec}


def bearer(name: str) -> dict[str, str]:
    return {"Authorization": "Bearer " + Path(f"{name}.token").read_text().strip()}


class Pod:
    def __init__(self, document: Json) -> None:
        metadata, self.spec, status = document["metadata"], document["spec"], document["status"]
        self.name: str = metadata["name"]
        self.uid: str = metadata["uid"]
        self.address: str = status.get("podIP", "")
        (self.agent, *_) = status.get("initContainerStatuses") or status.get("containerStatuses") or [{}]
        conditions = {each["type"]: each["status"] for each in status.get("conditions", [])}
        self.ready = conditions.get("Ready") == "True" and "deletionTimestamp" not in metadata

    def pid(self) -> str:
        """Returns the agent's process."""
        for process in Path("/proc").glob("[0-9]*"):
            with suppress(OSError):
                if self.agent["containerID"].split("/")[-1] in (process / "cgroup").read_text():
                    return process.name
        raise ProcessLookupError(f"{self.name} is not running")

    def file(self, path: str) -> Path:
        return Path(f"/proc/{self.pid()}/root{path}")

    def http(self, path: str, method: str = "GET", body: str | None = None, accept: str = "*/*") -> tuple[int, str]:
        """Sends a request on the pod's loopback, as an application does. A sidecar needs no token."""
        with network_of(self.pid()):
            token = {} if "initContainers" in self.spec else bearer("ops")
            return request(f"http://127.0.0.1:7947/v1/{path}", method, body, {**token, "Accept": accept})

    def get(self, path: str) -> Any:
        status, text = self.http(path)
        assert status == 200, f"{self.name}: {path}: {text}"
        return json.loads(text)


class ClusterTest(WorkspaceTest):
    node: ClassVar[subprocess.Popen[bytes]]
    env: ClassVar[dict[str, str]]

    @classmethod
    def images(cls) -> list[Path]:
        return [tested_image()] if NATIVE else [tested_image(), built(SLIM)]

    @classmethod
    def prepare(cls) -> None:
        require_isolation()
        if not re.search(r"^\d+:cpu:", Path("/proc/self/cgroup").read_text(), re.MULTILINE):
            raise unittest.SkipTest("the Kubernetes node needs cgroup v1, with one hierarchy for each controller")
        if not os.access("/sys/fs/cgroup/cpu", os.W_OK):
            raise unittest.SkipTest("the Kubernetes node needs to create cgroups")
        for name in "helm", "kubelet", "containerd", "runc", "coredns":
            program(name)
        cls.env = {
            "PATH": f"{cls.work}/bin:{os.environ['PATH']}",
            "HOME": str(cls.work),
            "KUBECONFIG": f"{cls.work}/kubeconfig",
            "CNI_PATH": str(folder_in("CNI_PATH")),
        }
        command, pipe = [MODULE / "src/test/kubernetes/node", *cls.images()], subprocess.PIPE
        with open("node.log", "wb") as log:
            cls.node = cls.enterClassContext(
                subprocess.Popen(command, 0, env=cls.env, stdin=pipe, stdout=pipe, stderr=log)
            )
        cls.unpack()
        assert cls.node.stdout and cls.node.stdout.readline(), "the node did not start"
        cls.enterClassContext(network_of(Path("node.pid").read_text().strip()))

    def setUp(self) -> None:
        self.namespace = self.new_namespace()
        self.kubectl("config", "set-context", "--current", "--namespace", self.namespace)
        (self.work / self.namespace).mkdir()
        os.chdir(self.work / self.namespace)

    def tearDown(self) -> None:
        """Saves what is printed if the test has failed."""
        for log in self.work.glob("*.log"):
            log.unlink()
        for log in self.node_file("/var/log/containers").glob(f"*_{self.namespace}_*"):
            with suppress(OSError):
                write(self.work / f"{log.name[:-64]}.log", self.node_file(os.readlink(log)).read_text())
        write(self.work / "events.log", self.kubectl("events", "--types=Warning"))
        gaps = {gap for log in self.work.glob("*.log") for gap in re.findall(f"{GAP}.*", log.read_text())}
        self.assertFalse(gaps)

    def node_file(self, path: str) -> Path:
        return Path(f"/proc/{(self.work / 'node.pid').read_text().strip()}/root{path}")

    def restart_kubelet(self) -> None:
        assert self.node.stdin and self.node.stdout and self.node.stdin.write(b"\n") and self.node.stdout.readline()

    def new_namespace(self) -> str:
        name = f"test{next(NUMBERS)}"
        labels = {"pod-security.kubernetes.io/enforce": "restricted"}
        self.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name, "labels": labels}})
        self.addCleanup(self.kubectl, "delete", "namespace", name, "--wait=false")
        return name

    def sh(self, script: str) -> str:
        return run("sh", "-ec", script, env=self.env)

    def kubectl(self, *words: Word, code: int = 0) -> str:
        return run("kubectl", *words, env=self.env, code=code)

    def helm(self, *words: Word, code: int = 0) -> str:
        if NATIVE and CHART in words:
            words = (*words, NATIVE_VALUE)
        return run("helm", *words, env=self.env, code=code)

    def apply(self, *objects: Json) -> None:
        run("kubectl", "apply", "-f", "-", env=self.env, stdin="".join(map(json.dumps, objects)))

    def items(self, *words: str) -> list[Json]:
        return list(json.loads(self.kubectl("get", *words, "-o", "json"))["items"])

    def pods(self, *options: str) -> list[Pod]:
        return list(map(Pod, self.items("pods", *options)))

    def delete_pods(self, *selector: str) -> None:
        """kubectl's own wait never ends if a StatefulSet has already replaced one of the pods."""
        deleted = {pod.uid for pod in self.pods(*selector)}
        self.kubectl("delete", "pods", *(selector or ["--all"]), "--wait=false")
        self.await_removal(deleted)

    def await_removal(self, uids: set[str]) -> None:
        until(lambda: uids.isdisjoint(pod.uid for pod in self.pods()), PATIENCE, 1)

    def murmur(self, pod: Pod, *words: str) -> str:
        return self.kubectl("exec", pod.name, "-c", pod.agent["name"], "--", *COMMAND, *words)

    def forwarded(self, pod: Pod, command: str) -> str:
        """Runs a command outside the pod's container, as through `kubectl port-forward`."""
        with network_of(pod.pid()):
            return self.sh(f"murmur {command} --token-file ops.token")

    def add_volume(self, claim: str, storage_class: str = "") -> Path:
        """Provides an empty disk for a claim."""
        path = self.work / f"volume{next(NUMBERS)}"
        (path / "lost+found").mkdir(0o700, parents=True)
        spec = {
            "capacity": {"storage": "4Gi"},
            "accessModes": ["ReadWriteOnce"],
            "storageClassName": storage_class,
            "claimRef": {"namespace": self.namespace, "name": claim},
            "local": {"path": str(path)},
            "nodeAffinity": {
                "required": {"nodeSelectorTerms": [{"matchExpressions": [{"key": "pool", "operator": "Exists"}]}]}
            },
        }
        self.apply({"apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": path.name}, "spec": spec})
        return path

    def add_volumes(self, component: str, count: int, storage_class: str = "") -> None:
        for ordinal in range(count):
            self.add_volume(f"data-murmur-{component}-{ordinal}", storage_class)

    def apply_manifest(self, name: str) -> None:
        text = (SOURCES / "kubernetes" / name).read_text()
        text = re.sub(r"localhost/murmur:\S+", r"\g<0>-native", text) if NATIVE else text
        self.kubectl("apply", "-f", write(Path(name), text))

    def create_secret_with_a_key(self) -> None:
        write(Path("swarm.key"), swarm_key())
        self.sh("umask 077; murmur token ops admin > ops.token")
        self.kubectl("create", "secret", "generic", "murmur", "--from-file=swarm.key", "--from-file=murmur.tokens")

    def manual(self, heading: str) -> list[str]:
        """Returns the first block of commands below a heading."""
        section = (ROOT / "docs/operate/kubernetes.md").read_text().split(f"# {heading}\n")[1]
        block = re.findall(r"(?:^    .+\n)+", section, re.MULTILINE)[0]
        block = block.replace("java @/murmur", " ".join(COMMAND))
        return list(block.replace("murmur-VERSION.tgz", str(CHART)).splitlines())

    def install_sidecars(self, replicas: int, values: str = "", others: int = 0) -> list[Pod]:
        """Follows the manual. Returns the issuers, the chart's other pods, and those of two applications."""
        self.add_volumes("issuer", 2)
        if NATIVE:
            values += f" '{NATIVE_VALUE}'"
        write(Path("applications.yaml"), "".join(json.dumps(application(name, replicas)) for name in ("shop", "stock")))
        for command in self.manual("Install"):
            self.sh(f"{command} {values}" if "helm " in command else command)
        return self.swarm(2 + others + 2 * replicas)

    def earlier_chart(self, commit: str) -> Path:
        self.sh(
            f"git -C '{ROOT}' archive {commit} agent/distribution agent/telemetry/collector telemetry-schema | tar -x"
        )
        return CHART.relative_to(ROOT).absolute()

    def swarm(self, size: int, *options: str) -> list[Pod]:
        """Waits until there are so many pods, whose agents are ready and count each other. Returns them by name."""

        def formed() -> list[Pod]:
            pods = self.pods(*options)
            self.assertEqual([True] * size, [pod.ready for pod in pods], [pod.name for pod in pods])
            for pod in pods:
                health = pod.get("health")
                self.assertEqual((True, size, []), (health["ready"], health["members"], health["troubles"]), pod.name)
            return pods

        return until(formed, PATIENCE, 2)

    def assert_shares(self, writer: Pod, reader: Pod, path: str) -> None:
        until(lambda: writer.http(path, "PUT", "hello")[0] == 200)
        until(lambda: "hello" in reader.http(path)[1])

    def assert_always_live(self) -> None:
        """The kubelet of 1.34 keeps probing a sidecar after it has exited, so pods that it is stopping do not count."""
        stopping, failed = set(), []
        for event in sorted(self.items("events"), key=lambda each: (each["firstTimestamp"] or "", each["reason"])):
            pod, message = event["involvedObject"], event["message"]
            if message.startswith("Stopping container"):
                stopping.add(pod["uid"])
            elif "Liveness probe" in message and pod["uid"] not in stopping:
                failed.append(f"{pod['name']}: {message}")
        self.assertEqual([], failed)
        self.assert_never_restarted()

    def assert_never_restarted(self) -> None:
        self.assertEqual([], [pod.name for pod in self.pods() if pod.agent["restartCount"]])

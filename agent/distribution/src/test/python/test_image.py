"""The image: as its loaders read it, and as a container."""

import json
import re
import unittest
from pathlib import Path
from typing import ClassVar

import yaml

from container import SLIM, Container, Image, tested_image
from measure.system import stop, swarm_key
from support import NATIVE, SOURCES, WorkspaceTest, built, program, require_isolation, run, until

jvm_only = unittest.skipIf(NATIVE, "concerns the JVM")
native_only = unittest.skipUnless(NATIVE, "needs MURMUR_NATIVE")


class ImageTest(WorkspaceTest):
    image: ClassVar[Image]

    @classmethod
    def prepare(cls) -> None:
        require_isolation()
        cls.image = Image(cls.work, tested_image())

    def container(self, **variables: str) -> Container:
        container = Container(self.image, self.work / self._testMethodName)
        container.env |= {"MURMUR_SECURITY_KEYS": swarm_key(), **variables}
        self.addCleanup(lambda: self.assertFalse(container.gaps.stat().st_size, container.gaps.read_text()))
        return container

    def assert_maps(self, pid: int, cache: str) -> None:
        self.assertIn("/libexec/murmur" if NATIVE else f"/lib/{cache}.aot", Path(f"/proc/{pid}/maps").read_text())

    def test_it_is_both_an_oci_layout_and_a_docker_archive(self) -> None:
        for transport in "oci-archive", "docker-archive":
            # A copy verifies every digest.
            copy = ["copy", "--insecure-policy", "--quiet", f"{transport}:{self.image.file}", f"dir:{transport}"]
            run(program("skopeo"), *copy)
            config = json.loads(run(program("skopeo"), "inspect", "--config", f"dir:{transport}"))["config"]
            self.assertEqual(self.image.config["Entrypoint"], config["Entrypoint"])

    def test_containerd_imports_it_under_the_name_in_the_manifests_and_the_chart(self) -> None:
        name = self.image.descriptor["annotations"]["io.containerd.image.name"]
        self.assertEqual(NATIVE, name.endswith("-native"))
        name = name.removesuffix("-native")
        for manifest in (SOURCES / "kubernetes").iterdir():
            self.assertIn(f"image: {name}\n", manifest.read_text())
        chart = yaml.safe_load((SOURCES / "helm/murmur/Chart.yaml").read_text())
        values = yaml.safe_load((SOURCES / "helm/murmur/values.yaml").read_text())
        self.assertEqual(name, f"{values['image']['repository']}:{chart['appVersion']}")

    @jvm_only
    def test_it_has_no_cache_that_only_the_launcher_uses(self) -> None:
        caches = {cache.stem for cache in self.image.root.glob("usr/lib/murmur/lib/*.aot")}
        self.assertEqual({"agent", "command", "ledger", "sim"}, caches)

    def test_an_agent_preserves_non_ascii_arguments_and_stops_with_0(self) -> None:
        container = self.container(MURMUR_AGENT_ZONE="zürich")
        agent = self.start("agent", *container.entry_point(), env=container.env)
        self.addCleanup(stop, agent)
        until(lambda: container.murmur("health"))
        container.murmur("put", "straße", "@münchen")
        self.assertEqual("@münchen", container.murmur("get", "straße"))
        self.assertIn("zürich", container.murmur("members", "--json"))
        self.assertEqual(0, stop(agent))

    def test_an_agent_with_a_ledger_continues_with_its_cache_and_stops_with_0(self) -> None:
        ledger = {
            "MURMUR_LEDGER_BIND": "127.0.0.1:7948",
            "MURMUR_LEDGER_FOUNDERS": "zoë",
            "MURMUR_LEDGER_REPLICAS": "1",
        }
        container = self.container(**ledger)
        agent = self.start("ledger", *container.entry_point(["agent", "--name", "zoë"]), env=container.env)
        self.addCleanup(stop, agent)
        until(lambda: container.murmur("ledger", "put", "colour", "red"))
        self.assert_maps(agent.pid, "ledger")
        self.assertEqual(0, stop(agent))

    def test_join_keeps_the_agent_in_the_volume_and_serves_for_later_starts(self) -> None:
        container = self.container()
        del container.env["MURMUR_SECURITY_KEYS"]
        run(self.image.root / "usr/lib/murmur/bin/murmur", "init", "--secret", "secret", "--address", "127.0.0.1")
        env = container.env | {"MURMUR_JOIN_TOKEN": Path("secret/issuer-0.token").read_text()}
        for words in ("put", "greeting", "hello"), ("get", "greeting"):
            agent = self.start("joining", *container.entry_point(["join"]), env=env)
            self.addCleanup(stop, agent)
            until(lambda: container.murmur("health"))
            container.murmur(*words)
            self.assert_maps(agent.pid, "agent")
            self.assertEqual(0, stop(agent))
        container.env["JDK_JAVA_OPTIONS"] = "-XX:AOTMode=on"  # fails unless the commands' cache fits
        container.murmur("--version")

    @jvm_only
    def test_the_heap_is_a_quarter_of_a_small_memory_unless_an_option_sets_it(self) -> None:
        container = self.container()
        for options, mebibytes in {
            "-XX:MaxRAM=256m": 64,
            "-XX:MaxRAM=256m -XX:MinRAMPercentage=37.5": 96,
            "-XX:MaxRAM=1g": 256,
            "-XX:MaxRAM=1g -Xmx512m": 512,
            "-XX:MaxRAM=1g -XX:MaxRAMPercentage=75": 768,
        }.items():
            env = container.env | {"JDK_JAVA_OPTIONS": f"{options} -XX:+PrintCommandLineFlags"}
            flags = run(*container.entry_point(["agent", "--check-config"]), env=env)
            self.assertIn(f"-XX:MaxHeapSize={mebibytes << 20} ", flags)

    @jvm_only
    def test_an_option_selects_another_collector_for_the_agent_and_its_commands(self) -> None:
        container = self.container()
        for options, collector in ("", "G1"), ("-XX:+UseSerialGC", "Serial"), ("-XX:+UseParallelGC", "Parallel"):
            env = container.env | {"JDK_JAVA_OPTIONS": f"-XX:ActiveProcessorCount=1 {options} -Xlog:gc"}
            self.assertIn(f"Using {collector}", run(*container.entry_point(["--version"]), env=env))
            run(*container.command("java", "@/murmur", "--version"), env=env)

    @jvm_only
    def test_the_simulators_heap_is_three_quarters_of_the_memory_unless_an_option_sets_it(self) -> None:
        container = self.container()
        for options, mebibytes in ("", 768), ("-XX:MaxRAMPercentage=50", 512):
            env = container.env | {"JDK_JAVA_OPTIONS": f"-XX:MaxRAM=1g {options} -XX:+PrintCommandLineFlags"}
            flags = run(*container.command("java", "@/murmur-sim", "--help"), env=env)
            self.assertIn(f"-XX:MaxHeapSize={mebibytes << 20} ", flags)

    @jvm_only
    def test_it_warns_that_the_launchers_variable_has_no_effect(self) -> None:
        container = self.container(MURMUR_JAVA_OPTS="-Xmx1g")
        self.start("warning", *container.entry_point(["agent", "--check-config"]), env=container.env).wait()
        self.assertIn("set JDK_JAVA_OPTIONS", Path("warning.log").read_text())

    @native_only
    def test_it_has_every_library_that_the_executable_and_its_own_libraries_need(self) -> None:
        container = self.container()
        (loader,) = {f"/{file.relative_to(container.root)}" for file in container.root.glob("lib/*/ld-linux*")}
        for file in container.root.glob("usr/lib/murmur/libexec/**/*"):
            if file.name == "murmur" or file.suffix == ".so":
                run(*container.command(loader, "--list", f"/{file.relative_to(container.root)}"), env=container.env)

    @native_only
    def test_a_native_heap_holds_the_two_thirds_that_the_chart_assumes(self) -> None:
        container = self.container(MURMUR_JAVA_OPTS="-Xmx96m")
        capacities = set()
        for limit in "0B", "64MiB":
            agent = self.start(limit, *container.entry_point(), env=container.env | {"MURMUR_LIMITS_HEAP": limit})
            self.addCleanup(stop, agent)
            until(lambda: container.murmur("health"))
            self.assertEqual(0, stop(agent))
            capacities.update(re.findall(r"a heap of (\d+) MiB", Path(f"{limit}.log").read_text()))
        self.assertEqual({"96"}, capacities)

    @native_only
    def test_the_simulator_is_refused_in_one_line(self) -> None:
        self.assertRegex(self.container().murmur("sim", code=2), r"\Amurmur: .*JVM.*\Z")


@jvm_only
class SlimImageTest(WorkspaceTest):
    image: ClassVar[Image]

    @classmethod
    def prepare(cls) -> None:
        require_isolation()
        cls.image = Image(cls.work, built(SLIM))

    def setUp(self) -> None:
        self.container = Container(self.image, self.work / self._testMethodName)

    def test_it_has_at_most_55_mb(self) -> None:
        self.assertLessEqual(self.image.file.stat().st_size, 55e6)

    def test_an_agent_and_its_commands_start_from_their_caches(self) -> None:
        container = self.container
        container.env["JDK_JAVA_OPTIONS"] = "-XX:AOTMode=on"  # fails unless the cache fits
        agent = self.start("agent", *container.entry_point(["init", "--bind=127.0.0.1:7946"]), env=container.env)
        self.addCleanup(stop, agent)
        until(lambda: container.murmur("put", "greeting", "hello"))
        self.assertIn("hello", container.murmur("get", "greeting"))
        self.assertEqual(0, stop(agent))

    def test_a_missing_part_gives_one_line_that_names_the_full_image(self) -> None:
        container = self.container
        full = self.image.descriptor["annotations"]["org.opencontainers.image.ref.name"].removesuffix("-slim")
        ledger = {"MURMUR_SECURITY_KEYS": swarm_key(), "MURMUR_LEDGER_BIND": "127.0.0.1:7948"}
        for part, command, variables in (
            ("simulator", container.command("java", "@/murmur-sim", "--agents=10"), {}),
            ("simulator", container.entry_point(["sim"]), {}),
            ("ledger", container.command("java", "@/murmur", "dev"), {}),
            ("ledger", container.entry_point(), ledger),
            ("ledger", container.entry_point(["init", "--ledger", "--bind=127.0.0.1:7946"]), {}),
        ):
            message = run(*command, env=container.env | variables, code=2)
            self.assertEqual(f"murmur: the slim image has no {part}; use the image {full}", message)
        self.assertEqual([], list((container.root / "var/lib/murmur").iterdir()))

"""The archive and the chart have the dashboards, rules and configurations, and their programs accept them."""

import json
import re
from pathlib import Path
from typing import Any, ClassVar

import yaml

from measure.system import request, stop, write
from support import MODULE, SOURCES, WorkspaceTest, program, run, until

ROOT = MODULE.parents[1]
RULES = ROOT / "telemetry-schema/rules/murmur.rules.yaml"
COLLECTOR = ROOT / "agent/telemetry/collector"


def texts(directory: Path) -> dict[str, str]:
    return {file.name: file.read_text() for file in directory.iterdir()}


class ObserveTest(WorkspaceTest):
    shipped: ClassVar[Path]

    @classmethod
    def prepare(cls) -> None:
        cls.unpack()
        cls.shipped = cls.work / "share/murmur/observe"

    def compose(self) -> Any:
        return json.loads(
            run(program("docker-compose"), "--file", self.shipped / "compose.yaml", "config", "--format", "json")
        )

    def test_the_archive_has_the_dashboards_and_a_prometheus_that_finds_its_rules(self) -> None:
        self.assertEqual(texts(ROOT / "telemetry-schema/dashboards"), texts(self.shipped / "dashboards"))
        self.assertIn("1 rule files", run(program("promtool"), "check", "config", self.shipped / "prometheus.yaml"))

    def test_an_installed_swarm_is_observed(self) -> None:
        path = ":".join(["/usr/bin:/bin", *(str(Path(program(name)).parent) for name in ("otelcol", "prometheus"))])
        write(self.shipped / "viewer/target/index.html", "built elsewhere")
        dev = self.start("dev", "bin/murmur", "dev", "2", "--observe", "--port", "0", "--json", env={"PATH": path})
        (line,) = until(lambda: re.findall(r"(?m)^\{.*\}\n", Path("dev.log").read_text()))
        addresses = json.loads(line)["observe"]
        self.assertIn("murmur-overview", request(addresses["dashboard"] + "dashboards/overview.json")[1])
        self.assertIn("MurmurMembersDead", request(addresses["prometheus"] + "/api/v1/rules")[1])
        self.assertIn("otlp", addresses)
        self.assertEqual(0, stop(dev))

    def test_compose_publishes_on_loopback_and_mounts_files_that_exist(self) -> None:
        for name, service in self.compose()["services"].items():
            self.assertEqual({"127.0.0.1"}, {port["host_ip"] for port in service["ports"]}, name)
            for volume in service.get("volumes", []):
                self.assertTrue(Path(volume["source"]).exists(), volume)

    def test_the_programs_accept_their_configurations_in_compose(self) -> None:
        compose = self.compose()
        for name in "collector", "prometheus":
            service = compose["services"][name]
            for volume in service["volumes"]:
                write(Path(volume["target"].lstrip("/")), Path(volume["source"]).read_text())
            for config in service["configs"]:
                write(Path(config["target"].lstrip("/")), compose["configs"][config["source"]]["content"])
        flags = [flag.replace("=/", "=") for flag in compose["services"]["collector"]["command"]]
        run(program("otelcol"), "validate", *flags)
        self.assertIn("1 rule files", run(program("promtool"), "check", "config", "etc/murmur/prometheus.yaml"))

    def test_the_chart_has_the_same_files(self) -> None:
        values = "observe.dashboards=true,observe.rules=true,observe.collector=true,observe.labels.team=platform"
        words = "template", "murmur", SOURCES / "helm/murmur", "--show-only=templates/observe.yaml", "--set", values
        rendered = run(program("helm"), *words, env={"HOME": str(self.work)})
        objects = {each["metadata"]["name"]: each for each in yaml.safe_load_all(rendered)}

        self.assertEqual(yaml.safe_load(RULES.read_text()), objects["murmur"]["spec"])
        self.assertEqual("platform", objects["murmur"]["metadata"]["labels"]["team"])
        for name in "collector.yaml", "container.yaml":
            self.assertEqual((COLLECTOR / name).read_text(), objects["murmur-collector"]["data"][name])
        for name, text in texts(ROOT / "telemetry-schema/dashboards").items():
            dashboard = objects[f"murmur-dashboard-{Path(name).stem}"]
            self.assertEqual({f"murmur-{name}": text}, dashboard["data"])
            self.assertEqual("1", dashboard["metadata"]["labels"]["grafana_dashboard"])

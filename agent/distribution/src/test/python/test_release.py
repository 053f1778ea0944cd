"""The commands of a release: `.ci/version`, and what `.ci/release` has built."""

import json
import re
import subprocess
import unittest
from pathlib import Path
from zipfile import ZipFile

from container import FULL, Image
from measure.system import write
from support import MODULE, SOURCES, WorkspaceTest, program, run

ROOT = MODULE.parents[1]
RELEASE = ROOT / "target/release"


def released(pattern: str) -> Path:
    (file,) = RELEASE.glob(pattern)
    return file


def in_jar(jar: Path, name: str) -> str:
    with ZipFile(jar) as archive:
        return archive.read(name).decode()


class VersionTest(WorkspaceTest):
    """Each test has a repository of its own, with the checkout's files that name the version."""

    def setUp(self) -> None:
        self.root = self.work / self._testMethodName
        self.command = self.root / ".ci/version"
        self.current = run(ROOT / ".ci/version")
        pattern = f"{self.current}|^version ="
        for name in [".ci/version", *run("git", "-C", ROOT, "grep", "-IlE", pattern).splitlines()]:
            write(self.root / name, (ROOT / name).read_text(), 0o700)
        run("git", "init", self.root)
        run("git", "-C", self.root, "add", ".")

    def test_it_sets_every_version_and_nothing_else(self) -> None:
        for version, python in ("98.7.6", "98.7.6"), ("98.8.0" + "-SNAPSHOT", "98.8.0.dev0"):
            run(self.command, version)
            self.assertEqual(version, run(self.command))
            self.assertIn(f'version = "{python}"', (self.root / "agent/python/pyproject.toml").read_text())
        run(self.command, self.current)
        self.assertEqual("", run("git", "-C", self.root, "diff"))

    def test_it_names_a_file_that_disagrees(self) -> None:
        for name in "sim/pom.xml", "agent/distribution/src/main/helm/murmur/Chart.yaml":
            write(self.root / name, (self.root / name).read_text().replace(self.current, "98.7.6", 1))
            self.assertIn(name, run(self.command, code=1))

    def test_it_names_a_file_that_it_would_not_change(self) -> None:
        write(self.root / "notes.txt", "98.7.6" + "-SNAPSHOT")
        run("git", "-C", self.root, "add", ".")
        self.assertIn("notes.txt", run(self.command, code=1))

    def test_it_rejects_what_is_no_version(self) -> None:
        self.assertIn("Usage", run(self.command, "v1.2", code=1))


class LicenceTest(WorkspaceTest):
    def test_a_library_without_a_licence_text_fails_the_build(self) -> None:
        java = Path(subprocess.check_output([ROOT / "murmur", "jdk"], text=True).strip(), "bin/java")
        jars = {"whole": (ROOT / "LICENSE").read_text(), "pointer": "See the web site."}
        for name, text in jars.items():
            Path(f"example/{name}/1").mkdir(parents=True)
            with ZipFile(f"example/{name}/1/{name}-1.jar", "w") as jar:
                jar.writestr("META-INF/LICENSE", text)
        licences, class_path = SOURCES / "licences", ":".join(map(str, self.work.glob("**/*.jar")))
        message = run(java, licences / "ThirdParty.java", licences, self.work, ".*", class_path, "out", code=1)
        self.assertIn("[example:pointer:1]", message)


class NativeCommandTest(WorkspaceTest):
    """The checkout has only the scripts, so nothing can be built."""

    def test_without_graalvm_25_it_says_what_to_install(self) -> None:
        for name in "native", "release":
            write(Path(".ci", name), (ROOT / ".ci" / name).read_text(), 0o700)
        for script, found in ("exit 127", "none"), ("echo native-image 21.0.2 2024-01-16", "native-image 21.0.2"):
            write(Path("graalvm/bin/native-image"), f"#!/bin/sh\n{script}\n", 0o700)
            for command in [".ci/native"], [".ci/release", "--native"]:
                message = run(*command, env={"GRAALVM_HOME": f"{self.work}/graalvm"}, code=1)
                self.assertRegex(message, f"found {found}.*\n.*install GraalVM Community 25.*GRAALVM_HOME")


class ReleaseTest(WorkspaceTest):
    @classmethod
    def prepare(cls) -> None:
        if not RELEASE.is_dir():
            raise unittest.SkipTest("needs what .ci/release builds")
        Path("archive").mkdir()
        run("tar", "-xzf", released("murmur-[0-9]*.tar.gz"), "-C", "archive", "--strip-components=1")

    def setUp(self) -> None:
        self.notices = released("THIRD-PARTY.txt").read_text()

    def test_every_file_has_its_checksum(self) -> None:
        checked = run("env", "--chdir", RELEASE, "sha256sum", "--check", "SHA256SUMS")
        files = {f"{file.name}: OK" for file in RELEASE.iterdir() if file.name != "SHA256SUMS"}
        self.assertEqual(files, set(checked.splitlines()))

    def test_every_library_of_the_bill_of_materials_has_a_licence(self) -> None:
        components = json.loads(released("*.cdx.json").read_text())["components"]
        expected = {"openjdk", "libc6", "kryo", "grpc-core", "netty-codec-http2"}
        self.assertLessEqual(expected, {component["name"] for component in components})
        libraries = {f"{c['group']}:{c['name']}:{c['version']}" for c in components if "group" in c}
        unbundled = ("io.murmur:", "com.google.errorprone:")
        listed = set(re.findall(r"(?m)^[\w.-]+:[\w.-]+:\d\S*$", self.notices))
        self.assertEqual({library for library in libraries if not library.startswith(unbundled)}, listed)
        for holder in "Nathan Sweet", "H2 Group", "QOS.ch", "Gil Tene", "The Netty Project":
            self.assertIn(holder, self.notices)

    def test_every_package_and_its_jars_have_the_licences(self) -> None:
        run("dpkg-deb", "--extract", released("*.deb"), "deb")
        image = Image(self.work, released(FULL)).root
        homes = Path("archive"), Path("deb/usr/lib/murmur"), image / "usr/lib/murmur"
        for directory in homes[0], Path("deb/usr/share/doc/murmur"), homes[2]:
            self.assertEqual(self.notices, (directory / "THIRD-PARTY.txt").read_text())
        for home in homes:
            self.assertIn("CLASSPATH", (home / "runtime/legal/java.base/LICENSE").read_text())
            for jar in "murmur.jar", "ledger.jar":
                self.assertEqual(self.notices, in_jar(home / "lib" / jar, "META-INF/THIRD-PARTY.txt"))
        for package in (image / "var/lib/dpkg/status.d").iterdir():
            self.assertIn("Free Software", (image / "usr/share/doc" / package.name / "copyright").read_text())
        self.assertTrue((image / "usr/share/common-licenses/LGPL-2.1").is_file())

    def test_the_native_packages_have_the_licences_and_are_in_the_bill_of_materials(self) -> None:
        if not any(RELEASE.glob("murmur-native-*")):
            self.skipTest("needs a release with GraalVM")
        Path("native").mkdir()
        run("tar", "-xzf", released("murmur-native-*.tar.gz"), "-C", "native", "--strip-components=1")
        for home in Path("native"), Image(Path("native"), released("murmur-native-*.oci.tar")).root / "usr/lib/murmur":
            self.assertEqual(self.notices, (home / "THIRD-PARTY.txt").read_text())
            self.assertIn("CLASSPATH", (home / "legal/java.base/LICENSE").read_text())
        components = json.loads(released("*.cdx.json").read_text())["components"]
        self.assertLessEqual({"graalvm", "zlib1g"}, {component["name"] for component in components})
        self.assertEqual(len(components), len({component["bom-ref"] for component in components}))

    def test_the_embedded_jar_has_the_licences_of_what_it_bundles(self) -> None:
        notices = in_jar(released("murmur-embedded-*.jar"), "META-INF/THIRD-PARTY.txt")
        self.assertIn("The Netty Project", notices)
        self.assertIn("Legion of the Bouncy Castle", notices)
        self.assertNotIn("com.h2database", notices)

    def test_the_java_libraries_need_no_other_artifact_of_murmur(self) -> None:
        for library in "murmur-client", "murmur-embedded":
            pom = released(f"{library}-*.pom")
            self.assertEqual([library], re.findall(r"<artifactId>(murmur[^<]*)", pom.read_text()))
            self.assertIn("jackson-databind", pom.read_text())
            self.assertIn("Apache License", in_jar(pom.with_suffix(".jar"), "META-INF/LICENSE"))

    def test_the_archive_has_the_wheel(self) -> None:
        wheel = released("*.whl")
        self.assertEqual(wheel.read_bytes(), Path("archive/python", wheel.name).read_bytes())
        with ZipFile(wheel) as archive:
            self.assertLessEqual({"py.typed", "LICENSE"}, {Path(name).name for name in archive.namelist()})

    def test_the_archive_has_the_java_client(self) -> None:
        pom = released("murmur-client-*.pom")
        for file in pom, pom.with_suffix(".jar"):
            self.assertEqual(file.read_bytes(), Path("archive/java", file.name).read_bytes())

    def test_helm_renders_the_chart_with_this_releases_image(self) -> None:
        rendered = run(program("helm"), "template", released("*.tgz"), env={"HOME": str(self.work)})
        self.assertIn(f"localhost/murmur:{run(ROOT / '.ci/version')}", rendered)

    def test_only_the_chosen_components_get_the_slim_image(self) -> None:
        for values, tags in {
            "image.tag=v1": {"v1", "v1-slim"},
            "image.tag=v1-slim": {"v1", "v1-slim"},
            "image.tag=v1,image.slim=null": {"v1"},
            "image.tag=v1,image.slim={sidecar,agent,issuer}": {"v1-slim"},
            "image.tag=v1@sha256:0": {"v1@sha256:0"},
        }.items():
            words = "template", released("*.tgz"), f"--set=issuer.enabled=true,{values}"
            rendered = run(program("helm"), *words, env={"HOME": str(self.work)})
            self.assertEqual(tags, set(re.findall(r"localhost/murmur:([\w@:-]+)", rendered)), values)

    def test_the_chart_has_its_dashboards_as_files(self) -> None:
        self.assertIn(
            "murmur-overview", run("tar", "-xOzf", released("*.tgz"), "murmur/files/dashboards/overview.json")
        )

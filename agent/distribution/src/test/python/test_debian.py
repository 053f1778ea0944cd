"""The Debian package and the cloud-init file, on a minimal Debian."""

import hashlib
import os
import shutil
import sys
from pathlib import Path

import yaml

from support import (
    SOURCES,
    Word,
    WorkspaceTest,
    built,
    folder_in,
    program,
    require_isolation,
    run,
    stop,
    swarm_key,
    until,
    write,
)

USER_DATA = SOURCES / "cloud-init/user-data.yaml"
UNIT = "usr/lib/systemd/system/murmur.service"

# Settings with the paths that the manual suggests.
MANUAL_SETTINGS = """
api: {socket: /run/murmur/api.sock, audit: /var/log/murmur/audit.log}
ledger: {bind: "127.0.0.1:7948", founders: [ada], replicas: 1, shardSize: 1MiB}
"""


class LintTest(WorkspaceTest):
    def test_lintian_finds_no_error_or_warning(self) -> None:
        run(program("lintian"), "--allow-root", "--fail-on", "error,warning", built("murmur_*.deb"))

    def test_the_cloud_init_file_fits_the_schema(self) -> None:
        require_isolation()
        root = folder_in("CLOUD_INIT_ROOT")
        env = {"PYTHONPATH": str(root / "usr/lib/python3/dist-packages")}
        # Never run another of its commands here: they look for a cloud's metadata service.
        verdict = run(sys.executable, root / "usr/bin/cloud-init", "schema", "--config-file", USER_DATA, env=env)
        self.assertIn("Valid", verdict)


class ChangedRootTest(WorkspaceTest):
    """Each test has a fresh Debian chroot, where systemd is installed but does not run."""

    def setUp(self) -> None:
        require_isolation()
        self.root = self.work / self._testMethodName
        run("cp", "--archive", folder_in("DEBIAN_ROOT"), self.root)
        run("mount", "--bind", "/proc", self.root / "proc")
        self.addCleanup(run, "umount", "--lazy", self.root / "proc")
        shutil.copy(built("murmur_*.deb"), self.root / "murmur.deb")

    def inside(self, *words: Word, code: int = 0) -> str:
        return run("chroot", self.root, *words, code=code)

    def install(self) -> None:
        self.inside("dpkg", "--force-unsafe-io", "--install", "/murmur.deb")

    def assert_service_works(self) -> None:
        """Runs the unit's command as the unit's user."""
        unit = dict(line.split("=", 1) for line in (self.root / UNIT).read_text().splitlines() if "=" in line)
        user = f"--userspec={unit['User']}:{unit['Group']}"
        agent = self.start("agent", "chroot", user, self.root, *unit["ExecStart"].split())
        self.addCleanup(stop, agent)
        until(lambda: self.inside("murmur", "health"), 45)
        self.inside("murmur", "put", "straße", "münchen")
        self.assertEqual("münchen", self.inside("murmur", "get", "straße"))
        self.assertEqual(0, stop(agent))

    def test_it_installs_an_enabled_service_and_purges_everything(self) -> None:
        self.install()
        self.assertEqual("enabled", self.inside("systemctl", "is-enabled", "murmur"))
        self.assertEqual("", self.inside("sh", "-c", "systemd-analyze verify --man=no murmur.service 2>&1"))
        self.assert_service_works()
        self.inside("test", "-f", "/usr/lib/murmur/share/murmur/observe/dashboards/overview.json")
        self.inside("dpkg", "--remove", "murmur")
        self.assertTrue((self.root / "var/lib/murmur/agent.mv").exists())
        self.inside("dpkg", "--purge", "murmur")
        self.assertEqual("", self.inside("find", "/etc", "/usr", "/var", "-name", "murmur*"))

    def test_an_upgrade_leaves_a_disabled_or_masked_service_off(self) -> None:
        self.install()
        self.inside("systemctl", "disable", "murmur")
        # The first packages kept no record for deb-systemd-helper.
        self.inside("find", "/var/lib/systemd", "-name", "murmur*", "-delete")
        self.install()
        self.assertIn("disabled", self.inside("systemctl", "is-enabled", "murmur", code=1))
        self.inside("systemctl", "mask", "murmur")
        self.inside("/var/lib/dpkg/info/murmur.postinst", "configure", "0.1")
        self.assertIn("masked", self.inside("systemctl", "is-enabled", "murmur", code=1))

    def test_only_a_first_installation_writes_the_configuration(self) -> None:
        config = self.root / "etc/murmur/murmur.yaml"
        self.install()
        self.assertEqual(2, yaml.safe_load(config.read_text())["security"]["envelopeMin"])
        self.inside("dpkg", "--purge", "murmur")

        # Release 0.2 shipped the file as a conffile.
        earlier = "security: {keyFile: /etc/murmur/swarm.key}\n"
        control = "Package: murmur\nVersion: 0.2.0\nArchitecture: all\nMaintainer: nobody\nDescription: earlier\n"
        for path, text in {
            "DEBIAN/control": control,
            "DEBIAN/conffiles": "/etc/murmur/murmur.yaml\n",
            "etc/murmur/murmur.yaml": earlier,
        }.items():
            file = self.root / "earlier" / path
            file.parent.mkdir(parents=True, exist_ok=True)
            file.write_text(text)
        self.inside("dpkg-deb", "--nocheck", "--build", "/earlier", "/earlier.deb")
        self.inside("dpkg", "--force-unsafe-io", "--install", "/earlier.deb")
        self.install()
        self.assertEqual(earlier, config.read_text())

    def boot(self, key: str, checksum: str, code: int = 0) -> None:
        """Applies the cloud-init file, without cloud-init."""
        text = USER_DATA.read_text()
        words = {
            "SWARM_KEY": key,
            "SEEDS": "127.0.0.1:7946, localhost:7946",
            "PACKAGE_URL": "file:///murmur.deb",
            "PACKAGE_SHA256": checksum,
        }
        for word, value in words.items():
            text = text.replace(word, value)
        user_data = yaml.safe_load(text)
        for file in user_data["write_files"]:
            write(self.root / file["path"].lstrip("/"), file["content"], int(file["permissions"], 8))
        self.inside("sh", "-c", "\n".join(user_data["runcmd"]), code=code)

    def test_the_cloud_init_file_installs_an_agent_with_its_key(self) -> None:
        key = swarm_key()
        self.boot(key, hashlib.sha256(built("murmur_*.deb").read_bytes()).hexdigest())
        self.assertEqual(key, (self.root / "etc/murmur/swarm.key").read_text().strip())
        self.assertIn("0.0.0.0:7946", (self.root / "etc/murmur/murmur.yaml").read_text())
        self.assert_service_works()

    def test_the_cloud_init_file_rejects_a_package_with_another_checksum(self) -> None:
        self.boot(swarm_key(), "0" * 64, code=1)
        self.assertFalse(Path(self.root / UNIT).exists())


class SystemdTest(WorkspaceTest):
    """The package under a running systemd, in a container that shares only the check's own network."""

    def setUp(self) -> None:
        require_isolation()
        nspawn = program("systemd-nspawn")
        self.root = self.work / "root"
        run("cp", "--archive", folder_in("DEBIAN_ROOT"), self.root)
        shutil.copy(built("murmur_*.deb"), self.root / "murmur.deb")
        options = [
            "--boot",
            "--register=no",
            "--keep-unit",
            "--link-journal=no",
            "--resolv-conf=off",
            "--console=passive",
        ]
        machine = self.start("systemd", "sh", "-c", self.own_control_groups(), "sh", nspawn, *options, "-D", self.root)
        self.addCleanup(stop, machine)
        children = Path(f"/proc/{machine.pid}/task/{machine.pid}/children")

        def booted() -> bool:
            if machine.poll() is not None:
                self.skipTest(f"systemd does not boot here: {Path('systemd.log').read_text().strip()}")
            self.init = children.read_text().strip()
            return self.inside("systemctl", "is-active", "multi-user.target") == "active"

        until(booted)

    def own_control_groups(self) -> str:
        """Returns a script that runs its arguments in new control groups, since systemd rearranges its own."""
        script = ""
        for line in Path("/proc/self/cgroup").read_text().splitlines():
            _, controllers, path = line.split(":", 2)
            mounts = {"": ["unified", ""], "name=systemd": ["systemd"]}.get(controllers, [])
            for parent in (Path("/sys/fs/cgroup", mount, path.lstrip("/")) for mount in mounts):
                if (parent / "cgroup.procs").exists():
                    if not os.access(parent, os.W_OK):
                        self.skipTest("needs to make control groups")
                    group = parent / self.work.name
                    group.mkdir()
                    self.addCleanup(run, "find", group, "-type", "d", "-delete")
                    script += f"echo $$ >{group}/cgroup.procs && "
        return script + 'exec "$@"'

    def inside(self, *words: Word, code: int = 0) -> str:
        return run("nsenter", "--target", self.init, "--mount", "--pid", "--root", "--wd", *words, code=code)

    def install(self) -> None:
        self.inside("dpkg", "--force-unsafe-io", "--install", "/murmur.deb")

    def test_the_service_works_in_its_sandbox_and_obeys_the_administrator(self) -> None:
        self.install()
        self.inside("murmur", "put", "greeting", "hello")

        config = self.root / "etc/murmur/murmur.yaml"
        config.write_text(config.read_text().replace("agent:\n", "agent:\n  name: ada\n") + MANUAL_SETTINGS)
        self.inside("systemctl", "restart", "murmur")
        self.assertEqual("hello", self.inside("murmur", "get", "greeting", "--api", "unix:/run/murmur/api.sock"))
        until(lambda: self.inside("murmur", "ledger", "put", "order", "first"))
        until(lambda: "/v1/ledger/order" in (self.root / "var/log/murmur/audit.log").read_text())
        self.inside("murmur", "keys", "add")

        config.write_text(config.read_text() + "events: {handlers: [{on: query, name: user, run: [id, -un]}]}\n")
        self.inside("systemctl", "reload", "murmur")
        until(lambda: "murmur" in self.inside("murmur", "query", "user"))

        self.inside("systemctl", "disable", "--now", "murmur")
        self.assertEqual("success", self.inside("systemctl", "show", "--value", "--property=Result", "murmur"))
        self.inside("/var/lib/dpkg/info/murmur.postinst", "configure", "0.1")
        self.assertIn("inactive", self.inside("systemctl", "is-active", "murmur", code=3))

        self.inside("systemctl", "enable", "murmur")
        write(self.root / "usr/sbin/policy-rc.d", "#!/bin/sh\nexit 101\n", 0o755)
        self.inside("/var/lib/dpkg/info/murmur.postinst", "configure", "0.1")
        self.assertIn("inactive", self.inside("systemctl", "is-active", "murmur", code=3))

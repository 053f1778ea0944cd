"""The Debian package and the cloud-init file, on a minimal Debian."""

import base64
import hashlib
import os
import shutil
import sys
from pathlib import Path

import yaml

from measure.system import Word, stop, write
from support import SOURCES, WorkspaceTest, built, folder_in, on_bridge, program, require_isolation, run, until

USER_DATA = SOURCES / "cloud-init/user-data.yaml"
CONFIG = "etc/murmur/murmur.yaml"
UNIT = "usr/lib/systemd/system/murmur.service"

# Settings with the paths that the manual suggests.
MANUAL_SETTINGS = """
api: {socket: /run/murmur/api.sock, audit: /var/log/murmur/audit.log}
ledger: {bind: "127.0.0.1:7948", founders: [ada], replicas: 1, shardSize: 1MiB}
"""


def user_data_script(token: str, checksum: str = "") -> str:
    """Returns a script that applies the cloud-init file, without cloud-init."""
    words = {
        "TOKEN_BASE64": base64.b64encode(token.encode()).decode(),
        "PACKAGE_URL": "file:///murmur.deb",
        "PACKAGE_SHA256": checksum or hashlib.sha256(built("murmur_*.deb").read_bytes()).hexdigest(),
    }
    text = USER_DATA.read_text()
    for word, value in words.items():
        text = text.replace(word, value)
    user_data = yaml.safe_load(text)
    (file,) = user_data["write_files"]
    written = f"echo {file['content']} | base64 -d >{file['path']} && chmod {file['permissions']} {file['path']}"
    return "\n".join([written, *user_data["runcmd"]])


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
        config = self.root / CONFIG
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

    def test_the_cloud_init_file_makes_an_issuer_of_a_machine_with_an_issuers_token(self) -> None:
        run("dpkg-deb", "--extract", built("murmur_*.deb"), "laptop")
        run(self.work / "laptop/usr/bin/murmur", "init", "--secret", "secret", "--address", "127.0.0.1")
        self.inside("sh", "-c", user_data_script(Path("secret/issuer-0.token").read_text()))
        self.assertFalse((self.root / "run/murmur.token").exists())
        self.assertIn("delegation", yaml.safe_load((self.root / CONFIG).read_text())["security"])
        self.assert_service_works()

    def test_the_cloud_init_file_rejects_a_package_with_another_checksum(self) -> None:
        self.inside("sh", "-c", user_data_script("token", "0" * 64), code=1)
        self.assertFalse(Path(self.root / UNIT).exists())


class Machine:
    """A container in which systemd runs."""

    def __init__(self, root: Path, init: str) -> None:
        self.root, self.init = root, init

    def inside(self, *words: Word, code: int = 0) -> str:
        return run("nsenter", "--target", self.init, "--mount", "--net", "--pid", "--root", "--wd", *words, code=code)

    def install(self) -> None:
        self.inside("dpkg", "--force-unsafe-io", "--install", "/murmur.deb")


class SystemdTest(WorkspaceTest):
    """The package under a running systemd, in containers on the check's own network."""

    @classmethod
    def prepare(cls) -> None:
        cls.add_bridge()

    def boot(self, address: str) -> Machine:
        root = self.work / address
        run("cp", "--archive", folder_in("DEBIAN_ROOT"), root)
        shutil.copy(built("murmur_*.deb"), root / "murmur.deb")
        options = "--boot --register=no --keep-unit --link-journal=no --resolv-conf=off --console=passive"
        nspawn = on_bridge(address, program("systemd-nspawn"), *options.split(), "-D", root)
        process = self.start(address, "sh", "-c", self.own_control_groups(address), "sh", *nspawn)
        self.addCleanup(stop, process)
        children = Path(f"/proc/{process.pid}/task/{process.pid}/children")

        def booted() -> Machine:
            if process.poll() is not None:
                self.skipTest(f"systemd does not boot here: {Path(f'{address}.log').read_text().strip()}")
            machine = Machine(root, children.read_text().strip())
            assert Path("/proc", machine.init, "root").samefile(root)
            machine.inside("systemctl", "is-active", "multi-user.target")
            return machine

        return until(booted)

    def own_control_groups(self, name: str) -> str:
        """Returns a script that runs its arguments in new control groups, since systemd rearranges its own."""
        script = ""
        for line in Path("/proc/self/cgroup").read_text().splitlines():
            _, controllers, path = line.split(":", 2)
            mounts = {"": ["unified", ""], "name=systemd": ["systemd"]}.get(controllers, [])
            for parent in (Path("/sys/fs/cgroup", mount, path.lstrip("/")) for mount in mounts):
                if (parent / "cgroup.procs").exists():
                    if not os.access(parent, os.W_OK):
                        self.skipTest("needs to make control groups")
                    group = parent / f"{self.work.name}-{name}"
                    group.mkdir()
                    self.addCleanup(run, "find", group, "-type", "d", "-delete")
                    script += f"echo $$ >{group}/cgroup.procs && "
        return script + 'exec "$@"'

    def test_the_service_works_in_its_sandbox_and_obeys_the_administrator(self) -> None:
        machine = self.boot("10.244.0.2")
        machine.install()
        machine.inside("murmur", "put", "greeting", "hello")

        config = machine.root / CONFIG
        config.write_text(config.read_text().replace("agent:\n", "agent:\n  name: ada\n") + MANUAL_SETTINGS)
        machine.inside("systemctl", "restart", "murmur")
        self.assertEqual("hello", machine.inside("murmur", "get", "greeting", "--api", "unix:/run/murmur/api.sock"))
        until(lambda: machine.inside("murmur", "ledger", "put", "order", "first"))
        until(lambda: "/v1/ledger/order" in (machine.root / "var/log/murmur/audit.log").read_text())
        machine.inside("murmur", "keys", "add")
        self.assertIn("left unchanged", machine.inside("murmur", "init", code=1))

        config.write_text(config.read_text() + "events: {handlers: [{on: query, name: user, run: [id, -un]}]}\n")
        machine.inside("systemctl", "reload", "murmur")
        until(lambda: "murmur" in machine.inside("murmur", "query", "user"))

        machine.inside("systemctl", "disable", "--now", "murmur")
        self.assertEqual("success", machine.inside("systemctl", "show", "--value", "--property=Result", "murmur"))
        machine.inside("/var/lib/dpkg/info/murmur.postinst", "configure", "0.1")
        self.assertIn("inactive", machine.inside("systemctl", "is-active", "murmur", code=3))

        machine.inside("systemctl", "enable", "murmur")
        write(machine.root / "usr/sbin/policy-rc.d", "#!/bin/sh\nexit 101\n", 0o755)
        machine.inside("/var/lib/dpkg/info/murmur.postinst", "configure", "0.1")
        self.assertIn("inactive", machine.inside("systemctl", "is-active", "murmur", code=3))

    def test_init_and_the_cloud_init_file_make_services_with_passports(self) -> None:
        first, second = self.boot("10.244.0.3"), self.boot("10.244.0.4")
        first.install()
        self.assertIn("sudo", first.inside("runuser", "-u", "nobody", "murmur", "init", code=2))
        *_, token = first.inside("sh", "-c", "umask 077 && murmur init --name ada").split()
        second.inside("sh", "-c", user_data_script(token))
        first.inside("murmur", "put", "greeting", "hello")
        until(lambda: second.inside("murmur", "get", "greeting") == "hello")
        self.assertIn("passport", until(lambda: second.inside("murmur", "doctor")))
        first.inside("runuser", "-u", "murmur", "--", "test", "-r", "/etc/murmur/authority.key", code=1)
        first.inside("murmur", "keys", "rotate")

        def security(machine: Machine) -> list[bytes]:
            files = CONFIG, "var/lib/murmur/data/swarm.key", "var/lib/murmur/data/authority.pub"
            return [(machine.root / file).read_bytes() for file in files]

        before = security(second)
        second.install()
        self.assertEqual(before, security(second))
        first.inside("murmur", "put", "greeting", "again")
        until(lambda: second.inside("murmur", "get", "greeting") == "again")

        for machine, left in (second, []), (first, ["/etc/murmur/authority.key"]):
            machine.inside("dpkg", "--purge", "murmur")
            self.assertEqual(left, machine.inside("find", "/etc", "/var", "-path", "*/murmur/*").split())

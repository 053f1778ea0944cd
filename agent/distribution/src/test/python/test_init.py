"""From the archive to a tree with passports: three hosts, one command on each, and no file copied or edited."""

import json
import re
import subprocess
import sys
import time
from pathlib import Path
from typing import ClassVar

from measure.system import stop
from support import MODULE, NATIVE, WorkspaceTest, beside, on_bridge, run, until

ISSUER = "10.244.0.2"
ADDRESSES = (f"10.244.0.{host}" for host in range(3, 255))


class InitTest(WorkspaceTest):
    launcher: ClassVar[Path]

    @classmethod
    def prepare(cls) -> None:
        cls.add_bridge()
        cls.launcher = cls.unpack()

    def home(self, name: str) -> dict[str, str]:
        (self.work / name).mkdir(exist_ok=True)
        return {"HOME": str(self.work / name)}

    def host(self, name: str, *words: str, address: str = "") -> subprocess.Popen[bytes]:
        """Runs a command on a new host, which has its own network, name and home directory."""
        named = ["unshare", "--uts", "sh", "-c", f'hostname {name} && exec "$@"', "sh"]
        command = on_bridge(address or next(ADDRESSES), *named, self.launcher, *words)
        process = self.start(name, *command, env=self.home(name))
        self.addCleanup(stop, process)
        return process

    def printed_command(self, name: str) -> list[str]:
        (line,) = until(lambda: re.findall(r"^murmur (join \S+)\n", Path(f"{name}.log").read_text(), re.MULTILINE))
        return str(line).split()

    def murmur(self, host: subprocess.Popen[bytes], *words: str) -> str:
        return run(*beside(host, self.launcher, *words))

    def test_the_commands_of_the_readme_run_as_written(self) -> None:
        """ReadmeScenarioTest runs its simulation, DevIT its `dev`, and ObserveIT its dashboards."""
        readme = (MODULE.parents[1] / "README.md").read_text()
        commands = [line.strip() for line in re.findall(r"^\./murmur ((?!sim|dev)[^#\n]*)", readme, re.MULTILINE)]
        demo, init, join, *proving = commands
        (verdict,) = re.findall(r"^verified: .*( held .*)", readme, re.MULTILINE)
        printed = run(self.launcher, demo)
        self.assertIn(verdict, printed)
        (size,) = re.findall(r"^\d+( spans at 5 of 5 agents)", readme, re.MULTILINE)
        self.assertIn(size, printed)

        first = self.host("reader", init)
        other = self.host("friend", *join.replace("TOKEN", self.printed_command("reader")[1]).split())
        until(lambda: json.loads(self.murmur(other, "health", "--json"))["ready"])
        script = " && ".join(f"{self.launcher} {command}" for command in proving)
        self.assertIn("present = hello", run(*beside(other, "sh", "-c", script), env=self.home("friend")))

        invite, job, jobs = re.findall(r"^murmur ([^#\n]*)", readme, re.MULTILINE)
        token = self.murmur(first, *invite.split())
        Path("agent.py").write_text("import signal\nsignal.pause()\n")
        self.host("sandbox", *job.replace("TEAM_TOKEN", token).replace("python", sys.executable).split())
        until(lambda: "sandbox" in self.murmur(first, *jobs.split()))

    def test_three_hosts_become_a_tree_with_passports(self) -> None:
        began = time.monotonic()
        ada = self.host("ada", "init")
        join = self.printed_command("ada")
        ben, cleo = self.host("ben", *join), self.host("cleo", *join)

        def has_all(host: subprocess.Popen[bytes]) -> bool:
            return bool(json.loads(self.murmur(host, "health", "--json"))["members"] == 3)

        until(lambda: all(map(has_all, (cleo, ben, ada))))
        print(f"three hosts were ready after {time.monotonic() - began:.1f} s ", end="", flush=True)

        self.murmur(ben, "put", "greeting", "hello")
        until(lambda: self.murmur(cleo, "get", "greeting") == "hello")
        self.assertIn("passport", until(lambda: self.murmur(cleo, "doctor")))
        until(lambda: self.murmur(cleo, "tree"))
        members = json.loads(self.murmur(cleo, "members", "--json"))["members"]
        self.assertEqual(["ada", "ben", "cleo"], sorted(member["name"] for member in members))
        self.assertNotIn(join[1], Path(f"/proc/{ben.pid}/cmdline").read_text())
        for host in ada, ben:
            self.assertIn("/libexec/murmur" if NATIVE else "/lib/agent.aot", Path(f"/proc/{host.pid}/maps").read_text())

    def test_a_wrong_token_gets_one_line_that_says_why_and_leaves_no_files(self) -> None:
        issuer = self.host("issuer", "init", address=ISSUER)
        _, token = self.printed_command("issuer")
        until(lambda: self.murmur(issuer, "health"))
        expired = self.murmur(issuer, "invite", "--ttl", "1s")
        spent = self.murmur(issuer, "invite", "--uses", "1")
        self.assertEqual(0, self.host("spender", "join", spent, "--no-start").wait(90))
        run(self.launcher, "init", "--secret", "other", "--address", ISSUER)

        for reason, wrong in {
            "mistyped": token[:20] + ("b" if token[20] == "a" else "a") + token[21:],
            "another swarm": Path("other/join.token").read_text().strip(),
            "no uses left": spent,
            "expired": expired,
        }.items():
            with self.subTest(reason):
                name = reason.replace(" ", "-")
                self.assertNotEqual(0, self.host(name, "join", wrong).wait(90))
                (line,) = Path(f"{name}.log").read_text().splitlines()
                self.assertIn(reason, line)
                self.assertEqual([], list(Path(name).iterdir()))

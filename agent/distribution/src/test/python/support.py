"""Helpers for the package tests: files, processes and waiting."""

import http.client
import os
import shutil
import subprocess
import tempfile
import time
import unittest
from collections.abc import Callable, Mapping
from pathlib import Path
from typing import ClassVar, TypeVar

from measure.system import Word, stop, write

MODULE = Path(__file__).resolve().parents[3]
SOURCES = MODULE / "src/main"
# No locale, no Java and no settings: the environment of cron or a container.
BARE = {"PATH": "/usr/sbin:/usr/bin:/sbin:/bin"}
# Whether the tests use the packages of .ci/native.
NATIVE = os.environ.get("MURMUR_NATIVE") == "1"
NATIVE_TARGET = MODULE.parent / "native/target"
GAPS = NATIVE_TARGET / "metadata-gaps"

T = TypeVar("T")


def built(pattern: str) -> Path:
    """Returns the package that `mvn -Pdist package` made."""
    (package,) = (MODULE / "target").glob(pattern)
    return package


def needs_jvm(what: str) -> None:
    """Skips a test of something that the native executable does not have."""
    if NATIVE:
        raise unittest.SkipTest(f"only the JVM has {what}")


def program(name: str) -> str:
    """Returns the path of a program, or skips the test."""
    path = shutil.which(name)
    if path is None:
        raise unittest.SkipTest(f"needs {name}")
    return path


def folder_in(variable: str) -> Path:
    """Returns a directory that .ci/run prepares, or skips the test."""
    if variable not in os.environ:
        raise unittest.SkipTest(f"needs {variable}, which .ci/run sets")
    return Path(os.environ[variable])


def require_isolation() -> None:
    """Skips a test that mounts or binds more than loopback, unless `check` gave it namespaces of its own."""
    if "CHECK_ISOLATED" not in os.environ:
        raise unittest.SkipTest("needs root, unshare and ip")


def run(*words: Word, env: Mapping[str, str] | None = None, stdin: str = "", code: int = 0) -> str:
    """Runs a command that must exit with `code`. Returns its output, followed by its errors if `code` is not 0."""
    done = subprocess.run(
        words, env={**BARE, **(env or {})}, input=stdin, capture_output=True, encoding="utf-8", timeout=300
    )
    if done.returncode != code:
        raise AssertionError(f"{' '.join(map(str, words))} exited with {done.returncode}:\n{done.stdout}{done.stderr}")
    return (done.stdout + (done.stderr if code else "")).strip()


def until(attempt: Callable[[], T], seconds: float = 90, pause: float = 0.25) -> T:
    """Repeats an attempt until it neither fails nor returns a false value. Empty output counts as success."""
    deadline = time.monotonic() + seconds
    while True:
        try:
            result = attempt()
            assert result or result == "", f"still {result!r} after {seconds} s"
            return result
        except (AssertionError, OSError, http.client.HTTPException):
            if time.monotonic() > deadline:
                raise
        time.sleep(pause)


def certificate(name: str, *key_options: str) -> None:
    """Creates NAME.key in OpenSSL's traditional format, and NAME.pem, a self-signed certificate for 127.0.0.1."""
    openssl = program("openssl")
    write(Path(f"{name}.key"), run(openssl, *key_options) + "\n")
    subject = ["-subj", f"/CN={name}", "-addext", "subjectAltName=IP:127.0.0.1"]
    run(openssl, "req", "-x509", "-key", f"{name}.key", "-out", f"{name}.pem", *subject)


def on_bridge(address: str, *words: Word) -> list[Word]:
    """Returns a command that runs `words` in a new network namespace, with this address on the test's bridge."""
    link = "host" + address.split(".")[-1]
    network = f"""
        ip link add eth0 type veth peer name {link} netns {os.getpid()}
        nsenter --target {os.getpid()} --net ip link set {link} master hosts up
        ip address add {address}/24 dev eth0 && ip link set eth0 up && ip link set lo up
    """
    script = f'(set -e; PATH={BARE["PATH"]}; {network}) && exec "$@"'
    return ["/usr/bin/unshare", "--net", "/bin/sh", "-c", script, "sh", *words]


def beside(process: subprocess.Popen[bytes], *words: Word) -> list[Word]:
    """Returns a command that runs `words` in the network namespace of a process."""
    return ["nsenter", "--target", str(process.pid), "--net", *words]


class WorkspaceTest(unittest.TestCase):
    """Tests that run in a temporary directory per class. The logs of its processes are printed if a test fails."""

    work: ClassVar[Path]

    @classmethod
    def setUpClass(cls) -> None:
        cls.work = Path(tempfile.mkdtemp(prefix="murmur-check-"))
        cls.addClassCleanup(run, "rm", "-rf", "--one-file-system", cls.work)
        cls.addClassCleanup(os.chdir, Path.cwd())
        os.chdir(cls.work)
        try:
            cls.prepare()
        except (AssertionError, OSError):
            cls.print_logs()
            raise

    @classmethod
    def prepare(cls) -> None:
        """Sets up what the tests of the class share."""

    @classmethod
    def unpack(cls, directory: str = ".", native: bool = NATIVE) -> Path:
        """Unpacks an archive, and returns its command. The class fails if a native one lacks metadata."""
        (archive,) = NATIVE_TARGET.glob("murmur-native-*.tar.gz") if native else [built("murmur-*.tar.gz")]
        top = cls.work / directory
        top.mkdir(exist_ok=True)
        run("tar", "-xzf", archive, "-C", top, "--strip-components=1")
        if native:
            GAPS.touch()
            (top / GAPS.name).symlink_to(GAPS)
            cls.addClassCleanup(cls.reject_gaps, GAPS.stat().st_size)
        return top / "bin/murmur"

    @staticmethod
    def reject_gaps(known: int) -> None:
        assert GAPS.stat().st_size == known, f"metadata is missing: see {GAPS}"

    @classmethod
    def start(cls, log: str, *words: Word, env: Mapping[str, str] | None = None) -> subprocess.Popen[bytes]:
        """Starts a process that is stopped when the class finishes."""
        with open(cls.work / f"{log}.log", "ab") as output:
            process = subprocess.Popen(
                words, env={**BARE, **(env or {})}, stdin=subprocess.DEVNULL, stdout=output, stderr=output
            )
        cls.addClassCleanup(stop, process)
        return process

    @classmethod
    def add_bridge(cls) -> None:
        """Creates the network of `on_bridge`."""
        require_isolation()
        run("ip", "link", "add", "hosts", "up", "type", "bridge")
        cls.addClassCleanup(run, "ip", "link", "delete", "hosts")
        run("ip", "address", "add", "10.244.0.1/24", "dev", "hosts")

    @classmethod
    def print_logs(cls) -> None:
        for log in sorted(cls.work.glob("*.log")):
            print(f"\n--- {log.name}", *log.read_text(errors="replace").splitlines()[-15:], sep="\n", flush=True)

    def run(self, result: unittest.TestResult | None = None) -> unittest.TestResult | None:
        result = result or self.defaultTestResult()
        before = len(result.failures + result.errors)
        super().run(result)
        if len(result.failures + result.errors) > before:
            self.print_logs()
        return result

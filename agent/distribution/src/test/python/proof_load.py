"""Collects signed proofs from machines while they write, and verifies them in Python."""

import itertools
import json
import threading
import time
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from machines import Machine, connect
from support import MODULE, program, run

VERIFY = """
import json, pathlib, sys, murmur
authority, *files = map(pathlib.Path, sys.argv[1:])
for file in files:
    proof = murmur.verify_proof(file, authority=authority, signers=3, max_age=3600, key="balance")
    print(json.dumps([proof.text, sorted(signer.name for signer in proof.signers)]))
"""


@contextmanager
def writing(machines: list[Machine], offered: float = 200, size: int = 100) -> Iterator[None]:
    """The machines overwrite 1,000 keys, at most `offered` times a second. Prints the rate that they reached."""
    ended, began = threading.Event(), time.monotonic()

    def write(first: int) -> int:
        written = 0
        with connect() as connection:
            for number in itertools.count(first, len(machines)):
                if ended.wait(began + number / offered - time.monotonic()):
                    break
                connection.request("PUT", f"/v1/entries/load/{number % 1000}", b"%*d" % (size, number))
                with connection.getresponse() as response:
                    response.read()
                    written += response.status < 300
        return written

    writers = [machine.inside.submit(write, number) for number, machine in enumerate(machines)]
    try:
        yield
    finally:
        ended.set()
    rate = sum(writer.result() for writer in writers) / (time.monotonic() - began)
    assert rate, "no write succeeded"
    print(f"{rate:.0f} writes a second; ", end="", flush=True)


class Proofs:
    """Saves proofs of the key `balance`, and remembers what each must show."""

    def __init__(self, collector: Machine, signers: list[Machine]) -> None:
        self.collector = collector
        self.names = sorted(signer.name for signer in signers)
        self.authority = next(collector.home.rglob("authority.pub"))
        self.expected: dict[Path, list[object]] = {}
        self.value = ""

    def collect(self, *, after_write: bool) -> float:
        """Returns the milliseconds that the request took."""
        if after_write:
            self.value = str(len(self.expected))
            status, body = self.collector.http("PUT", "entries/balance", self.value.encode())
            assert status < 300, body
        began = time.perf_counter()
        proof = self.collector.get(f"signed-proofs/balance?signer={','.join(self.names)}&within=1m")
        millis = 1000 * (time.perf_counter() - began)
        file = Path(f"{len(self.expected)}.proof").absolute()
        file.write_text(proof["file"])
        self.expected[file] = [self.value, self.names]
        return millis

    def in_python(self) -> list[object]:
        env = {"PYTHONPATH": str(MODULE.parent / "python/src"), "PYTHONDONTWRITEBYTECODE": "1"}
        printed = run(program("python3"), "-c", VERIFY, self.authority, *self.expected, env=env)
        return list(map(json.loads, printed.splitlines()))

    def verify_command(self) -> list[str]:
        return ["verify", "--json", f"--authority={self.authority}", "--signers=3", "--max-age=1h"]


def shown(printed: str) -> list[object]:
    """Returns the value and the signers in a report of `murmur verify`."""
    report = json.loads(printed)
    return [report["content"]["value"], sorted(signer["name"] for signer in report["signers"])]

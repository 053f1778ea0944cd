"""The files and settings that `murmur init` and `murmur join` give an agent, and the swarm's first issuer."""

import json
import shutil
from pathlib import Path

from measure.builds import Unmeasured, output
from measure.fleet.jars import Host
from measure.system import Word, request, write

USES = 50_000
"""Of the one token. Churn takes one for each new agent."""


class Authority:
    def __init__(self, host: Host, folder: Path, swarm_key: str) -> None:
        self.host, self.folder, self.swarm_key = host, folder, swarm_key
        self.token = ""
        folder.mkdir()
        self.ca("init")

    def ca(self, *words: Word) -> None:
        main = ["-XX:TieredStopAtLevel=1", "-cp", self.host.class_path, "io.murmur.sidecar.Main"]
        output(self.host.java, *main, "ca", *words, cwd=self.folder)

    def provision(self, data: Path, is_issuer: bool) -> dict[str, str]:
        """Prepares the data directory of a new agent, and returns its settings."""
        if not data.exists():
            data.mkdir(mode=0o700)
            write(data / "swarm.key", self.swarm_key)
            shutil.copy(self.folder / "authority.pub", data)
        settings = {
            "security.keyFile": str(data / "swarm.key"),
            "security.envelopeMin": "3",
            "security.admission": "passport",
            "security.authority": str(data / "authority.pub"),
            "security.passport": str(data / "agent.passport"),
            "security.deliverKey": "true",
            "security.returnWithin": "365d",
        }
        if is_issuer:
            settings["security.delegation"] = str(data / "agent.delegation")
        elif not (data / "agent.passport").exists():
            settings["security.joinToken"] = self.token
        return settings

    def delegate(self, data: Path) -> None:
        """Makes the running agent with this data directory an issuer."""
        (applied,) = data.glob("*.request")
        self.ca("delegate", shutil.copy(applied, self.folder))
        (self.folder / f"{applied.stem}.delegation").rename(data / "agent.delegation")

    def invite(self, api: str) -> bool:
        """Creates the token. Returns False if the issuer is not ready for that."""
        status, body = request(f"{api}/v1/join-tokens?uses={USES}", "POST")
        if status == 200:
            self.token = json.loads(body)["token"]
        elif status != 404:
            raise Unmeasured(f"the issuer creates no token: {body}")
        return status == 200

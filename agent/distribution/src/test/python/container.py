"""Runs the image as a container runtime does, without one: its files, user, variables and entry point."""

import json
import tarfile
from collections.abc import Mapping
from pathlib import Path
from typing import Any

from measure.system import Word
from support import NATIVE, NATIVE_TARGET, built, run

FULL, SLIM = "murmur-[0-9]*.oci.tar", "murmur-slim-*.oci.tar"
# How `kubectl exec` names Murmur.
COMMAND = ["murmur"] if NATIVE else ["java", "@/murmur"]

# Sets up a container's mounts in a new mount namespace, and runs its command. Takes the root and the command.
ENTER = """
set -e
root=$1 && shift
inside=$PATH
PATH=/usr/sbin:/usr/bin:/sbin:/bin
mount --bind /proc "$root/proc"
for device in null random urandom; do mount --bind "/dev/$device" "$root/dev/$device"; done
chroot=$(command -v chroot)
PATH=$inside exec "$chroot" --userspec=65532:65532 "$root" "$@"
"""


def tested_image() -> Path:
    if not NATIVE:
        return built(FULL)
    (file,) = NATIVE_TARGET.glob("murmur-native-*.oci.tar")
    return file


class Image:
    """The image file, unpacked."""

    def __init__(self, folder: Path, file: Path) -> None:
        self.file = file
        self.root = folder / "image"
        self.root.mkdir()
        with tarfile.open(self.file) as archive:
            archive.extractall(folder / "layout")
        blobs = folder / "layout/blobs/sha256"

        def blob(descriptor: Mapping[str, Any]) -> Path:
            return blobs / str(descriptor["digest"]).removeprefix("sha256:")

        (self.descriptor,) = json.loads((folder / "layout/index.json").read_text())["manifests"]
        manifest = json.loads(blob(self.descriptor).read_text())
        self.config = json.loads(blob(manifest["config"]).read_text())["config"]
        for layer in manifest["layers"]:
            run("tar", "-xf", blob(layer), "-C", self.root)


class Container:
    """A copy of the image's files. They belong to root, so the container writes only to its volumes."""

    def __init__(self, image: Image, root: Path) -> None:
        self.image, self.root = image, root
        self.env = dict(variable.split("=", 1) for variable in image.config["Env"])
        run("cp", "--archive", "--link", image.root, root)
        self.gaps = root / "metadata-gaps"
        self.gaps.touch()
        self.gaps.chmod(0o666)
        self.env["MURMUR_METADATA_GAPS"] = "/metadata-gaps"
        (root / "dev").mkdir()
        for device in "null", "random", "urandom":
            (root / "dev" / device).touch()

    def command(self, *words: str) -> list[Word]:
        """Returns the command line that runs `words` in the container. Run it with `self.env`."""
        return ["/usr/bin/unshare", "--mount", "/bin/sh", "-c", ENTER, "sh", self.root, *words]

    def entry_point(self, arguments: list[str] | None = None) -> list[Word]:
        return self.command(*self.image.config["Entrypoint"], *(arguments or self.image.config["Cmd"]))

    def murmur(self, *words: str, code: int = 0) -> str:
        """Runs a command as `kubectl exec` does."""
        return run(*self.command(*COMMAND, *words), env=self.env, code=code)

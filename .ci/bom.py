"""Prints the bill of materials: Maven's, with what Ratis shades, the runtimes and the images' Debian packages.

Usage: bom.py TARGET_DIRECTORY [NATIVE_TARGET_DIRECTORY]
"""

import json
import re
import sys
from pathlib import Path
from urllib.parse import quote


def component(name: str, version: str, purl: str, role: str) -> dict[str, str]:
    return {"type": "library", "bom-ref": purl, "name": name, "version": version, "description": role, "purl": purl}


def shaded(listing: str) -> list[dict[str, str]]:
    """Maven sees only the jar that contains these. Their references differ from those of our own copies."""
    libraries = []
    for group, name, version in sorted(set(re.findall(r"(?m) ([\w.-]+):([\w.-]+):\w+:(\S+)$", listing))):
        purl = f"pkg:maven/{group}/{name}@{version}"
        libraries.append(component(name, version, purl, "Shaded by Ratis") | {"bom-ref": "ratis:" + purl})
    return libraries


def debian(target: Path, role: str) -> list[dict[str, str]]:
    packages = re.findall(r"(?ms)^Package: (\S+).*?^Version: (\S+)", (target / "image-packages").read_text())
    return [component(name, version, f"pkg:deb/debian/{name}@{quote(version)}", role) for name, version in packages]


def linked(target: Path) -> list[dict[str, str]]:
    """GraalVM records its version and that of its JDK in each executable."""
    (executable,) = target.glob("murmur-native-*/libexec/murmur")
    content, runtimes = executable.read_bytes(), []
    for name, key in ("graalvm", rb"VM=[- A-Za-z]*"), ("openjdk", rb"VM\.Java\.Version="):
        version = re.findall(rb"com\.oracle\.svm\.core\." + key + rb"(\d[\d.]*)", content)[0].decode()
        runtimes.append(component(name, version, f"pkg:generic/{name}@{version}", "Linked into the native executable"))
    return runtimes


def main(target: Path, native: Path | None = None) -> None:
    (release,) = target.glob("murmur-*/runtime/release")
    (java,) = re.findall(r'JAVA_VERSION="(.*)"', release.read_text())
    added = [component("openjdk", java, f"pkg:generic/openjdk@{java}", "The Java runtime")]
    added += shaded((target / "ratis-thirdparty/META-INF/DEPENDENCIES").read_text())
    added += debian(target, "Only in the image")
    if native:
        known = {entry["bom-ref"] for entry in added}
        more = linked(native) + debian(native, "Only in the native image")
        added += [entry for entry in more if entry["bom-ref"] not in known]

    bom = json.loads((target / "bom.json").read_text())
    bom["components"] += added
    (root,) = (entry for entry in bom["dependencies"] if entry["ref"] == bom["metadata"]["component"]["bom-ref"])
    root["dependsOn"] += [entry["bom-ref"] for entry in added]
    print(json.dumps(bom, indent=2))


if __name__ == "__main__":
    main(*map(Path, sys.argv[1:]))

"""Prints the bill of materials: Maven's, with what Ratis shades, the Java runtime and the image's Debian packages.

Usage: bom.py TARGET_DIRECTORY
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


def main(target: Path) -> None:
    (release,) = target.glob("murmur-*/runtime/release")
    (java,) = re.findall(r'JAVA_VERSION="(.*)"', release.read_text())
    added = [component("openjdk", java, f"pkg:generic/openjdk@{java}", "The Java runtime")]
    added += shaded((target / "ratis-thirdparty/META-INF/DEPENDENCIES").read_text())
    for name, version in re.findall(r"(?ms)^Package: (\S+).*?^Version: (\S+)", (target / "image-packages").read_text()):
        added.append(component(name, version, f"pkg:deb/debian/{name}@{quote(version)}", "Only in the image"))

    bom = json.loads((target / "bom.json").read_text())
    bom["components"] += added
    (root,) = (entry for entry in bom["dependencies"] if entry["ref"] == bom["metadata"]["component"]["bom-ref"])
    root["dependsOn"] += [entry["bom-ref"] for entry in added]
    print(json.dumps(bom, indent=2))


if __name__ == "__main__":
    main(Path(sys.argv[1]))

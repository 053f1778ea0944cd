"""The class path of a build's embedded agent, and the host that is compiled against it."""

import os
import sys
import tempfile
from dataclasses import dataclass
from pathlib import Path

from measure.builds import CACHE, ROOT, Unmeasured, commit_of, export, last_change, maven, output

HOST_SOURCES = ROOT / "agent/embedded/src/test/java/io/murmur/embedded/fleet"


@dataclass(frozen=True)
class Host:
    """What starts a JVM for the agents of one build."""

    name: str
    java: Path
    class_path: str


def compile_host(name: str, class_path: str, work: Path) -> Host:
    programs = Path(output(ROOT / "murmur", "jdk")) / "bin"
    classes = tempfile.mkdtemp(prefix="classes-", dir=work)
    sources = sorted(HOST_SOURCES.glob("[A-Z]*.java"))
    options = ["-J-XX:TieredStopAtLevel=1", "-proc:none", "-implicit:none", "-d", classes, "-cp", class_path]
    output(programs / "javac", *options, *sources, cwd=Path.cwd())
    return Host(name, programs / "java", classes + os.pathsep + class_path)


def class_path_of(name: str | None) -> str:
    """Returns that of a checkout which Maven has built, of a commit, or of this checkout for None."""
    if name is None:
        jar = embedded_jar(ROOT)
        if jar is None or jar.stat().st_mtime < last_change("*pom.xml", "*/src/main/*"):
            package("this checkout", ROOT)
        return class_path_in(ROOT)
    if Path(name).is_dir():
        return class_path_in(Path(name).resolve())
    commit = commit_of(name)
    home = CACHE / f"embedded-{commit[:7]}"
    if not home.is_dir():
        with export(commit) as sources:
            package(name, sources)
            sources.rename(home)
    return class_path_in(home)


def package(name: str, sources: Path) -> None:
    print(f"murmur measure: building the embedded agent of {name} ...", file=sys.stderr)
    maven(sources, "-pl", "agent/embedded")


def embedded_jar(sources: Path) -> Path | None:
    jars = sources.glob("agent/embedded/target/murmur-embedded-*.jar")
    return max(jars, key=lambda jar: jar.stat().st_mtime, default=None)


def class_path_in(sources: Path) -> str:
    jar = embedded_jar(sources)
    if jar is None:
        raise Unmeasured(f"{sources} is not a checkout in which agent/embedded is built")
    libraries = sorted(sources.glob("agent/sidecar/target/lib/*.jar"))
    return os.pathsep.join([str(jar), *(str(path) for path in libraries if not path.name.startswith("murmur-"))])

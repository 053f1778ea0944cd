"""Files, processes and HTTP. The tests of the packages use these too."""

import base64
import http.client
import os
import re
import ssl
import subprocess
import time
from collections.abc import Mapping
from pathlib import Path
from urllib.parse import urlsplit

Word = str | Path


def swarm_key() -> str:
    return base64.b64encode(os.urandom(32)).decode()


def write(path: Path, text: str, mode: int = 0o600) -> Path:
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(text, encoding="utf-8")
    path.chmod(mode)
    return path


def request(
    url: str,
    method: str = "GET",
    body: str | None = None,
    headers: Mapping[str, str] | None = None,
    authority: Path | None = None,
) -> tuple[int, str]:
    """Returns the status and body of a response. It uses no proxy."""
    parts = urlsplit(url)
    connection = (
        http.client.HTTPSConnection(parts.netloc, timeout=30, context=ssl.create_default_context(cafile=authority))
        if parts.scheme == "https"
        else http.client.HTTPConnection(parts.netloc, timeout=30)
    )
    try:
        path = f"{parts.path}?{parts.query}" if parts.query else parts.path
        connection.request(method, path, body.encode() if body else None, dict(headers or {}))
        response = connection.getresponse()
        return response.status, response.read().decode(errors="replace")
    finally:
        connection.close()


def stop(process: subprocess.Popen[bytes]) -> int:
    process.terminate()
    try:
        return process.wait(40)
    except subprocess.TimeoutExpired:
        process.kill()
        return process.wait()


def environment(variables: Mapping[str, str]) -> dict[str, str]:
    """Adds variables to those of this process, without any that would configure an agent or a client."""
    kept = {key: value for key, value in os.environ.items() if not re.match("MURMUR_(?!JAVA_OPTS)|OTEL_", key)}
    return {**kept, **variables}


def cpu_seconds_of(pid: int) -> float:
    # The id that clock_getcpuclockid(3) returns. /proc has only hundredths of a second.
    return time.clock_gettime(~pid << 3 | 2)

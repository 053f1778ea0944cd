"""Where an agent is, and how to authenticate to it."""

import os
import ssl
import threading
from collections import defaultdict
from collections.abc import Iterator
from typing import Any

import httpx

from .errors import MurmurError

DEFAULT_API = "http://127.0.0.1:7947"
# As many as an agent takes. With far more connections, it would close some without a response.
CALLS_MAX = 512


class Endpoint:
    """Holds the parts that all requests share, so that each is built only once."""

    def __init__(self, api: str | None, token: str | None, ca: str | os.PathLike[str] | None) -> None:
        self.api = api or os.environ.get("MURMUR_API") or DEFAULT_API
        socket = self.api.removeprefix("unix:") if self.api.startswith("unix:") else None
        self.url = _url("localhost" if socket else self.api)
        path = self.url.raw_path.decode().rstrip("/")
        self.prefix = ("" if path == "/v1" else path) + "/v1/"  # many other APIs are configured with their version
        self.headers = [(b"Host", self.url.netloc)]
        token = (os.environ.get("MURMUR_TOKEN", "") if token is None else token).lstrip("\ufeff").strip()
        if token:
            if not (token.isascii() and token.isprintable()):
                raise ValueError("the token must be one line of ASCII")
            self.headers.append((b"Authorization", b"Bearer " + token.encode()))
        # Loading the system's authorities is slow, so plain HTTP gets an empty context.
        secure = self.url.scheme == "https"
        trust = _trust(ca or os.environ.get("MURMUR_CA")) if secure else ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        self.transport_options: dict[str, Any] = {"verify": trust, "uds": socket}
        self.call_places = defaultdict[int, threading.Semaphore](lambda: threading.Semaphore(CALLS_MAX))  # by process


def _url(api: str) -> httpx.URL:
    advice = "the agent's address must be HOST:PORT, an http:// or https:// URL, or unix:FILE"
    try:
        url = httpx.URL(api if "://" in api else "http://" + api)
    except httpx.InvalidURL as error:
        raise ValueError(f"{advice}: {error}") from None
    if url.scheme not in ("http", "https") or not url.host or url.query or url.userinfo or (url.port or 0) > 65535:
        raise ValueError(advice)
    return url


def _trust(ca: str | os.PathLike[str] | None) -> ssl.SSLContext:
    try:
        return ssl.create_default_context(cafile=ca or None)
    except OSError as error:
        raise MurmurError(f"cannot read the CA certificates in {ca}: {error}", "tls") from None


def causes(error: BaseException | None) -> Iterator[BaseException]:
    while error is not None:
        yield error
        error = error.__cause__ or error.__context__

"""Where an agent is, and how to authenticate to it."""

import contextlib
import errno
import os
import re
import select
import ssl
from collections.abc import Iterator
from typing import Any
from urllib.parse import SplitResult, quote, urlsplit

from .errors import MurmurError, OutcomeUnknown, Unavailable

DEFAULT_API = "http://127.0.0.1:7947"
KEEP_ALIVE_SECONDS = 15  # far less than the agent's, so that no request meets the end of its connection


class Endpoint:
    """Holds the parts that all requests share, so that each is built only once."""

    def __init__(self, api: str | None, token: str | None, ca: str | os.PathLike[str] | None) -> None:
        self.api = (os.environ.get("MURMUR_API") or DEFAULT_API) if api is None else api
        self.file = self.api.removeprefix("unix:") if self.api.startswith("unix:") else None
        url = _url("localhost" if self.file else self.api)
        self.tls = _trust(ca or os.environ.get("MURMUR_CA")) if url.scheme == "https" else None
        self.host, self.port = url.hostname or "", url.port or (443 if self.tls else 80)
        path = quote(url.path, safe="/%:@").rstrip("/")
        self.prefix = ("" if path == "/v1" else path) + "/v1/"  # many other APIs are configured with their version
        self.headers = {"Host": url.netloc.encode("idna").decode()}
        token = (os.environ.get("MURMUR_TOKEN", "") if token is None else token).lstrip("\ufeff").strip()
        if token:
            if not (token.isascii() and token.isprintable()):
                raise ValueError("the token must be one line of ASCII")
            self.headers["Authorization"] = "Bearer " + token

    def failure(self, error: BaseException, *, sent: bool) -> MurmurError:
        """Explains the error of a connection, on which a request may have been `sent`."""
        reason, causes = str(error) or type(error).__name__, list(_causes(error))
        if any(isinstance(each, OSError) and each.errno == errno.EMFILE for each in causes):
            reason = "this process has too many open files; raise its limit with ulimit -n"
        if any(isinstance(each, ssl.SSLCertVerificationError) for each in causes):
            return MurmurError(f"the certificate of {self.api} is not trusted; set ca or MURMUR_CA: {reason}", "tls")
        if not sent:
            return Unavailable(f"cannot connect to an agent at {self.api}: {reason}", "unreachable")
        if isinstance(error, TimeoutError):
            return OutcomeUnknown(f"the agent at {self.api} did not respond in time", "timeout")
        return OutcomeUnknown(f"the connection to the agent at {self.api} was lost: {reason}", "disconnected")


def abort(transport: Any) -> None:
    """asyncio raises if the loop has ended, or if the transport has closed after its last buffered write."""
    with contextlib.suppress(RuntimeError, AttributeError):
        transport.abort()


def is_readable(socket: Any) -> bool:
    """An idle connection is readable if the agent has closed it."""
    if (descriptor := socket.fileno()) < 0:
        return True
    if not hasattr(select, "poll"):  # Windows; elsewhere `select` fails above 1,024 descriptors
        return bool(select.select([descriptor], [], [], 0)[0])
    (poll := select.poll()).register(descriptor, select.POLLIN)
    return bool(poll.poll(0))


def _url(api: str) -> SplitResult:
    advice = "the agent's address must be HOST:PORT, an http:// or https:// URL, or unix:FILE"
    try:
        url = urlsplit(api if "://" in api else "http://" + api)
        _ = url.port
    except ValueError as error:
        raise ValueError(f"{advice}: {error}") from None
    if url.scheme not in ("http", "https") or not url.hostname or url.query or re.search(r"[@\0- ]", url.netloc):
        raise ValueError(advice)
    return url


def _trust(ca: str | os.PathLike[str] | None) -> ssl.SSLContext:
    try:
        return ssl.create_default_context(cafile=ca or None)
    except OSError as error:
        raise MurmurError(f"cannot read the CA certificates in {ca}: {error}", "tls") from None


def _causes(error: BaseException | None) -> Iterator[BaseException]:
    while error is not None:
        yield error
        error = error.__cause__ or error.__context__

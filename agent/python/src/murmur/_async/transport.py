"""One HTTP connection, by aiohttp. `_blocking.transport` has the same names on the standard library."""

import asyncio
import weakref
from typing import Any

import aiohttp
import yarl
from aiohttp.connector import Connection

from .. import _fork
from .._endpoint import KEEP_ALIVE_SECONDS, Endpoint, abort, is_readable


class _Connector(aiohttp.BaseConnector):
    transport: asyncio.Transport | None = None
    sent = False

    async def connect(self, *arguments: Any, **options: Any) -> Connection:
        if self.sent:  # aiohttp would repeat a PUT or DELETE whose response was lost
            raise ConnectionResetError("it was closed")
        forks = _fork.count
        connection = await super().connect(*arguments, **options)
        transport = connection.transport
        try:
            if transport is None:
                raise ConnectionResetError("it was closed")
            if transport is not self.transport:
                self.transport = transport
                _fork.track(self, transport.get_extra_info("socket"), forks)
        except OSError:
            connection.close()
            raise
        self.sent = True
        return connection

    def __del__(self, _warnings: Any = None) -> None:
        """A client need not be closed."""


class _TcpConnector(_Connector, aiohttp.TCPConnector): ...


class _UnixConnector(_Connector, aiohttp.UnixConnector): ...


class AsyncTransport:
    """It connects when it must, and uses no cookies, redirects or proxies."""

    errors = (OSError, aiohttp.ClientError)

    def __init__(self, endpoint: Endpoint) -> None:
        self._connector: _Connector
        if endpoint.file:
            self._connector = _UnixConnector(endpoint.file, keepalive_timeout=KEEP_ALIVE_SECONDS)
        else:
            self._connector = _TcpConnector(
                ssl=endpoint.tls or True, use_dns_cache=False, keepalive_timeout=KEEP_ALIVE_SECONDS
            )
        self._session = aiohttp.ClientSession(
            connector=self._connector,
            cookie_jar=aiohttp.DummyCookieJar(),
            timeout=aiohttp.ClientTimeout(),
            skip_auto_headers=("Accept", "Accept-Encoding", "Content-Type", "User-Agent"),
        )
        weakref.finalize(self, self._session.detach)  # or it logs an error if the client is not closed
        self._origin = f"{'https' if endpoint.tls else 'http'}://{endpoint.headers['Host']}"
        self._response: aiohttp.ClientResponse | None = None

    @property
    def sent(self) -> bool:
        """Whether the agent may have received the last request."""
        return self._connector.sent

    async def request(self, method: str, path: str, body: bytes, headers: dict[str, str], timeout: float) -> int:
        """Returns the status. The path is not normalised, so the key ".." arrives as it is."""
        connector, url = self._connector, yarl.URL(self._origin + path, encoded=True)
        connector.sent = False
        async with asyncio.timeout(timeout):
            # An event loop that was blocked has not yet read whether the agent has closed the connection.
            if (idle := connector.transport) and not idle.is_closing() and is_readable(idle.get_extra_info("socket")):
                idle.abort()
            self._response = await self._session.request(
                method, url, data=body or None, headers=headers, allow_redirects=False
            )
        return self._response.status

    def header(self, name: str) -> str:
        assert self._response
        return self._response.headers.get(name, "")

    async def read(self, timeout: float) -> bytes:
        """Returns what has arrived of the body, and nothing at its end."""
        assert self._response
        if (content := self._response.content).is_eof():
            return content.read_nowait()
        async with asyncio.timeout(timeout):
            return await content.readany()

    async def read_all(self, timeout: float) -> bytes:
        chunks = []
        while chunk := await self.read(timeout):
            chunks.append(chunk)
        self._response = None  # an idle connection keeps no body
        return b"".join(chunks)

    def interrupt(self) -> None:
        """Ends another task's read."""
        if transport := self._connector.transport:
            abort(transport)

    async def close(self) -> None:
        self.interrupt()
        if self._response:
            self._response.close()
        await self._session.close()

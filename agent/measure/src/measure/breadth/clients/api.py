"""Murmur's HTTP API, through the standard library."""

import json
import threading
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager, closing
from http.client import HTTPConnection
from typing import Any
from urllib.parse import quote, urlsplit

from measure.breadth.clients import Busy, Client, Subscription, Values

RAW = {"Accept": "application/octet-stream"}


class Http(Client):
    is_blocking = True

    def __init__(self, url: str) -> None:
        self.address, self.of_thread = urlsplit(url).netloc, threading.local()

    def send(self, method: str, path: str, body: bytes | None = None, *, raw: bool = False) -> bytes | None:
        """Returns None if a read finds nothing."""
        if not hasattr(self.of_thread, "connection"):
            self.of_thread.connection = HTTPConnection(self.address)
        connection: HTTPConnection = self.of_thread.connection
        connection.request(method, f"/v1/{path}", body, RAW if raw else {})
        response = connection.getresponse()
        content = response.read()
        if response.status < 300:
            return content
        if (method, response.status) == ("GET", 404):
            return None
        raise (Busy if response.status == 503 else OSError)(f"{method} {path}: {content.decode()}")

    def ask(self, method: str, path: str, **fields: object) -> Any:
        return json.loads(self.send(method, path, json.dumps(fields).encode() if fields else None) or "null")

    def listed(self, path: str, field: str) -> list[str]:
        pages = [self.ask("GET", path)]
        while after := pages[-1].get("next"):
            pages.append(self.ask("GET", f"{path}&after={quote(after)}"))
        return [item["key"] for page in pages for item in page[field]]

    async def get(self, key: str) -> bytes | None:
        return self.send("GET", f"entries/{key}", raw=True)

    async def put(self, key: str, value: bytes) -> None:
        self.send("PUT", f"entries/{key}", value)

    async def put_all(self, values: Values) -> None:
        self.ask("POST", "entries", changes=[{"key": key, "value": value.decode()} for key, value in values.items()])

    async def delete(self, key: str) -> None:
        self.send("DELETE", f"entries/{key}")

    async def delete_all(self, prefix: str) -> Any:
        return self.ask("DELETE", f"entries?prefix={prefix}")["deleted"]

    async def keys(self, prefix: str) -> list[str]:
        return self.listed(f"entries?prefix={prefix}&limit=1000", "entries")

    @asynccontextmanager
    async def watch(self, prefix: str) -> Subscription:
        with closing(HTTPConnection(self.address)) as connection:
            connection.request("GET", f"/v1/watch?prefix={prefix}")
            events = (json.loads(line[5:]) for line in connection.getresponse() if line.startswith(b"data:"))
            next(events)  # `ready`

            async def next_key() -> object:
                return next(events)["entry"]["key"]

            yield next_key

    async def increment(self, name: str) -> Any:
        return self.ask("POST", f"counters/{name}", amount=1)["value"]

    async def add_all(self, set_name: str, map_name: str, values: Values) -> None:
        self.ask("POST", f"sets/{set_name}", elements=[{"element": key} for key in values])
        fields = [{"element": key, "value": value.decode()} for key, value in values.items()]
        self.ask("POST", f"maps/{map_name}", elements=fields)

    async def set_add(self, name: str, element: str) -> None:
        self.send("PUT", f"sets/{name}/elements/{element}")

    async def set_remove(self, name: str, element: str) -> None:
        self.send("DELETE", f"sets/{name}/elements/{element}")

    async def set_contains(self, name: str, element: str) -> bool:
        return self.send("GET", f"sets/{name}/elements/{element}") is not None

    async def map_put(self, name: str, field: str, value: bytes) -> None:
        self.send("PUT", f"maps/{name}/fields/{field}", value)

    async def map_get(self, name: str, field: str) -> Any:
        return self.ask("GET", f"maps/{name}/fields/{field}")["value"].encode()

    async def register(self, service: str, port: int) -> None:
        self.ask("PUT", f"services/{service}", id=f"at-{port}", port=port)

    async def nearest(self, service: str) -> Any:
        return self.ask("GET", f"services/{service}?most=1")["instances"][0]["port"]

    async def call(self, service: str, body: bytes) -> bytes | None:
        return self.send("POST", f"calls?service={service}", body)

    async def ledger_get(self, key: str) -> bytes | None:
        return self.send("GET", f"ledger/{key}", raw=True)

    async def ledger_put(self, key: str, value: bytes) -> None:
        self.send("PUT", f"ledger/{key}", value)

    async def ledger_keys(self, prefix: str) -> list[str]:
        return self.listed(f"ledger?prefix={prefix}", "keys")

    async def ledger_commit(self, values: Values) -> None:
        steps = [{"op": "put", "key": key, "value": value.decode()} for key, value in values.items()]
        if not self.ask("POST", "ledger", steps=steps)["committed"]:
            raise OSError("a transaction was refused")

    @asynccontextmanager
    async def lock(self, name: str) -> AsyncIterator[None]:
        session = self.ask("POST", "sessions?ttl=15s")["session"]
        self.send("PUT", f"locks/{name}?session={session}")
        yield
        self.send("DELETE", f"sessions/{session}")

    async def signers(self, key: str, count: int) -> int:
        return len(self.ask("GET", f"signed-proofs/{key}?signers={count}")["signers"])

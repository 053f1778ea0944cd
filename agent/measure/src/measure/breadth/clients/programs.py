"""Clients that are programs of their own: the commands, and the MCP server. Only their CPU time counts."""

import json
import os
import resource
import subprocess
import sys
from functools import cached_property
from typing import Any

from measure.breadth.clients import Client
from measure.system import cpu_seconds_of


class Program(Client):
    is_blocking = True

    def output(self, *words: str | bytes) -> bytes:
        return subprocess.check_output(words, stdin=subprocess.DEVNULL).removesuffix(b"\n")

    def cpu_seconds(self) -> float:
        usage = resource.getrusage(resource.RUSAGE_CHILDREN)
        return usage.ru_utime + usage.ru_stime


class Command(Program):
    def run(self, command: str, *words: str | bytes) -> bytes:
        return self.output(os.environ["LAUNCHER"], *command.split(), f"--api={self.url}", *words)

    async def get(self, key: str) -> bytes:
        return self.run("get", key)

    async def put(self, key: str, value: bytes) -> None:
        self.run("put", key, value)

    async def keys(self, prefix: str) -> list[str]:
        return [entry["key"] for entry in json.loads(self.run("list", "--json", f"--prefix={prefix}"))["entries"]]

    async def increment(self, name: str) -> int:
        return int(self.run("counter add", name))

    async def call(self, service: str, body: bytes) -> bytes:
        return self.run("call", service, body)

    async def ledger_get(self, key: str) -> bytes:
        return self.run("ledger get", key)

    async def ledger_put(self, key: str, value: bytes) -> None:
        self.run("ledger put", key, value)


class RedisCli(Program):
    def run(self, *words: str | bytes) -> bytes:
        return self.output("redis-cli", "-e", "-u", self.url, *words)

    async def get(self, key: str) -> bytes:
        return self.run("get", key)

    async def put(self, key: str, value: bytes) -> None:
        self.run("set", key, value)

    async def increment(self, name: str) -> int:
        return int(self.run("incr", name))


class Mcp(Client):
    is_blocking = True

    @cached_property
    def server(self) -> subprocess.Popen[str]:
        words = [sys.executable, "-m", "murmur.mcp", f"--api={self.url}", "--allow-writes"]
        server = subprocess.Popen(words, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
        about = {"protocolVersion": "2025-06-18", "capabilities": {}, "clientInfo": {"name": "measure", "version": "1"}}
        request(server, "initialize", about)
        send(server, method="notifications/initialized")
        return server

    def cpu_seconds(self) -> float:
        return cpu_seconds_of(self.server.pid)

    def tool(self, name: str, **arguments: object) -> Any:
        response = request(self.server, "tools/call", {"name": name, "arguments": arguments})
        if response.get("isError"):
            raise OSError(response["content"][0]["text"])
        return response["structuredContent"]

    async def get(self, key: str) -> Any:
        return self.tool("read_state", key=key)["value"].encode()

    async def put(self, key: str, value: bytes) -> None:
        self.tool("write_state", key=key, value=value.decode())

    async def keys(self, prefix: str) -> list[str]:
        return await self.keys_after(prefix, "")

    async def keys_after(self, prefix: str, key: str) -> list[str]:
        return [item["key"] for item in self.tool("list_state", prefix=prefix, after=key)["items"]]

    async def call(self, service: str, body: bytes) -> Any:
        return self.tool("call_agent", service=service, request=body.decode())["response"].encode()

    async def do_task(self, name: str) -> Any:
        self.tool("add_task", task=name)
        handle = self.tool("claim_task", task=name)["handle"]
        return self.tool("finish_task", task=name, handle=handle, result="42")["status"]


def send(server: subprocess.Popen[str], **message: object) -> None:
    print(json.dumps({"jsonrpc": "2.0", **message}), file=server.stdin, flush=True)


def request(server: subprocess.Popen[str], method: str, params: object) -> Any:
    assert server.stdout
    send(server, id=os.urandom(8).hex(), method=method, params=params)
    return json.loads(server.stdout.readline())["result"]

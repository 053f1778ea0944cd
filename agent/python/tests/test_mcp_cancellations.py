"""Cancellations that reach the MCP server after its response."""

import json
import shutil
import subprocess
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest

pytest.importorskip("mcp", reason="the extra mcp is not installed")

import murmur
from murmur.mcp.undo import CROSSING_SECONDS
from support import TIMEOUT, eventually, stopping
from test_mcp import COMMAND

TYPESCRIPT = Path(__file__).parent / "typescript"


class Wire:
    """A client that chooses its request ids, and cancels whichever it likes."""

    def __init__(self, server: subprocess.Popen[str]) -> None:
        self._server = server

    def send(self, method: str, params: object, **id: int) -> Any:
        assert self._server.stdin and self._server.stdout
        message = {"jsonrpc": "2.0", "method": method, "params": params, **id}
        print(json.dumps(message), file=self._server.stdin, flush=True)
        return json.loads(self._server.stdout.readline())["result"] if id else None

    def call(self, id: int, tool: str, **arguments: object) -> Any:
        result = self.send("tools/call", {"name": tool, "arguments": arguments}, id=id)
        assert not result.get("isError"), result
        return result["structuredContent"]

    def cancel(self, id: int) -> None:
        self.send("notifications/cancelled", {"requestId": id})


@pytest.fixture
def wire(client: murmur.Client) -> Iterator[Wire]:
    command = [*COMMAND, "--api", client.api, "--allow-writes"]
    with stopping(subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)) as server:
        wire, info = Wire(server), {"name": "test", "version": "1"}
        wire.send("initialize", {"protocolVersion": "2025-06-18", "capabilities": {}, "clientInfo": info}, id=0)
        wire.send("notifications/initialized", {})
        yield wire


def test_cancelling_a_reused_id_ends_no_earlier_claim(wire: Wire, name: str) -> None:
    handle = wire.call(1, "claim_task", task=name)["handle"]
    wire.call(1, "read_state", key=name)
    wire.cancel(1)
    assert wire.call(2, "finish_task", task=name, handle=handle, result="x") == {"status": "done", "partial": False}


def test_a_loss_is_reported_until_a_response_is_not_cancelled(wire: Wire, name: str) -> None:
    wire.call(1, "claim_task", task=name)
    wire.cancel(1)
    [loss] = wire.call(2, "read_state", key=name)["lost_claims"]
    assert name in loss and "cancelled" in loss
    wire.cancel(2)
    assert wire.call(3, "read_state", key=name)["lost_claims"] == [loss]
    assert "lost_claims" not in wire.call(4, "read_state", key=name)


def test_only_the_last_wait_cancels_a_call_and_its_caller_is_told(wire: Wire, client: murmur.Client, name: str) -> None:
    wire.call(1, "wait_for_call", service=name, wait_seconds=0)
    eventually(lambda: client.services.nearest(name).instances)
    call = wire.call(2, "call_agent", service=name, request="?", wait_seconds=0)["call"]
    wire.call(3, "get_response", call=call, wait_seconds=0)
    wire.cancel(2)
    assert wire.call(4, "get_response", call=call, wait_seconds=0).keys() == {"call", "status", "partial"}
    wire.cancel(4)
    [loss] = wire.call(5, "read_state", key=name)["lost_calls"]
    assert call in loss
    assert not wire.call(6, "cancel_call", call=call)["ended"]


def test_the_typescript_sdk_loses_nothing_unawares_when_it_aborts(client: murmur.Client, name: str) -> None:
    if not (shutil.which("node") and (TYPESCRIPT / "node_modules").is_dir()):
        pytest.skip("there is no TypeScript SDK: install Node.js, and run `npm ci` in tests/typescript")
    server = [*COMMAND, "--api", client.api, "--allow-writes"]
    script = ["node", str(TYPESCRIPT / "abort.mjs"), name, str(CROSSING_SECONDS)]
    subprocess.run([*script, *server], check=True, timeout=2 * TIMEOUT)

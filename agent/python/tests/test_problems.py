"""The client and the MCP server treat each problem as the table in the HTTP API's reference says."""

import re
import threading
from concurrent.futures import ThreadPoolExecutor

import pytest

import murmur
from relay import Relay
from support import CHECKOUT, TIMEOUT, eventually

ROWS = re.findall(
    r"(?m)^\| (\d{3}) \| `([a-z-]+)` \| (none|possible|certain) \| (yes|no) \|",
    (CHECKOUT / "docs/reference/http-api.md").read_text(encoding="utf-8"),
)
assert len(ROWS) > 80


def test_a_read_is_repeated_if_the_table_says_so(relayed: murmur.Client, relay: Relay) -> None:
    retried = []
    for status, kind, _, _ in ROWS:
        relay.refuse(b"GET", int(status), kind)
        try:
            relayed.version()
            retried.append(kind)
        except murmur.MurmurError as error:
            assert (error.kind, error.status) == (kind, int(status))
    assert retried == [kind for _, kind, _, retry in ROWS if retry == "yes"]


def test_a_write_is_repeated_only_without_an_effect(relayed: murmur.Client, relay: Relay, name: str) -> None:
    seen = {}
    for status, kind, _, _ in ROWS:
        relay.refuse(b"PUT", int(status), kind)
        try:
            relayed.entries.put(name, "x")
            seen[kind] = "repeated"
        except murmur.OutcomeUnknown:
            seen[kind] = "possible"
        except (murmur.TooFewCopies, murmur.CallFailed):
            seen[kind] = "certain"
        except murmur.MurmurError:
            seen[kind] = "none"
    assert seen == {kind: "repeated" if row == ["none", "yes"] else row[0] for _, kind, *row in ROWS}


@pytest.mark.anyio
async def test_a_model_learns_whether_its_write_may_have_had_an_effect(relay: Relay, name: str) -> None:
    pytest.importorskip("mcp", reason="the extra mcp is not installed")
    from test_mcp import in_process

    async with murmur.AsyncClient(relay.api, timeout=TIMEOUT) as client, in_process(client) as model:
        for status, kind, effect, retry in ROWS:
            relay.refuse(b"PUT", int(status), kind)
            if (effect, retry) == ("none", "yes"):
                await model.call("write_state", key=name, value="x")
            else:
                line = await model.error("write_state", key=name, value="x")
                assert line.startswith(f"{kind}: ") and ("may have had an effect" in line) == (effect == "possible")


@pytest.mark.parametrize(("status", "kind"), [(429, "connections"), (400, "of-a-later-release")])
def test_one_refused_renewal_costs_no_lock(
    relayed: murmur.Client, relay: Relay, name: str, status: int, kind: str
) -> None:
    with relayed.lock(name, ttl=8) as lock:
        before = relay.count(b"PUT /v1/sessions/")
        relay.refuse(b"PUT /v1/sessions/", status, kind)
        eventually(lambda: relay.count(b"PUT /v1/sessions/") > before + 1 or lock.lost)
        assert not lock.lost


def test_a_renewal_needs_no_new_connection_while_calls_take_the_others(
    relayed: murmur.Client, client: murmur.Client, relay: Relay, name: str
) -> None:
    started, finish = threading.Semaphore(0), threading.Event()

    def work(_: murmur.Call) -> str:
        started.release()
        return str(finish.wait(TIMEOUT))

    with ThreadPoolExecutor() as pool, client.calls.serve(name, concurrency=4)(work), relayed.lock(name, ttl=8):
        for _ in range(4):
            pool.submit(relayed.calls.call, name, wait=True)
            assert started.acquire(timeout=TIMEOUT)
        connections, renewals = relay.connections, relay.count(b"PUT /v1/sessions/")
        eventually(lambda: relay.count(b"PUT /v1/sessions/") > renewals)
        finish.set()
        assert relay.connections == connections


def test_a_wrong_path_is_no_absent_key(client: murmur.Client, relay: Relay, name: str) -> None:
    client.entries.put(name, "x")
    with murmur.Client(relay.api + "/v1/") as versioned, murmur.Client(relay.api + "/api") as wrong:
        assert (entry := versioned.entries.get(name)) and entry.text == "x"
        with pytest.raises(murmur.NotFound, match="No such path: /api/v1/entries/"):
            wrong.entries.get(name)

import socket
import time
from collections.abc import Callable

import pytest

from murmur import Client, MurmurError, OutcomeUnknown, Transaction, Unavailable
from relay import CALL, STREAM, UPGRADE, Relay
from support import eventually


def test_a_read_is_retried(client: Client, relayed: Client, relay: Relay, name: str) -> None:
    written = client.entries.put(name, "x")
    relay.lose_response(b"GET")
    assert relayed.entries.get(name) == written
    assert relay.count(b"GET") == 2


def test_a_retried_addition_counts_once(relayed: Client, relay: Relay, name: str) -> None:
    relay.lose_response(b"POST")
    assert relayed.counter(name).add(7) == 7
    assert relay.count(b"POST") == 2
    assert relay.count(f"POST /v1/counters/{name}?age=".encode()) == 1


@pytest.mark.parametrize(
    ("method", "write"),
    [
        (b"PUT", lambda client, name: client.entries.put(name, "x")),
        (b"DELETE", lambda client, name: client.entries.delete(name)),
        (b"PUT", lambda client, name: client.set(name).add("x")),
        (b"POST", lambda client, name: client.events.send(name)),
        (b"POST", lambda client, name: client.ledger.commit(Transaction().add(name, 1))),
    ],
)
def test_a_write_that_may_have_been_applied_is_not_repeated(
    relayed: Client, relay: Relay, name: str, method: bytes, write: Callable[[Client, str], object]
) -> None:
    relay.lose_response(method)
    with pytest.raises(OutcomeUnknown, match="may have been applied"):
        write(relayed, name)
    assert relay.count(method) == 1


def test_a_write_that_the_agent_rejects_for_now_is_retried(clients: list[Client], name: str) -> None:
    # An agent accepts a burst of 16 events, and then responds with 429.
    assert len({clients[2].events.send(name).version for _ in range(17)}) == 17


def test_a_retry_waits_for_as_long_as_the_agent_asks(relayed: Client, relay: Relay, name: str) -> None:
    relay.refuse(b"PUT", 429, "busy", retry_after=2)
    began = time.monotonic()
    relayed.entries.put(name, "x")
    assert time.monotonic() - began >= 2
    assert relay.count(b"PUT") == 2


@pytest.mark.parametrize(("status", "kind"), [(503, "leaving"), (503, "no-gateway"), (429, "team-limit")])
def test_what_is_refused_for_the_moment_is_retried(
    relayed: Client, relay: Relay, name: str, status: int, kind: str
) -> None:
    relay.refuse(UPGRADE, status, kind)
    with relayed.calls.serve(name)(lambda call: iter([call.value])):
        assert relay.count(UPGRADE) == 2
        for request in UPGRADE, CALL:
            relay.refuse(request, status, kind)
            assert relayed.calls.call(name, "a", wait=True).text == "a"
        relay.refuse(STREAM, status, kind)
        assert [part.text for part in relayed.calls.stream(name, "b", wait=True)] == ["b"]
    relay.refuse(b"PUT", status, kind)
    relayed.entries.put(name, "x")
    assert [relay.count(each) for each in (CALL, STREAM, b"PUT")] == [3, 2, 2]


def test_a_call_leaves_the_channel_of_an_agent_that_leaves(
    relayed: Client, client: Client, relay: Relay, name: str
) -> None:
    with client.calls.serve(name)(lambda call: call.value):
        relay.refuse(CALL, 503, "leaving")
        assert relayed.calls.call(name, "a", wait=True).text == "a"
    assert relay.count(UPGRADE) == 2


def test_a_write_over_the_quota_is_not_retried(relayed: Client, relay: Relay, name: str) -> None:
    relay.refuse(b"PUT", 507, "quota")
    with pytest.raises(MurmurError) as refusal:
        relayed.entries.put(name, "x")
    assert (type(refusal.value), refusal.value.kind) == (MurmurError, "quota")


def test_a_hanging_agent_leaves_only_a_write_in_doubt(relay: Relay, name: str) -> None:
    relay.freeze()
    with Client(relay.api, timeout=0.1) as client:
        with pytest.raises(Unavailable, match="did not respond in time"):
            client.entries.get(name)
        with pytest.raises(OutcomeUnknown):
            client.counter(name).add()


def test_a_write_to_an_absent_agent_was_not_applied() -> None:
    with socket.socket() as unused:
        unused.bind(("127.0.0.1", 0))
        with Client(f"127.0.0.1:{unused.getsockname()[1]}", timeout=0.1) as client:
            for call in (
                lambda: client.ledger.add("a"),
                client.entries.watch().__enter__,
                lambda: client.wait_ready(0),
            ):
                with pytest.raises(Unavailable, match="cannot connect to an agent at 127.0.0.1"):
                    call()


def test_a_connection_that_the_agent_has_closed_is_not_reused(relayed: Client, relay: Relay, name: str) -> None:
    relayed.entries.put(name, "1")
    with relayed.entries.watch(name) as watch:
        relay.cut()
        eventually(lambda: not watch.connected)
    relay.mend()
    assert relayed.entries.put(name, "2").text == "2"

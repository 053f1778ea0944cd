import base64
import os
import threading
from concurrent.futures import ThreadPoolExecutor
from contextlib import AbstractContextManager
from pathlib import Path

import pytest

from murmur import Batch, Client, Gap, MurmurError, Put, Snapshot, Unavailable
from murmur._wire import EventParser, ServerEvent
from processes import free_ports
from relay import Relay
from support import TIMEOUT, eventually, first, lone_agent


def test_a_watch_resumes_after_a_broken_connection(client: Client, relayed: Client, relay: Relay, name: str) -> None:
    with relayed.entries.watch(name) as watch:
        assert watch.next(TIMEOUT) == Snapshot([])
        for value in "12":
            eventually(lambda: watch.connected)
            relay.cut()
            eventually(lambda: not watch.connected)
            missed = client.entries.put(name, value)
            relay.mend()
            assert watch.next(TIMEOUT) == Put(missed)


def test_watches_report_what_a_restart_has_lost(tmp_path_factory: pytest.TempPathFactory) -> None:
    # A Unix socket is an address that no other process can take during the restart.
    socket: Path = tmp_path_factory.mktemp("api") / "s"
    with Client(f"unix:{socket}", timeout=TIMEOUT) as client:
        with lone_agent(MURMUR_API_SOCKET=str(socket)):
            client.wait_ready(TIMEOUT)
            forgotten = client.entries.put("a", "1")
            entries, events = client.entries.watch().__enter__(), client.events.watch().__enter__()
            assert entries.next(TIMEOUT) == Snapshot([forgotten])
        with lone_agent(MURMUR_API_SOCKET=str(socket)):
            assert first(entries, lambda change: isinstance(change, Snapshot)) == Snapshot([])
            assert isinstance(events.next(TIMEOUT), Gap)
            written = client.entries.put("b", "2")
            assert entries.next(TIMEOUT) == Put(written)


def test_a_watch_lists_again_after_its_agent_has_lacked_entries() -> None:
    key = base64.b64encode(os.urandom(32)).decode()
    with lone_agent(MURMUR_SECURITY_KEYS=key) as large_api, Client(large_api, timeout=TIMEOUT) as large:
        seed = large.version().address
        with (
            lone_agent(MURMUR_SECURITY_KEYS=key, MURMUR_AGENT_JOIN=seed, MURMUR_LIMITS_STATE="64KiB") as small_api,
            Client(small_api, timeout=2) as small,
        ):
            small.wait_ready(TIMEOUT)
            with small.entries.watch("n") as watch:
                assert watch.next(TIMEOUT) == Snapshot([])
                for number in range(20):
                    large.entries.put(f"fill/{number}", "x" * 10_000)
                eventually(lambda: not watch.connected)
                with pytest.raises(Unavailable, match="use another agent"):
                    small.entries.get("n")
                written = large.entries.put("n", "missed")
                for number in range(20):
                    large.entries.delete(f"fill/{number}")
                assert watch.next(TIMEOUT) == Snapshot([written])


def test_a_watch_and_a_waiter_continue_at_a_new_ledger(tmp_path_factory: pytest.TempPathFactory) -> None:
    socket: Path = tmp_path_factory.mktemp("api") / "s"
    bind = f"127.0.0.1:{next(free_ports())}"

    def agent() -> AbstractContextManager[str]:
        ledger = {"MURMUR_LEDGER_FOUNDERS": "ada", "MURMUR_LEDGER_BIND": bind, "MURMUR_LEDGER_REPLICAS": "1"}
        data = str(tmp_path_factory.mktemp("data"))
        return lone_agent(MURMUR_API_SOCKET=str(socket), MURMUR_AGENT_NAME="ada", MURMUR_STORE_DATA_DIR=data, **ledger)

    with ThreadPoolExecutor() as threads, Client(f"unix:{socket}", timeout=TIMEOUT) as client:
        with agent():
            client.wait_ready(TIMEOUT)
            forgotten = client.ledger.put("a", "1")
            watch = client.ledger.watch().__enter__()
            assert watch.next(TIMEOUT) == Snapshot([forgotten])
            client.lock("primary", ttl=3600).acquire()
            standby = threads.submit(client.lock("primary", ttl=3).acquire)
            eventually(lambda: client.locks.get("primary").waiting)
        with agent():
            assert watch.next(TIMEOUT) == Snapshot([])
            written = client.ledger.put("b", "2")
            assert watch.next(TIMEOUT) == Put(written)
            standby.result(TIMEOUT)
            client.close()


def test_a_slow_reader_misses_nothing(client: Client, name: str) -> None:
    entries = client.entries.scoped("agent")
    keys = [f"{name}/{number:03}" for number in range(600)]
    with entries.watch(name) as watch:
        for start in range(0, len(keys), 100):
            batch = Batch()
            for key in keys[start : start + 100]:
                batch.put(key, "x")
            entries.commit(batch)
        changes = [watch.next(TIMEOUT) for _ in range(len(keys) + 1)]
    assert sorted(change.item.key for change in changes if isinstance(change, Put)) == keys


def test_a_timeout_leaves_the_watch_open(client: Client, name: str) -> None:
    with client.counter(name).watch() as watch:
        assert watch.next(TIMEOUT) == 0
        with pytest.raises(TimeoutError):
            watch.next(0.01)
        client.counter(name).add()
        assert watch.next(TIMEOUT) == 1


def test_closing_the_client_ends_its_loops_and_threads(client: Client, name: str) -> None:
    others = set(threading.enumerate())
    with ThreadPoolExecutor() as threads, client.events.watch(name) as watch:
        loop = threads.submit(list, watch)
        client.close()
        assert loop.result(TIMEOUT) == []
    eventually(lambda: set(threading.enumerate()) <= others)
    with pytest.raises(MurmurError, match="closed"):
        client.version()


def test_events_may_be_split_at_any_byte() -> None:
    stream = ': comment\n\nevent: change\r\nid: 7\r\ndata: {"a":\ndata: "\u2028😀"}\n\nevent: cut\ndata: {'.encode()
    for cut in range(len(stream)):
        parser = EventParser()
        assert parser.feed(stream[:cut]) + parser.feed(stream[cut:]) == [ServerEvent("change", "7", {"a": "\u2028😀"})]

import threading
from concurrent.futures import ThreadPoolExecutor

import httpx
import pytest

from murmur import Client, LockHeld, LockLost, LockState, Transaction
from relay import Relay
from support import TIMEOUT, eventually, first


def revoke(client: Client, name: str) -> None:
    (holder,) = client.locks.get(name).holders
    url = f"{client.api}/v1/sessions/{holder.session}?force=true"
    httpx.delete(url, trust_env=False, timeout=TIMEOUT).raise_for_status()


def test_holders_exclude_each_other_and_get_rising_tokens(clients: list[Client], name: str) -> None:
    def increment(client: Client) -> tuple[int, int]:
        with client.lock(name, ttl=TIMEOUT) as lock:
            count = client.ledger.get(name)
            return int(client.ledger.put(name, str(int(count.text) + 1 if count else 1)).text), lock.token

    with ThreadPoolExecutor(len(clients)) as threads:
        counts, tokens = zip(*sorted(threads.map(increment, clients * 2)), strict=True)
    assert list(counts) == list(range(1, 11))
    assert list(tokens) == sorted(set(tokens))


def test_a_semaphore_admits_as_many_as_its_permits(client: Client, name: str) -> None:
    with client.lock(name, permits=2, value="a"), client.lock(name, permits=2, value="b"):
        with pytest.raises(LockHeld):
            client.lock(name, permits=2, wait=0).acquire()
        assert sorted(holder.value for holder in client.locks.get(name).holders) == ["a", "b"]
    assert not client.locks.get(name).holders


def test_heartbeats_keep_the_lock_of_a_busy_holder_beyond_its_ttl(clients: list[Client], name: str) -> None:
    with clients[0].lock(name, ttl=8) as lock, ThreadPoolExecutor() as threads:
        rival = threads.submit(clients[1].lock(name, wait=9).acquire)
        while not rival.done():
            sum(range(10_000))
        assert isinstance(rival.exception(), LockHeld)
        lock.check()


def test_a_revoked_lock_is_lost_and_its_writes_are_refused(client: Client, name: str) -> None:
    notified = threading.Event()
    with pytest.raises(LockLost, match="is lost"), client.lock(name, ttl=8, on_lost=notified.set) as lock:
        client.ledger.commit(Transaction().expect_lock(lock).put(name, "in time"))
        revoke(client, name)
        with pytest.raises(LockLost, match="refused"):
            client.ledger.commit(Transaction().expect_lock(lock).put(name, "late"))
        assert notified.wait(TIMEOUT)
        assert lock.lost
    assert [key.text for key in client.ledger.list(name)] == ["in time"]


def test_a_holder_whose_agent_hangs_knows_before_its_successor_starts(
    client: Client, relayed: Client, relay: Relay, name: str
) -> None:
    notified = threading.Event()
    stale = relayed.lock(name, ttl=3, on_lost=notified.set).acquire()
    relay.freeze()
    with client.lock(name, wait=TIMEOUT) as successor:
        with pytest.raises(LockLost, match="could not be renewed"):
            stale.check()
        assert notified.wait(TIMEOUT)
        relay.mend()
        stale.release()
        assert [holder.token for holder in client.locks.get(name).holders] == [successor.token]


def test_a_lost_response_to_an_acquisition_is_retried(relayed: Client, relay: Relay, name: str) -> None:
    relay.lose_response(b"PUT /v1/locks/")
    with relayed.lock(name, wait=0) as lock:
        assert [holder.token for holder in relayed.locks.get(name).holders] == [lock.token]
    assert relay.count(b"PUT /v1/locks/") == 2


def test_closing_the_client_releases_its_locks(clients: list[Client], name: str) -> None:
    lock = clients[0].lock(name, ttl=3600).acquire()
    clients[0].close()
    assert not clients[1].locks.get(name).holders
    with pytest.raises(LockLost, match="not held"):
        lock.check()


def test_a_watch_reports_a_release_that_it_missed(client: Client, relayed: Client, relay: Relay, name: str) -> None:
    lock = client.lock(name + "/a").acquire()
    assert [state.name for state in client.locks.list(name)] == [lock.name]
    with relayed.locks.watch(prefix=name) as watch:
        assert watch.next(TIMEOUT).holders[0].token == lock.token
        relay.cut()
        eventually(lambda: not watch.connected)
        lock.release()
        relay.mend()
        assert first(watch, lambda state: not state.holders) == LockState(lock.name)

"""A wait without a limit outlasts an outage that is longer than the client's timeout."""

from concurrent.futures import ThreadPoolExecutor

import pytest

from murmur import Client, Unavailable
from relay import Relay
from support import TIMEOUT, eventually

SHORT_TIMEOUT = 5


def test_a_lock_and_a_result_are_awaited_through_an_outage(clients: list[Client], relay: Relay, name: str) -> None:
    question = clients[0].questions.ask(name, until=10 * TIMEOUT)
    with ThreadPoolExecutor() as threads, Client(relay.api, timeout=SHORT_TIMEOUT) as waiter:
        with clients[0].lock(name, ttl=TIMEOUT):
            lock = threads.submit(waiter.lock(name, ttl=SHORT_TIMEOUT).acquire)
            result = threads.submit(waiter.questions.result, question.id)
            eventually(lambda: relay.count(b"PUT /v1/locks/") and relay.count(b"GET /v1/questions/") >= 2)
            relay.cut()
            for _ in range(2):  # each call retries for a whole timeout
                with pytest.raises(Unavailable):
                    waiter.version()
            relay.mend()
        for voter in clients:
            voter.questions.answer(question.id, "accept")
        assert lock.result(TIMEOUT).token > 0
        assert result.result(TIMEOUT).choice == "accept"

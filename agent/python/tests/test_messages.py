import threading
from concurrent.futures import ThreadPoolExecutor

from murmur import Client, Event, Query
from relay import Relay
from support import TIMEOUT, eventually


def test_events_that_were_sent_while_disconnected_arrive(
    client: Client, relayed: Client, relay: Relay, name: str
) -> None:
    with relayed.events.watch(name) as watch:
        relay.cut()
        eventually(lambda: not watch.connected)
        client.events.send(name, b"\xff")
        relay.mend()
        event = watch.next(TIMEOUT)
    assert isinstance(event, Event)
    assert (event.name, event.payload, event.owner) == (name, b"\xff", client.version().agent)


def test_a_query_without_responses_is_partial(client: Client, name: str) -> None:
    result = client.queries.ask(name, within=0.1)
    assert (result.replies, result.partial) == ((), True)


def test_a_program_responds_to_queries_and_survives_its_own_errors(clients: list[Client], name: str) -> None:
    asker, server = clients[0], clients[1]
    received = []

    def invert(query: Query) -> str:
        received.append(query.text)
        return str(1 / int(query.text))

    server.tags.set(name, "yes")
    with ThreadPoolExecutor() as threads, server:
        serving = threads.submit(server.queries.serve, name, invert)
        eventually(lambda: asker.queries.ask(name, "0", within=0.3) and "0" in received)
        (reply,) = eventually(lambda: asker.queries.ask(name, "4", where={name: "yes"}).replies)
        assert (reply.id, reply.text) == (server.version().agent, "0.25")
        server.tags.remove(name)
    assert serving.result() is None


def test_a_busy_program_skips_the_queries_that_expired_while_they_waited(clients: list[Client], name: str) -> None:
    asker, server = clients[0], clients[1]
    received: list[str] = []
    resume = threading.Event()

    def slow(query: Query) -> str:
        received.append(query.text)
        resume.wait(TIMEOUT)
        return "done"

    with ThreadPoolExecutor() as threads, server:
        threads.submit(server.queries.serve, name, slow)
        eventually(lambda: asker.queries.ask(name, "first", within=0.3) and received)
        asker.queries.ask(name, "expires", within=0.3)
        asker.queries.ask(name, "later", within=1)
        resume.set()
        eventually(lambda: asker.queries.ask(name, "fresh", within=0.5).replies)
    assert "expires" not in received

"""The trace context that requests carry, and that watches deliver."""

import re
import subprocess
import sys
import threading
from collections.abc import Iterator
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import pytest
from opentelemetry import baggage, context, trace

import murmur
from relay import CALL, STREAM, Relay
from support import TIMEOUT

TRACE = "4bf92f3577b34da6a3ce929d0e0e4736"
DELIVERED = f"00-{TRACE}-00f067aa0ba902b7-01"
INHERITED = f"00-{'1' * 32}-{'2' * 16}-01"
STREAMS = {
    "/v1/events": ("event", '"name":"n","payload":"p","owner":"o","version":"1","sentMillis":1'),
    "/v1/queries/n": ("query", '"id":"q","name":"n","payload":"p","owner":"o","timeoutMillis":60000'),
}


class Recorder(BaseHTTPRequestHandler):
    """Records the context of each request, and delivers one traced item on each stream."""

    seen: list[tuple[str, str | None, str | None]] = []

    def do_GET(self) -> None:
        name, fields = STREAMS[re.sub(r"\?.*", "", self.path)]
        item = f'event: {name}\nid: 2\ndata: {{{fields},"traceparent":"{DELIVERED}"}}\n\n'
        self.reply("event: ready\nid: 1\ndata: {}\n\n" + item)

    def do_POST(self) -> None:
        self.reply(f"{{{STREAMS['/v1/events'][1]}}}")

    def reply(self, body: str) -> None:
        self.seen.append((self.command, self.headers["traceparent"], self.headers["tracestate"]))
        self.send_response(200)
        self.end_headers()
        self.wfile.write(body.encode())


@pytest.fixture
def api(monkeypatch: pytest.MonkeyPatch) -> Iterator[str]:
    monkeypatch.setenv("TRACEPARENT", INHERITED)
    monkeypatch.setenv("TRACESTATE", "a=b")
    monkeypatch.setattr(Recorder, "seen", [])
    with ThreadingHTTPServer(("127.0.0.1", 0), Recorder) as server:
        threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        yield f"127.0.0.1:{server.server_port}"
        server.shutdown()


def sent(method: str = "POST") -> list[tuple[str | None, str | None]]:
    return [(parent, state) for used, parent, state in Recorder.seen if used == method]


def span(trace_id: str) -> trace.Span:
    ids = trace.SpanContext(int(trace_id, 16), 7, False, trace.TraceFlags(1), trace.TraceState([("c", "d")]))
    return trace.NonRecordingSpan(ids)


def test_the_current_span_comes_before_the_environment(api: str, monkeypatch: pytest.MonkeyPatch) -> None:
    with murmur.Client(api) as client:
        client.events.send("n")
        with trace.use_span(span(TRACE)):
            client.events.send("n")
        monkeypatch.setenv("TRACEPARENT", INHERITED + "\nHost: other")
        client.events.send("n")
    assert sent() == [(INHERITED, "a=b"), (f"00-{TRACE}-{7:016x}-01", "c=d"), (None, None)]


@pytest.mark.anyio
async def test_a_block_continues_the_trace_of_an_event_but_its_watch_is_in_no_trace(api: str) -> None:
    async with murmur.AsyncClient(api) as client, client.events.watch() as watch:
        event = await watch.next(TIMEOUT)
        assert isinstance(event, murmur.Event) and event.traceparent == DELIVERED
        with event.trace():
            assert trace.get_current_span().get_span_context().trace_id == int(TRACE, 16)
            await client.events.send("n")
        await client.events.send("n")
    assert sent() == [(DELIVERED, None), (INHERITED, "a=b")]
    assert set(sent("GET")) == {(None, None)}


def test_a_response_continues_the_trace_of_its_query(api: str) -> None:
    with murmur.Client(api) as client, client.queries.listen("n") as queries:
        query = queries.next(TIMEOUT)
        for current in ("3" * 32, TRACE):
            with trace.use_span(span(current)):
                client.queries.respond(query, "v")
    assert sent() == [(DELIVERED, None), (f"00-{TRACE}-{7:016x}-01", "c=d")]


def test_a_trace_continues_without_opentelemetry(api: str) -> None:
    program = f"""
import murmur, sys
with murmur.Client("{api}") as client, client.queries.listen("n") as queries:
    client.queries.respond(queries.next(), "v")
assert "opentelemetry" not in sys.modules
"""
    subprocess.run([sys.executable, "-c", program], check=True, timeout=TIMEOUT)
    assert sent() == [(DELIVERED, None)]


def test_a_function_continues_its_calls_context_in_spans_and_nested_calls(
    clients: list[murmur.Client], name: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("TRACEPARENT", DELIVERED)  # the worker's process was started in the same trace

    def inner(call: murmur.Call) -> str:
        current = trace.get_current_span().get_span_context()
        state = current.trace_state.to_header()
        return f"{current.trace_id:032x} {state} {baggage.get_baggage('id')} {call.baggage} {call.team}"

    def outer(call: murmur.Call) -> str:
        return clients[1].calls.call(name + "-inner", wait=True).text

    with (
        clients[4].calls.serve(name + "-inner")(inner),
        clients[1].calls.serve(name)(outer),
        trace.use_span(span(TRACE)),
    ):
        token = context.attach(baggage.set_baggage("id", "s 1"))
        try:
            assert clients[0].calls.call(name, wait=True).text == f"{TRACE} c=d s 1 id=s%201 None"
        finally:
            context.detach(token)


def test_only_calls_carry_baggage_and_only_the_whole_members_that_fit(
    relayed: murmur.Client, relay: Relay, name: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    fitting = "a=1,b=" + "x" * 2042
    monkeypatch.setenv("BAGGAGE", f"long={'x' * 9000}, bad=\u00e9\nHost: other,{fitting},c=3")
    with relayed.calls.serve(name)(lambda call: call.baggage or ""):
        assert relayed.calls.call(name, wait=True).text == fitting
        assert "".join(part.text for part in relayed.calls.stream(name, wait=True)) == fitting
    relayed.entries.put(name, "x")
    assert sum(b"a=1,b=" in request for request in relay.requests if request.startswith((CALL, STREAM))) == 2
    assert not [request for request in relay.requests if b"baggage:" in request]


def test_nested_calls_have_the_context_without_opentelemetry(client: murmur.Client, name: str) -> None:
    program = f"""
import murmur, os, sys
def outer(call):
    del os.environ["TRACEPARENT"], os.environ["TRACESTATE"], os.environ["BAGGAGE"]
    return m.calls.call("{name}-inner", wait=True).text
os.environ.update(TRACEPARENT="{DELIVERED}", TRACESTATE="a=b", BAGGAGE="id=1;p")
with murmur.Client("{client.api}") as m, m.calls.serve("{name}")(outer):
    with m.calls.serve("{name}-inner")(lambda call: call.tracestate + " " + call.baggage):
        assert m.calls.call("{name}", wait=True).text == "a=b id=1;p"
assert "opentelemetry" not in sys.modules
"""
    subprocess.run([sys.executable, "-c", program], check=True, timeout=TIMEOUT)


def test_the_context_changes_neither_equality_nor_patterns() -> None:
    assert murmur.Put(1, traceparent=DELIVERED) == murmur.Put(1)
    assert (murmur.Put.__match_args__, murmur.Delete.__match_args__) == (("item",), ("key",))

"""What default telemetry costs a swarm under writes. `scale` multiplies all durations."""

import threading
from collections.abc import Iterator
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from statistics import median

from measure.agents import await_agreement, for_seconds, writing_to
from measure.builds import Build, Unmeasured
from measure.load import write_while
from measure.swarm import swarm
from measure.table import Sample

SLICES = 12


class Receiver(ThreadingHTTPServer):
    exports = 0


class Discard(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    server: Receiver

    def do_POST(self) -> None:
        self.rfile.read(int(self.headers["Content-Length"]))
        self.server.exports += 1
        self.send_response_only(200)
        self.send_header("Content-Length", "0")
        self.end_headers()


@contextmanager
def receiver() -> Iterator[Receiver]:
    with Receiver(("127.0.0.1", 0), Discard) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        try:
            yield server
        finally:
            server.shutdown()


def writes(build: Build, size: int, scale: float) -> Sample:
    """Two swarms take turns, so that a change in the machine's speed affects both. The first third warms them up."""
    with (
        receiver() as otlp,
        swarm(build, size) as plain,
        swarm(build, size, [{"MURMUR_TELEMETRY_ENDPOINT": f"http://127.0.0.1:{otlp.server_port}"}] * size) as observed,
        writing_to(plain, keys=1000) as plain_writers,
        writing_to(observed, keys=1000) as observed_writers,
    ):
        seconds = 8 * scale
        rates: list[list[float]] = [[], []]
        for _ in range(SLICES):
            for agents, writers, rate in zip((plain, observed), (plain_writers, observed_writers), rates, strict=True):
                rate.append(write_while(writers, for_seconds(seconds)) / seconds)
                await_agreement(agents)
        if not otlp.exports:
            raise Unmeasured("the agents exported nothing")
        without, with_telemetry = (rate[SLICES // 3 :] for rate in rates)
        return {
            "writes a second without": median(without),
            "writes a second with": median(with_telemetry),
            "with, in % of without": 100 * sum(with_telemetry) / sum(without),
        }

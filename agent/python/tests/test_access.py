import contextlib
import shutil
import subprocess
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

import pytest

from conftest import Swarm
from murmur import AsyncClient, Client, Denied, MurmurError, NotFound, Put
from relay import Relay
from support import TIMEOUT, first, launcher, lone_agent
from test_transports import done


@dataclass(frozen=True)
class Guarded:
    api: str
    ca: Path
    reader: str
    writer: str


@pytest.fixture(scope="module")
def guarded(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Guarded]:
    """An agent with HTTPS and tokens, and without a ledger."""
    if not shutil.which("openssl"):
        pytest.skip("needs openssl to make a certificate")
    folder = tmp_path_factory.mktemp("guarded")

    def run(*command: str) -> str:
        return subprocess.run(command, cwd=folder, umask=0o077, stdout=subprocess.PIPE, text=True, check=True).stdout

    request = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout api.key -out api.pem"
    run(*request.split(), "-subj", "/CN=agent", "-addext", "subjectAltName=IP:127.0.0.1")
    reader, writer = (run(*launcher(), "token", role, role) for role in ("read", "write"))
    with lone_agent(
        MURMUR_API_CERTIFICATE=str(folder / "api.pem"),
        MURMUR_API_PRIVATE_KEY=str(folder / "api.key"),
        MURMUR_API_TOKENS=str(folder / "murmur.tokens"),
    ) as api:
        yield Guarded(api, folder / "api.pem", reader, writer)


def test_the_variables_of_the_command_line_configure_a_client(
    guarded: Guarded, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("MURMUR_API", guarded.api)
    monkeypatch.setenv("MURMUR_TOKEN", guarded.writer)
    monkeypatch.setenv("MURMUR_CA", str(guarded.ca))
    with Client(timeout=TIMEOUT) as client, client.entries.watch() as watch:
        written = client.entries.put("a", "1")
        first(watch, lambda change: change == Put(written))
        assert client.health().ready


@pytest.mark.anyio
async def test_a_token_limits_what_a_client_may_do(guarded: Guarded) -> None:
    async with AsyncClient(guarded.api, token=guarded.reader, ca=guarded.ca, timeout=TIMEOUT) as client:
        assert await client.entries.get("none") is None
        with pytest.raises(Denied) as denied:
            await client.entries.put("a", "1")
    assert (denied.value.kind, denied.value.status) == ("role", 403)
    async with AsyncClient(guarded.api, ca=guarded.ca, timeout=TIMEOUT) as client:
        with pytest.raises(Denied):
            await client.entries.watch().__aenter__()


@pytest.mark.anyio
async def test_an_untrusted_certificate_is_not_retried(guarded: Guarded) -> None:
    with Client(guarded.api, timeout=TIMEOUT) as client:
        async with AsyncClient(guarded.api, timeout=TIMEOUT) as other:
            for request in client.version, other.version, lambda: client.calls.call("any"):
                with pytest.raises(MurmurError, match="MURMUR_CA") as failure:
                    await done(request())
                assert type(failure.value) is MurmurError


def test_calls_use_tls_and_the_token(guarded: Guarded, name: str) -> None:
    writer, reader = (
        Client(guarded.api, token=each, ca=guarded.ca, timeout=TIMEOUT) for each in (guarded.writer, guarded.reader)
    )
    with writer, reader, writer.calls.serve(name)(lambda call: call.value):
        for request in b"short", b"long" * 100_000:
            assert writer.calls.call(name, request, wait=True).value == request
        for refused in lambda: reader.calls.call(name), reader.calls.serve(name)(lambda _: "").run:
            with pytest.raises(Denied):
                refused()


def test_a_missing_feature_is_not_mistaken_for_a_missing_key(guarded: Guarded) -> None:
    client = Client(guarded.api, token=guarded.reader, ca=guarded.ca, timeout=TIMEOUT)
    with client, pytest.raises(NotFound) as failure:
        client.ledger.get("a")
    assert failure.value.kind == "no-ledger"


def test_proxy_variables_are_ignored(swarm: Swarm, monkeypatch: pytest.MonkeyPatch) -> None:
    with contextlib.closing(Relay(swarm.apis[1])) as proxy:
        for variable in ("http_proxy", "all_proxy"):
            monkeypatch.setenv(variable, proxy.api)
        monkeypatch.setenv("no_proxy", "")
        with Client(swarm.apis[0], timeout=TIMEOUT) as client:
            assert client.version().name == swarm.names[0]
        assert not proxy.requests


def test_bad_settings_are_rejected_before_any_request(tmp_path: Path) -> None:
    for api in ("", "ftp://127.0.0.1", "127.0.0.1:port", "127.0.0.1:99999", "http://", "http://ada:secret@127.0.0.1"):
        with pytest.raises(ValueError, match="HOST:PORT"):
            Client(api)
    with pytest.raises(ValueError, match="one line"):
        Client(token="two\nlines")
    with pytest.raises(MurmurError, match="cannot read the CA certificates"):
        Client("https://127.0.0.1", ca=tmp_path / "missing.pem")

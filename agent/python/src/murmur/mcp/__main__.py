"""The command `murmur-mcp`."""

import argparse
import asyncio
import codecs
import importlib.util
import os
import signal
import sys
from pathlib import Path

from .. import Access, AsyncClient, MurmurError, Unavailable
from .job import api_of_job

_MISUSE, _UNREACHABLE = 2, 3


def main() -> int:
    options = _parser().parse_args()
    if importlib.util.find_spec("mcp") is None:
        return _fail("the MCP SDK is missing: install murmur-client with its extra [mcp]", _MISUSE)
    try:
        asyncio.run(_serve(options))
    except Unavailable as error:
        return _fail(error, _UNREACHABLE)
    except (MurmurError, OSError, ValueError) as error:
        return _fail(error, _MISUSE)
    return 0


def _parser() -> argparse.ArgumentParser:
    parser = argparse.ArgumentParser(
        prog="murmur-mcp",
        description="Serve tools for a Murmur swarm over standard input and output. "
        "Tools that write are offered only if the token may write.",
    )
    parser.add_argument(
        "--api",
        metavar="URL",
        help="the agent's API (default: MURMUR_API, that of the enclosing job, or 127.0.0.1:7947)",
    )
    parser.add_argument("--token-file", metavar="FILE", type=Path, help="the API token (default: MURMUR_TOKEN)")
    parser.add_argument("--ca", metavar="FILE", help="the CA certificates for HTTPS (default: MURMUR_CA)")
    parser.add_argument(
        "--claim-ttl",
        metavar="SECONDS",
        type=_ttl,
        default=15,
        help="how long a claim outlasts this server if it is killed or cut off (default: 15)",
    )
    access = parser.add_mutually_exclusive_group()
    access.add_argument("--read-only", action="store_true", help="offer no tools that write, whatever the token")
    access.add_argument("--allow-writes", action="store_true", help="offer them at an API that has no tokens")
    return parser


def _ttl(text: str) -> int:
    if not (text.isdecimal() and 1 <= int(text) <= 86_400):
        raise argparse.ArgumentTypeError("must be a whole number from 1 to 86400")
    return int(text)


async def _serve(options: argparse.Namespace) -> None:
    from .server import SwarmServer

    token = _text(options.token_file.read_bytes()) if options.token_file else None
    if token is not None and not token.lstrip("\ufeff").strip():  # a request without a token may have a wider role
        raise ValueError("--token-file has no token")
    api = (os.environ.get("MURMUR_API") or api_of_job()) if options.api is None else options.api
    async with AsyncClient(api, token=token, ca=options.ca) as client:
        access = await client.access()
        server = SwarmServer(client, _why_read_only(access, options), options.claim_ttl, access)

        async def stop() -> None:
            server.calls.close()
            await client.close()
            # The SDK reads standard input on a thread that cannot be interrupted.
            os._exit(0)

        for each in (signal.SIGINT, signal.SIGTERM) if sys.platform != "win32" else ():
            asyncio.get_running_loop().add_signal_handler(each, lambda: asyncio.create_task(stop()))
        try:
            await server.run_stdio_async()
        finally:
            server.calls.close()


def _text(data: bytes) -> str:
    return data.decode("utf-16" if data.startswith((codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE)) else "utf-8")


def _why_read_only(access: Access, options: argparse.Namespace) -> str | None:
    if options.read_only:
        return "it was started with --read-only"
    if access.role == "read":
        if options.allow_writes:
            raise ValueError("--allow-writes needs a token with the role write, and this one has the role read")
        return "its token has the role read"
    if access.tokens or options.allow_writes:
        return None
    return "the agent's API has no tokens, and the server was started without --allow-writes"


def _fail(reason: object, code: int) -> int:
    print(f"murmur-mcp: {reason}", file=sys.stderr)
    return code


if __name__ == "__main__":
    sys.exit(main())

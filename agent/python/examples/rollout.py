"""A rollout that the swarm votes on. It uses the asyncio client.

    python rollout.py vote --all --broken v3     # with `murmur dev`; in a real swarm, one beside each voter
    python rollout.py propose v2                 # accepted, and deployed everywhere
    python rollout.py propose v3                 # rejected

Each voter checks a proposed version for itself. All of them then receive the same result, and deploy the version only
if a quorum accepted it. A voter that was outvoted deploys it too.
"""

import argparse
import asyncio
import sys
from collections.abc import Container

import murmur

PREFIX = "roll out "


async def vote(api: str, broken: Container[str]) -> None:
    """Answers the rollout questions at one agent, and follows their results."""
    async with murmur.AsyncClient(api) as client, client.questions.watch() as questions:
        name = (await client.version()).name
        print(f"{name} is waiting for questions", flush=True)
        async for question in questions:
            if not question.text.startswith(PREFIX):
                continue
            version = question.text.removeprefix(PREFIX)
            if question.is_open and question.answer is None:
                # A real voter would run its smoke tests here.
                await client.questions.answer(question.id, "reject" if version in broken else "accept")
            elif question.choice == "accept":
                await client.tags.set("version", version)  # stands for the deployment
                print(f"{name} deployed {version!r}", flush=True)


async def propose(client: murmur.AsyncClient, version: str, seconds: float) -> bool:
    """Returns whether the voters accepted the version. If they are split, it waits for the deadline."""
    question = await client.questions.ask(PREFIX + version, until=seconds)
    result = await client.questions.result(question.id)
    print(f"{result.choice or result.status}: {result.text} (question {result.id[:12]})")
    return result.choice == "accept"


async def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    commands = parser.add_subparsers(dest="command", required=True)
    voting = commands.add_parser("vote", help="answer questions until interrupted")
    voting.add_argument("--all", action="store_true", help="vote at every agent of `murmur dev`")
    voting.add_argument("--broken", action="append", default=[], metavar="VERSION", help="a version to reject")
    proposing = commands.add_parser("propose", help="ask the voters; exit with 0 if they accept")
    proposing.add_argument("version")
    proposing.add_argument("--seconds", type=float, default=60, help="how long they have to answer")
    arguments = parser.parse_args()

    async with murmur.AsyncClient() as client:
        if arguments.command == "propose":
            return 0 if await propose(client, arguments.version, arguments.seconds) else 1
        apis = [client.api]
        if arguments.all:
            apis = [f"{agent.address}:{agent.port}" async for agent in client.services.instances("murmur-api")]
    await asyncio.gather(*(vote(api, arguments.broken) for api in apis))
    return 0


if __name__ == "__main__":
    try:
        sys.exit(asyncio.run(main()))
    except murmur.MurmurError as error:
        sys.exit(str(error))
    except KeyboardInterrupt:
        pass

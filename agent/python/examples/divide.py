"""Two MCP clients, each at its own agent, divide two tasks. This script calls the tools as their models would."""

import asyncio
import os
import sys
from typing import Any

import mcp

from local import dev_swarm

TASKS = ["summarise", "translate"]


def connect(api: str) -> mcp.Client:
    arguments = ["-m", "murmur.mcp", "--api", api, "--allow-writes"]  # the same as `murmur-mcp`
    return mcp.Client(mcp.StdioServerParameters(command=sys.executable, args=arguments, env=dict(os.environ)))


async def use(client: mcp.Client, tool: str, **arguments: object) -> Any:
    result = await client.call_tool(tool, arguments)
    if result.is_error:
        raise RuntimeError(result.content)
    return result.structured_content


async def claim_one(client: mcp.Client, name: str) -> dict[str, str]:
    """Returns the arguments that finish the first task that this client could claim."""
    for task in TASKS:
        outcome = await use(client, "claim_task", task=task, comment=name)
        if outcome["claimed"]:
            print(f"{name} claims {task}")
            return {"task": task, "handle": outcome["handle"], "result": f"done by {name}"}
        print(f"{name} cannot claim {task}: {outcome['holder']['comment']} holds it")
    raise RuntimeError("no task is free")


async def divide(first_api: str, second_api: str) -> None:
    async with connect(first_api) as ada, connect(second_api) as ben:
        for task in TASKS:
            await use(ada, "add_task", task=task)
        claims = [(ada, await claim_one(ada, "ada")), (ben, await claim_one(ben, "ben"))]
        for client, arguments in claims:
            await use(client, "finish_task", **arguments)
        for task in TASKS:
            print(f"{task}: {(await use(ada, 'get_task', task=task))['result']}")


if __name__ == "__main__":
    with dev_swarm(3) as swarm:
        asyncio.run(divide(swarm["agents"][0]["api"], swarm["agents"][1]["api"]))

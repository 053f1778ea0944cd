"""Tools that find agents and ask them."""

from dataclasses import dataclass
from typing import Annotated

from pydantic import Field
from typing_extensions import TypedDict

from .. import AsyncClient
from .results import Limit, Listing, head, listing, mark_partial, preview

Where = Annotated[
    list[str] | None, Field(description="Conditions on tags that must all hold, such as `role=worker` or `rack!=r7`.")
]

_NARROW = "Narrow the selection with `where`."
_UNREACHED = "A part of the swarm did not respond."


class Agent(TypedDict):
    name: str
    zone: str
    status: str
    tags: dict[str, str]
    is_yours: bool


class Agents(Listing[Agent]): ...


class ServiceInstance(TypedDict):
    agent: str
    address: str
    port: int
    tags: dict[str, str]


class ServiceInstances(Listing[ServiceInstance]): ...


class ServiceName(TypedDict):
    service: str
    healthy: int
    callable: bool


class ServiceNames(Listing[ServiceName]): ...


class AgentReply(TypedDict):
    agent: str
    reply: str


class AgentReplies(Listing[AgentReply]): ...


@dataclass
class DiscoveryTools:
    client: AsyncClient

    async def find_agents(self, where: Where = None, limit: Limit = 50) -> Agents:
        """List the live agents of the swarm, with their tags. `is_yours` marks the agent that you act through.

        The skills of workers are tags of their instances, so look for those with `list_services` and `find_service`.
        """
        members = self.client.members.list(where=where, status="live", partial=True)
        agents = (
            Agent(name=m.name, zone=m.zone, status=m.status, tags=m.tags, is_yours=m.is_self)
            for m in await head(members, limit)
        )
        result = listing(agents, limit, _NARROW)
        if members.partial:
            mark_partial(result, _UNREACHED)
        return result

    async def find_service(
        self,
        service: Annotated[str, Field(min_length=1, description="The service's name, such as `search`.")],
        where: Where = None,
        limit: Limit = 20,
    ) -> ServiceInstances:
        """Find the addresses of a service's healthy instances. If there are none, the note names known services."""
        pages = self.client.services.instances(service, where=where, partial=True)
        instances = (
            ServiceInstance(agent=i.agent_name, address=i.address, port=i.port, tags=i.tags)
            for i in await head(pages, limit)
        )
        result = listing(instances, limit, _NARROW)
        if not result["items"]:
            known = await head(self.client.services.list(partial=True), 50)
            result["note"] = f"Known services include: {preview(', '.join(each.name for each in known)) or 'none'}."
        if pages.partial:
            mark_partial(result, _UNREACHED)
        return result

    async def list_services(self, where: Where = None, limit: Limit = 50) -> ServiceNames:
        """List the swarm's services, or those with an instance that meets `where`, such as `skills=code`.

        `call_agent` works only for the `callable` ones. `find_service` shows the instances of one, with their skills.
        """
        pages, services, partial = self.client.services.list(partial=True), list[ServiceName](), False
        async for each in pages:
            found = await self.client.services.nearest(each.name, where=where)
            partial |= found.coverage.partial
            if found.instances or not where:
                has_worker = any(instance.port == 0 for instance in found.instances)
                services.append(ServiceName(service=each.name, healthy=each.healthy, callable=has_worker))
            if len(services) > limit:
                break
        result = listing(services, limit, _NARROW)
        if partial or pages.partial:
            mark_partial(result, _UNREACHED)
        return result

    async def ask_agents(
        self,
        query: Annotated[str, Field(min_length=1, description="The query's name, such as `load`.")],
        payload: Annotated[str, Field(description="A text for the responders, of up to 512 bytes.")] = "",
        where: Where = None,
        wait_seconds: Annotated[float, Field(ge=0.1, le=30, description="How long to wait for replies.")] = 2,
        limit: Limit = 50,
    ) -> AgentReplies:
        """Send a query to all matching agents, and collect one short reply from each.

        Every agent answers `version`, `uptime` and `load`. Any other query is answered only where a program or a
        handler serves that name, and may make it act.
        """
        answer = await self.client.queries.ask(query, payload, within=wait_seconds, where=where)
        replies = (AgentReply(agent=r.name or r.id, reply=r.value.decode(errors="replace")) for r in answer.replies)
        result = listing(replies, limit, _NARROW)
        if len(answer.replies) < answer.matching:
            sample = f" Only one in {answer.one_in} was asked." if answer.one_in > 1 else ""
            mark_partial(result, f"{len(answer.replies)} of {answer.matching} matching agents replied.{sample}")
        if answer.coverage.partial:
            mark_partial(result, _UNREACHED)
        return result

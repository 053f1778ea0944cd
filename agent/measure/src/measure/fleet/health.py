"""What the agents' states add up to. Nothing here reads a clock or a process."""

from collections import Counter
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from typing import Any


@dataclass(frozen=True)
class AgentState:
    """One agent's view. A group's name is its level and its id."""

    ready: bool = False
    led: bool = False
    """Whether it has a leader in each of its groups, and reaches the top."""
    top: str = ""
    groups: tuple[str, ...] = ()
    leads: tuple[str, ...] = ()
    members: int = 0
    lost: int = 0
    troubles: tuple[str, ...] = ()
    dead: tuple[str, ...] = ()


def parse_state(words: Sequence[str]) -> AgentState:
    fields = dict(word.split("=", 1) for word in words)

    def names(field: str) -> tuple[str, ...]:
        return tuple(filter(None, fields[field].split(",")))

    return AgentState(
        ready=fields["ready"] == "true",
        led=fields["led"] == "true",
        top=fields["top"],
        groups=names("groups"),
        leads=names("leads"),
        members=int(fields["members"]),
        lost=int(fields["lost"]),
        troubles=names("troubles"),
        dead=names("dead"),
    )


def leaderless_groups(staying: Collection[AgentState], leaving: Collection[AgentState] = ()) -> set[str]:
    """Returns the groups, of any level, in which nobody holds the lease. Leaving agents count only as leaders."""
    led = {group for state in (*staying, *leaving) for group in state.leads}
    return {group for state in staying for group in state.groups} - led


def faults(states: Collection[AgentState]) -> dict[str, int]:
    """Counts what keeps these agents from being one tree with all its leaders and no trouble."""
    sizes = Counter(state.groups[0] for state in states if state.groups)
    found = {
        "unready": sum(not state.ready for state in states),
        "leaderless": sum(not state.led for state in states),
        "leaderless-groups": len(leaderless_groups(states)),
        "extra-trees": max(0, len({state.top for state in states if state.groups}) - 1),
        "lost-groups": max((state.lost for state in states), default=0),
        "wrong-rosters": sum(state.members != sizes[state.groups[0]] for state in states if state.groups),
        **Counter(f"trouble-{name}" for state in states for name in state.troubles),
    }
    return {name: count for name, count in found.items() if count}


def describe(counts: Mapping[str, int]) -> str:
    return " ".join(f"{name}={count}" for name, count in counts.items())


def wrong_answer(agents: int, members: Mapping[str, Any], count: Mapping[str, Any]) -> str:
    """Returns what is wrong with the responses of /v1/members and /v1/count, or nothing if they are whole and exact."""
    if members["coverage"]["partial"]:
        return f"members is partial: {members['coverage'].get('reason')}"
    if count["partial"]:
        return "count is partial"
    if {members["live"], count["live"]} != {agents}:
        return f"of {agents} agents, members has {members['live']} and count {count['live']}"
    return ""


def judge_apart(
    running: int, beyond: set[str], pages: Sequence[Mapping[str, Any]], count: Mapping[str, Any]
) -> dict[str, str]:
    """Returns whether the responses of /v1/members and /v1/count are partial, whole or misleading.

    A misleading one claims to be whole, but omits agents that run `beyond` a partition and are not listed as dead.
    """
    members = [member for page in pages for member in page["members"]]
    listed = {member["name"] for member in members if member["status"] != "left"}
    dead = {member["name"] for member in members if member["status"] == "dead"}

    def kind(is_partial: bool, omits: bool) -> str:
        return "partial" if is_partial else "misleading" if omits else "whole"

    return {
        "members": kind(any(page["coverage"]["partial"] for page in pages), bool(beyond - listed)),
        "count": kind(count["partial"], bool(beyond - dead) and count["live"] + len(dead) < running),
    }


class Outages:
    """The longest time for which a group or member was leaderless, or one route misleading, without a break."""

    def __init__(self) -> None:
        self.since: dict[str, float] = {}
        self.longest, self.group = 0.0, ""

    def update(self, now: float, failing: Collection[str]) -> None:
        for group, since in self.since.items():
            self.longest, self.group = max((self.longest, self.group), (now - since, group))
        self.since = {group: self.since.get(group, now) for group in failing}

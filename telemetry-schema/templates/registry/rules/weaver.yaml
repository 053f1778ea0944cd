# Generates the Prometheus rules and the alert reference. Both OpenTelemetry's Weaver and `murmur schema docs` read this file,
# so it uses only features that both support.
#
# Expressions are PromQL with the registry's dotted metric and attribute names, which are translated to Prometheus names. An
# unknown name is an error. The `words` below expand to identifying labels in expressions, and to their values in texts.
#
# An alert with `worst` also fires for the members that a leader names under `telemetry.rollup`, instead of for its totals.
#
# Timing: agents export every 10 s, Prometheus scrapes and evaluates every 15 s, and the Collector expires a series 45 s after
# its last export. So a killed agent's series remain for up to a minute, and a health problem takes up to 40 s to appear.
whitespace_control:
  trim_blocks: true
  lstrip_blocks: true
  keep_trailing_newline: true
params:
  words:
    - word: AGENT
      labels: job, instance, murmur_swarm_name, murmur_agent_zone, murmur_agent_name
      text: "{{ or $labels.murmur_agent_name $labels.instance }} (zone {{ $labels.murmur_agent_zone }}, swarm {{ $labels.murmur_swarm_name }})"
      page: NAME
    - word: PEER
      labels: job, murmur_swarm_name, murmur_peer_zone, murmur_peer_name, murmur_peer_id
      text: "{{ $labels.murmur_peer_name }} (zone {{ $labels.murmur_peer_zone }}, swarm {{ $labels.murmur_swarm_name }})"
      page: NAME
    - word: MEMBER
      labels: murmur_peer_name
      text: "{{ $labels.murmur_peer_name }}"
      page: MEMBER
    - word: GROUP
      labels: job, murmur_swarm_name, murmur_group_id
      text: "{{ $labels.murmur_group_id }} of swarm {{ $labels.murmur_swarm_name }}"
      page: ID
    - word: SWARM
      labels: job, murmur_swarm_name
      text: "{{ $labels.murmur_swarm_name }}"
      page: NAME
    - word: TARGET
      labels: job, instance
      text: "{{ $labels.instance }} (job {{ $labels.job }})"
      page: TARGET

  recordings:
    - record: job:murmur_membership_size:alive_max
      expr: max by (job) (murmur.membership.size{murmur.member.state="alive"})
    - record: job:murmur_gossip_propagation_delay_seconds:p99_5m
      expr: histogram_quantile(0.99, sum by (le, job) (rate(murmur.gossip.propagation.delay_bucket[5m])))
    - record: job:murmur_state_writes:rate_5m
      expr: sum by (job) (rate(murmur.state.writes[5m]))
    - record: job:murmur_gossip_exchanges:unanswered_share_5m
      expr: sum by (job) (rate(murmur.gossip.exchanges{murmur.exchange.outcome="unanswered"}[5m])) / sum by (job) (rate(murmur.gossip.exchanges[5m]))
    - record: instance:murmur_network_io_bytes:rate_5m
      expr: sum by (network.io.direction, job, instance) (rate(murmur.network.io[5m]))
    # Each group counts its own members, and its agents may briefly disagree, so sum the groups' medians. With a rollup,
    # sum what exporters cover, except for a replaced leader, whose series the Collector still has.
    - record: swarm:murmur_membership_size:alive
      expr: >-
        sum by (SWARM) (murmur.rollup.agents unless on (job, instance) (murmur.leader.term < on (job, murmur.swarm.name, murmur.group.id) group_left () max by (job, murmur.swarm.name, murmur.group.id) (murmur.leader.term))
        or on (job, instance) murmur.membership.size{murmur.member.state="alive"} ^ 0) and count by (SWARM) (murmur.rollup.agents)
        or sum by (SWARM) (floor(quantile by (GROUP) (0.5, murmur.membership.size{murmur.member.state="alive"})))
    # The worst members of each leader, with the labels that their own series would have.
    - record: instance:murmur_rollup_worst:max
      expr: >-
        max by (AGENT, murmur.rollup.measure) (label_replace(label_replace(label_replace(
        murmur.rollup.worst and on (job, instance) murmur.rollup.agents > 1,
        "murmur_agent_name", "$1", "murmur_peer_name", "(.*)"), "murmur_agent_zone", "$1", "murmur_peer_zone", "(.*)"),
        "instance", "$1", "murmur_peer_id", "(.*)"))

  alerts:
    # Reported dead and not exporting; a partitioned agent still exports. target_info alone is not enough, because the
    # Collector keeps exporting span metrics of an agent that is gone.
    - alert: MurmurMembersDead
      expr: max by (PEER) (murmur.member.dead) unless on (murmur.peer.id) label_replace(target_info and on (job, instance) murmur.membership.size, "murmur_peer_id", "$1", "murmur_agent_id", "(.+)")
      for: 30s
      severity: warning
      summary: "Member PEER is dead: it does not respond to probes and exports no metrics."
      description: "Restart its agent with its data directory, or start a replacement. If it will not return, remove it: `./murmur forget MEMBER`."
      more: "See [members](members.md#a-member-is-dead). A frozen process looks the same. At most ten members per group are reported."

    # The agent must also be sending datagrams, which rules out a stalled event loop and the last export of a killed agent.
    - alert: MurmurMembersParted
      expr: >-
        max by (AGENT) (murmur.membership.size{murmur.member.state="alive"})
        and on (job, instance) sum by (job, instance) (rate(murmur.network.datagrams{network.io.direction="transmit"}[45s])) > 0
        and on (job, instance) (target_info and on (murmur_agent_id) label_replace(murmur.member.dead, "murmur_agent_id", "$1", "murmur_peer_id", "(.+)"))
      for: 1m
      severity: critical
      summary: "Agent AGENT is running but partitioned from members that consider it dead. Live members in its view, including itself: {{ $value }}."
      description: "Compare `./murmur members` on both sides, and check firewalls, routes and `agent.advertise`. The agents reconnect automatically."
      more: "The alert fires for the agents on both sides, at most ten per group."

    # With two equal halves, the median is rounded down. An agent that cannot reach a seed has its own alert.
    - alert: MurmurMembershipDisagrees
      expr: >-
        max by (AGENT, murmur.group.id) (murmur.membership.size{murmur.member.state="alive"})
        - on (GROUP) group_left floor(quantile by (GROUP) (0.5, murmur.membership.size{murmur.member.state="alive"})) != 0
        unless on (job, instance) murmur.agent.troubles{murmur.agent.trouble="seeds"} > 0
        unless on (job, instance) murmur.agent.troubles{murmur.agent.trouble="waiting"} > 0
      for: 10m
      severity: warning
      summary: "The live member count of agent AGENT differs by {{ $value }} from the median of its group."
      description: "Membership changes spread within seconds, so this agent is missing messages. Compare `./murmur members` on this agent and on another."
      more: "The usual causes are a one-way firewall rule and a wrong `agent.advertise`."

    # This outlasts the 45 s for which the Collector keeps the last series of a group whose members have left.
    - alert: MurmurNoLeader
      expr: max by (GROUP) (murmur.group.leaders) == 0 and on (GROUP) max by (GROUP) (murmur.membership.size{murmur.member.state="alive"}) > 1
      for: 1m
      severity: critical
      summary: "Group GROUP has no leader."
      description: "A majority of its members must be able to reach each other. `./murmur members` on one of them shows the dead members: restart them, or remove them with `./murmur forget NAME`."
      more: "Without a leader, the group receives updates from the rest of the swarm only through repairs."

    - alert: MurmurLeadersChange
      expr: sum by (SWARM) (increase(murmur.leader.resignations{murmur.leader.resignation.reason!~"handed_over|left"}[5m])) > 10
      for: 5m
      severity: warning
      summary: "Leaders in swarm SWARM keep stepping down."
      description: "Leaders are losing their leases. Check for packet loss within groups, and for slow agents (`MurmurAgentSlow`)."

    # Every agent knows the lost groups, so fire one alert per swarm. A group that is restarted returns within the minute.
    - alert: MurmurGroupLost
      expr: max by (SWARM) (murmur.hierarchy.lost_groups) > 0
      for: 1m
      severity: critical
      summary: "Swarm SWARM has lost contact with whole groups of agents. Lost groups: {{ $value }}."
      description: "`./murmur doctor` lists them. Restart their agents, or repair the network. If a group will not return, remove it: `./murmur forget --group ID`."
      more: "Until then, answers about the swarm are partial. In a partition, each side reports the groups of the other."

    # A tree replaces a failed top within seconds, and refounds a leaderless group within about a minute.
    - alert: MurmurNoSwarmLeader
      expr: sum by (SWARM) (murmur.agent.troubles{murmur.agent.trouble="tree"}) > 0
      for: 2m
      severity: critical
      summary: "{{ $value }} agents in swarm SWARM cannot reach the swarm's leader, so their answers cover only part of the swarm."
      description: "The *Overview* dashboard names them, and `./murmur health` on one of them shows the cause. Check firewalls and routes between groups, and restart dead agents."

    # Lost groups and an unfinished switch have their own alerts. Occasional partial answers are normal while a tree changes.
    - alert: MurmurGathersPartial
      expr: >-
        sum by (SWARM) (rate(murmur.gathers{murmur.gather.outcome=~"partial|cut_off"}[5m])) / sum by (SWARM) (rate(murmur.gathers[5m])) > 0.5
        unless on (SWARM) (murmur.hierarchy.lost_groups > 0 or murmur.swarm.legacy)
      for: 15m
      severity: warning
      summary: "{{ $value | humanizePercentage }} of the answers about swarm SWARM cover only part of it, although no group is lost."
      description: "`./murmur doctor` shows what is missing. Check for packet loss between groups and for slow leaders (`MurmurAgentSlow`), or give the requests a longer `--within`."

    - alert: MurmurGathersThrottled
      expr: sum by (SWARM) (rate(murmur.gathers{murmur.gather.outcome="throttled"}[5m])) > 0
      for: 15m
      severity: warning
      summary: "Swarm SWARM gets more swarm-wide requests than it can serve, so some answers cover only one group."
      description: "`murmur_gathers_total` shows which agents ask. Make their applications poll `members`, `choose` and `count --key` less often, or use `--group`."

    # Long enough for a rolling restart.
    - alert: MurmurSwitchUnfinished
      expr: max by (SWARM) (murmur.swarm.legacy{murmur.legacy.kind="flat"}) > 0
      for: 360m
      severity: warning
      summary: "Swarm SWARM has had both flat agents and a tree for six hours."
      description: "Restart the remaining flat agents with `swarm.topology: hierarchical`. `./murmur doctor` shows where they were seen."

    # A lone agent has no peer to gossip with, and one of two agents with the same identity stops gossiping on purpose.
    - alert: MurmurGossipStopped
      expr: >-
        sum by (AGENT) (rate(murmur.gossip.rounds[45s])) == 0
        and on (job, instance) murmur.membership.size{murmur.member.state="alive"} > 1
        unless on (job, instance) murmur.agent.troubles{murmur.agent.trouble="identity"} > 0
      for: 45s
      severity: critical
      summary: "Agent AGENT is running but not gossiping: its event loop is stalled."
      description: "Take a thread dump for a bug report (`jcmd PID Thread.print`), then restart the agent."

    # A lone agent sends no probes, so its score stays at its last value.
    - alert: MurmurAgentSlow
      expr: >-
        max by (AGENT) (murmur.agent.awareness.score) > 4
        and on (job, instance) murmur.membership.size{murmur.member.state="alive"} > 1
      worst: {measure: awareness, is: "> 4"}
      for: 5m
      severity: warning
      summary: "Agent AGENT is too slow to process responses in time: its local health score is {{ $value }} of 8."
      description: "Check its machine for CPU starvation (`top`), network problems and long garbage collection pauses."

    - alert: MurmurKeyDiffers
      expr: max by (AGENT) (murmur.agent.troubles{murmur.agent.trouble="key"}) > 0
      for: 15s
      severity: warning
      summary: "Agent AGENT receives datagrams encrypted with a key that it does not have."
      description: "`./murmur health` on this agent shows the sender's address. If the sender is one of your agents, give it the same `security.keys` and `swarm.id`, and restart it."

    - alert: MurmurKeyringBehind
      expr: max by (AGENT) (murmur.agent.troubles{murmur.agent.trouble="keyring"}) > 0
      for: 1m
      severity: warning
      summary: "Agent AGENT cannot apply the swarm's last change of keys, which holds up the rotation."
      description: "`./murmur health` on this agent shows the cause. Give it the key file of an agent that has the change, and run `./murmur reload`."

    - alert: MurmurAdmissionFails
      expr: max by (AGENT) (murmur.agent.troubles{murmur.agent.trouble="admission"}) > 0
      for: 5m
      severity: warning
      summary: "Agent AGENT is not admitted to its swarm, or has no capacity for revocations."
      description: "`./murmur health` on this agent shows the cause and the remedy."
      more: "See [admission](admission.md)."

    - alert: MurmurMemberFaulty
      expr: max by (PEER) (murmur.member.faulty)
      for: 0s
      severity: critical
      summary: "Member PEER has sent forged data under its own key: it is compromised, damaged or misconfigured."
      description: "`./murmur health` on its peers shows what it sent. Stop it, and revoke its passport: `./murmur revoke`."
      more: "See [a member lies](security.md#a-member-lies). The alert resolves an hour after the last forgery."

    - alert: MurmurAgentsNotAdmitted
      expr: sum by (SWARM, error.type) (rate(murmur.trust.refusals{error.type=~".*_passport|revoked|join_token"}[5m])) > 0
      for: 10m
      severity: warning
      summary: "Agents that have the key of swarm SWARM keep trying to join it without a valid passport or join token."
      description: "The logs of the agents that `murmur_trust_refusals_total` names show their ids. Give them a passport, or stop them."

    # Packet loss and partitions cause single refusals too, so this needs a steady stream.
    - alert: MurmurClaimsRefused
      expr: sum by (SWARM, error.type) (rate(murmur.trust.refusals{error.type!~".*_passport|revoked|join_token"}[5m])) > 0.1
      for: 15m
      severity: warning
      summary: "Agents in swarm SWARM keep refusing messages or claims that they cannot confirm."
      description: "Their logs name the reason and the sender. A lying member or a one-way firewall rule can cause this."
      more: "See [the reasons](security.md#a-member-lies)."

    - alert: MurmurSeedsSilent
      expr: max by (AGENT) (murmur.agent.troubles{murmur.agent.trouble="seeds"}) > 0
      for: 1m
      severity: warning
      summary: "Agent AGENT cannot join its swarm: no seed responds, or not at the agent's advertised address."
      description: "`./murmur health` on this agent shows the seeds and the cause. At least one seed must be running, be reachable over UDP, and have the same `security.keys` and `swarm.id`."

    - alert: MurmurAgentWaiting
      expr: max by (AGENT) (murmur.agent.troubles{murmur.agent.trouble="waiting"}) > 0
      for: 30m
      severity: warning
      summary: "Agent AGENT is still waiting for a busy swarm to admit it."
      description: "Its seeds respond, but run late. Give the members more CPU, or start fewer agents at once."

    - alert: MurmurAgentIsolated
      expr: max by (AGENT) (murmur.agent.troubles{murmur.agent.trouble="isolated"}) > 0
      for: 5m
      severity: warning
      summary: "Agent AGENT reaches none of the members that it knows."
      description: "`./murmur members` on this agent lists them. Restart or reconnect them, or run `./murmur forget` for those that are gone for good."

    - alert: MurmurIdentityTwice
      expr: max by (AGENT) (murmur.agent.troubles{murmur.agent.trouble="identity"}) > 0
      for: 15s
      severity: critical
      summary: "Two agents are running as AGENT, with the same identity key."
      description: "A data directory was copied. Stop the copy. `./murmur health` shows the address of the other agent, and the steps to a new identity."
      more: "See [members](members.md#two-agents-have-one-identity)."

    - alert: MurmurClockWrong
      expr: max by (AGENT) (murmur.clock.difference) and on (job, instance) murmur.agent.troubles{murmur.agent.trouble="clock"} > 0
      for: 30s
      severity: critical
      summary: "The clock of agent AGENT is off by {{ $value | humanizeDuration }} from those of other members (positive is ahead)."
      description: "Correct the system clock, and enable time synchronisation: `timedatectl set-ntp true`."

    - alert: MurmurStoreFails
      expr: max by (AGENT) (murmur.agent.troubles{murmur.agent.trouble="store"}) > 0
      for: 15s
      severity: critical
      summary: "Agent AGENT cannot persist its state."
      description: "`./murmur health` on this agent shows the cause, usually a full disk (`df -h`). Free some space; the agent retries automatically."

    - alert: MurmurProgramFails
      expr: max by (AGENT) (murmur.agent.troubles{murmur.agent.trouble="program"}) > 0
      for: 1m
      severity: warning
      summary: "The program in agent AGENT has failed, or is blocked."
      description: "The application's log names the program, the callback and the line. A failed program stays stopped until the application starts a new agent."

    # A service is also unhealthy until its first check passes, so allow time for it to start.
    - alert: MurmurServiceUnhealthy
      expr: max by (AGENT) (murmur.service.instances{murmur.service.health="unhealthy"}) > 0
      worst: {measure: unhealthy_services, is: "> 0"}
      for: 2m
      severity: warning
      summary: "Agent AGENT has services that fail their checks, so lookups omit them. Unhealthy services: {{ $value }}."
      description: "The agent's log names each service, and why its check fails. Repair the service, or deregister it."
      more: "See [checks](../guides/services.md#checks)."

    # Handlers run rarely, and are not retried, so one failure is enough.
    - alert: MurmurHandlerFails
      expr: sum by (AGENT) (increase(murmur.handler.runs{murmur.handler.outcome=~"failed|dropped"}[5m])) > 0
      worst: {measure: failed_handlers, is: "> 0"}
      for: 0m
      severity: warning
      summary: "A handler of agent AGENT failed, or was not run because its queue was full."
      description: "The agent's log has the command's exit code and output. Repair the command, or raise its `within` if it timed out. The run is not repeated."
      more: "See [handlers](../guides/events.md#handlers). The alert resolves five minutes after the last failure."

    # A new agent on a busy machine is late for a minute or two, which needs no action.
    - alert: MurmurAgentOverloaded
      expr: max by (AGENT) (murmur.agent.troubles{murmur.agent.trouble="overload"}) > 0
      for: 5m
      severity: warning
      summary: "Agent AGENT keeps running late."
      description: "It drops stale requests, and may lose its lease. Give it more CPU, or look for swapping, CPU throttling and long garbage collections on its machine."

    # An import is throttled too, but ends.
    - alert: MurmurWritesThrottled
      expr: max by (AGENT) (murmur.agent.troubles{murmur.agent.trouble="throttled"}) > 0
      for: 10m
      severity: warning
      summary: "An application at agent AGENT writes faster than the swarm can take it."
      description: "Its writes wait or get 429, and every member spends CPU on them. Look for a loop in that application, or give the members more CPU or `tree.bandwidth`."

    - alert: MurmurValuesDiscarded
      expr: max by (AGENT) (murmur.agent.troubles{murmur.agent.trouble="discarded"}) > 0
      for: 1m
      severity: warning
      summary: "Agent AGENT discarded values after a long absence."
      description: "The swarm has probably deleted them. `./murmur discarded` lists them with their deadline, and takes `--restore` or `--drop`."
      more: "See [discarded entries](storage.md#discarded-entries)."

    # Not the gauge of the horizon, which is also low when an operator has chosen that, and does not name the cause.
    - alert: MurmurHorizonShort
      expr: max by (AGENT) (murmur.agent.troubles{murmur.agent.trouble="horizon"}) > 0
      for: 1m
      severity: warning
      summary: "Agent AGENT shortens the swarm's horizon for lack of room."
      description: "A partition that outlasts the horizon may undo deletions. Raise this agent's heap and `limits`, or delete fewer keys. To accept a short horizon, set `gossip.tombstone` on all agents."
      more: "See [the horizon](storage.md#the-horizon)."

    - alert: MurmurOutputUnread
      expr: max by (AGENT) (murmur.agent.troubles{murmur.agent.trouble="buffers"}) > 0
      for: 1m
      severity: warning
      summary: "Agent AGENT closed API connections for lack of buffers."
      description: "Its log names the clients that left output unread. Resume or stop them, or raise the heap."
      more: "See [slow readers](../reference/http-api.md#slow-readers)."

    - alert: MurmurStateFull
      expr: max by (AGENT) (murmur.agent.troubles{murmur.agent.trouble="memory"}) > 0
      for: 15s
      severity: critical
      summary: "The state of agent AGENT is full: it rejects writes and lacks entries that other agents have."
      description: "Delete unneeded keys (`./murmur delete KEY`), or raise `limits` and the heap size (`MURMUR_JAVA_OPTS=-Xmx256m`) on all agents."
      more: "A flood of writes also triggers this alert: writes that do not fit are rejected. So does a nearly full store of large values."

    - alert: MurmurAgentIncomplete
      expr: max by (AGENT) (murmur.agent.troubles{murmur.agent.trouble="incomplete"}) > 0
      for: 1m
      severity: critical
      summary: "Agent AGENT lacks entries that did not fit, so it is unready and rejects reads."
      description: "Give it more heap or higher `limits`, or delete entries at an agent that is ready. If no agent is ready, give one more heap. It then recovers by itself."
      more: "See [an agent that lacks entries](storage.md#an-agent-that-lacks-entries)."

    # Not the gauge of missing values, which stays above 0 under steady writes.
    - alert: MurmurValuesMissing
      expr: max by (AGENT) (murmur.agent.troubles{murmur.agent.trouble="values"}) > 0
      for: 1m
      severity: critical
      summary: "Agent AGENT lacks large values, which have too few copies or are lost."
      description: "Stop replacing agents. `./murmur doctor` on this agent names some keys. If the values do not fit, raise its heap and `limits.contents`. Otherwise start an agent that has them, or write or delete the keys."
      more: "See [missing values](storage.md#missing-values)."

    # The pool for long-lived objects, or the entire heap if pools are not reported.
    - alert: MurmurHeapFull
      expr: max by (AGENT) (jvm.memory.used_after_last_gc{jvm.memory.type="heap", jvm.memory.pool.name=~".*(Old|Tenured).*|ZHeap|Shenandoah|"} / jvm.memory.limit) > 0.9
      worst: {measure: heap, is: "> 0.9"}
      for: 1m
      severity: critical
      summary: "The heap of agent AGENT is {{ $value | humanizePercentage }} full after garbage collection."
      description: "Restart it with a larger heap (`MURMUR_JAVA_OPTS=-Xmx256m`), or store less data."

    - alert: MurmurPropagationSlow
      expr: histogram_quantile(0.99, sum by (le, SWARM) (rate(murmur.gossip.propagation.delay_bucket[5m]))) > 10
      for: 10m
      severity: warning
      summary: "The p99 propagation delay in swarm SWARM is {{ $value | humanizeDuration }}."
      description: "Check for packet loss, slow agents (`MurmurAgentSlow`) and clock skew: the delay is measured across two clocks."

    - alert: MurmurExchangesUnanswered
      expr: sum by (AGENT) (rate(murmur.gossip.exchanges{murmur.exchange.outcome="unanswered"}[5m])) / sum by (AGENT) (rate(murmur.gossip.exchanges[5m])) > 0.3
      worst: {measure: unanswered_exchanges, is: "> 0.3"}
      for: 10m
      severity: warning
      summary: "{{ $value | humanizePercentage }} of the digests sent by agent AGENT get no response."
      description: "Datagrams to or from the agent are being lost. Check its network, `transport.receiveBuffer`, and the operating system's limit for that buffer."

    - alert: MurmurThrottled
      expr: sum by (AGENT) (rate(murmur.network.throttles[5m])) > 0
      worst: {measure: throttled_datagrams, is: "> 0"}
      for: 10m
      severity: warning
      summary: "Agent AGENT has reached its rate limit for sending. Updates are delayed, not lost."
      description: "Reduce the write rate, or raise `transport.datagramsMax` (`tree.bandwidth` in a tree)."

    - alert: MurmurDatagramsRefused
      expr: sum by (AGENT) (rate(murmur.wire.refusals[5m])) > 1
      worst: {measure: invalid_datagrams, is: "> 1"}
      for: 10m
      severity: warning
      summary: "Agent AGENT rejects {{ $value | humanize }} datagrams per second that use the swarm's key but not its protocol."
      description: "The senders usually run another version. Check `./murmur version` on each agent, and bring all to the same version."

    - alert: MurmurForgedEntries
      expr: sum by (AGENT) (increase(murmur.state.merges{murmur.state.merge.outcome="forged"}[5m])) > 0
      worst: {measure: forged_entries, is: "> 0"}
      for: 0m
      severity: critical
      summary: "Agent AGENT received entries that their owner did not sign. None was applied."
      description: "Someone with the swarm's key is impersonating other agents. Find the sender in the `process` spans, and rotate the key (`security.keys`)."

    - alert: MurmurVoterContradicts
      expr: sum by (SWARM) (increase(murmur.decision.contradictions[5m])) > 0
      for: 0m
      severity: critical
      summary: "A voter in swarm SWARM signed two conflicting messages. It loses its vote for a week."
      description: "`./murmur voters` identifies it. If its data directory was copied, stop the copy. Otherwise its key was stolen or its software was modified."
      more: "Decisions remain correct while such voters have less than a third of the weight. See [equivocation](../guides/voting.md#equivocation)."

    # Without a quorum, voters wait in one round, so no round fails. Use the voters' median, because a voter that was down may
    # not know the latest decisions yet.
    - alert: MurmurDecisionsWait
      expr: >-
        floor(quantile by (SWARM) (0.5, murmur.question.open{murmur.question.state="due"} and on (job, instance) murmur.agent.voter == 1)) > 0
      for: 2m
      severity: critical
      summary: "{{ $value }} questions in swarm SWARM are overdue: the voters cannot agree on their results."
      description: "Voters with more than two thirds of the weight must be running and able to reach each other. `./murmur members` shows the dead ones: restart them."
      more: "If enough are running and `murmur_decision_failed_rounds_total` is increasing, check for clock skew. Nothing is lost: the results follow once there is a quorum."

    # Every agent reports it, so fire one alert per swarm.
    - alert: MurmurQuorumLost
      expr: sum by (SWARM) (murmur.agent.troubles{murmur.agent.trouble="quorum"}) > 0
      for: 2m
      severity: warning
      summary: "{{ $value }} agents in swarm SWARM report that the voters cannot decide."
      description: "`./murmur voters` shows which voters are unreachable: start or reconnect them."
      more: "If they are permanently lost, see [after a lost quorum](../guides/voting.md#after-a-lost-quorum)."

    - alert: MurmurCensusUnavailable
      expr: max by (AGENT) (murmur.agent.troubles{murmur.agent.trouble="census"}) > 0
      for: 5m
      severity: warning
      summary: "Agent AGENT has an invalid roll, or cannot load the library that signs ballots."
      description: "`./murmur health` on this agent shows the cause. Replace the file in `security.roll`, or install libstdc++."
      more: "See [the census](../guides/census.md#the-roll)."

    - alert: MurmurEnrolmentFails
      expr: max by (AGENT) (murmur.agent.troubles{murmur.agent.trouble="enrolment"}) > 0
      for: 5m
      severity: warning
      summary: "Agent AGENT cannot obtain or renew its passport, or is an issuer whose delegation is invalid or expires within 30 days."
      description: "`./murmur health` on this agent shows the cause. `./murmur delegate --key authority.key` renews all delegations. Otherwise start an issuer, or create a join token with `./murmur invite`."
      more: "See [enrolment](admission.md#when-it-fails)."

    - alert: MurmurRenewalDue
      expr: max by (AGENT) (murmur.agent.troubles{murmur.agent.trouble="renewal"}) > 0
      for: 5m
      severity: warning
      summary: "Agent AGENT holds a long-lived join token that expires within a week, or a long-lived passport of the authority that expires within 30 days."
      description: "`./murmur health` on this agent shows which, and the command that replaces it."
      more: "See [what expires](admission.md#what-expires)."

    # One week, like the warning in the agent's log. Agents without security.passport have no such series.
    - alert: MurmurPassportEnds
      expr: max by (AGENT) (murmur.passport.remaining) < 604800
      worst: {measure: passport, is: "< 604800"}
      for: 1m
      severity: warning
      summary: "The passport of agent AGENT expires in {{ $value | humanizeDuration }}."
      description: "Issue a new one with `murmur ca issue NAME.request`, and replace the file at `security.passport`. 0s means that the agent has no valid passport; `./murmur health` shows why."
      more: "The agent reloads the file within seconds. Where passports are required, it is refused a week after the expiry. See [admission](admission.md#expiry)."

    # Agents without ledger.bind have no ledger series.
    - alert: MurmurLedgerHasNoLeader
      expr: max by (AGENT) (murmur.ledger.troubles{murmur.ledger.cause="no_leader"}) > 0
      for: 1m
      severity: critical
      summary: "Agent AGENT cannot reach a leader for a ledger shard, so it cannot read or write that shard's keys."
      description: "`./murmur ledger status` lists the shard's members. A majority must be running and able to reach each other at `ledger.bind`. Keep every data directory: it may contain the last copy."

    - alert: MurmurLedgerDiskFails
      expr: max by (AGENT) (murmur.ledger.troubles{murmur.ledger.cause="storage"}) > 0
      for: 1m
      severity: critical
      summary: "A ledger replica on agent AGENT cannot write to its disk, or has corrupt files."
      description: "`./murmur ledger status` on this agent shows the cause. Free space in `store.dataDir`, or start the other members so that the replica can recover from them. Keep its files."

    - alert: MurmurLedgerLacksMember
      expr: max by (AGENT) (murmur.ledger.troubles{murmur.ledger.cause="degraded"}) > 0
      for: 5m
      severity: warning
      summary: "A shard led by agent AGENT has an unreachable or lagging member, so it tolerates fewer failures."
      description: "`./murmur ledger status` on this agent identifies the member. Restart it, or add an agent with `ledger.bind` to replace it."

    - alert: MurmurLedgerNearlyFull
      expr: max by (AGENT) (murmur.ledger.troubles{murmur.ledger.cause="nearly_full"}) > 0
      for: 5m
      severity: warning
      summary: "A shard on agent AGENT is at 90 % of its size limit, or is outgrowing the heap."
      description: "Delete keys, or raise the heap size if `./murmur health` recommends it. A full shard rejects writes that need more space."

    - alert: MurmurLedgerNotFounded
      expr: max by (AGENT) (murmur.ledger.troubles{murmur.ledger.cause="not_founded"}) > 0
      for: 5m
      severity: warning
      summary: "Agent AGENT has not founded (bootstrapped) or discovered a ledger."
      description: "All agents in `ledger.founders` must be running in the same swarm, with the same founders, shards, replicas and size."

    - alert: MurmurLedgerFoundedTwice
      expr: max by (AGENT) (murmur.ledger.troubles{murmur.ledger.cause="other_ledger"}) > 0
      for: 1m
      severity: critical
      summary: "Agent AGENT sees two ledgers in its swarm. Their keys and locks are independent of each other."
      description: "`./murmur ledger status` shows each agent's ledger. Stop the agents of the wrong one, move their `ledger` directories aside, and start them without `ledger.founders`. Keep those directories: they contain the only copies of that ledger's keys."

    - alert: MurmurLedgerLeadersChange
      expr: max by (AGENT) (increase(murmur.ledger.leader_changes[10m])) > 5
      for: 1m
      severity: warning
      summary: "A shard on agent AGENT changed leader more than five times in ten minutes. Requests wait during each election."
      description: "Check for slow disks, overloaded machines and packet loss, or raise `ledger.electionTimeout`."

    - alert: MurmurApiErrors
      expr: sum by (AGENT) (rate(http.server.request.duration_count{error.type=~"5.."}[5m])) / sum by (AGENT) (rate(http.server.request.duration_count[5m])) > 0.05
      worst: {measure: failed_requests, is: "> 0.05"}
      for: 5m
      severity: warning
      summary: "{{ $value | humanizePercentage }} of the API requests to agent AGENT fail."
      description: "The agent's log has the cause and the trace of each request. `./murmur health` lists its health problems."

    - alert: MurmurApiFilesFail
      expr: max by (AGENT) (murmur.agent.troubles{murmur.agent.trouble="api"}) > 0
      for: 1m
      severity: warning
      summary: "The token file, certificate or audit log of the API of agent AGENT has a problem. The API keeps using what it last loaded."
      description: "`./murmur health` on this agent shows the file and the error. The agent reloads the file once it is fixed."

    - alert: MurmurTelemetryDropped
      expr: >-
        max by (AGENT) (murmur.agent.troubles{murmur.agent.trouble="telemetry"}) > 0
        or sum by (AGENT) (rate(otel.sdk.processor.span.processed{error.type=~".+"}[5m])) > 0
      worst: {measure: dropped_spans, is: "> 0"}
      for: 10m
      severity: warning
      summary: "Agent AGENT is dropping spans or events, because the receiver does not accept them. The agent is otherwise unaffected."
      description: "Check whether the receiver is slow, down or rejecting exports (`./murmur health` on the agent shows the cause), or lower `telemetry.spanShare`."
      more: "`otelcol_receiver_refused_spans` on port 8888 counts the spans that the Collector rejected."

    # Each agent detects patterns independently, so fire if any agent does.
    - alert: MurmurFailuresCascade
      expr: max by (SWARM) (murmur.swarm.patterns{murmur.pattern.kind="cascade"}) > 0
      for: 0m
      severity: critical
      summary: "Members of swarm SWARM are failing one after another."
      description: "`./murmur members` shows the dead members. Find out what shifts from them to the survivors, such as load, and relieve the survivors before you restart the dead."

    - alert: MurmurAgentsInLockstep
      expr: max by (SWARM) (murmur.swarm.patterns{murmur.pattern.kind="lockstep"}) > 0
      for: 0m
      severity: warning
      summary: "Agents in swarm SWARM repeatedly write at the same time."
      description: "`./murmur patterns` shows how many. The usual cause is jobs that start in the same second: add random jitter, so that they do not all hit shared resources at once."

    - alert: MurmurOpinionsSplit
      expr: max by (SWARM) (murmur.swarm.patterns{murmur.pattern.kind="split"}) > 0
      for: 0m
      severity: warning
      summary: "Agents in swarm SWARM that agreed are split between two values."
      description: "`./murmur patterns` shows the key name, and `./murmur list` shows each agent's value. A stalled rollout looks like this."

    - alert: MurmurAgentUnlikeOthers
      expr: max by (SWARM) (murmur.swarm.patterns{murmur.pattern.kind="anomaly"}) > 0
      for: 0m
      severity: warning
      summary: "One agent in swarm SWARM publishes values far from those of all others."
      description: "`./murmur patterns` shows the agent and its key. Check the workload on its machine."

    - alert: MurmurAgentsHerd
      expr: max by (SWARM) (murmur.swarm.patterns{murmur.pattern.kind="herding"}) > 0
      for: 0m
      severity: warning
      summary: "Most agents in swarm SWARM switched to the same value within seconds."
      description: "`./murmur patterns` shows the key name. If the value is a server or a zone, it may now receive all the load."

    - alert: MurmurAgentsAgree
      expr: max by (SWARM) (murmur.swarm.patterns{murmur.pattern.kind="convergence"}) > 0
      for: 0m
      severity: info
      summary: "Agents in swarm SWARM converged on the same value."
      description: "No action is needed. `./murmur patterns` shows the key name."

    # No other alert can fire while Prometheus cannot reach its target.
    - alert: MurmurTargetAway
      expr: up{job=~"swarm|collector|murmur.*"} == 0
      for: 45s
      severity: critical
      summary: "Prometheus cannot scrape TARGET, so no other alert can fire for the agents behind it."
      description: "If it is the Collector, restart it: `otelcol --config=collector.yaml`. If it is an agent that serves its own metrics, check that it is running."

    - alert: MurmurNothingTold
      expr: absent(murmur.membership.size) unless on () up{job=~"swarm|collector|murmur.*"} == 0
      for: 30s
      severity: critical
      summary: "No agent is exporting metrics, so no other alert can fire for them."
      description: "Check that the agents are running (`./murmur health`), that their `telemetry.endpoint` points to the Collector, and that Prometheus scrapes it."

templates:
  - template: rules.yaml.j2
    application_mode: single
    file_name: telemetry-schema/rules/murmur.rules.yaml
    filter: &rules |
      # OpenTelemetry's translation to Prometheus names: underscores, and suffixes for unit and instrument.
      def label_name: gsub("[^a-zA-Z0-9_]"; "_");
      def suffix: if .unit == "s" then "_seconds" elif .unit == "By" then "_bytes" elif .unit == "1" and .instrument == "gauge" then "_ratio" else "" end;
      def prometheus: (.name | label_name) + suffix + (if .instrument == "counter" then "_total" else "" end);

      .registry as $registry
      | def part: [match("_(bucket|count|sum)$").string] | .[0] // "";
        def metric($name): [$registry.metrics[] | select(.name == $name) | prometheus] | .[0];
        def attribute($name): [$registry | (.attributes[], .metrics[].attributes[]?) | select(.key == $name) | .key | label_name] | .[0];
        def translated:
          . as $name
          | part as $part
          | attribute($name) // metric($name) // (metric($name[:($name | length) - ($part | length)]) | if . and $part != "" then . + $part else null end)
          // error("the registry has neither a metric nor an attribute " + $name);
        def labelled: reduce $words[] as $word (.; gsub($word.word; $word.labels));
        def promql: labelled | gsub("(?<name>[a-z]+([.][a-z0-9_]+)+)"; .name | translated) | tojson;
        def members: if .worst then " unless on (job, instance) max_over_time(murmur.rollup.agents[5m]) > 1 or max by (AGENT) (instance:murmur_rollup_worst:max{murmur.rollup.measure=\"\(.worst.measure)\"}) \(.worst.is)" else "" end;
        def filled: reduce $words[] as $word (.; gsub("\\b\($word.word)\\b"; $word.text)) | tojson;
        def general: reduce $words[] as $word (.; gsub("\\b\($word.word)\\b"; $word.page)) | gsub("\\{\\{[^}]*\\}\\}"; "N") | gsub("\\|"; "\\|");
        {
          recordings: [$recordings[] | {record, expr: (.expr | promql)}],
          alerts: [$alerts[] | {
            alert, severity, pause: .for,
            expr: (.expr + members | promql),
            summary: (.summary | filled), description: (.description | filled),
            means: (.summary | general), remedy: (.description + (if .more then " " + .more else "" end) | general)
          }]
        }
  - template: alerts.md.j2
    application_mode: single
    file_name: docs/operate/alerts.md
    filter: *rules

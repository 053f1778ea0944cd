# Generates the dashboards. Both OpenTelemetry's Weaver and `murmur schema docs` read this file, so it uses only features that
# both support.
#
# Expressions are PromQL with the registry's dotted metric and attribute names, which are translated to Prometheus names. An
# unknown name is an error. The `words` below are macros for shared subexpressions.
#
# A panel has `queries`, or shows the quantiles of a histogram (`times`), or shows one line per agent: `each` is the line, and
# `rank` orders agents by interest. Up to 20 agents are drawn by name. With more, the panel shows the top five, and the 10th,
# 50th and 90th percentiles of all. Quantiles, and queries with `exemplars`, show exemplars that link to traces.
#
# With `telemetry.rollup`, a leader's counters are totals. A panel with `each` then divides rates by `COVERED`, and one with
# `worst` adds the members that leaders name for that measure.
#
# Each metric of the registry has a panel, or an exemption in GeneratedFilesTest.
#
# Missing data never appears as zero: `NONE` is 0 only while agents export metrics.
whitespace_control:
  trim_blocks: true
  lstrip_blocks: true
  keep_trailing_newline: true
params:
  # A macro comes before the macros that it uses.
  words:
    # 1 if there are too many agents to draw by name, otherwise 0.
    - {word: MANY, means: '(count(last_over_time(ALIVE SHOWN)) > bool 20 or vector(0))'}
    # The number of agents that each exporter counts for.
    - {word: COVERED, means: '(max by (job, instance) (murmur.rollup.agents) or group by (job, instance) (murmur.membership.size))'}
    # Leaders of an earlier term, whose series the Collector still has.
    - {word: REPLACED, means: '(murmur.leader.term < on (job, murmur.swarm.name, murmur.group.id) group_left () max by (job, murmur.swarm.name, murmur.group.id) (murmur.leader.term))'}
    - {word: FOR_ITSELF, means: 'unless on (job, instance) murmur.rollup.agents > 1'}
    # The lowest number of live members that each agent saw.
    - {word: LEAST, means: 'min_over_time(ALIVE SHOWN)'}
    - {word: ALIVE, means: 'murmur.membership.size{AGENTS, murmur.member.state="alive", murmur.group.id=~"$group"}'}
    # Members reported dead, and agents that export metrics; each now and a minute ago.
    - {word: DEAD, means: 'max by (murmur.peer.id, murmur.peer.name, murmur.peer.zone) (murmur.member.dead{murmur.swarm.name=~"$swarm", murmur.peer.zone=~"$zone", murmur.peer.name=~"$name"})'}
    - {word: BEFORE, means: 'murmur.member.dead offset 1m'}
    - {word: REPORTED, means: 'label_replace(target_info and on (job, instance) murmur.membership.size offset 1m, "murmur_peer_id", "$1", "murmur_agent_id", "(.+)")'}
    - {word: REPORTING, means: 'label_replace(target_info and on (job, instance) murmur.membership.size, "murmur_peer_id", "$1", "murmur_agent_id", "(.+)")'}
    - {word: NONE, means: '0 * count(murmur.membership.size{murmur.swarm.name=~"$swarm", murmur.member.state="alive"})'}
    # 1 while no agent exports metrics, so that an outage does not look healthy. Nothing before Prometheus first ran.
    - {word: SILENCE, means: '(absent(murmur.membership.size{murmur.swarm.name=~"$swarm"}) and on () last_over_time(TARGETS[1h]))'}
    - {word: TARGETS, means: 'up{job=~"swarm|collector|murmur.*"}'}
    # The pool for long-lived objects, or the entire heap if pools are not reported.
    - {word: OLD, means: 'jvm.memory.type="heap", jvm.memory.pool.name=~".*(Old|Tenured).*|ZHeap|Shenandoah|"'}
    # Restricts to agents in the selected groups: now, or at any time in the displayed range.
    - {word: OF_GROUP, means: 'and on (job, instance) murmur.membership.size{murmur.member.state="alive", murmur.group.id=~"$group"}'}
    - {word: EVER_OF, means: 'and on (job, instance) last_over_time(murmur.membership.size{murmur.member.state="alive", murmur.group.id=~"$group"}SHOWN)'}
    # Span metrics are per swarm, unless the Collector breaks them down by agent.
    - {word: SPANS, means: 'murmur.swarm.name=~"$swarm"'}
    - {word: AGENTS, means: 'murmur.swarm.name=~"$swarm", murmur.agent.zone=~"$zone", murmur.agent.name=~"$name"'}
    - {word: NOW, means: '[$__rate_interval]'}
    - {word: SHOWN, means: '[$__range] @ end()'}

  # Each variable's options are filtered by the variables before it.
  variables:
    - {name: swarm, label: Swarm, query: 'label_values(murmur.membership.size, murmur.swarm.name)'}
    - {name: zone, label: Zone, query: 'label_values(murmur.membership.size{murmur.swarm.name=~"$swarm"}, murmur.agent.zone)'}
    - {name: group, label: Group, query: 'label_values(murmur.membership.size{murmur.swarm.name=~"$swarm", murmur.agent.zone=~"$zone"}, murmur.group.id)'}
    - {name: name, label: Agent, query: 'label_values(murmur.membership.size{murmur.swarm.name=~"$swarm", murmur.agent.zone=~"$zone", murmur.group.id=~"$group"}, murmur.agent.name)'}

  dashboards:
    - uid: murmur-overview
      file: overview
      title: Murmur / Overview
      description: Whether a swarm is healthy and, if not, which agents have problems, where, and since when.
      rows:
        - title: Now
          height: 3
          panels:
            - title: Agents
              kind: stat
              width: 3
              colour: blue
              nothing: no metrics
              description: Agents whose metrics are exported, by themselves or by a leader.
              queries: [{expr: 'sum((COVERED unless on (job, instance) REPLACED) and on (job, instance) ALIVE)', legend: agents}]
            - title: Dead
              kind: stat
              width: 3
              red: 1
              nothing: unknown
              description: "Members that others consider dead and that export no metrics. At most ten per group are counted."
              queries: [{expr: 'count(DEAD unless on (murmur.peer.id) REPORTING) or NONE', legend: dead}]
            - title: Partitioned
              kind: stat
              width: 3
              red: 1
              nothing: unknown
              description: "Agents that export metrics, but that others have considered dead for a minute."
              queries: [{expr: 'count(DEAD and on (murmur.peer.id) REPORTING and on (murmur.peer.id) REPORTED and on (murmur.peer.id) BEFORE) or NONE', legend: partitioned}]
            - title: Leaderless
              kind: stat
              width: 3
              red: 1
              states: [{value: -1, text: flat, colour: gray}]
              nothing: unknown
              description: Groups without a leader. A flat swarm has no groups or leaders.
              queries: [{expr: 'count(max by (murmur.swarm.name, murmur.group.id) (murmur.group.leaders{AGENTS, murmur.group.id=~"$group"}) == 0) or 0 * count(murmur.group.leaders{AGENTS}) or NONE - 1', legend: groups}]
            - title: Targets down
              kind: stat
              width: 3
              red: 1
              nothing: unknown
              description: "Targets that Prometheus cannot scrape: the Collector, or agents that serve their own metrics. The state of the agents behind them is unknown."
              queries: [{expr: 'count(TARGETS == 0) or 0 * count(TARGETS)', legend: targets}]
            - title: Entries
              kind: stat
              width: 3
              colour: blue
              nothing: unknown
              queries: [{expr: 'max(murmur.state.size{AGENTS} OF_GROUP)', legend: entries}]
            - title: Writes
              kind: stat
              width: 3
              colour: blue
              unit: ops
              nothing: unknown
              queries: [{expr: 'sum(rate(murmur.state.writes{AGENTS}NOW) OF_GROUP)', legend: writes}]
            - title: Propagation p99
              kind: stat
              width: 3
              colour: blue
              unit: s
              states: [{value: -1, text: none, colour: gray}]
              nothing: unknown
              description: "99th percentile of the time from writing an entry until an agent applies it."
              queries: [{expr: 'histogram_quantile(0.99, sum by (le) (rate(murmur.gossip.propagation.delay_bucket{AGENTS}NOW) OF_GROUP)) >= 0 or NONE - 1', legend: p99}]
        - title: Problems
          panels:
            - title: Alerts
              kind: state-timeline
              width: 12
              states: [{value: 1, text: firing, colour: red}]
              nothing: No alerts firing
              description: "docs/operate/alerts.md explains each alert and what to do."
              queries:
                # Target alerts have no agent name, so show the scraped address.
                - expr: 'topk(20, max by (alertname, murmur_agent_name, murmur_peer_name, murmur_group_id, target) (label_replace(label_join(ALERTS{alertname=~"Murmur.*", alertstate="firing", murmur_swarm_name=~"$swarm|", murmur_agent_zone=~"$zone|", murmur_peer_zone=~"$zone|"}, "target", " ", "alertname", "instance"), "target", "$1", "target", "(?:MurmurTargetAway (.+)|.*)")))'
                  legend: "{{alertname}} {{murmur_agent_name}}{{murmur_peer_name}}{{murmur_group_id}}{{target}}"
            - title: Dead or partitioned
              kind: state-timeline
              width: 6
              states: [{value: 1, text: dead, colour: red}, {value: 2, text: partitioned, colour: orange}, {value: 3, text: unclear, colour: yellow}, {value: 4, text: unknown, colour: gray}]
              nothing: None
              description: "Dead members export no metrics. Partitioned ones do, but others consider them dead. It takes a minute to distinguish the two."
              queries:
                - expr: 'max by (murmur.peer.name, murmur.peer.zone) ((DEAD unless on (murmur.peer.id) REPORTING) or 2 * (DEAD and on (murmur.peer.id) BEFORE and on (murmur.peer.id) REPORTED) or 3 * DEAD)'
                  legend: "{{murmur_peer_name}} ({{murmur_peer_zone}})"
                - {expr: '4 * SILENCE', legend: all agents}
            - title: Unhealthy agents
              kind: state-timeline
              width: 6
              states: [{value: 1, text: unhealthy, colour: orange}, {value: 4, text: unknown, colour: gray}]
              nothing: None
              queries:
                - expr: 'topk(20, max by (murmur.agent.name, murmur.agent.trouble) (murmur.agent.troubles{AGENTS} OF_GROUP) > 0)'
                  legend: "{{murmur_agent_name}}: {{murmur_agent_trouble}}"
                - {expr: '4 * SILENCE', legend: all agents}
        - title: Convergence
          panels:
            - title: Live members seen by each agent
              description: "The lines of a group should overlap. A persistent gap indicates a partition, or an agent that cannot reach some members."
              kind: timeseries
              width: 12
              # After a move, the Collector keeps the series of the old group for a while.
              each: 'max by (job, instance, murmur.agent.name) (ALIVE)'
              # Groups differ in size, so rank agents by how far they fall below their group's median.
              rank: '(quantile by (murmur.swarm.name, murmur.group.id) (0.5, LEAST) - on (murmur.swarm.name, murmur.group.id) group_right LEAST)'
            - title: Entries per agent
              description: "Groups differ, because each also has keys of its own. Within a group the lines should overlap, and a persistent gap indicates an agent that is missing updates. `./murmur count` shows how many agents have identical state."
              kind: timeseries
              width: 12
              each: 'murmur.state.size{AGENTS}'
              rank: '- min_over_time(murmur.state.size{AGENTS}SHOWN)'
        - title: Load
          panels:
            - {title: Datagrams, kind: timeseries, width: 8, unit: pps, queries: [{expr: 'sum by (network.io.direction) (rate(murmur.network.datagrams{AGENTS}NOW) OF_GROUP)', legend: "{{network_io_direction}}"}]}
            - {title: Bytes, kind: timeseries, width: 8, unit: Bps, queries: [{expr: 'sum by (network.io.direction) (rate(murmur.network.io{AGENTS}NOW) OF_GROUP)', legend: "{{network_io_direction}}"}]}
            - title: Errors
              kind: timeseries
              width: 8
              unit: ops
              description: "Throttled or invalid datagrams, entries rejected because the state is full or they are forged, and unanswered digests."
              queries:
                - {expr: 'sum(rate(murmur.network.throttles{AGENTS}NOW) OF_GROUP)', legend: throttled}
                - {expr: 'sum(rate(murmur.wire.refusals{AGENTS}NOW) OF_GROUP)', legend: invalid datagrams}
                - {expr: 'sum(rate(murmur.state.merges{AGENTS, murmur.state.merge.outcome="full"}NOW) OF_GROUP)', legend: state full}
                - {expr: 'sum(rate(murmur.state.merges{AGENTS, murmur.state.merge.outcome="forged"}NOW) OF_GROUP)', legend: forged entries}
                - {expr: 'sum(rate(murmur.gossip.exchanges{AGENTS, murmur.exchange.outcome="unanswered"}NOW) OF_GROUP)', legend: unanswered}

    - uid: murmur-gossip
      file: gossip
      title: Murmur / Gossip and convergence
      description: How updates propagate and how agents converge.
      rows:
        - title: Updates
          panels:
            - {title: Propagation delay, kind: timeseries, width: 8, unit: s, nothing: No updates, times: 'murmur.gossip.propagation.delay_bucket{AGENTS}'}
            - {title: Writes, kind: timeseries, width: 8, unit: ops, each: 'rate(murmur.state.writes{AGENTS}NOW)', rank: 'rate(murmur.state.writes{AGENTS}SHOWN)'}
            - {title: State size, kind: timeseries, width: 8, unit: bytes, each: 'murmur.state.usage{AGENTS}', rank: 'max_over_time(murmur.state.usage{AGENTS}SHOWN)'}
            - {title: Capacity used, kind: timeseries, width: 8, unit: percentunit, each: 'murmur.state.utilization{AGENTS}', rank: 'max_over_time(murmur.state.utilization{AGENTS}SHOWN)'}
            - {title: Capacity, kind: timeseries, width: 8, unit: bytes, each: 'murmur.state.limit{AGENTS}', rank: '- min_over_time(murmur.state.limit{AGENTS}SHOWN)'}
            - {title: Large values missing, kind: timeseries, width: 8, unit: short, each: 'murmur.content.missing{AGENTS}', rank: 'max_over_time(murmur.content.missing{AGENTS}SHOWN)'}
            - title: Write lag
              description: "How long the other agents take to apply each agent's writes. An agent measures it only while it writes much, and slows its noisy applications to keep it near half a second."
              kind: timeseries
              width: 8
              unit: s
              each: 'murmur.state.lag{AGENTS}'
              rank: 'max_over_time(murmur.state.lag{AGENTS}SHOWN)'
        - title: Rounds
          panels:
            - {title: Rounds, kind: timeseries, width: 6, unit: ops, each: 'rate(murmur.gossip.rounds{AGENTS}NOW)', rank: '- rate(murmur.gossip.rounds{AGENTS}SHOWN)'}
            - {title: Exchanges initiated, kind: timeseries, width: 6, unit: ops, queries: [{expr: 'sum by (murmur.exchange.outcome) (rate(murmur.gossip.exchanges{AGENTS}NOW) OF_GROUP)', legend: "{{murmur_exchange_outcome}}"}]}
            - {title: Unanswered digests, kind: timeseries, width: 6, unit: ops, each: 'rate(murmur.gossip.exchanges{AGENTS, murmur.exchange.outcome="unanswered"}NOW)', rank: 'rate(murmur.gossip.exchanges{AGENTS, murmur.exchange.outcome="unanswered"}SHOWN)'}
            - title: Old values after an absence
              description: "An agent that missed deletions keeps the values that the swarm never had, and drops those that count as deleted."
              kind: timeseries
              width: 6
              queries:
                - {expr: 'sum(increase(murmur.state.rescued{AGENTS}NOW) OF_GROUP)', legend: kept}
                - {expr: 'sum(increase(murmur.state.discarded{AGENTS}NOW) OF_GROUP)', legend: dropped}
            - {title: Horizon, kind: timeseries, width: 24, unit: s, queries: [{expr: 'min(murmur.state.horizon{AGENTS} OF_GROUP)', legend: shortest}]}
        - title: "Only with telemetry.metrics: all"
          closed: true
          panels:
            - {title: Received entries by outcome, kind: timeseries, width: 12, unit: ops, queries: [{expr: 'sum by (murmur.state.merge.outcome) (rate(murmur.state.merges{AGENTS}NOW) OF_GROUP)', legend: "{{murmur_state_merge_outcome}}"}]}
            - {title: Peers contacted, kind: timeseries, width: 6, unit: ops, each: 'rate(murmur.gossip.contacts{AGENTS}NOW)', rank: 'rate(murmur.gossip.contacts{AGENTS}SHOWN)'}
            - {title: Entries forwarded, kind: timeseries, width: 6, unit: ops, each: 'rate(murmur.gossip.news{AGENTS}NOW)', rank: 'rate(murmur.gossip.news{AGENTS}SHOWN)'}
            - {title: Propagation hops, kind: timeseries, width: 6, times: 'murmur.gossip.propagation.hops_bucket{AGENTS}'}
            - {title: Exchange duration, kind: timeseries, width: 6, unit: s, times: 'murmur.gossip.exchange.duration_bucket{AGENTS}'}
            - {title: Exchanges answered, kind: timeseries, width: 6, unit: ops, queries: [{expr: 'sum by (murmur.exchange.agreement) (rate(murmur.gossip.answers{AGENTS}NOW) OF_GROUP)', legend: "{{murmur_exchange_agreement}}"}]}
            - {title: Repairs, kind: timeseries, width: 6, unit: ops, queries: [{expr: 'sum(rate(murmur.gossip.repairs{AGENTS}NOW) OF_GROUP)', legend: repairs}]}
            - {title: Tombstones collected, kind: timeseries, width: 6, unit: ops, queries: [{expr: 'sum(rate(murmur.state.collected{AGENTS}NOW) OF_GROUP)', legend: tombstones}]}
            - {title: Large values fetched, kind: timeseries, width: 6, unit: ops, queries: [{expr: 'sum by (murmur.content.fetch.outcome) (rate(murmur.content.fetches{AGENTS}NOW) OF_GROUP)', legend: "{{murmur_content_fetch_outcome}}"}]}
            - {title: Bytes of large values, kind: timeseries, width: 6, unit: Bps, queries: [{expr: 'sum(rate(murmur.content.io{AGENTS}NOW) OF_GROUP)', legend: fetched}]}
            - title: Cleanup after members
              description: "Tags and services dropped or rewritten when members change groups, and owners whose expiring keys were removed."
              kind: timeseries
              width: 6
              queries:
                - {expr: 'sum by (murmur.fact.action) (increase(murmur.facts{AGENTS}NOW) OF_GROUP)', legend: "facts {{murmur_fact_action}}"}
                - {expr: 'sum(increase(murmur.owner.expirations{AGENTS}NOW) OF_GROUP)', legend: owners expired}
                - {expr: 'sum(increase(murmur.handover.unconfirmed{AGENTS}NOW) OF_GROUP)', legend: entries not handed over}

    - uid: murmur-membership
      file: membership
      title: Murmur / Membership and hierarchy
      description: Member states, group leaders and slow agents.
      rows:
        - title: Members
          panels:
            - title: Members by state
              description: The median view of each group, summed over all groups.
              kind: timeseries
              width: 8
              queries: [{expr: 'sum by (murmur.member.state) (quantile by (murmur.swarm.name, murmur.group.id, murmur.member.state) (0.5, murmur.membership.size{AGENTS, murmur.group.id=~"$group"}))', legend: "{{murmur_member_state}}"}]
            - {title: Local health score (0 is healthy), kind: timeseries, width: 8, worst: awareness, each: 'murmur.agent.awareness.score{AGENTS}', rank: 'max_over_time(murmur.agent.awareness.score{AGENTS}SHOWN)'}
            - {title: Clock skew, kind: timeseries, width: 8, unit: s, signed: true, each: 'murmur.clock.difference{AGENTS}', rank: 'max_over_time(abs(murmur.clock.difference{AGENTS})[$__range:1m] @ end())'}
        - title: Leaders
          panels:
            - title: Current leaders
              description: "Each bar is a leader, labelled with its term. At level 0 it leads agents, at higher levels groups."
              kind: state-timeline
              width: 12
              colour: green
              unit: "prefix:term "
              states: [{value: -1, text: unknown, colour: gray}]
              nothing: "None: a flat swarm needs no leader"
              queries: [{expr: 'topk(20, max by (murmur.agent.name, murmur.group.id, murmur.group.level) (murmur.leader.term{AGENTS, murmur.group.id=~"$group"}))', legend: "{{murmur_agent_name}}, level {{murmur_group_level}} of {{murmur_group_id}}"}, {expr: '- SILENCE', legend: all groups}]
            - title: Groups without a leader
              kind: state-timeline
              width: 6
              states: [{value: 0, text: no leader, colour: red}, {value: 4, text: unknown, colour: gray}]
              nothing: None
              queries: [{expr: 'topk(20, max by (murmur.swarm.name, murmur.group.id) (murmur.group.leaders{AGENTS, murmur.group.id=~"$group"}) == 0)', legend: "{{murmur_group_id}}"}, {expr: '4 * SILENCE', legend: all groups}]
            - {title: Leader resignations, kind: timeseries, width: 6, queries: [{expr: 'sum(increase(murmur.leader.resignations{AGENTS}NOW) OF_GROUP)', legend: leaders}]}
        - title: The whole tree
          panels:
            - {title: Lost groups, kind: timeseries, width: 8, nothing: None, description: "`murmur doctor` lists them.", queries: [{expr: 'max by (murmur.swarm.name) (murmur.hierarchy.lost_groups{murmur.swarm.name=~"$swarm"})', legend: "{{murmur_swarm_name}}"}]}
            - {title: Gathers, kind: timeseries, width: 8, unit: ops, nothing: None, description: Requests to every group. Only a whole answer covers the swarm., queries: [{expr: 'sum by (murmur.gather.outcome) (rate(murmur.gathers{AGENTS}NOW) OF_GROUP)', legend: "{{murmur_gather_outcome}}"}]}
            - {title: Flat agents beside the tree, kind: state-timeline, width: 8, states: [{value: 1, text: present, colour: orange}], nothing: None, queries: [{expr: 'max by (murmur.swarm.name) (murmur.swarm.legacy{murmur.swarm.name=~"$swarm"})', legend: "{{murmur_swarm_name}}"}]}
        - title: Only with telemetry.rollup
          panels:
            - {title: Agents behind each exporter, kind: timeseries, width: 12, nothing: Every agent exports for itself, queries: [{expr: 'topk(20, max by (murmur.agent.name) (murmur.rollup.agents{AGENTS} OF_GROUP))', legend: "{{murmur_agent_name}}"}]}
            - title: Members with errors
              description: "Members that a leader names for errors in the last five minutes. Its totals include theirs."
              kind: state-timeline
              width: 12
              states: [{value: 1, text: errors, colour: orange}]
              nothing: None
              queries: [{expr: 'topk(20, group by (murmur.peer.name, murmur.rollup.measure) (murmur.rollup.worst{murmur.swarm.name=~"$swarm", murmur.peer.zone=~"$zone", murmur.peer.name=~"$name", murmur.rollup.measure!~"heap|passport|awareness"}))', legend: "{{murmur_peer_name}}: {{murmur_rollup_measure}}"}]
        - title: "Only with telemetry.metrics: all"
          closed: true
          panels:
            - {title: Member state changes, kind: timeseries, width: 6, queries: [{expr: 'sum by (murmur.member.state) (increase(murmur.membership.changes{AGENTS}NOW) OF_GROUP)', legend: "{{murmur_member_state}}"}]}
            - title: Refutations and removals
              kind: timeseries
              width: 6
              queries:
                - {expr: 'sum(increase(murmur.membership.refutations{AGENTS}NOW) OF_GROUP)', legend: refuted}
                - {expr: 'sum(increase(murmur.membership.removals{AGENTS}NOW) OF_GROUP)', legend: removed}
            - {title: Probes, kind: timeseries, width: 6, unit: ops, queries: [{expr: 'sum by (murmur.probe.outcome) (rate(murmur.probes{AGENTS}NOW) OF_GROUP)', legend: "{{murmur_probe_outcome}}"}]}
            - {title: Probe duration, kind: timeseries, width: 6, unit: s, times: 'murmur.probe.duration_bucket{AGENTS}'}
            - {title: Election steps, kind: timeseries, width: 6, queries: [{expr: 'sum by (murmur.election.step) (increase(murmur.election.steps{AGENTS}NOW) OF_GROUP)', legend: "{{murmur_election_step}}"}]}
            - title: Mean election duration
              kind: timeseries
              width: 6
              unit: s
              nothing: No elections
              queries: [{expr: 'sum by (murmur.group.level) (increase(murmur.election.duration_sum{AGENTS}NOW) OF_GROUP) / (sum by (murmur.group.level) (increase(murmur.election.duration_count{AGENTS}NOW) OF_GROUP) > 0)', legend: "level {{murmur_group_level}}"}]
            - {title: Lifecycle transitions, kind: timeseries, width: 6, queries: [{expr: 'sum by (murmur.agent.state) (increase(murmur.agent.transitions{AGENTS}NOW) OF_GROUP)', legend: "{{murmur_agent_state}}"}]}
            - {title: Clock events, kind: timeseries, width: 6, queries: [{expr: 'sum by (murmur.clock.change) (increase(murmur.clock.changes{AGENTS}NOW) OF_GROUP)', legend: "{{murmur_clock_change}}"}]}
            - {title: Tree changes, kind: timeseries, width: 6, queries: [{expr: 'sum by (murmur.hierarchy.change) (increase(murmur.hierarchy.changes{AGENTS}NOW) OF_GROUP)', legend: "{{murmur_hierarchy_change}}"}]}
            - {title: Swarm counts, kind: timeseries, width: 6, queries: [{expr: 'sum by (murmur.count.outcome) (increase(murmur.hierarchy.counts{AGENTS}NOW) OF_GROUP)', legend: "{{murmur_count_outcome}}"}]}
            - {title: Rejected or ignored messages, kind: timeseries, width: 6, unit: ops, queries: [{expr: 'sum by (murmur.message.family, error.type) (rate(murmur.hierarchy.refusals{AGENTS}NOW) OF_GROUP)', legend: "{{murmur_message_family}} {{error_type}}"}]}
            - title: Multicast through the tree
              kind: timeseries
              width: 6
              unit: ops
              queries:
                - {expr: 'sum(rate(murmur.multicast.entries{AGENTS}NOW) OF_GROUP)', legend: entries}
                - {expr: 'sum(rate(murmur.multicast.jobs{AGENTS}NOW) OF_GROUP)', legend: datagrams to forward}
                - {expr: 'sum(rate(murmur.multicast.announcements{AGENTS}NOW) OF_GROUP)', legend: announcements}
                - {expr: 'sum(rate(murmur.multicast.abandonments{AGENTS}NOW) OF_GROUP)', legend: abandoned}
            - {title: Gather duration, kind: timeseries, width: 24, unit: s, nothing: No gathers, times: 'murmur.gather.duration_bucket{AGENTS}'}

    - uid: murmur-applications
      file: applications
      title: Murmur / Applications
      description: "What applications use: services, DNS, handlers, queries, aggregates, values that merge, and patterns."
      rows:
        - title: Services
          panels:
            - {title: Service instances, kind: timeseries, width: 8, nothing: No services, queries: [{expr: 'sum by (murmur.service.health) (murmur.service.instances{AGENTS} OF_GROUP)', legend: "{{murmur_service_health}}"}]}
            - title: Agents with unhealthy services
              description: "The agent's log names the service, and why its check fails."
              kind: state-timeline
              width: 8
              states: [{value: 1, text: unhealthy, colour: orange}, {value: 4, text: unknown, colour: gray}]
              nothing: None
              worst: unhealthy_services
              queries:
                - {expr: 'topk(20, group by (murmur.agent.name) (murmur.service.instances{AGENTS, murmur.service.health="unhealthy"} > 0 OF_GROUP FOR_ITSELF))', legend: "{{murmur_agent_name}}"}
                - {expr: '4 * SILENCE', legend: all agents}
            - {title: DNS responses, kind: timeseries, width: 8, unit: ops, nothing: No DNS server, queries: [{expr: 'sum by (murmur.dns.outcome) (rate(murmur.dns.answers{AGENTS}NOW) OF_GROUP)', legend: "{{murmur_dns_outcome}}"}]}
        - title: Teams
          panels:
            - {title: Jobs, kind: timeseries, width: 6, nothing: No teams, description: "The jobs that are connected to gateways. `murmur jobs` names them.", queries: [{expr: 'sum by (murmur.team.name) (murmur.team.jobs{AGENTS})', legend: "{{murmur_team_name}}"}]}
            - {title: Quota used, kind: timeseries, width: 6, unit: percentunit, nothing: No teams, description: "The quota applies to gossip, and again to the ledger.", queries: [{expr: 'max by (murmur.team.name, murmur.team.store) (murmur.team.usage{AGENTS} / ignoring (murmur.team.store) group_left () murmur.team.quota{AGENTS})', legend: "{{murmur_team_name}} {{murmur_team_store}}"}]}
            - {title: Requests of teams, kind: timeseries, width: 6, unit: ops, nothing: No teams, queries: [{expr: 'sum by (murmur.team.name) (rate(murmur.team.requests{AGENTS}NOW))', legend: "{{murmur_team_name}}"}]}
            - {title: Refused requests of teams, kind: timeseries, width: 6, unit: ops, nothing: No teams, description: "Requests that met the quota or another limit of their team.", queries: [{expr: 'sum by (murmur.team.name) (rate(murmur.team.refusals{AGENTS}NOW))', legend: "{{murmur_team_name}}"}]}
        - title: Handlers and patterns
          panels:
            - {title: Handler runs, kind: timeseries, width: 8, nothing: No handlers, queries: [{expr: 'sum by (murmur.handler.outcome) (increase(murmur.handler.runs{AGENTS}NOW) OF_GROUP)', legend: "{{murmur_handler_outcome}}"}]}
            - title: Agents with failing handlers
              description: "The agent's log has the exit code and output of each failed command."
              kind: state-timeline
              width: 8
              states: [{value: 1, text: failing, colour: orange}, {value: 4, text: unknown, colour: gray}]
              nothing: None
              worst: failed_handlers
              queries:
                - {expr: 'topk(20, group by (murmur.agent.name) (increase(murmur.handler.runs{AGENTS, murmur.handler.outcome=~"failed|dropped"}NOW) > 0 OF_GROUP FOR_ITSELF))', legend: "{{murmur_agent_name}}"}
                - {expr: '4 * SILENCE', legend: all agents}
            - title: Patterns
              description: "Collective behaviour that at least one agent detects. `murmur patterns` shows the keys and agents."
              kind: state-timeline
              width: 8
              states: [{value: 1, text: detected, colour: orange}, {value: 4, text: unknown, colour: gray}]
              nothing: None
              queries:
                - {expr: 'group by (murmur.pattern.kind) (murmur.swarm.patterns{AGENTS} > 0 OF_GROUP)', legend: "{{murmur_pattern_kind}}"}
                - {expr: '4 * SILENCE', legend: all agents}
        - title: "Only with telemetry.metrics: all"
          closed: true
          panels:
            - {title: Health checks, kind: timeseries, width: 6, unit: ops, nothing: No checks, description: "Checks of services, by kind and result.", queries: [{expr: 'sum by (murmur.check.kind, murmur.service.health) (rate(murmur.check.duration_count{AGENTS}NOW) OF_GROUP)', legend: "{{murmur_check_kind}} {{murmur_service_health}}"}]}
            - {title: Check duration, kind: timeseries, width: 6, unit: s, nothing: No checks, times: 'murmur.check.duration_bucket{AGENTS}'}
            - title: Service lookups in the index
              description: A repeated lookup is answered locally, and is not counted. Evicted or refused subscriptions mean that too many services are looked up.
              kind: timeseries
              width: 6
              unit: ops
              queries:
                - {expr: 'sum by (murmur.lookup.outcome) (rate(murmur.lookups{AGENTS}NOW) OF_GROUP)', legend: "{{murmur_lookup_outcome}}"}
                - {expr: 'sum by (murmur.subscription.change) (rate(murmur.subscription.changes{AGENTS}NOW) OF_GROUP)', legend: "{{murmur_subscription_change}}"}
            - {title: Lookup duration, kind: timeseries, width: 6, unit: s, nothing: No lookups, times: 'murmur.lookup.duration_bucket{AGENTS}'}
            - {title: Queries, kind: timeseries, width: 6, unit: ops, nothing: No queries, description: "Queries that agents sent, by whether all expected agents responded.", queries: [{expr: 'sum by (murmur.query.outcome) (rate(murmur.query.duration_count{AGENTS}NOW) OF_GROUP)', legend: "{{murmur_query_outcome}}"}]}
            - {title: Query duration, kind: timeseries, width: 6, unit: s, nothing: No queries, times: 'murmur.query.duration_bucket{AGENTS}'}
            - {title: Time to respond to a query, kind: timeseries, width: 6, unit: s, nothing: No queries, times: 'murmur.query.response.duration_bucket{AGENTS}'}
            - {title: Handler duration, kind: timeseries, width: 6, unit: s, nothing: No handler ran, times: 'murmur.handler.duration_bucket{AGENTS}'}
            - {title: Calls, kind: timeseries, width: 8, unit: ops, nothing: No calls, description: "Calls by side and outcome. A callee also counts the calls that it refused, and that went on to another.", queries: [{expr: 'sum by (murmur.call.side, murmur.call.outcome) (rate(murmur.call.duration_count{AGENTS}NOW) OF_GROUP)', legend: "{{murmur_call_side}} {{murmur_call_outcome}}"}]}
            - {title: Call duration at the caller, kind: timeseries, width: 8, unit: s, nothing: No calls, times: 'murmur.call.duration_bucket{AGENTS, murmur.call.side="caller"}'}
            - {title: Call duration at the callee, kind: timeseries, width: 8, unit: s, nothing: No calls, times: 'murmur.call.duration_bucket{AGENTS, murmur.call.side="callee"}'}
            - {title: Aggregate operations, kind: timeseries, width: 8, unit: ops, nothing: No aggregates, description: "Operations on aggregates, with the error of those that failed.", queries: [{expr: 'sum by (murmur.aggregate.operation, error.type) (rate(murmur.aggregate.duration_count{AGENTS}NOW) OF_GROUP)', legend: "{{murmur_aggregate_operation}} {{error_type}}"}]}
            - {title: Aggregate latency, kind: timeseries, width: 8, unit: s, nothing: No aggregates, times: 'murmur.aggregate.duration_bucket{AGENTS}'}
            - {title: Changes to values that merge, kind: timeseries, width: 8, unit: ops, nothing: None, queries: [{expr: 'sum by (murmur.merging.kind, murmur.merging.outcome) (rate(murmur.merging.changes{AGENTS}NOW) OF_GROUP)', legend: "{{murmur_merging_kind}} {{murmur_merging_outcome}}"}]}

    - uid: murmur-decisions
      file: decisions
      title: Murmur / Decisions
      description: The questions that the voters decide, and what prevents decisions.
      rows:
        - title: Questions
          panels:
            - title: Open questions
              description: "The median across agents. A question is due when the voters only have to agree on its result, which normally takes less than a second."
              kind: timeseries
              width: 8
              nothing: No voters
              queries: [{expr: 'sum by (murmur.question.state) (quantile by (murmur.swarm.name, murmur.question.state) (0.5, murmur.question.open{AGENTS}))', legend: "{{murmur_question_state}}"}]
            - title: Question results
              description: The median across agents.
              kind: timeseries
              width: 8
              nothing: No voters
              queries: [{expr: 'sum by (murmur.question.outcome) (quantile by (murmur.swarm.name, murmur.question.outcome) (0.5, increase(murmur.question.results{AGENTS}NOW) FOR_ITSELF))', legend: "{{murmur_question_outcome}}"}]
            - title: Voters
              description: "All voters, and those that are running and export metrics. Voters with more than two thirds of the weight must be running."
              kind: timeseries
              width: 8
              nothing: No voters
              queries: [{expr: 'sum(max by (murmur.swarm.name) (murmur.epoch.voters{AGENTS}))', legend: all}, {expr: 'sum(murmur.agent.voter{AGENTS})', legend: running}]
        - title: Problems
          panels:
            - title: Failed rounds
              description: "An occasional one means that a voter was down. Many indicate clock skew or a slow network."
              kind: timeseries
              width: 8
              nothing: No voters
              queries: [{expr: 'max by (murmur.swarm.name) (increase(murmur.decision.failed_rounds{AGENTS}NOW) FOR_ITSELF)', legend: "{{murmur_swarm_name}}"}]
            - title: Equivocations
              description: "How often agents received evidence that a voter signed conflicting messages. `murmur voters` identifies the voters."
              kind: timeseries
              width: 8
              nothing: No voters
              queries: [{expr: 'sum(increase(murmur.decision.contradictions{AGENTS}NOW))', legend: detected}]
            - {title: Post-quantum countersignatures, kind: timeseries, width: 8, nothing: No voters, queries: [{expr: 'sum by (murmur.countersignature.step) (increase(murmur.decision.countersignatures{AGENTS}NOW) OF_GROUP)', legend: "{{murmur_countersignature_step}}"}]}
        - title: "Only with telemetry.metrics: all"
          closed: true
          panels:
            - {title: Votes, kind: timeseries, width: 8, nothing: No voters, queries: [{expr: 'sum(increase(murmur.question.votes{AGENTS}NOW))', legend: votes}]}
            - {title: Consensus latency, kind: timeseries, width: 8, unit: s, nothing: No voters, queries: [{expr: 'histogram_quantile(0.5, sum by (le) (rate(murmur.decision.duration_bucket{AGENTS}NOW)))', legend: p50}, {expr: 'histogram_quantile(0.99, sum by (le) (rate(murmur.decision.duration_bucket{AGENTS}NOW)))', legend: p99}]}
            - {title: Rejected or ignored messages, kind: timeseries, width: 8, nothing: No voters, queries: [{expr: 'sum by (error.type) (increase(murmur.decision.refusals{AGENTS}NOW))', legend: "{{error_type}}"}]}
            - {title: Weight at risk, kind: timeseries, width: 8, unit: percentunit, nothing: No weight factors, queries: [{expr: 'topk(20, max by (murmur.agent.name) (murmur.voter.penalty{AGENTS}))', legend: "{{murmur_agent_name}}"}]}
            - {title: Census results, kind: timeseries, width: 8, nothing: No censuses, description: "Censuses that closed, at the agent that followed the most.", queries: [{expr: 'max by (murmur.census.outcome) (increase(murmur.census.results{AGENTS}NOW) / on (job, instance) group_left () COVERED)', legend: "{{murmur_census_outcome}}"}]}
            - {title: Rejected census messages, kind: timeseries, width: 8, nothing: None, queries: [{expr: 'sum by (murmur.census.rejection) (increase(murmur.census.rejections{AGENTS}NOW) OF_GROUP)', legend: "{{murmur_census_rejection}}"}]}

    - uid: murmur-ledger
      file: ledger
      title: Murmur / Ledger
      description: Leaders, commit latency and size of the ledger's shards.
      rows:
        - title: Requests
          panels:
            - title: Requests
              description: "All requests to the ledger, and those that failed."
              kind: timeseries
              width: 8
              unit: reqps
              nothing: No ledger
              queries: [{expr: 'sum(rate(murmur.ledger.request.duration_count{AGENTS}NOW))', legend: "all"}, {expr: 'sum by (error.type) (rate(murmur.ledger.request.duration_count{AGENTS, error.type=~".+"}NOW))', legend: "{{error_type}}"}]
            - title: Request latency
              kind: timeseries
              width: 8
              unit: s
              nothing: No ledger
              queries: [{expr: 'histogram_quantile(0.5, sum by (le) (rate(murmur.ledger.request.duration_bucket{AGENTS}NOW)))', legend: p50}, {expr: 'histogram_quantile(0.99, sum by (le) (rate(murmur.ledger.request.duration_bucket{AGENTS}NOW)))', legend: p99}]
            - title: Replication latency
              kind: timeseries
              width: 8
              unit: s
              nothing: No ledger
              queries: [{expr: 'histogram_quantile(0.5, sum by (le) (rate(murmur.ledger.commit.duration_bucket{AGENTS}NOW)))', legend: p50}, {expr: 'histogram_quantile(0.99, sum by (le) (rate(murmur.ledger.commit.duration_bucket{AGENTS}NOW)))', legend: p99}]
        - title: Raft
          panels:
            - title: Leaders
              description: "A shard without a leader serves no requests."
              kind: timeseries
              width: 8
              nothing: No ledger
              queries: [{expr: 'sum by (murmur.swarm.name, murmur.ledger.shard) (murmur.ledger.leader{AGENTS})', legend: "shard {{murmur_ledger_shard}}"}]
            - title: Term
              kind: timeseries
              width: 8
              nothing: No ledger
              queries: [{expr: 'max by (murmur.swarm.name, murmur.ledger.shard) (murmur.ledger.term{AGENTS})', legend: "shard {{murmur_ledger_shard}}"}]
            - title: Leader changes
              kind: timeseries
              width: 8
              nothing: No ledger
              queries: [{expr: 'max by (murmur.swarm.name, murmur.ledger.shard) (increase(murmur.ledger.leader_changes{AGENTS}NOW))', legend: "shard {{murmur_ledger_shard}}"}]
            - title: Commit index
              kind: timeseries
              width: 8
              nothing: No ledger
              queries: [{expr: 'max by (murmur.swarm.name, murmur.ledger.shard) (murmur.ledger.commit.index{AGENTS})', legend: "shard {{murmur_ledger_shard}}"}]
            - title: Apply lag
              description: "Entries that are committed but not applied, at the replica with the largest backlog."
              kind: timeseries
              width: 8
              nothing: No ledger
              queries: [{expr: 'max by (murmur.swarm.name, murmur.ledger.shard) (murmur.ledger.commit.index{AGENTS} - murmur.ledger.applied.index{AGENTS})', legend: "shard {{murmur_ledger_shard}}"}]
            - title: Unhealthy agents
              kind: timeseries
              width: 8
              nothing: No ledger
              queries: [{expr: 'sum by (murmur.ledger.cause) (murmur.ledger.troubles{AGENTS})', legend: "{{murmur_ledger_cause}}"}]
        - title: State
          panels:
            - title: Shard size
              kind: timeseries
              width: 8
              unit: bytes
              nothing: No ledger
              queries: [{expr: 'max by (murmur.swarm.name, murmur.ledger.shard) (murmur.ledger.usage{AGENTS})', legend: "shard {{murmur_ledger_shard}}"}]
            - title: Snapshot size
              kind: timeseries
              width: 8
              unit: bytes
              nothing: No ledger
              queries: [{expr: 'max by (murmur.swarm.name, murmur.ledger.shard) (murmur.ledger.snapshot.size{AGENTS})', legend: "shard {{murmur_ledger_shard}}"}]
            - title: Replicas moved
              kind: timeseries
              width: 8
              nothing: No ledger
              queries: [{expr: 'sum by (murmur.swarm.name, murmur.ledger.shard) (increase(murmur.ledger.moves{AGENTS}NOW))', legend: "shard {{murmur_ledger_shard}}"}]
            - title: Defects found in files
              kind: timeseries
              width: 8
              nothing: No ledger
              queries: [{expr: 'sum by (murmur.swarm.name, murmur.ledger.shard) (increase(murmur.ledger.repairs{AGENTS}NOW))', legend: "shard {{murmur_ledger_shard}}"}]
            - title: Sessions
              kind: timeseries
              width: 8
              nothing: No ledger
              queries: [{expr: 'max by (murmur.swarm.name, murmur.ledger.shard) (murmur.ledger.sessions{AGENTS})', legend: "shard {{murmur_ledger_shard}}"}]
            - title: Open transactions
              kind: timeseries
              width: 8
              nothing: No ledger
              queries: [{expr: 'max by (murmur.swarm.name, murmur.ledger.shard) (murmur.ledger.open_transactions{AGENTS})', legend: "shard {{murmur_ledger_shard}}"}]
        - title: "Only with telemetry.metrics: all"
          closed: true
          panels:
            - {title: Lock operations, kind: timeseries, width: 12, unit: ops, nothing: No locks, description: "Acquisitions and releases of locks, by result.", queries: [{expr: 'sum by (murmur.lock.outcome) (rate(murmur.lock.duration_count{AGENTS}NOW) OF_GROUP)', legend: "{{murmur_lock_outcome}}"}]}
            - {title: Time to acquire a lock, kind: timeseries, width: 12, unit: s, nothing: No locks, times: 'murmur.lock.duration_bucket{AGENTS, murmur.lock.operation="acquire"}'}

    - uid: murmur-security
      file: security
      title: Murmur / Security
      description: Passports, keys, and members that are not admitted or break the protocol.
      rows:
        - title: Members
          panels:
            - title: Faulty members
              description: "Members that have provably broken the protocol within the last hour."
              kind: state-timeline
              width: 12
              states: [{value: 1, text: faulty, colour: red}, {value: 4, text: unknown, colour: gray}]
              nothing: None
              queries:
                - {expr: 'topk(20, max by (murmur.peer.name, murmur.peer.zone) (murmur.member.faulty{murmur.swarm.name=~"$swarm", murmur.peer.zone=~"$zone", murmur.peer.name=~"$name"}))', legend: "{{murmur_peer_name}} ({{murmur_peer_zone}})"}
                - {expr: '4 * SILENCE', legend: all agents}
            - {title: Refused messages and claims, kind: timeseries, width: 12, unit: ops, nothing: None, description: "Their sender is not admitted, or did not prove them.", queries: [{expr: 'sum by (error.type) (rate(murmur.trust.refusals{AGENTS}NOW) OF_GROUP) > 0', legend: "{{error_type}}"}]}
        - title: Passports and keys
          panels:
            - {title: Passport validity, kind: timeseries, width: 12, unit: s, nothing: No passports, worst: passport, each: 'murmur.passport.remaining{AGENTS}', rank: '- min_over_time(murmur.passport.remaining{AGENTS}SHOWN)'}
            - title: Agents with a problem of keys or identity
              description: "`murmur health` on the agent shows the cause."
              kind: state-timeline
              width: 12
              states: [{value: 1, text: unhealthy, colour: orange}, {value: 4, text: unknown, colour: gray}]
              nothing: None
              queries:
                - expr: 'topk(20, max by (murmur.agent.name, murmur.agent.trouble) (murmur.agent.troubles{AGENTS, murmur.agent.trouble=~"key|keyring|identity|admission|enrolment|renewal|api"} OF_GROUP) > 0)'
                  legend: "{{murmur_agent_name}}: {{murmur_agent_trouble}}"
                - {expr: '4 * SILENCE', legend: all agents}
        - title: "Only with telemetry.metrics: all"
          closed: true
          panels:
            - {title: Dropped datagrams, kind: timeseries, width: 6, unit: ops, nothing: None, description: "Datagrams that were not sent, or not read, by cause. An unknown key indicates an unfinished rotation, or a stranger.", queries: [{expr: 'sum by (error.type) (rate(murmur.network.datagrams{AGENTS, error.type=~".+"}NOW) OF_GROUP) > 0', legend: "{{error_type}}"}]}
            - {title: Key changes, kind: timeseries, width: 6, nothing: None, description: "Changes of the swarm's keys, with the error of those that failed.", queries: [{expr: 'sum by (murmur.keyring.step, error.type) (increase(murmur.keyring.change.duration_count{AGENTS}NOW) OF_GROUP)', legend: "{{murmur_keyring_step}} {{error_type}}"}]}
            - {title: Key change duration, kind: timeseries, width: 6, unit: s, nothing: None, times: 'murmur.keyring.change.duration_bucket{AGENTS}'}
            - {title: Duplicate identities, kind: timeseries, width: 6, queries: [{expr: 'sum(increase(murmur.agent.twins{AGENTS}NOW) OF_GROUP)', legend: detected}]}

    - uid: murmur-traces
      file: traces
      title: Murmur / Traces and Collector
      description: The rate, errors and duration of sampled operations, and what the Collector accepts and exports.
      rows:
        - title: Spans
          panels:
            - {title: Spans, kind: timeseries, width: 8, unit: ops, nothing: No spans, description: "The ten most frequent names. Only sampled operations have spans.", queries: [{expr: 'sum by (span_name) (rate(traces_span_metrics_calls_total{SPANS}NOW)) and on (span_name) topk(10, sum by (span_name) (rate(traces_span_metrics_calls_total{SPANS}SHOWN)))', legend: "{{span_name}}"}]}
            - {title: Failed spans, kind: timeseries, width: 8, unit: ops, nothing: None, description: Spans that ended with an error., queries: [{expr: 'sum by (span_name) (rate(traces_span_metrics_calls_total{SPANS, status_code="STATUS_CODE_ERROR"}NOW))', legend: "{{span_name}}"}]}
            - {title: Span duration, kind: timeseries, width: 8, unit: s, nothing: No spans, description: "The 99th percentile of the ten slowest names.", queries: [{exemplars: true, expr: 'histogram_quantile(0.99, sum by (le, span_name) (rate(traces_span_metrics_duration_seconds_bucket{SPANS}NOW))) >= 0 and on (span_name) topk(10, histogram_quantile(0.99, sum by (le, span_name) (rate(traces_span_metrics_duration_seconds_bucket{SPANS}SHOWN))))', legend: "{{span_name}}"}]}
        - title: Collector
          panels:
            - title: Accepted
              description: What all Collectors receive, from all swarms.
              kind: timeseries
              width: 6
              unit: ops
              nothing: No Collector
              queries:
                - {expr: 'sum(rate(otelcol_receiver_accepted_metric_points NOW))', legend: metric points}
                - {expr: 'sum(rate(otelcol_receiver_accepted_spans NOW))', legend: spans}
                - {expr: 'sum(rate(otelcol_receiver_accepted_log_records NOW))', legend: log records}
            - title: Refused or not exported
              description: "A Collector refuses data when its memory is nearly full. Exports fail while a backend is down."
              kind: timeseries
              width: 6
              unit: ops
              nothing: No Collector
              queries:
                - {expr: 'sum(rate(otelcol_receiver_refused_metric_points NOW))', legend: metric points refused}
                - {expr: 'sum(rate(otelcol_receiver_refused_spans NOW))', legend: spans refused}
                - {expr: 'sum(rate(otelcol_receiver_refused_log_records NOW))', legend: log records refused}
                - {expr: 'sum(rate(otelcol_exporter_send_failed_spans NOW))', legend: spans not exported}
                - {expr: 'sum(rate(otelcol_exporter_send_failed_log_records NOW))', legend: log records not exported}
            - {title: Collector memory, kind: timeseries, width: 6, unit: bytes, nothing: No Collector, description: The resident memory of each Collector., queries: [{expr: 'otelcol_process_memory_rss', legend: "{{instance}}"}]}
            - {title: Collector CPU, kind: timeseries, width: 6, unit: percentunit, nothing: No Collector, description: The share of one core that each Collector uses., queries: [{expr: 'rate(otelcol_process_cpu_seconds NOW)', legend: "{{instance}}"}]}
        - title: "Only with telemetry.metrics: all"
          closed: true
          panels:
            - {title: Trace contexts, kind: timeseries, width: 24, unit: ops, queries: [{expr: 'sum by (murmur.trace.context.outcome) (rate(murmur.trace.contexts{AGENTS}NOW) OF_GROUP)', legend: "{{murmur_trace_context_outcome}}"}]}

    - uid: murmur-process
      file: process
      title: Murmur / Process
      description: "An agent's resource usage: the JVM, the OpenTelemetry SDK and the API."
      rows:
        - title: Process
          panels:
            - title: Heap usage after GC
              kind: timeseries
              width: 8
              unit: percentunit
              worst: heap
              each: 'sum by (job, instance, murmur.agent.name) (jvm.memory.used_after_last_gc{AGENTS, OLD}) / sum by (job, instance, murmur.agent.name) (jvm.memory.limit{AGENTS, OLD})'
              rank: 'max_over_time(jvm.memory.used_after_last_gc{AGENTS, OLD}SHOWN)'
            - {title: Failed requests, kind: timeseries, width: 8, unit: reqps, nothing: None, each: 'rate(http.server.request.duration_count{AGENTS, error.type=~"5.."}NOW)', rank: 'rate(http.server.request.duration_count{AGENTS, error.type=~"5.."}SHOWN)'}
            - {title: Spans dropped, kind: timeseries, width: 8, unit: ops, nothing: None, worst: dropped_spans, each: 'rate(otel.sdk.processor.span.processed{AGENTS, error.type=~".+"}NOW)', rank: 'rate(otel.sdk.processor.span.processed{AGENTS, error.type=~".+"}SHOWN)'}
        - title: "Only with telemetry.metrics: all"
          closed: true
          panels:
            - {title: Memory used, kind: timeseries, width: 6, unit: bytes, each: 'jvm.memory.used{AGENTS}', rank: 'max_over_time(jvm.memory.used{AGENTS}SHOWN)'}
            - {title: CPU, kind: timeseries, width: 6, unit: percentunit, each: 'rate(jvm.cpu.time{AGENTS}NOW)', rank: 'rate(jvm.cpu.time{AGENTS}SHOWN)'}
            - {title: Time in garbage collection, kind: timeseries, width: 6, unit: percentunit, each: 'rate(jvm.gc.duration_sum{AGENTS}NOW)', rank: 'rate(jvm.gc.duration_sum{AGENTS}SHOWN)'}
            - {title: Threads, kind: timeseries, width: 6, each: 'jvm.thread.count{AGENTS}', rank: 'max_over_time(jvm.thread.count{AGENTS}SHOWN)'}
            - {title: Classes, kind: timeseries, width: 6, each: 'jvm.class.count{AGENTS}', rank: 'max_over_time(jvm.class.count{AGENTS}SHOWN)'}
            - {title: Requests, kind: timeseries, width: 6, unit: reqps, queries: [{expr: 'sum by (http.route, http.response.status_code) (rate(http.server.request.duration_count{AGENTS, http.response.status_code=~".+"}NOW) OF_GROUP)', legend: "{{http_route}} {{http_response_status_code}}"}]}
            - {title: Request latency, kind: timeseries, width: 6, unit: s, description: "Excludes watches and calls, whose duration the applications decide.", times: 'http.server.request.duration_bucket{AGENTS, http.route!~".*/watch|/v1/calls"}'}
            - title: Dropped or not exported
              kind: timeseries
              width: 6
              unit: ops
              nothing: None
              description: Telemetry lost because the receiver is slow, down or rejecting exports.
              queries:
                - {expr: 'sum(rate(otel.sdk.processor.log.processed{AGENTS, error.type=~".+"}NOW) OF_GROUP)', legend: events dropped}
                - {expr: 'sum(rate(otel.sdk.exporter.span.exported{AGENTS, error.type=~".+"}NOW) OF_GROUP)', legend: spans not exported}
                - {expr: 'sum(rate(otel.sdk.exporter.log.exported{AGENTS, error.type=~".+"}NOW) OF_GROUP)', legend: events not exported}
                - {expr: 'sum(rate(otel.sdk.exporter.metric_data_point.exported{AGENTS, error.type=~".+"}NOW) OF_GROUP)', legend: points not exported}
            - {title: Spans started, kind: timeseries, width: 6, unit: ops, each: 'rate(otel.sdk.span.started{AGENTS}NOW)', rank: 'rate(otel.sdk.span.started{AGENTS}SHOWN)'}
            - {title: Spans waiting for export, kind: timeseries, width: 6, each: 'otel.sdk.processor.span.queue.size{AGENTS}', rank: 'max_over_time(otel.sdk.processor.span.queue.size{AGENTS}SHOWN)'}
            - {title: Mean export duration, kind: timeseries, width: 6, unit: s, queries: [{expr: 'sum by (otel.component.type) (rate(otel.sdk.exporter.operation.duration_sum{AGENTS}NOW) OF_GROUP) / (sum by (otel.component.type) (rate(otel.sdk.exporter.operation.duration_count{AGENTS}NOW) OF_GROUP) > 0)', legend: "{{otel_component_type}}"}]}
            - {title: Mean metric collection duration, kind: timeseries, width: 6, unit: s, queries: [{expr: 'sum(rate(otel.sdk.metric_reader.collection.duration_sum{AGENTS}NOW) OF_GROUP) / (sum(rate(otel.sdk.metric_reader.collection.duration_count{AGENTS}NOW) OF_GROUP) > 0)', legend: mean}]}

templates:
  - template: dashboard.json.j2
    application_mode: each
    file_name: "telemetry-schema/dashboards/{{ ctx.file }}.json"
    filter: |
      # OpenTelemetry's translation to Prometheus names: underscores, and suffixes for unit and instrument.
      def label_name: gsub("[^a-zA-Z0-9_]"; "_");
      def suffix: if .unit == "s" then "_seconds" elif .unit == "By" then "_bytes" elif .unit == "1" and .instrument == "gauge" then "_ratio" else "" end;
      def prometheus: (.name | label_name) + suffix + (if .instrument == "counter" then "_total" else "" end);

      .registry as $registry
      | def part: [match("_(bucket|count|sum)$").string] | .[0] // "";
        def metric($name): [$registry.metrics[] | select(.name == $name)] | .[0];
        def of_metric: metric(.) // (part as $part | metric(.[:length - ($part | length)]) | if . and $part != "" then .part = $part else null end);
        def attribute: . as $name | [$registry | (.attributes[], .metrics[].attributes[]?) | select(.key == $name) | .key | label_name] | .[0];
        def translated: attribute // (of_metric | if . then prometheus + (.part // "") else null end) // error("the registry has neither a metric nor an attribute " + .);
        def names: "(?<name>[a-z]+([.][a-z0-9_]+)+)";
        def promql:
          reduce $words[] as $word (.; gsub("\\b\($word.word)\\b"; $word.means))
          | gsub(names; .name | translated);

        # Draws agents by name if there are few, otherwise the top five and percentiles. There are two topk calls because
        # Prometheus ignores `@ end()` in topk's first argument.
        def agents:
          (if .each | startswith("rate(") then " / on (job, instance) group_left () COVERED" else "" end) as $mean
          | ("sum by (job, instance, murmur_agent_name) (\(.each)\($mean) OF_GROUP)") as $each
          | "sum by (job, instance) (\(.rank) EVER_OF)" as $rank
          | [{expr: "\($each) and on (job, instance) (topk(5, \($rank)) or topk(20, \($rank)) and on () MANY == 0)", legend: "{{murmur_agent_name}}"}]
            + [([0.1, "p10"], [0.5, "p50"], [0.9, "p90"])
               | {expr: "quantile(\(.[0]), \($each)) and on () MANY == 1", legend: .[1]}];
        def worst:
          (if .worst == "passport" then "bottomk" else "topk" end) as $pick
          | (if .kind == "state-timeline" then "group" else "max" end) as $merge
          | if .worst then [{expr: "\($pick)(5, \($merge) by (murmur.peer.name) (murmur.rollup.worst{murmur.swarm.name=~\"$swarm\", murmur.peer.zone=~\"$zone\", murmur.peer.name=~\"$name\", murmur.rollup.measure=\"\(.worst)\"} and on (job, instance) murmur.rollup.agents > 1))", legend: "{{murmur_peer_name}}"}] else [] end;
        def times: (["0.5", "p50", false], ["0.99", "p99", true]) as $q | {expr: "histogram_quantile(\($q[0]), sum by (le) (rate(\(.times)NOW) OF_GROUP)) >= 0", legend: $q[1], exemplars: $q[2]};
        def target($ref; $moment): {ref: ($ref | tojson), moment: ($moment + (if .exemplars then "\"exemplar\": true, " else "" end)), expr: (.expr | promql | tojson), legend: (.legend | tojson)};

        # --- Grafana's panel options ---
        def colour: "\"color\": {\"mode\": \"fixed\", \"fixedColor\": \(tojson)}";
        def thresholds: "\"thresholds\": {\"mode\": \"absolute\", \"steps\": [{\"color\": \"green\", \"value\": null}, {\"color\": \"red\", \"value\": \(.)}]}";
        def state: "\"\(.value)\": {\"text\": \(.text | tojson), \"color\": \(.colour | tojson)}";
        def defaults:
          [ "\"unit\": \(.unit // "short" | tojson)",
            "\"noValue\": \(.nothing // "No data" | tojson)",
            (if .kind == "timeseries" and (.signed | not) then "\"min\": 0" else empty end),
            (if .colour then .colour | colour else empty end),
            (if .red then .red | thresholds else empty end),
            (if .states then "\"mappings\": [{\"type\": \"value\", \"options\": {\([.states[] | state] | join(", "))}}]" else empty end)
          ] | "{" + join(", ") + "}";
        def overrides:
          if .each
          then [["B", "#b0b0b0"], ["C", "#606060"], ["D", "#b0b0b0"]] | map("{\"matcher\": {\"id\": \"byFrameRefID\", \"options\": \"\(.[0])\"}, \"properties\": [{\"id\": \"color\", \"value\": {\"mode\": \"fixed\", \"fixedColor\": \"\(.[1])\"}}, {\"id\": \"custom.lineWidth\", \"value\": 2}]}") | "[" + join(", ") + "]"
          else "[]" end;
        def options:
          if .kind == "stat" then "{\"colorMode\": \"value\", \"graphMode\": \"none\", \"textMode\": \"value\", \"reduceOptions\": {\"calcs\": [\"lastNotNull\"], \"fields\": \"\", \"values\": false}}"
          elif .kind == "state-timeline" then "{\"mergeValues\": true, \"showValue\": \"auto\", \"rowHeight\": 0.8, \"legend\": {\"showLegend\": false}}"
          else "{\"legend\": {\"displayMode\": \"list\", \"placement\": \"bottom\", \"showLegend\": true}, \"tooltip\": {\"mode\": \"multi\", \"sort\": \"desc\"}}" end;

        # The registry's brief of the first metric in the query.
        def brief: [match(names; "g").string | of_metric | select(.) | .brief] | .[0];
        def panel($id; $x; $y; $height):
          # Stat panels use instant queries: a stale value would look healthy while no metrics arrive.
          (if .kind == "stat" then "\"instant\": true, " else "" end) as $moment
          | ((if .each then agents elif .times then [times] else .queries end) + worst) as $queries
          | {
              id: $id, x: $x, y: $y, height: $height, width,
              kind: (.kind | tojson), title: (.title | tojson),
              description: (.description // ((.each // .times // .queries[0].expr) | brief) | tojson),
              defaults: defaults, overrides: overrides, options: options,
              targets: [range($queries | length) as $i | $queries[$i] | target(["A", "B", "C", "D", "E"][$i]; $moment)]
            };
        def placed($row):
          reduce $row.panels[] as $panel (. + {x: 0, height: ($row.height // 8)};
            (if .x + $panel.width > 24 then .x = 0 | .y += .height else . end)
            | .id as $id | .x as $x | .y as $y | .height as $height
            | .panels += [$panel | panel($id; $x; $y; $height)]
            | .id += 1
            | .x += $panel.width)
          | .y += .height;
        def variable($last): {name: (.name | tojson), label: (.label | tojson), query: (.query | promql | tojson), separator: (if .name == $last then "" else "," end)};
        def dashboard:
          (reduce .rows[] as $row ({id: 1, y: 0, rows: []};
              .id as $id | .y as $y
              | .panels = []
              | .id += 1
              | .y += 1
              | placed($row)
              | .rows += [{id: $id, y: $y, title: ($row.title | tojson), closed: ($row.closed // false), panels: .panels}])) as $grid
          | ($grid.id - 1) as $last
          | {
              file, uid: (.uid | tojson), title: (.title | tojson), description: (.description | tojson),
              variables: ($variables | map(variable($variables[-1].name))),
              # Grafana nests the panels of a collapsed row inside it, and lists those of an open row after it.
              rows: ($grid.rows | map(
                .panels[-1].id as $lowest
                | .head = (if .closed then "" else "]}," end)
                | ((if .closed then "]}" else "" end) + (if $lowest == $last then "" else "," end)) as $foot
                | .panels |= map(. + {separator: (if .id == $lowest then $foot else "," end)})))
            };
        $dashboards | map(dashboard)

# How the templates beside this file make the rules for Prometheus, and the page that says what to do when an alert fires.
# Read by OpenTelemetry's Weaver and by the build's own renderer, so it keeps to what both understand.
#
# An expression is PromQL with the registry's own names of metrics and attributes, which have dots: what Prometheus calls
# them comes from the registry, and what it does not have is an error. AGENT, PEER, SWARM and GROUP stand for the labels
# that name one, and in texts for the name itself.
#
# Times: agents tell every 10 s, Prometheus scrapes and evaluates every 15 s, and the Collector ends a series 45 s after it
# was told last. So what a killed agent told stays for up to a minute, and a trouble takes up to 40 s to be seen.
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
    # Every group counts its own members, and its agents may differ for a moment: the sum of what most of them say.
    - record: swarm:murmur_membership_size:alive
      expr: sum by (SWARM) (floor(quantile by (GROUP) (0.5, murmur.membership.size{murmur.member.state="alive"})))

    # The name that the score had as long as it counted as a ratio.
    - record: murmur_agent_awareness_score_ratio
      expr: murmur.agent.awareness.score

  alerts:
    # Others name it dead, and it tells nothing itself: those that are parted do. target_info alone says nothing: the Collector
    # goes on telling of the spans of an agent that is gone.
    - alert: MurmurMembersDead
      expr: max by (PEER) (murmur.member.dead) unless on (murmur.peer.id) label_replace(target_info and on (job, instance) murmur.membership.size, "murmur_peer_id", "$1", "murmur_agent_id", "(.+)")
      for: 30s
      severity: warning
      summary: "Member PEER is dead: it answers nobody and tells nothing."
      description: "Start its agent again, with its data directory or in its place. If it will not come back, take it out of service: `./murmur forget MEMBER`."
      more: "Until then nothing that was deleted is [collected](../internals/protocol/deletions.md); [members](members.md) says more. A process that runs and is frozen looks the same. At most ten of a group are named."

    # It tells, and it sends: the loop of an agent that stands sends nothing, and a killed one told for the last time.
    - alert: MurmurMembersParted
      expr: >-
        max by (AGENT) (murmur.membership.size{murmur.member.state="alive"})
        and on (job, instance) sum by (job, instance) (rate(murmur.network.datagrams{network.io.direction="transmit"}[45s])) > 0
        and on (job, instance) (target_info and on (murmur_agent_id) label_replace(murmur.member.dead, "murmur_agent_id", "$1", "murmur_peer_id", "(.+)"))
      for: 1m
      severity: critical
      summary: "Agent AGENT runs and is cut off from members that count it as dead. It hears {{ $value }}, itself included."
      description: "Compare `./murmur members` at agents of both sides, and look for the firewall, the route or the `agent.advertise` between them. They find each other again by themselves."
      more: "All agents of both sides are named, at most ten of a group."

    # Two halves that disagree have no middle: the lesser one counts. One that finds no seed has an alert of its own.
    - alert: MurmurMembershipDisagrees
      expr: >-
        max by (AGENT, murmur.group.id) (murmur.membership.size{murmur.member.state="alive"})
        - on (GROUP) group_left floor(quantile by (GROUP) (0.5, murmur.membership.size{murmur.member.state="alive"})) != 0
        unless on (job, instance) murmur.agent.troubles{murmur.agent.trouble="seeds"} > 0
      for: 10m
      severity: warning
      summary: "Agent AGENT counts {{ $value }} members more than most agents of its group, or fewer if negative."
      description: "Agents know each other's changes within seconds, so it does not hear some. Compare `./murmur members` at this agent and at another."
      more: "A one-way firewall rule and a wrong `agent.advertise` are the usual reasons."

    - alert: MurmurNoLeader
      expr: max by (GROUP) (murmur.group.leaders) == 0 and on (GROUP) max by (GROUP) (murmur.membership.size{murmur.member.state="alive"}) > 1
      for: 30s
      severity: critical
      summary: "Group GROUP has no leader."
      description: "Most of its members must hear each other. `./murmur members` at one of them shows the dead: start them again, or take them out of service with `./murmur forget NAME`."
      more: "Without a leader, the group hears from the rest of the swarm by repairs alone."

    - alert: MurmurLeadersChange
      expr: sum by (SWARM) (increase(murmur.leader.resignations[5m])) > 10
      for: 5m
      severity: warning
      summary: "Leaders of swarm SWARM step down again and again."
      description: "Leaders lose their leases. Look for loss between the members of a group, and for slow agents (`MurmurAgentSlow`)."

    # A lone agent has nobody to gossip with, and one of two twins is silent on purpose.
    - alert: MurmurGossipStopped
      expr: >-
        sum by (AGENT) (rate(murmur.gossip.rounds[45s])) == 0
        and on (job, instance) murmur.membership.size{murmur.member.state="alive"} > 1
        unless on (job, instance) murmur.agent.troubles{murmur.agent.trouble="identity"} > 0
      for: 45s
      severity: critical
      summary: "Agent AGENT runs and does not gossip: its loop stands."
      description: "Take a thread dump for the report (`jcmd PID Thread.print`), then start the agent again."

    # An agent that is alone asks nobody any more, so its score stays where its last questions left it.
    - alert: MurmurAgentSlow
      expr: >-
        max by (AGENT) (murmur.agent.awareness.score) > 4
        and on (job, instance) murmur.membership.size{murmur.member.state="alive"} > 1
      for: 5m
      severity: warning
      summary: "Agent AGENT finds itself slow, at {{ $value }} of 8: it misses answers that came."
      description: "Give its machine CPU (`top` shows who takes it), and look at its network and at garbage collections."

    - alert: MurmurKeyDiffers
      expr: max by (AGENT) (murmur.agent.troubles{murmur.agent.trouble="key"}) > 0
      for: 15s
      severity: warning
      summary: "Somebody speaks to agent AGENT with a key that it does not have."
      description: "`./murmur health` at this agent says from which address. If that is an agent of yours, give it the same `security.keys` and `swarm.id`, and start it again."

    - alert: MurmurSeedsSilent
      expr: max by (AGENT) (murmur.agent.troubles{murmur.agent.trouble="seeds"}) > 0
      for: 1m
      severity: warning
      summary: "Agent AGENT does not find its swarm: no seed answers, or not at the address that others are told."
      description: "`./murmur health` at this agent names the seeds and the reason. One of them must run, be reached by UDP, and have the same `security.keys` and `swarm.id`."

    - alert: MurmurIdentityTwice
      expr: max by (AGENT) (murmur.agent.troubles{murmur.agent.trouble="identity"}) > 0
      for: 15s
      severity: critical
      summary: "Two agents run as AGENT, with one key."
      description: "A data directory was copied. Stop one of them, or start it once with `--new-identity`; `./murmur health` says where the other one is."
      more: "See [members](members.md#two-agents-have-one-identity)."

    - alert: MurmurClockWrong
      expr: max by (AGENT) (murmur.clock.difference) and on (job, instance) murmur.agent.troubles{murmur.agent.trouble="clock"} > 0
      for: 30s
      severity: critical
      summary: "The clock of agent AGENT is {{ $value | humanizeDuration }} ahead of those of the others, or behind if negative."
      description: "Set the clock of its machine, and have a time server keep it right: `timedatectl set-ntp true`."

    - alert: MurmurStoreFails
      expr: max by (AGENT) (murmur.agent.troubles{murmur.agent.trouble="store"}) > 0
      for: 15s
      severity: critical
      summary: "Agent AGENT cannot save what it holds."
      description: "`./murmur health` at this agent says why. Mostly its disk is full (`df -h`): make room, and it saves by itself."

    - alert: MurmurStateFull
      expr: max by (AGENT) (murmur.agent.troubles{murmur.agent.trouble="memory"}) > 0
      for: 15s
      severity: critical
      summary: "Agent AGENT is full: it refuses writes, and does not hold all that others do."
      description: "Delete what is not needed (`./murmur delete KEY`), or raise `limits` and the heap (`MURMUR_JAVA_OPTS=-Xmx256m`) at all agents."
      more: "A flood of writes ends here, too: the writes that do not fit are refused."

    # Where what lives ends up, or the whole heap where its pools are not told.
    - alert: MurmurHeapFull
      expr: max by (AGENT) (jvm.memory.used_after_last_gc{jvm.memory.type="heap", jvm.memory.pool.name=~".*(Old|Tenured).*|ZHeap|Shenandoah|"} / jvm.memory.limit) > 0.9
      for: 1m
      severity: critical
      summary: "The heap of agent AGENT is {{ $value | humanizePercentage }} full after a collection."
      description: "Start it with more (`MURMUR_JAVA_OPTS=-Xmx256m`), or have it hold less."

    - alert: MurmurPropagationSlow
      expr: histogram_quantile(0.99, sum by (le, SWARM) (rate(murmur.gossip.propagation.delay_bucket[5m]))) > 10
      for: 10m
      severity: warning
      summary: "One of 100 updates in swarm SWARM takes {{ $value | humanizeDuration }} and more to an agent."
      description: "Look for loss between agents, for slow agents (`MurmurAgentSlow`), and for clocks that differ: the delay is measured with two of them."

    - alert: MurmurExchangesUnanswered
      expr: sum by (AGENT) (rate(murmur.gossip.exchanges{murmur.exchange.outcome="unanswered"}[5m])) / sum by (AGENT) (rate(murmur.gossip.exchanges[5m])) > 0.3
      for: 10m
      severity: warning
      summary: "{{ $value | humanizePercentage }} of the digests of agent AGENT are not answered."
      description: "Datagrams to or from it are lost: look at its network, and at `transport.receiveBuffer` and the system's limit for it."

    - alert: MurmurThrottled
      expr: sum by (AGENT) (rate(murmur.network.throttles[5m])) > 0
      for: 10m
      severity: warning
      summary: "Agent AGENT has more to send than its bound allows. Nothing is lost, it arrives later."
      description: "Write less, or raise `transport.datagramsMax` (`tree.datagramsMax` in a tree)."

    - alert: MurmurDatagramsRefused
      expr: sum by (AGENT) (rate(murmur.wire.refusals[5m])) > 1
      for: 10m
      severity: warning
      summary: "Agent AGENT receives {{ $value | humanize }} datagrams a second that have the swarm's key and are not of its protocol."
      description: "They come from agents of another version, mostly: `./murmur version` at each, and bring all to one."

    - alert: MurmurForgedEntries
      expr: sum by (AGENT) (increase(murmur.state.merges{murmur.state.merge.outcome="forged"}[5m])) > 0
      for: 0m
      severity: critical
      summary: "Agent AGENT received entries that their owner did not sign. None was applied."
      description: "Somebody who has the swarm's key writes in others' names. Find the sender by the `process` spans, and change the key (`security.keys`)."

    - alert: MurmurVoterContradicts
      expr: sum by (SWARM) (increase(murmur.decision.contradictions[5m])) > 0
      for: 0m
      severity: critical
      summary: "A voter of swarm SWARM signed two things that exclude each other. It loses its vote for a week."
      description: "`./murmur voters` names it. Either its data directory was copied, so stop the copy, or somebody has its key or changed its program."
      more: "The decision is right as long as such voters have less than a third of the weight. See [deciding together](../guides/voting.md)."

    # Where less than a quorum runs, voters wait in one round, so no round fails either. What half of the voters say counts: one that
    # was away may not know yet what the others decided.
    - alert: MurmurDecisionsWait
      expr: >-
        floor(quantile by (SWARM) (0.5, murmur.question.open{murmur.question.state="due"} and on (job, instance) murmur.agent.voter == 1)) > 0
      for: 2m
      severity: critical
      summary: "{{ $value }} questions of swarm SWARM wait for their results: the voters do not agree."
      description: "Voters with more than two thirds of the weight must run and hear each other. `./murmur members` shows the dead: start them again."
      more: "If enough of them run, and `murmur_decision_failed_rounds_total` grows, compare their clocks. Nothing is lost: the results come once a quorum is there."

    # Every agent reports it, so one alert stands for the swarm.
    - alert: MurmurQuorumLost
      expr: sum by (SWARM) (murmur.agent.troubles{murmur.agent.trouble="quorum"}) > 0
      for: 2m
      severity: warning
      summary: "{{ $value }} agents of swarm SWARM report that the voters cannot decide."
      description: "`./murmur voters` shows which voters are unreachable: start or reconnect them."
      more: "If they are lost for good, see [after a lost quorum](../guides/voting.md#after-a-lost-quorum)."

    # A week, as the agent's log says it. Agents without security.passport have no such series.
    - alert: MurmurPassportEnds
      expr: max by (AGENT) (murmur.passport.remaining) < 604800
      for: 1m
      severity: warning
      summary: "The passport of agent AGENT holds for {{ $value | humanizeDuration }} more."
      description: "Have the authority make a new one, `murmur ca issue NAME.request`, and put it in the place of the old one (`security.passport`). With 0s the agent has none that is valid, and `./murmur health` says why."
      more: "The agent takes the new file by itself, within seconds. See [renewing and revoking](../guides/voting.md#renewing-and-revoking)."

    # Agents without ledger.bind have no series of the ledger.
    - alert: MurmurLedgerHasNoLeader
      expr: max by (AGENT) (murmur.ledger.troubles{murmur.ledger.cause="no_leader"}) > 0
      for: 1m
      severity: critical
      summary: "A shard of the ledger has no leader that agent AGENT knows. Its keys cannot be read or written there."
      description: "`./murmur ledger status` names the shard's members. More than half of them must run, and reach each other at `ledger.bind`. Keep every data directory: it may hold the last copy."

    - alert: MurmurLedgerDiskFails
      expr: max by (AGENT) (murmur.ledger.troubles{murmur.ledger.cause="storage"}) > 0
      for: 1m
      severity: critical
      summary: "A replica of the ledger at agent AGENT cannot write to its disk, or has damaged files."
      description: "`./murmur ledger status` there says why. Make room in `store.dataDir`, or start the other members so that the replica can heal. Keep its files."

    - alert: MurmurLedgerLacksMember
      expr: max by (AGENT) (murmur.ledger.troubles{murmur.ledger.cause="degraded"}) > 0
      for: 5m
      severity: warning
      summary: "A shard that agent AGENT leads has a member that is silent or behind, so it bears fewer failures."
      description: "`./murmur ledger status` there names the member. Start it again, or add an agent with `ledger.bind` to take its place."

    - alert: MurmurLedgerNearlyFull
      expr: max by (AGENT) (murmur.ledger.troubles{murmur.ledger.cause="nearly_full"}) > 0
      for: 5m
      severity: warning
      summary: "A shard at agent AGENT holds nine tenths of what it may, or outgrows the heap."
      description: "Delete keys, or raise the heap if the health of the agent asks for it. A full shard refuses writes that need more room."

    - alert: MurmurLedgerNotFounded
      expr: max by (AGENT) (murmur.ledger.troubles{murmur.ledger.cause="not_founded"}) > 0
      for: 5m
      severity: warning
      summary: "Agent AGENT knows no ledger."
      description: "All agents of `ledger.founders` must run in one swarm, with the same founders, shards, replicas and size."

    - alert: MurmurLedgerFoundedTwice
      expr: max by (AGENT) (murmur.ledger.troubles{murmur.ledger.cause="other_ledger"}) > 0
      for: 1m
      severity: critical
      summary: "Agent AGENT sees two ledgers in its swarm. Their keys and locks know nothing of each other."
      description: "`./murmur ledger status` shows the ledger of each agent. Stop the agents of the wrong one, move their folders `ledger` aside, and start them without `ledger.founders`. Keep those folders: they hold the only copies of that ledger's keys."

    - alert: MurmurLedgerLeadersChange
      expr: max by (AGENT) (increase(murmur.ledger.leader_changes[10m])) > 5
      for: 1m
      severity: warning
      summary: "A shard at agent AGENT had more than five leaders in ten minutes. Requests wait during each election."
      description: "Look for slow disks, busy machines and lost packets, or raise `ledger.electionTimeout`."

    - alert: MurmurApiErrors
      expr: sum by (AGENT) (rate(http.server.request.duration_count{error.type=~"5.."}[5m])) / sum by (AGENT) (rate(http.server.request.duration_count[5m])) > 0.05
      for: 5m
      severity: warning
      summary: "{{ $value | humanizePercentage }} of the requests to the API of agent AGENT fail."
      description: "Its log says why, with the trace of the request; `./murmur health` tells its troubles."

    - alert: MurmurApiFilesFail
      expr: max by (AGENT) (murmur.agent.troubles{murmur.agent.trouble="api"}) > 0
      for: 1m
      severity: warning
      summary: "The API of agent AGENT has a fault in its files: tokens, certificate or record of changes. It works on with what it had."
      description: "`./murmur health` at this agent says which file, and what is wrong. The agent takes the mended file by itself."

    - alert: MurmurTelemetryDropped
      expr: >-
        max by (AGENT) (murmur.agent.troubles{murmur.agent.trouble="telemetry"}) > 0
        or sum by (AGENT) (rate(otel.sdk.processor.span.processed{error.type=~".+"}[5m])) > 0
      for: 10m
      severity: warning
      summary: "The receiver of the spans and events of agent AGENT does not take them, so some are lost. The agent works on."
      description: "Look at the receiver, which is slow, away or refuses (`./murmur health` at the agent says why), or lower `telemetry.spanShare`."
      more: "`otelcol_receiver_refused_spans` on port 8888 counts what the Collector refused."

    # What agents do together. Each agent sees it by itself, so the swarm has the pattern if any of them does.
    - alert: MurmurFailuresCascade
      expr: max by (SWARM) (murmur.swarm.patterns{murmur.pattern.kind="cascade"}) > 0
      for: 0m
      severity: critical
      summary: "Members of swarm SWARM die one after the other."
      description: "`./murmur members` shows the dead. Look for what the next ones take over from them, such as load, and take that off the others before you start the dead again."

    - alert: MurmurAgentsInLockstep
      expr: max by (SWARM) (murmur.swarm.patterns{murmur.pattern.kind="lockstep"}) > 0
      for: 0m
      severity: warning
      summary: "Agents of swarm SWARM write at the same moments, again and again."
      description: "`./murmur patterns` says how many. Mostly jobs start at the same second: give each a random delay, so that what they use is not asked by all at once."

    - alert: MurmurOpinionsSplit
      expr: max by (SWARM) (murmur.swarm.patterns{murmur.pattern.kind="split"}) > 0
      for: 0m
      severity: warning
      summary: "Agents of swarm SWARM agreed, and hold two opinions now."
      description: "`./murmur patterns` says under which name, and `./murmur list` shows the value of each agent. A rollout that stopped half-way looks like this."

    - alert: MurmurAgentUnlikeOthers
      expr: max by (SWARM) (murmur.swarm.patterns{murmur.pattern.kind="anomaly"}) > 0
      for: 0m
      severity: warning
      summary: "The numbers that one agent of swarm SWARM tells are far from those of all others."
      description: "`./murmur patterns` names the agent and its key. Look at what runs beside it."

    - alert: MurmurAgentsHerd
      expr: max by (SWARM) (murmur.swarm.patterns{murmur.pattern.kind="herding"}) > 0
      for: 0m
      severity: warning
      summary: "Most agents of swarm SWARM moved to the same opinion within seconds."
      description: "`./murmur patterns` says under which name. If it names a server or a zone, that one may now get all the load."

    - alert: MurmurAgentsAgree
      expr: max by (SWARM) (murmur.swarm.patterns{murmur.pattern.kind="convergence"}) > 0
      for: 0m
      severity: info
      summary: "Agents of swarm SWARM that differed came to agree."
      description: "Nothing needs to be done. `./murmur patterns` says under which name."

    # While Prometheus cannot reach what it scrapes, no other alert can fire.
    - alert: MurmurTargetAway
      expr: up{job=~"swarm|collector|murmur.*"} == 0
      for: 45s
      severity: critical
      summary: "Prometheus gets nothing from TARGET: no other alert can tell of the agents behind it."
      description: "If it is the Collector, start it again: `otelcol --config=collector.yaml`. If it is an agent that serves its own metrics, look whether it runs."

    - alert: MurmurNothingTold
      expr: absent(murmur.membership.size) unless on () up{job=~"swarm|collector|murmur.*"} == 0
      for: 30s
      severity: critical
      summary: "No agent tells anything, so no other alert can tell of them."
      description: "Look whether agents run (`./murmur health`), whether their `telemetry.endpoint` is the Collector's, and whether Prometheus scrapes it."

templates:
  - template: rules.yaml.j2
    application_mode: single
    file_name: telemetry-schema/rules/murmur.rules.yaml
    filter: &rules |
      # Names in Prometheus, as OpenTelemetry translates them: by unit and kind, with underscores.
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
        def filled: reduce $words[] as $word (.; gsub("\\b\($word.word)\\b"; $word.text)) | tojson;
        def general: reduce $words[] as $word (.; gsub("\\b\($word.word)\\b"; $word.page)) | gsub("\\{\\{[^}]*\\}\\}"; "N") | gsub("\\|"; "\\|");
        {
          recordings: [$recordings[] | {record, expr: (.expr | promql)}],
          alerts: [$alerts[] | {
            alert, severity, pause: .for,
            expr: (.expr | promql),
            summary: (.summary | filled), description: (.description | filled),
            means: (.summary | general), remedy: (.description + (if .more then " " + .more else "" end) | general)
          }]
        }
  - template: alerts.md.j2
    application_mode: single
    file_name: docs/operate/alerts.md
    filter: *rules

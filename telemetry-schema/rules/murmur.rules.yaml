# Recording and alerting rules for Prometheus. Generated from the registry of signals by `murmur schema docs`: change
# telemetry-schema/templates/registry/rules/weaver.yaml instead.
groups:
  - name: murmur-recordings
    rules:
      - record: job:murmur_membership_size:alive_max
        expr: "max by (job) (murmur_membership_size{murmur_member_state=\"alive\"})"
      - record: job:murmur_gossip_propagation_delay_seconds:p99_5m
        expr: "histogram_quantile(0.99, sum by (le, job) (rate(murmur_gossip_propagation_delay_seconds_bucket[5m])))"
      - record: job:murmur_state_writes:rate_5m
        expr: "sum by (job) (rate(murmur_state_writes_total[5m]))"
      - record: job:murmur_gossip_exchanges:unanswered_share_5m
        expr: "sum by (job) (rate(murmur_gossip_exchanges_total{murmur_exchange_outcome=\"unanswered\"}[5m])) / sum by (job) (rate(murmur_gossip_exchanges_total[5m]))"
      - record: instance:murmur_network_io_bytes:rate_5m
        expr: "sum by (network_io_direction, job, instance) (rate(murmur_network_io_bytes_total[5m]))"
      - record: swarm:murmur_membership_size:alive
        expr: "sum by (job, murmur_swarm_name) (floor(quantile by (job, murmur_swarm_name, murmur_group_id) (0.5, murmur_membership_size{murmur_member_state=\"alive\"})))"
      - record: murmur_agent_awareness_score_ratio
        expr: "murmur_agent_awareness_score"
  - name: murmur-alerts
    rules:
      - alert: MurmurMembersDead
        expr: "max by (job, murmur_swarm_name, murmur_peer_zone, murmur_peer_name, murmur_peer_id) (murmur_member_dead) unless on (murmur_peer_id) label_replace(target_info and on (job, instance) murmur_membership_size, \"murmur_peer_id\", \"$1\", \"murmur_agent_id\", \"(.+)\")"
        for: 30s
        labels:
          severity: warning
        annotations:
          summary: "Member {{ $labels.murmur_peer_name }} (zone {{ $labels.murmur_peer_zone }}, swarm {{ $labels.murmur_swarm_name }}) is dead: it answers nobody and tells nothing."
          description: "Start its agent again, with its data directory or in its place. If it will not come back, take it out of service: `./murmur forget {{ $labels.murmur_peer_name }}`."
      - alert: MurmurMembersParted
        expr: "max by (job, instance, murmur_swarm_name, murmur_agent_zone, murmur_agent_name) (murmur_membership_size{murmur_member_state=\"alive\"}) and on (job, instance) sum by (job, instance) (rate(murmur_network_datagrams_total{network_io_direction=\"transmit\"}[45s])) > 0 and on (job, instance) (target_info and on (murmur_agent_id) label_replace(murmur_member_dead, \"murmur_agent_id\", \"$1\", \"murmur_peer_id\", \"(.+)\"))"
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "Agent {{ or $labels.murmur_agent_name $labels.instance }} (zone {{ $labels.murmur_agent_zone }}, swarm {{ $labels.murmur_swarm_name }}) runs and is cut off from members that count it as dead. It hears {{ $value }}, itself included."
          description: "Compare `./murmur members` at agents of both sides, and look for the firewall, the route or the `agent.advertise` between them. They find each other again by themselves."
      - alert: MurmurMembershipDisagrees
        expr: "max by (job, instance, murmur_swarm_name, murmur_agent_zone, murmur_agent_name, murmur_group_id) (murmur_membership_size{murmur_member_state=\"alive\"}) - on (job, murmur_swarm_name, murmur_group_id) group_left floor(quantile by (job, murmur_swarm_name, murmur_group_id) (0.5, murmur_membership_size{murmur_member_state=\"alive\"})) != 0 unless on (job, instance) murmur_agent_troubles{murmur_agent_trouble=\"seeds\"} > 0"
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "Agent {{ or $labels.murmur_agent_name $labels.instance }} (zone {{ $labels.murmur_agent_zone }}, swarm {{ $labels.murmur_swarm_name }}) counts {{ $value }} members more than most agents of its group, or fewer if negative."
          description: "Agents know each other's changes within seconds, so it does not hear some. Compare `./murmur members` at this agent and at another."
      - alert: MurmurNoLeader
        expr: "max by (job, murmur_swarm_name, murmur_group_id) (murmur_group_leaders) == 0 and on (job, murmur_swarm_name, murmur_group_id) max by (job, murmur_swarm_name, murmur_group_id) (murmur_membership_size{murmur_member_state=\"alive\"}) > 1"
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: "Group {{ $labels.murmur_group_id }} of swarm {{ $labels.murmur_swarm_name }} has no leader."
          description: "Most of its members must hear each other. `./murmur members` at one of them shows the dead: start them again, or take them out of service with `./murmur forget NAME`."
      - alert: MurmurLeadersChange
        expr: "sum by (job, murmur_swarm_name) (increase(murmur_leader_resignations_total[5m])) > 10"
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Leaders of swarm {{ $labels.murmur_swarm_name }} step down again and again."
          description: "Leaders lose their leases. Look for loss between the members of a group, and for slow agents (`MurmurAgentSlow`)."
      - alert: MurmurGossipStopped
        expr: "sum by (job, instance, murmur_swarm_name, murmur_agent_zone, murmur_agent_name) (rate(murmur_gossip_rounds_total[45s])) == 0 and on (job, instance) murmur_membership_size{murmur_member_state=\"alive\"} > 1 unless on (job, instance) murmur_agent_troubles{murmur_agent_trouble=\"identity\"} > 0"
        for: 45s
        labels:
          severity: critical
        annotations:
          summary: "Agent {{ or $labels.murmur_agent_name $labels.instance }} (zone {{ $labels.murmur_agent_zone }}, swarm {{ $labels.murmur_swarm_name }}) runs and does not gossip: its loop stands."
          description: "Take a thread dump for the report (`jcmd PID Thread.print`), then start the agent again."
      - alert: MurmurAgentSlow
        expr: "max by (job, instance, murmur_swarm_name, murmur_agent_zone, murmur_agent_name) (murmur_agent_awareness_score) > 4 and on (job, instance) murmur_membership_size{murmur_member_state=\"alive\"} > 1"
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Agent {{ or $labels.murmur_agent_name $labels.instance }} (zone {{ $labels.murmur_agent_zone }}, swarm {{ $labels.murmur_swarm_name }}) finds itself slow, at {{ $value }} of 8: it misses answers that came."
          description: "Give its machine CPU (`top` shows who takes it), and look at its network and at garbage collections."
      - alert: MurmurKeyDiffers
        expr: "max by (job, instance, murmur_swarm_name, murmur_agent_zone, murmur_agent_name) (murmur_agent_troubles{murmur_agent_trouble=\"key\"}) > 0"
        for: 15s
        labels:
          severity: warning
        annotations:
          summary: "Somebody speaks to agent {{ or $labels.murmur_agent_name $labels.instance }} (zone {{ $labels.murmur_agent_zone }}, swarm {{ $labels.murmur_swarm_name }}) with a key that it does not have."
          description: "`./murmur health` at this agent says from which address. If that is an agent of yours, give it the same `security.keys` and `swarm.id`, and start it again."
      - alert: MurmurSeedsSilent
        expr: "max by (job, instance, murmur_swarm_name, murmur_agent_zone, murmur_agent_name) (murmur_agent_troubles{murmur_agent_trouble=\"seeds\"}) > 0"
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "Agent {{ or $labels.murmur_agent_name $labels.instance }} (zone {{ $labels.murmur_agent_zone }}, swarm {{ $labels.murmur_swarm_name }}) does not find its swarm: no seed answers, or not at the address that others are told."
          description: "`./murmur health` at this agent names the seeds and the reason. One of them must run, be reached by UDP, and have the same `security.keys` and `swarm.id`."
      - alert: MurmurIdentityTwice
        expr: "max by (job, instance, murmur_swarm_name, murmur_agent_zone, murmur_agent_name) (murmur_agent_troubles{murmur_agent_trouble=\"identity\"}) > 0"
        for: 15s
        labels:
          severity: critical
        annotations:
          summary: "Two agents run as {{ or $labels.murmur_agent_name $labels.instance }} (zone {{ $labels.murmur_agent_zone }}, swarm {{ $labels.murmur_swarm_name }}), with one key."
          description: "A data directory was copied. Stop one of them, or start it once with `--new-identity`; `./murmur health` says where the other one is."
      - alert: MurmurClockWrong
        expr: "max by (job, instance, murmur_swarm_name, murmur_agent_zone, murmur_agent_name) (murmur_clock_difference_seconds) and on (job, instance) murmur_agent_troubles{murmur_agent_trouble=\"clock\"} > 0"
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: "The clock of agent {{ or $labels.murmur_agent_name $labels.instance }} (zone {{ $labels.murmur_agent_zone }}, swarm {{ $labels.murmur_swarm_name }}) is {{ $value | humanizeDuration }} ahead of those of the others, or behind if negative."
          description: "Set the clock of its machine, and have a time server keep it right: `timedatectl set-ntp true`."
      - alert: MurmurStoreFails
        expr: "max by (job, instance, murmur_swarm_name, murmur_agent_zone, murmur_agent_name) (murmur_agent_troubles{murmur_agent_trouble=\"store\"}) > 0"
        for: 15s
        labels:
          severity: critical
        annotations:
          summary: "Agent {{ or $labels.murmur_agent_name $labels.instance }} (zone {{ $labels.murmur_agent_zone }}, swarm {{ $labels.murmur_swarm_name }}) cannot save what it holds."
          description: "`./murmur health` at this agent says why. Mostly its disk is full (`df -h`): make room, and it saves by itself."
      - alert: MurmurStateFull
        expr: "max by (job, instance, murmur_swarm_name, murmur_agent_zone, murmur_agent_name) (murmur_agent_troubles{murmur_agent_trouble=\"memory\"}) > 0"
        for: 15s
        labels:
          severity: critical
        annotations:
          summary: "Agent {{ or $labels.murmur_agent_name $labels.instance }} (zone {{ $labels.murmur_agent_zone }}, swarm {{ $labels.murmur_swarm_name }}) is full: it refuses writes, and does not hold all that others do."
          description: "Delete what is not needed (`./murmur delete KEY`), or raise `limits` and the heap (`MURMUR_JAVA_OPTS=-Xmx256m`) at all agents."
      - alert: MurmurHeapFull
        expr: "max by (job, instance, murmur_swarm_name, murmur_agent_zone, murmur_agent_name) (jvm_memory_used_after_last_gc_bytes{jvm_memory_type=\"heap\", jvm_memory_pool_name=~\".*(Old|Tenured).*|ZHeap|Shenandoah|\"} / jvm_memory_limit_bytes) > 0.9"
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "The heap of agent {{ or $labels.murmur_agent_name $labels.instance }} (zone {{ $labels.murmur_agent_zone }}, swarm {{ $labels.murmur_swarm_name }}) is {{ $value | humanizePercentage }} full after a collection."
          description: "Start it with more (`MURMUR_JAVA_OPTS=-Xmx256m`), or have it hold less."
      - alert: MurmurPropagationSlow
        expr: "histogram_quantile(0.99, sum by (le, job, murmur_swarm_name) (rate(murmur_gossip_propagation_delay_seconds_bucket[5m]))) > 10"
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "One of 100 updates in swarm {{ $labels.murmur_swarm_name }} takes {{ $value | humanizeDuration }} and more to an agent."
          description: "Look for loss between agents, for slow agents (`MurmurAgentSlow`), and for clocks that differ: the delay is measured with two of them."
      - alert: MurmurExchangesUnanswered
        expr: "sum by (job, instance, murmur_swarm_name, murmur_agent_zone, murmur_agent_name) (rate(murmur_gossip_exchanges_total{murmur_exchange_outcome=\"unanswered\"}[5m])) / sum by (job, instance, murmur_swarm_name, murmur_agent_zone, murmur_agent_name) (rate(murmur_gossip_exchanges_total[5m])) > 0.3"
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value | humanizePercentage }} of the digests of agent {{ or $labels.murmur_agent_name $labels.instance }} (zone {{ $labels.murmur_agent_zone }}, swarm {{ $labels.murmur_swarm_name }}) are not answered."
          description: "Datagrams to or from it are lost: look at its network, and at `transport.receiveBuffer` and the system's limit for it."
      - alert: MurmurThrottled
        expr: "sum by (job, instance, murmur_swarm_name, murmur_agent_zone, murmur_agent_name) (rate(murmur_network_throttles_total[5m])) > 0"
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "Agent {{ or $labels.murmur_agent_name $labels.instance }} (zone {{ $labels.murmur_agent_zone }}, swarm {{ $labels.murmur_swarm_name }}) has more to send than its bound allows. Nothing is lost, it arrives later."
          description: "Write less, or raise `transport.datagramsMax` (`tree.datagramsMax` in a tree)."
      - alert: MurmurDatagramsRefused
        expr: "sum by (job, instance, murmur_swarm_name, murmur_agent_zone, murmur_agent_name) (rate(murmur_wire_refusals_total[5m])) > 1"
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "Agent {{ or $labels.murmur_agent_name $labels.instance }} (zone {{ $labels.murmur_agent_zone }}, swarm {{ $labels.murmur_swarm_name }}) receives {{ $value | humanize }} datagrams a second that have the swarm's key and are not of its protocol."
          description: "They come from agents of another version, mostly: `./murmur version` at each, and bring all to one."
      - alert: MurmurForgedEntries
        expr: "sum by (job, instance, murmur_swarm_name, murmur_agent_zone, murmur_agent_name) (increase(murmur_state_merges_total{murmur_state_merge_outcome=\"forged\"}[5m])) > 0"
        for: 0m
        labels:
          severity: critical
        annotations:
          summary: "Agent {{ or $labels.murmur_agent_name $labels.instance }} (zone {{ $labels.murmur_agent_zone }}, swarm {{ $labels.murmur_swarm_name }}) received entries that their owner did not sign. None was applied."
          description: "Somebody who has the swarm's key writes in others' names. Find the sender by the `process` spans, and change the key (`security.keys`)."
      - alert: MurmurVoterContradicts
        expr: "sum by (job, murmur_swarm_name) (increase(murmur_decision_contradictions_total[5m])) > 0"
        for: 0m
        labels:
          severity: critical
        annotations:
          summary: "A voter of swarm {{ $labels.murmur_swarm_name }} signed two things that exclude each other. It loses its vote for a week."
          description: "`./murmur voters` names it. Either its data directory was copied, so stop the copy, or somebody has its key or changed its program."
      - alert: MurmurDecisionsWait
        expr: "floor(quantile by (job, murmur_swarm_name) (0.5, murmur_question_open{murmur_question_state=\"due\"} and on (job, instance) murmur_agent_voter == 1)) > 0"
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "{{ $value }} questions of swarm {{ $labels.murmur_swarm_name }} wait for their results: the voters do not agree."
          description: "Voters with more than two thirds of the weight must run and hear each other. `./murmur members` shows the dead: start them again."
      - alert: MurmurQuorumLost
        expr: "sum by (job, murmur_swarm_name) (murmur_agent_troubles{murmur_agent_trouble=\"quorum\"}) > 0"
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value }} agents of swarm {{ $labels.murmur_swarm_name }} report that the voters cannot decide."
          description: "`./murmur voters` shows which voters are unreachable: start or reconnect them."
      - alert: MurmurPassportEnds
        expr: "max by (job, instance, murmur_swarm_name, murmur_agent_zone, murmur_agent_name) (murmur_passport_remaining_seconds) < 604800"
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "The passport of agent {{ or $labels.murmur_agent_name $labels.instance }} (zone {{ $labels.murmur_agent_zone }}, swarm {{ $labels.murmur_swarm_name }}) holds for {{ $value | humanizeDuration }} more."
          description: "Have the authority make a new one, `murmur ca issue NAME.request`, and put it in the place of the old one (`security.passport`). With 0s the agent has none that is valid, and `./murmur health` says why."
      - alert: MurmurLedgerHasNoLeader
        expr: "max by (job, instance, murmur_swarm_name, murmur_agent_zone, murmur_agent_name) (murmur_ledger_troubles{murmur_ledger_cause=\"no_leader\"}) > 0"
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "A shard of the ledger has no leader that agent {{ or $labels.murmur_agent_name $labels.instance }} (zone {{ $labels.murmur_agent_zone }}, swarm {{ $labels.murmur_swarm_name }}) knows. Its keys cannot be read or written there."
          description: "`./murmur ledger status` names the shard's members. More than half of them must run, and reach each other at `ledger.bind`. Keep every data directory: it may hold the last copy."
      - alert: MurmurLedgerDiskFails
        expr: "max by (job, instance, murmur_swarm_name, murmur_agent_zone, murmur_agent_name) (murmur_ledger_troubles{murmur_ledger_cause=\"storage\"}) > 0"
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "A replica of the ledger at agent {{ or $labels.murmur_agent_name $labels.instance }} (zone {{ $labels.murmur_agent_zone }}, swarm {{ $labels.murmur_swarm_name }}) cannot write to its disk, or has damaged files."
          description: "`./murmur ledger status` there says why. Make room in `store.dataDir`, or start the other members so that the replica can heal. Keep its files."
      - alert: MurmurLedgerLacksMember
        expr: "max by (job, instance, murmur_swarm_name, murmur_agent_zone, murmur_agent_name) (murmur_ledger_troubles{murmur_ledger_cause=\"degraded\"}) > 0"
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "A shard that agent {{ or $labels.murmur_agent_name $labels.instance }} (zone {{ $labels.murmur_agent_zone }}, swarm {{ $labels.murmur_swarm_name }}) leads has a member that is silent or behind, so it bears fewer failures."
          description: "`./murmur ledger status` there names the member. Start it again, or add an agent with `ledger.bind` to take its place."
      - alert: MurmurLedgerNearlyFull
        expr: "max by (job, instance, murmur_swarm_name, murmur_agent_zone, murmur_agent_name) (murmur_ledger_troubles{murmur_ledger_cause=\"nearly_full\"}) > 0"
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "A shard at agent {{ or $labels.murmur_agent_name $labels.instance }} (zone {{ $labels.murmur_agent_zone }}, swarm {{ $labels.murmur_swarm_name }}) holds nine tenths of what it may, or outgrows the heap."
          description: "Delete keys, or raise the heap if the health of the agent asks for it. A full shard refuses writes that need more room."
      - alert: MurmurLedgerNotFounded
        expr: "max by (job, instance, murmur_swarm_name, murmur_agent_zone, murmur_agent_name) (murmur_ledger_troubles{murmur_ledger_cause=\"not_founded\"}) > 0"
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Agent {{ or $labels.murmur_agent_name $labels.instance }} (zone {{ $labels.murmur_agent_zone }}, swarm {{ $labels.murmur_swarm_name }}) knows no ledger."
          description: "All agents of `ledger.founders` must run in one swarm, with the same founders, shards, replicas and size."
      - alert: MurmurLedgerFoundedTwice
        expr: "max by (job, instance, murmur_swarm_name, murmur_agent_zone, murmur_agent_name) (murmur_ledger_troubles{murmur_ledger_cause=\"other_ledger\"}) > 0"
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "Agent {{ or $labels.murmur_agent_name $labels.instance }} (zone {{ $labels.murmur_agent_zone }}, swarm {{ $labels.murmur_swarm_name }}) sees two ledgers in its swarm. Their keys and locks know nothing of each other."
          description: "`./murmur ledger status` shows the ledger of each agent. Stop the agents of the wrong one, move their folders `ledger` aside, and start them without `ledger.founders`. Keep those folders: they hold the only copies of that ledger's keys."
      - alert: MurmurLedgerLeadersChange
        expr: "max by (job, instance, murmur_swarm_name, murmur_agent_zone, murmur_agent_name) (increase(murmur_ledger_leader_changes_total[10m])) > 5"
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "A shard at agent {{ or $labels.murmur_agent_name $labels.instance }} (zone {{ $labels.murmur_agent_zone }}, swarm {{ $labels.murmur_swarm_name }}) had more than five leaders in ten minutes. Requests wait during each election."
          description: "Look for slow disks, busy machines and lost packets, or raise `ledger.electionTimeout`."
      - alert: MurmurApiErrors
        expr: "sum by (job, instance, murmur_swarm_name, murmur_agent_zone, murmur_agent_name) (rate(http_server_request_duration_seconds_count{error_type=~\"5..\"}[5m])) / sum by (job, instance, murmur_swarm_name, murmur_agent_zone, murmur_agent_name) (rate(http_server_request_duration_seconds_count[5m])) > 0.05"
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value | humanizePercentage }} of the requests to the API of agent {{ or $labels.murmur_agent_name $labels.instance }} (zone {{ $labels.murmur_agent_zone }}, swarm {{ $labels.murmur_swarm_name }}) fail."
          description: "Its log says why, with the trace of the request; `./murmur health` tells its troubles."
      - alert: MurmurApiFilesFail
        expr: "max by (job, instance, murmur_swarm_name, murmur_agent_zone, murmur_agent_name) (murmur_agent_troubles{murmur_agent_trouble=\"api\"}) > 0"
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "The API of agent {{ or $labels.murmur_agent_name $labels.instance }} (zone {{ $labels.murmur_agent_zone }}, swarm {{ $labels.murmur_swarm_name }}) has a fault in its files: tokens, certificate or record of changes. It works on with what it had."
          description: "`./murmur health` at this agent says which file, and what is wrong. The agent takes the mended file by itself."
      - alert: MurmurTelemetryDropped
        expr: "max by (job, instance, murmur_swarm_name, murmur_agent_zone, murmur_agent_name) (murmur_agent_troubles{murmur_agent_trouble=\"telemetry\"}) > 0 or sum by (job, instance, murmur_swarm_name, murmur_agent_zone, murmur_agent_name) (rate(otel_sdk_processor_span_processed_total{error_type=~\".+\"}[5m])) > 0"
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "The receiver of the spans and events of agent {{ or $labels.murmur_agent_name $labels.instance }} (zone {{ $labels.murmur_agent_zone }}, swarm {{ $labels.murmur_swarm_name }}) does not take them, so some are lost. The agent works on."
          description: "Look at the receiver, which is slow, away or refuses (`./murmur health` at the agent says why), or lower `telemetry.spanShare`."
      - alert: MurmurFailuresCascade
        expr: "max by (job, murmur_swarm_name) (murmur_swarm_patterns{murmur_pattern_kind=\"cascade\"}) > 0"
        for: 0m
        labels:
          severity: critical
        annotations:
          summary: "Members of swarm {{ $labels.murmur_swarm_name }} die one after the other."
          description: "`./murmur members` shows the dead. Look for what the next ones take over from them, such as load, and take that off the others before you start the dead again."
      - alert: MurmurAgentsInLockstep
        expr: "max by (job, murmur_swarm_name) (murmur_swarm_patterns{murmur_pattern_kind=\"lockstep\"}) > 0"
        for: 0m
        labels:
          severity: warning
        annotations:
          summary: "Agents of swarm {{ $labels.murmur_swarm_name }} write at the same moments, again and again."
          description: "`./murmur patterns` says how many. Mostly jobs start at the same second: give each a random delay, so that what they use is not asked by all at once."
      - alert: MurmurOpinionsSplit
        expr: "max by (job, murmur_swarm_name) (murmur_swarm_patterns{murmur_pattern_kind=\"split\"}) > 0"
        for: 0m
        labels:
          severity: warning
        annotations:
          summary: "Agents of swarm {{ $labels.murmur_swarm_name }} agreed, and hold two opinions now."
          description: "`./murmur patterns` says under which name, and `./murmur list` shows the value of each agent. A rollout that stopped half-way looks like this."
      - alert: MurmurAgentUnlikeOthers
        expr: "max by (job, murmur_swarm_name) (murmur_swarm_patterns{murmur_pattern_kind=\"anomaly\"}) > 0"
        for: 0m
        labels:
          severity: warning
        annotations:
          summary: "The numbers that one agent of swarm {{ $labels.murmur_swarm_name }} tells are far from those of all others."
          description: "`./murmur patterns` names the agent and its key. Look at what runs beside it."
      - alert: MurmurAgentsHerd
        expr: "max by (job, murmur_swarm_name) (murmur_swarm_patterns{murmur_pattern_kind=\"herding\"}) > 0"
        for: 0m
        labels:
          severity: warning
        annotations:
          summary: "Most agents of swarm {{ $labels.murmur_swarm_name }} moved to the same opinion within seconds."
          description: "`./murmur patterns` says under which name. If it names a server or a zone, that one may now get all the load."
      - alert: MurmurAgentsAgree
        expr: "max by (job, murmur_swarm_name) (murmur_swarm_patterns{murmur_pattern_kind=\"convergence\"}) > 0"
        for: 0m
        labels:
          severity: info
        annotations:
          summary: "Agents of swarm {{ $labels.murmur_swarm_name }} that differed came to agree."
          description: "Nothing needs to be done. `./murmur patterns` says under which name."
      - alert: MurmurTargetAway
        expr: "up{job=~\"swarm|collector|murmur.*\"} == 0"
        for: 45s
        labels:
          severity: critical
        annotations:
          summary: "Prometheus gets nothing from {{ $labels.instance }} (job {{ $labels.job }}): no other alert can tell of the agents behind it."
          description: "If it is the Collector, start it again: `otelcol --config=collector.yaml`. If it is an agent that serves its own metrics, look whether it runs."
      - alert: MurmurNothingTold
        expr: "absent(murmur_membership_size) unless on () up{job=~\"swarm|collector|murmur.*\"} == 0"
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: "No agent tells anything, so no other alert can tell of them."
          description: "Look whether agents run (`./murmur health`), whether their `telemetry.endpoint` is the Collector's, and whether Prometheus scrapes it."

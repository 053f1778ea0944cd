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
        expr: "sum by (job, murmur_swarm_name) (murmur_rollup_agents unless on (job, instance) (murmur_leader_term < on (job, murmur_swarm_name, murmur_group_id) group_left () max by (job, murmur_swarm_name, murmur_group_id) (murmur_leader_term)) or on (job, instance) murmur_membership_size{murmur_member_state=\"alive\"} ^ 0) and count by (job, murmur_swarm_name) (murmur_rollup_agents) or sum by (job, murmur_swarm_name) (floor(quantile by (job, murmur_swarm_name, murmur_group_id) (0.5, murmur_membership_size{murmur_member_state=\"alive\"})))"
      - record: instance:murmur_rollup_worst:max
        expr: "max by (job, instance, murmur_swarm_name, murmur_agent_zone, murmur_agent_name, murmur_rollup_measure) (label_replace(label_replace(label_replace( murmur_rollup_worst and on (job, instance) murmur_rollup_agents > 1, \"murmur_agent_name\", \"$1\", \"murmur_peer_name\", \"(.*)\"), \"murmur_agent_zone\", \"$1\", \"murmur_peer_zone\", \"(.*)\"), \"instance\", \"$1\", \"murmur_peer_id\", \"(.*)\"))"
  - name: murmur-alerts
    rules:
      - alert: MurmurMembersDead
        expr: "max by (job, murmur_swarm_name, murmur_peer_zone, murmur_peer_name, murmur_peer_id) (murmur_member_dead) unless on (murmur_peer_id) label_replace(target_info and on (job, instance) murmur_membership_size, \"murmur_peer_id\", \"$1\", \"murmur_agent_id\", \"(.+)\")"
        for: 30s
        labels:
          severity: warning
        annotations:
          summary: "Member {{ $labels.murmur_peer_name }} (zone {{ $labels.murmur_peer_zone }}, swarm {{ $labels.murmur_swarm_name }}) is dead: it does not respond to probes and exports no metrics."
          description: "Restart its agent with its data directory, or start a replacement. If it will not return, remove it: `./murmur forget {{ $labels.murmur_peer_name }}`."
      - alert: MurmurMembersParted
        expr: "max by (job, instance, murmur_swarm_name, murmur_agent_zone, murmur_agent_name) (murmur_membership_size{murmur_member_state=\"alive\"}) and on (job, instance) sum by (job, instance) (rate(murmur_network_datagrams_total{network_io_direction=\"transmit\"}[45s])) > 0 and on (job, instance) (target_info and on (murmur_agent_id) label_replace(murmur_member_dead, \"murmur_agent_id\", \"$1\", \"murmur_peer_id\", \"(.+)\"))"
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "Agent {{ or $labels.murmur_agent_name $labels.instance }} (zone {{ $labels.murmur_agent_zone }}, swarm {{ $labels.murmur_swarm_name }}) is running but partitioned from members that consider it dead. Live members in its view, including itself: {{ $value }}."
          description: "Compare `./murmur members` on both sides, and check firewalls, routes and `agent.advertise`. The agents reconnect automatically."
      - alert: MurmurMembershipDisagrees
        expr: "max by (job, instance, murmur_swarm_name, murmur_agent_zone, murmur_agent_name, murmur_group_id) (murmur_membership_size{murmur_member_state=\"alive\"}) - on (job, murmur_swarm_name, murmur_group_id) group_left floor(quantile by (job, murmur_swarm_name, murmur_group_id) (0.5, murmur_membership_size{murmur_member_state=\"alive\"})) != 0 unless on (job, instance) murmur_agent_troubles{murmur_agent_trouble=\"seeds\"} > 0 unless on (job, instance) murmur_agent_troubles{murmur_agent_trouble=\"waiting\"} > 0"
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "The live member count of agent {{ or $labels.murmur_agent_name $labels.instance }} (zone {{ $labels.murmur_agent_zone }}, swarm {{ $labels.murmur_swarm_name }}) differs by {{ $value }} from the median of its group."
          description: "Membership changes spread within seconds, so this agent is missing messages. Compare `./murmur members` on this agent and on another."
      - alert: MurmurNoLeader
        expr: "max by (job, murmur_swarm_name, murmur_group_id) (murmur_group_leaders) == 0 and on (job, murmur_swarm_name, murmur_group_id) max by (job, murmur_swarm_name, murmur_group_id) (murmur_membership_size{murmur_member_state=\"alive\"}) > 1"
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "Group {{ $labels.murmur_group_id }} of swarm {{ $labels.murmur_swarm_name }} has no leader."
          description: "A majority of its members must be able to reach each other. `./murmur members` on one of them shows the dead members: restart them, or remove them with `./murmur forget NAME`."
      - alert: MurmurLeadersChange
        expr: "sum by (job, murmur_swarm_name) (increase(murmur_leader_resignations_total{murmur_leader_resignation_reason!~\"handed_over|left\"}[5m])) > 10"
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Leaders in swarm {{ $labels.murmur_swarm_name }} keep stepping down."
          description: "Leaders are losing their leases. Check for packet loss within groups, and for slow agents (`MurmurAgentSlow`)."
      - alert: MurmurGroupLost
        expr: "max by (job, murmur_swarm_name) (murmur_hierarchy_lost_groups) > 0"
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "Swarm {{ $labels.murmur_swarm_name }} has lost contact with whole groups of agents. Lost groups: {{ $value }}."
          description: "`./murmur doctor` lists them. Restart their agents, or repair the network. If a group will not return, remove it: `./murmur forget --group ID`."
      - alert: MurmurNoSwarmLeader
        expr: "sum by (job, murmur_swarm_name) (murmur_agent_troubles{murmur_agent_trouble=\"tree\"}) > 0"
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "{{ $value }} agents in swarm {{ $labels.murmur_swarm_name }} cannot reach the swarm's leader, so their answers cover only part of the swarm."
          description: "The *Overview* dashboard names them, and `./murmur health` on one of them shows the cause. Check firewalls and routes between groups, and restart dead agents."
      - alert: MurmurGathersPartial
        expr: "sum by (job, murmur_swarm_name) (rate(murmur_gathers_total{murmur_gather_outcome=~\"partial|cut_off\"}[5m])) / sum by (job, murmur_swarm_name) (rate(murmur_gathers_total[5m])) > 0.5 unless on (job, murmur_swarm_name) (murmur_hierarchy_lost_groups > 0 or murmur_swarm_legacy)"
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value | humanizePercentage }} of the answers about swarm {{ $labels.murmur_swarm_name }} cover only part of it, although no group is lost."
          description: "`./murmur doctor` shows what is missing. Check for packet loss between groups and for slow leaders (`MurmurAgentSlow`), or give the requests a longer `--within`."
      - alert: MurmurGathersThrottled
        expr: "sum by (job, murmur_swarm_name) (rate(murmur_gathers_total{murmur_gather_outcome=\"throttled\"}[5m])) > 0"
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "Swarm {{ $labels.murmur_swarm_name }} gets more swarm-wide requests than it can serve, so some answers cover only one group."
          description: "`murmur_gathers_total` shows which agents ask. Make their applications poll `members`, `choose` and `count --key` less often, or use `--group`."
      - alert: MurmurSwitchUnfinished
        expr: "max by (job, murmur_swarm_name) (murmur_swarm_legacy{murmur_legacy_kind=\"flat\"}) > 0"
        for: 360m
        labels:
          severity: warning
        annotations:
          summary: "Swarm {{ $labels.murmur_swarm_name }} has had both flat agents and a tree for six hours."
          description: "Restart the remaining flat agents with `swarm.topology: hierarchical`. `./murmur doctor` shows where they were seen."
      - alert: MurmurGossipStopped
        expr: "sum by (job, instance, murmur_swarm_name, murmur_agent_zone, murmur_agent_name) (rate(murmur_gossip_rounds_total[45s])) == 0 and on (job, instance) murmur_membership_size{murmur_member_state=\"alive\"} > 1 unless on (job, instance) murmur_agent_troubles{murmur_agent_trouble=\"identity\"} > 0"
        for: 45s
        labels:
          severity: critical
        annotations:
          summary: "Agent {{ or $labels.murmur_agent_name $labels.instance }} (zone {{ $labels.murmur_agent_zone }}, swarm {{ $labels.murmur_swarm_name }}) is running but not gossiping: its event loop is stalled."
          description: "Take a thread dump for a bug report (`jcmd PID Thread.print`), then restart the agent."
      - alert: MurmurAgentSlow
        expr: "max by (job, instance, murmur_swarm_name, murmur_agent_zone, murmur_agent_name) (murmur_agent_awareness_score) > 4 and on (job, instance) murmur_membership_size{murmur_member_state=\"alive\"} > 1 unless on (job, instance) max_over_time(murmur_rollup_agents[5m]) > 1 or max by (job, instance, murmur_swarm_name, murmur_agent_zone, murmur_agent_name) (instance:murmur_rollup_worst:max{murmur_rollup_measure=\"awareness\"}) > 4"
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Agent {{ or $labels.murmur_agent_name $labels.instance }} (zone {{ $labels.murmur_agent_zone }}, swarm {{ $labels.murmur_swarm_name }}) is too slow to process responses in time: its local health score is {{ $value }} of 8."
          description: "Check its machine for CPU starvation (`top`), network problems and long garbage collection pauses."
      - alert: MurmurKeyDiffers
        expr: "max by (job, instance, murmur_swarm_name, murmur_agent_zone, murmur_agent_name) (murmur_agent_troubles{murmur_agent_trouble=\"key\"}) > 0"
        for: 15s
        labels:
          severity: warning
        annotations:
          summary: "Agent {{ or $labels.murmur_agent_name $labels.instance }} (zone {{ $labels.murmur_agent_zone }}, swarm {{ $labels.murmur_swarm_name }}) receives datagrams encrypted with a key that it does not have."
          description: "`./murmur health` on this agent shows the sender's address. If the sender is one of your agents, give it the same `security.keys` and `swarm.id`, and restart it."
      - alert: MurmurKeyringBehind
        expr: "max by (job, instance, murmur_swarm_name, murmur_agent_zone, murmur_agent_name) (murmur_agent_troubles{murmur_agent_trouble=\"keyring\"}) > 0"
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "Agent {{ or $labels.murmur_agent_name $labels.instance }} (zone {{ $labels.murmur_agent_zone }}, swarm {{ $labels.murmur_swarm_name }}) cannot apply the swarm's last change of keys, which holds up the rotation."
          description: "`./murmur health` on this agent shows the cause. Give it the key file of an agent that has the change, and run `./murmur reload`."
      - alert: MurmurAdmissionFails
        expr: "max by (job, instance, murmur_swarm_name, murmur_agent_zone, murmur_agent_name) (murmur_agent_troubles{murmur_agent_trouble=\"admission\"}) > 0"
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Agent {{ or $labels.murmur_agent_name $labels.instance }} (zone {{ $labels.murmur_agent_zone }}, swarm {{ $labels.murmur_swarm_name }}) is not admitted to its swarm, or has no capacity for revocations."
          description: "`./murmur health` on this agent shows the cause and the remedy."
      - alert: MurmurMemberFaulty
        expr: "max by (job, murmur_swarm_name, murmur_peer_zone, murmur_peer_name, murmur_peer_id) (murmur_member_faulty)"
        for: 0s
        labels:
          severity: critical
        annotations:
          summary: "Member {{ $labels.murmur_peer_name }} (zone {{ $labels.murmur_peer_zone }}, swarm {{ $labels.murmur_swarm_name }}) has sent forged data under its own key: it is compromised, damaged or misconfigured."
          description: "`./murmur health` on its peers shows what it sent. Stop it, and revoke its passport: `./murmur revoke`."
      - alert: MurmurAgentsNotAdmitted
        expr: "sum by (job, murmur_swarm_name, error_type) (rate(murmur_trust_refusals_total{error_type=~\".*_passport|revoked|join_token\"}[5m])) > 0"
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "Agents that have the key of swarm {{ $labels.murmur_swarm_name }} keep trying to join it without a valid passport or join token."
          description: "The logs of the agents that `murmur_trust_refusals_total` names show their ids. Give them a passport, or stop them."
      - alert: MurmurClaimsRefused
        expr: "sum by (job, murmur_swarm_name, error_type) (rate(murmur_trust_refusals_total{error_type!~\".*_passport|revoked|join_token\"}[5m])) > 0.1"
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "Agents in swarm {{ $labels.murmur_swarm_name }} keep refusing messages or claims that they cannot confirm."
          description: "Their logs name the reason and the sender. A lying member or a one-way firewall rule can cause this."
      - alert: MurmurSeedsSilent
        expr: "max by (job, instance, murmur_swarm_name, murmur_agent_zone, murmur_agent_name) (murmur_agent_troubles{murmur_agent_trouble=\"seeds\"}) > 0"
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "Agent {{ or $labels.murmur_agent_name $labels.instance }} (zone {{ $labels.murmur_agent_zone }}, swarm {{ $labels.murmur_swarm_name }}) cannot join its swarm: no seed responds, or not at the agent's advertised address."
          description: "`./murmur health` on this agent shows the seeds and the cause. At least one seed must be running, be reachable over UDP, and have the same `security.keys` and `swarm.id`."
      - alert: MurmurAgentWaiting
        expr: "max by (job, instance, murmur_swarm_name, murmur_agent_zone, murmur_agent_name) (murmur_agent_troubles{murmur_agent_trouble=\"waiting\"}) > 0"
        for: 30m
        labels:
          severity: warning
        annotations:
          summary: "Agent {{ or $labels.murmur_agent_name $labels.instance }} (zone {{ $labels.murmur_agent_zone }}, swarm {{ $labels.murmur_swarm_name }}) is still waiting for a busy swarm to admit it."
          description: "Its seeds respond, but run late. Give the members more CPU, or start fewer agents at once."
      - alert: MurmurAgentIsolated
        expr: "max by (job, instance, murmur_swarm_name, murmur_agent_zone, murmur_agent_name) (murmur_agent_troubles{murmur_agent_trouble=\"isolated\"}) > 0"
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Agent {{ or $labels.murmur_agent_name $labels.instance }} (zone {{ $labels.murmur_agent_zone }}, swarm {{ $labels.murmur_swarm_name }}) reaches none of the members that it knows."
          description: "`./murmur members` on this agent lists them. Restart or reconnect them, or run `./murmur forget` for those that are gone for good."
      - alert: MurmurIdentityTwice
        expr: "max by (job, instance, murmur_swarm_name, murmur_agent_zone, murmur_agent_name) (murmur_agent_troubles{murmur_agent_trouble=\"identity\"}) > 0"
        for: 15s
        labels:
          severity: critical
        annotations:
          summary: "Two agents are running as {{ or $labels.murmur_agent_name $labels.instance }} (zone {{ $labels.murmur_agent_zone }}, swarm {{ $labels.murmur_swarm_name }}), with the same identity key."
          description: "A data directory was copied. Stop the copy. `./murmur health` shows the address of the other agent, and the steps to a new identity."
      - alert: MurmurClockWrong
        expr: "max by (job, instance, murmur_swarm_name, murmur_agent_zone, murmur_agent_name) (murmur_clock_difference_seconds) and on (job, instance) murmur_agent_troubles{murmur_agent_trouble=\"clock\"} > 0"
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: "The clock of agent {{ or $labels.murmur_agent_name $labels.instance }} (zone {{ $labels.murmur_agent_zone }}, swarm {{ $labels.murmur_swarm_name }}) is off by {{ $value | humanizeDuration }} from those of other members (positive is ahead)."
          description: "Correct the system clock, and enable time synchronisation: `timedatectl set-ntp true`."
      - alert: MurmurStoreFails
        expr: "max by (job, instance, murmur_swarm_name, murmur_agent_zone, murmur_agent_name) (murmur_agent_troubles{murmur_agent_trouble=\"store\"}) > 0"
        for: 15s
        labels:
          severity: critical
        annotations:
          summary: "Agent {{ or $labels.murmur_agent_name $labels.instance }} (zone {{ $labels.murmur_agent_zone }}, swarm {{ $labels.murmur_swarm_name }}) cannot persist its state."
          description: "`./murmur health` on this agent shows the cause, usually a full disk (`df -h`). Free some space; the agent retries automatically."
      - alert: MurmurProgramFails
        expr: "max by (job, instance, murmur_swarm_name, murmur_agent_zone, murmur_agent_name) (murmur_agent_troubles{murmur_agent_trouble=\"program\"}) > 0"
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "The program in agent {{ or $labels.murmur_agent_name $labels.instance }} (zone {{ $labels.murmur_agent_zone }}, swarm {{ $labels.murmur_swarm_name }}) has failed, or is blocked."
          description: "The application's log names the program, the callback and the line. A failed program stays stopped until the application starts a new agent."
      - alert: MurmurServiceUnhealthy
        expr: "max by (job, instance, murmur_swarm_name, murmur_agent_zone, murmur_agent_name) (murmur_service_instances{murmur_service_health=\"unhealthy\"}) > 0 unless on (job, instance) max_over_time(murmur_rollup_agents[5m]) > 1 or max by (job, instance, murmur_swarm_name, murmur_agent_zone, murmur_agent_name) (instance:murmur_rollup_worst:max{murmur_rollup_measure=\"unhealthy_services\"}) > 0"
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "Agent {{ or $labels.murmur_agent_name $labels.instance }} (zone {{ $labels.murmur_agent_zone }}, swarm {{ $labels.murmur_swarm_name }}) has services that fail their checks, so lookups omit them. Unhealthy services: {{ $value }}."
          description: "The agent's log names each service, and why its check fails. Repair the service, or deregister it."
      - alert: MurmurHandlerFails
        expr: "sum by (job, instance, murmur_swarm_name, murmur_agent_zone, murmur_agent_name) (increase(murmur_handler_runs_total{murmur_handler_outcome=~\"failed|dropped\"}[5m])) > 0 unless on (job, instance) max_over_time(murmur_rollup_agents[5m]) > 1 or max by (job, instance, murmur_swarm_name, murmur_agent_zone, murmur_agent_name) (instance:murmur_rollup_worst:max{murmur_rollup_measure=\"failed_handlers\"}) > 0"
        for: 0m
        labels:
          severity: warning
        annotations:
          summary: "A handler of agent {{ or $labels.murmur_agent_name $labels.instance }} (zone {{ $labels.murmur_agent_zone }}, swarm {{ $labels.murmur_swarm_name }}) failed, or was not run because its queue was full."
          description: "The agent's log has the command's exit code and output. Repair the command, or raise its `within` if it timed out. The run is not repeated."
      - alert: MurmurAgentOverloaded
        expr: "max by (job, instance, murmur_swarm_name, murmur_agent_zone, murmur_agent_name) (murmur_agent_troubles{murmur_agent_trouble=\"overload\"}) > 0"
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Agent {{ or $labels.murmur_agent_name $labels.instance }} (zone {{ $labels.murmur_agent_zone }}, swarm {{ $labels.murmur_swarm_name }}) keeps running late."
          description: "It drops stale requests, and may lose its lease. Give it more CPU, or look for swapping, CPU throttling and long garbage collections on its machine."
      - alert: MurmurWritesThrottled
        expr: "max by (job, instance, murmur_swarm_name, murmur_agent_zone, murmur_agent_name) (murmur_agent_troubles{murmur_agent_trouble=\"throttled\"}) > 0"
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "An application at agent {{ or $labels.murmur_agent_name $labels.instance }} (zone {{ $labels.murmur_agent_zone }}, swarm {{ $labels.murmur_swarm_name }}) writes faster than the swarm can take it."
          description: "Its writes wait or get 429, and every member spends CPU on them. Look for a loop in that application, or give the members more CPU or `tree.bandwidth`."
      - alert: MurmurValuesDiscarded
        expr: "max by (job, instance, murmur_swarm_name, murmur_agent_zone, murmur_agent_name) (murmur_agent_troubles{murmur_agent_trouble=\"discarded\"}) > 0"
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "Agent {{ or $labels.murmur_agent_name $labels.instance }} (zone {{ $labels.murmur_agent_zone }}, swarm {{ $labels.murmur_swarm_name }}) discarded values after a long absence."
          description: "The swarm has probably deleted them. `./murmur discarded` lists them with their deadline, and takes `--restore` or `--drop`."
      - alert: MurmurHorizonShort
        expr: "max by (job, instance, murmur_swarm_name, murmur_agent_zone, murmur_agent_name) (murmur_agent_troubles{murmur_agent_trouble=\"horizon\"}) > 0"
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "Agent {{ or $labels.murmur_agent_name $labels.instance }} (zone {{ $labels.murmur_agent_zone }}, swarm {{ $labels.murmur_swarm_name }}) shortens the swarm's horizon for lack of room."
          description: "A partition that outlasts the horizon may undo deletions. Raise this agent's heap and `limits`, or delete fewer keys. To accept a short horizon, set `gossip.tombstone` on all agents."
      - alert: MurmurOutputUnread
        expr: "max by (job, instance, murmur_swarm_name, murmur_agent_zone, murmur_agent_name) (murmur_agent_troubles{murmur_agent_trouble=\"buffers\"}) > 0"
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "Agent {{ or $labels.murmur_agent_name $labels.instance }} (zone {{ $labels.murmur_agent_zone }}, swarm {{ $labels.murmur_swarm_name }}) closed API connections for lack of buffers."
          description: "Its log names the clients that left output unread. Resume or stop them, or raise the heap."
      - alert: MurmurStateFull
        expr: "max by (job, instance, murmur_swarm_name, murmur_agent_zone, murmur_agent_name) (murmur_agent_troubles{murmur_agent_trouble=\"memory\"}) > 0"
        for: 15s
        labels:
          severity: critical
        annotations:
          summary: "The state of agent {{ or $labels.murmur_agent_name $labels.instance }} (zone {{ $labels.murmur_agent_zone }}, swarm {{ $labels.murmur_swarm_name }}) is full: it rejects writes and lacks entries that other agents have."
          description: "Delete unneeded keys (`./murmur delete KEY`), or raise `limits` and the heap size (`MURMUR_JAVA_OPTS=-Xmx256m`) on all agents."
      - alert: MurmurAgentIncomplete
        expr: "max by (job, instance, murmur_swarm_name, murmur_agent_zone, murmur_agent_name) (murmur_agent_troubles{murmur_agent_trouble=\"incomplete\"}) > 0"
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "Agent {{ or $labels.murmur_agent_name $labels.instance }} (zone {{ $labels.murmur_agent_zone }}, swarm {{ $labels.murmur_swarm_name }}) lacks entries that did not fit, so it is unready and rejects reads."
          description: "Give it more heap or higher `limits`, or delete entries at an agent that is ready. If no agent is ready, give one more heap. It then recovers by itself."
      - alert: MurmurValuesMissing
        expr: "max by (job, instance, murmur_swarm_name, murmur_agent_zone, murmur_agent_name) (murmur_agent_troubles{murmur_agent_trouble=\"values\"}) > 0"
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "Agent {{ or $labels.murmur_agent_name $labels.instance }} (zone {{ $labels.murmur_agent_zone }}, swarm {{ $labels.murmur_swarm_name }}) lacks large values, which have too few copies or are lost."
          description: "Stop replacing agents. `./murmur doctor` on this agent names some keys. If the values do not fit, raise its heap and `limits.contents`. Otherwise start an agent that has them, or write or delete the keys."
      - alert: MurmurHeapFull
        expr: "max by (job, instance, murmur_swarm_name, murmur_agent_zone, murmur_agent_name) (jvm_memory_used_after_last_gc_bytes{jvm_memory_type=\"heap\", jvm_memory_pool_name=~\".*(Old|Tenured).*|ZHeap|Shenandoah|\"} / jvm_memory_limit_bytes) > 0.9 unless on (job, instance) max_over_time(murmur_rollup_agents[5m]) > 1 or max by (job, instance, murmur_swarm_name, murmur_agent_zone, murmur_agent_name) (instance:murmur_rollup_worst:max{murmur_rollup_measure=\"heap\"}) > 0.9"
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "The heap of agent {{ or $labels.murmur_agent_name $labels.instance }} (zone {{ $labels.murmur_agent_zone }}, swarm {{ $labels.murmur_swarm_name }}) is {{ $value | humanizePercentage }} full after garbage collection."
          description: "Restart it with a larger heap (`MURMUR_JAVA_OPTS=-Xmx256m`), or store less data."
      - alert: MurmurPropagationSlow
        expr: "histogram_quantile(0.99, sum by (le, job, murmur_swarm_name) (rate(murmur_gossip_propagation_delay_seconds_bucket[5m]))) > 10"
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "The p99 propagation delay in swarm {{ $labels.murmur_swarm_name }} is {{ $value | humanizeDuration }}."
          description: "Check for packet loss, slow agents (`MurmurAgentSlow`) and clock skew: the delay is measured across two clocks."
      - alert: MurmurExchangesUnanswered
        expr: "sum by (job, instance, murmur_swarm_name, murmur_agent_zone, murmur_agent_name) (rate(murmur_gossip_exchanges_total{murmur_exchange_outcome=\"unanswered\"}[5m])) / sum by (job, instance, murmur_swarm_name, murmur_agent_zone, murmur_agent_name) (rate(murmur_gossip_exchanges_total[5m])) > 0.3 unless on (job, instance) max_over_time(murmur_rollup_agents[5m]) > 1 or max by (job, instance, murmur_swarm_name, murmur_agent_zone, murmur_agent_name) (instance:murmur_rollup_worst:max{murmur_rollup_measure=\"unanswered_exchanges\"}) > 0.3"
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value | humanizePercentage }} of the digests sent by agent {{ or $labels.murmur_agent_name $labels.instance }} (zone {{ $labels.murmur_agent_zone }}, swarm {{ $labels.murmur_swarm_name }}) get no response."
          description: "Datagrams to or from the agent are being lost. Check its network, `transport.receiveBuffer`, and the operating system's limit for that buffer."
      - alert: MurmurThrottled
        expr: "sum by (job, instance, murmur_swarm_name, murmur_agent_zone, murmur_agent_name) (rate(murmur_network_throttles_total[5m])) > 0 unless on (job, instance) max_over_time(murmur_rollup_agents[5m]) > 1 or max by (job, instance, murmur_swarm_name, murmur_agent_zone, murmur_agent_name) (instance:murmur_rollup_worst:max{murmur_rollup_measure=\"throttled_datagrams\"}) > 0"
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "Agent {{ or $labels.murmur_agent_name $labels.instance }} (zone {{ $labels.murmur_agent_zone }}, swarm {{ $labels.murmur_swarm_name }}) has reached its rate limit for sending. Updates are delayed, not lost."
          description: "Reduce the write rate, or raise `transport.datagramsMax` (`tree.bandwidth` in a tree)."
      - alert: MurmurDatagramsRefused
        expr: "sum by (job, instance, murmur_swarm_name, murmur_agent_zone, murmur_agent_name) (rate(murmur_wire_refusals_total[5m])) > 1 unless on (job, instance) max_over_time(murmur_rollup_agents[5m]) > 1 or max by (job, instance, murmur_swarm_name, murmur_agent_zone, murmur_agent_name) (instance:murmur_rollup_worst:max{murmur_rollup_measure=\"invalid_datagrams\"}) > 1"
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "Agent {{ or $labels.murmur_agent_name $labels.instance }} (zone {{ $labels.murmur_agent_zone }}, swarm {{ $labels.murmur_swarm_name }}) rejects {{ $value | humanize }} datagrams per second that use the swarm's key but not its protocol."
          description: "The senders usually run another version. Check `./murmur version` on each agent, and bring all to the same version."
      - alert: MurmurForgedEntries
        expr: "sum by (job, instance, murmur_swarm_name, murmur_agent_zone, murmur_agent_name) (increase(murmur_state_merges_total{murmur_state_merge_outcome=\"forged\"}[5m])) > 0 unless on (job, instance) max_over_time(murmur_rollup_agents[5m]) > 1 or max by (job, instance, murmur_swarm_name, murmur_agent_zone, murmur_agent_name) (instance:murmur_rollup_worst:max{murmur_rollup_measure=\"forged_entries\"}) > 0"
        for: 0m
        labels:
          severity: critical
        annotations:
          summary: "Agent {{ or $labels.murmur_agent_name $labels.instance }} (zone {{ $labels.murmur_agent_zone }}, swarm {{ $labels.murmur_swarm_name }}) received entries that their owner did not sign. None was applied."
          description: "Someone with the swarm's key is impersonating other agents. Find the sender in the `process` spans, and rotate the key (`security.keys`)."
      - alert: MurmurVoterContradicts
        expr: "sum by (job, murmur_swarm_name) (increase(murmur_decision_contradictions_total[5m])) > 0"
        for: 0m
        labels:
          severity: critical
        annotations:
          summary: "A voter in swarm {{ $labels.murmur_swarm_name }} signed two conflicting messages. It loses its vote for a week."
          description: "`./murmur voters` identifies it. If its data directory was copied, stop the copy. Otherwise its key was stolen or its software was modified."
      - alert: MurmurDecisionsWait
        expr: "floor(quantile by (job, murmur_swarm_name) (0.5, murmur_question_open{murmur_question_state=\"due\"} and on (job, instance) murmur_agent_voter == 1)) > 0"
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "{{ $value }} questions in swarm {{ $labels.murmur_swarm_name }} are overdue: the voters cannot agree on their results."
          description: "Voters with more than two thirds of the weight must be running and able to reach each other. `./murmur members` shows the dead ones: restart them."
      - alert: MurmurQuorumLost
        expr: "sum by (job, murmur_swarm_name) (murmur_agent_troubles{murmur_agent_trouble=\"quorum\"}) > 0"
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value }} agents in swarm {{ $labels.murmur_swarm_name }} report that the voters cannot decide."
          description: "`./murmur voters` shows which voters are unreachable: start or reconnect them."
      - alert: MurmurCensusUnavailable
        expr: "max by (job, instance, murmur_swarm_name, murmur_agent_zone, murmur_agent_name) (murmur_agent_troubles{murmur_agent_trouble=\"census\"}) > 0"
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Agent {{ or $labels.murmur_agent_name $labels.instance }} (zone {{ $labels.murmur_agent_zone }}, swarm {{ $labels.murmur_swarm_name }}) has an invalid roll, or cannot load the library that signs ballots."
          description: "`./murmur health` on this agent shows the cause. Replace the file in `security.roll`, or install libstdc++."
      - alert: MurmurEnrolmentFails
        expr: "max by (job, instance, murmur_swarm_name, murmur_agent_zone, murmur_agent_name) (murmur_agent_troubles{murmur_agent_trouble=\"enrolment\"}) > 0"
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Agent {{ or $labels.murmur_agent_name $labels.instance }} (zone {{ $labels.murmur_agent_zone }}, swarm {{ $labels.murmur_swarm_name }}) cannot obtain or renew its passport, or is an issuer whose delegation is invalid or expires within 30 days."
          description: "`./murmur health` on this agent shows the cause. `./murmur delegate --key authority.key` renews all delegations. Otherwise start an issuer, or create a join token with `./murmur invite`."
      - alert: MurmurRenewalDue
        expr: "max by (job, instance, murmur_swarm_name, murmur_agent_zone, murmur_agent_name) (murmur_agent_troubles{murmur_agent_trouble=\"renewal\"}) > 0"
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Agent {{ or $labels.murmur_agent_name $labels.instance }} (zone {{ $labels.murmur_agent_zone }}, swarm {{ $labels.murmur_swarm_name }}) holds a long-lived join token that expires within a week, or a long-lived passport of the authority that expires within 30 days."
          description: "`./murmur health` on this agent shows which, and the command that replaces it."
      - alert: MurmurPassportEnds
        expr: "max by (job, instance, murmur_swarm_name, murmur_agent_zone, murmur_agent_name) (murmur_passport_remaining_seconds) < 604800 unless on (job, instance) max_over_time(murmur_rollup_agents[5m]) > 1 or max by (job, instance, murmur_swarm_name, murmur_agent_zone, murmur_agent_name) (instance:murmur_rollup_worst:max{murmur_rollup_measure=\"passport\"}) < 604800"
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "The passport of agent {{ or $labels.murmur_agent_name $labels.instance }} (zone {{ $labels.murmur_agent_zone }}, swarm {{ $labels.murmur_swarm_name }}) expires in {{ $value | humanizeDuration }}."
          description: "Issue a new one with `murmur ca issue NAME.request`, and replace the file at `security.passport`. 0s means that the agent has no valid passport; `./murmur health` shows why."
      - alert: MurmurLedgerHasNoLeader
        expr: "max by (job, instance, murmur_swarm_name, murmur_agent_zone, murmur_agent_name) (murmur_ledger_troubles{murmur_ledger_cause=\"no_leader\"}) > 0"
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "Agent {{ or $labels.murmur_agent_name $labels.instance }} (zone {{ $labels.murmur_agent_zone }}, swarm {{ $labels.murmur_swarm_name }}) cannot reach a leader for a ledger shard, so it cannot read or write that shard's keys."
          description: "`./murmur ledger status` lists the shard's members. A majority must be running and able to reach each other at `ledger.bind`. Keep every data directory: it may contain the last copy."
      - alert: MurmurLedgerDiskFails
        expr: "max by (job, instance, murmur_swarm_name, murmur_agent_zone, murmur_agent_name) (murmur_ledger_troubles{murmur_ledger_cause=\"storage\"}) > 0"
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "A ledger replica on agent {{ or $labels.murmur_agent_name $labels.instance }} (zone {{ $labels.murmur_agent_zone }}, swarm {{ $labels.murmur_swarm_name }}) cannot write to its disk, or has corrupt files."
          description: "`./murmur ledger status` on this agent shows the cause. Free space in `store.dataDir`, or start the other members so that the replica can recover from them. Keep its files."
      - alert: MurmurLedgerLacksMember
        expr: "max by (job, instance, murmur_swarm_name, murmur_agent_zone, murmur_agent_name) (murmur_ledger_troubles{murmur_ledger_cause=\"degraded\"}) > 0"
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "A shard led by agent {{ or $labels.murmur_agent_name $labels.instance }} (zone {{ $labels.murmur_agent_zone }}, swarm {{ $labels.murmur_swarm_name }}) has an unreachable or lagging member, so it tolerates fewer failures."
          description: "`./murmur ledger status` on this agent identifies the member. Restart it, or add an agent with `ledger.bind` to replace it."
      - alert: MurmurLedgerNearlyFull
        expr: "max by (job, instance, murmur_swarm_name, murmur_agent_zone, murmur_agent_name) (murmur_ledger_troubles{murmur_ledger_cause=\"nearly_full\"}) > 0"
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "A shard on agent {{ or $labels.murmur_agent_name $labels.instance }} (zone {{ $labels.murmur_agent_zone }}, swarm {{ $labels.murmur_swarm_name }}) is at 90 % of its size limit, or is outgrowing the heap."
          description: "Delete keys, or raise the heap size if `./murmur health` recommends it. A full shard rejects writes that need more space."
      - alert: MurmurLedgerNotFounded
        expr: "max by (job, instance, murmur_swarm_name, murmur_agent_zone, murmur_agent_name) (murmur_ledger_troubles{murmur_ledger_cause=\"not_founded\"}) > 0"
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Agent {{ or $labels.murmur_agent_name $labels.instance }} (zone {{ $labels.murmur_agent_zone }}, swarm {{ $labels.murmur_swarm_name }}) has not founded (bootstrapped) or discovered a ledger."
          description: "All agents in `ledger.founders` must be running in the same swarm, with the same founders, shards, replicas and size."
      - alert: MurmurLedgerFoundedTwice
        expr: "max by (job, instance, murmur_swarm_name, murmur_agent_zone, murmur_agent_name) (murmur_ledger_troubles{murmur_ledger_cause=\"other_ledger\"}) > 0"
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "Agent {{ or $labels.murmur_agent_name $labels.instance }} (zone {{ $labels.murmur_agent_zone }}, swarm {{ $labels.murmur_swarm_name }}) sees two ledgers in its swarm. Their keys and locks are independent of each other."
          description: "`./murmur ledger status` shows each agent's ledger. Stop the agents of the wrong one, move their `ledger` directories aside, and start them without `ledger.founders`. Keep those directories: they contain the only copies of that ledger's keys."
      - alert: MurmurLedgerLeadersChange
        expr: "max by (job, instance, murmur_swarm_name, murmur_agent_zone, murmur_agent_name) (increase(murmur_ledger_leader_changes_total[10m])) > 5"
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "A shard on agent {{ or $labels.murmur_agent_name $labels.instance }} (zone {{ $labels.murmur_agent_zone }}, swarm {{ $labels.murmur_swarm_name }}) changed leader more than five times in ten minutes. Requests wait during each election."
          description: "Check for slow disks, overloaded machines and packet loss, or raise `ledger.electionTimeout`."
      - alert: MurmurApiErrors
        expr: "sum by (job, instance, murmur_swarm_name, murmur_agent_zone, murmur_agent_name) (rate(http_server_request_duration_seconds_count{error_type=~\"5..\"}[5m])) / sum by (job, instance, murmur_swarm_name, murmur_agent_zone, murmur_agent_name) (rate(http_server_request_duration_seconds_count[5m])) > 0.05 unless on (job, instance) max_over_time(murmur_rollup_agents[5m]) > 1 or max by (job, instance, murmur_swarm_name, murmur_agent_zone, murmur_agent_name) (instance:murmur_rollup_worst:max{murmur_rollup_measure=\"failed_requests\"}) > 0.05"
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value | humanizePercentage }} of the API requests to agent {{ or $labels.murmur_agent_name $labels.instance }} (zone {{ $labels.murmur_agent_zone }}, swarm {{ $labels.murmur_swarm_name }}) fail."
          description: "The agent's log has the cause and the trace of each request. `./murmur health` lists its health problems."
      - alert: MurmurApiFilesFail
        expr: "max by (job, instance, murmur_swarm_name, murmur_agent_zone, murmur_agent_name) (murmur_agent_troubles{murmur_agent_trouble=\"api\"}) > 0"
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "The token file, certificate or audit log of the API of agent {{ or $labels.murmur_agent_name $labels.instance }} (zone {{ $labels.murmur_agent_zone }}, swarm {{ $labels.murmur_swarm_name }}) has a problem. The API keeps using what it last loaded."
          description: "`./murmur health` on this agent shows the file and the error. The agent reloads the file once it is fixed."
      - alert: MurmurTelemetryDropped
        expr: "max by (job, instance, murmur_swarm_name, murmur_agent_zone, murmur_agent_name) (murmur_agent_troubles{murmur_agent_trouble=\"telemetry\"}) > 0 or sum by (job, instance, murmur_swarm_name, murmur_agent_zone, murmur_agent_name) (rate(otel_sdk_processor_span_processed_total{error_type=~\".+\"}[5m])) > 0 unless on (job, instance) max_over_time(murmur_rollup_agents[5m]) > 1 or max by (job, instance, murmur_swarm_name, murmur_agent_zone, murmur_agent_name) (instance:murmur_rollup_worst:max{murmur_rollup_measure=\"dropped_spans\"}) > 0"
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "Agent {{ or $labels.murmur_agent_name $labels.instance }} (zone {{ $labels.murmur_agent_zone }}, swarm {{ $labels.murmur_swarm_name }}) is dropping spans or events, because the receiver does not accept them. The agent is otherwise unaffected."
          description: "Check whether the receiver is slow, down or rejecting exports (`./murmur health` on the agent shows the cause), or lower `telemetry.spanShare`."
      - alert: MurmurFailuresCascade
        expr: "max by (job, murmur_swarm_name) (murmur_swarm_patterns{murmur_pattern_kind=\"cascade\"}) > 0"
        for: 0m
        labels:
          severity: critical
        annotations:
          summary: "Members of swarm {{ $labels.murmur_swarm_name }} are failing one after another."
          description: "`./murmur members` shows the dead members. Find out what shifts from them to the survivors, such as load, and relieve the survivors before you restart the dead."
      - alert: MurmurAgentsInLockstep
        expr: "max by (job, murmur_swarm_name) (murmur_swarm_patterns{murmur_pattern_kind=\"lockstep\"}) > 0"
        for: 0m
        labels:
          severity: warning
        annotations:
          summary: "Agents in swarm {{ $labels.murmur_swarm_name }} repeatedly write at the same time."
          description: "`./murmur patterns` shows how many. The usual cause is jobs that start in the same second: add random jitter, so that they do not all hit shared resources at once."
      - alert: MurmurOpinionsSplit
        expr: "max by (job, murmur_swarm_name) (murmur_swarm_patterns{murmur_pattern_kind=\"split\"}) > 0"
        for: 0m
        labels:
          severity: warning
        annotations:
          summary: "Agents in swarm {{ $labels.murmur_swarm_name }} that agreed are split between two values."
          description: "`./murmur patterns` shows the key name, and `./murmur list` shows each agent's value. A stalled rollout looks like this."
      - alert: MurmurAgentUnlikeOthers
        expr: "max by (job, murmur_swarm_name) (murmur_swarm_patterns{murmur_pattern_kind=\"anomaly\"}) > 0"
        for: 0m
        labels:
          severity: warning
        annotations:
          summary: "One agent in swarm {{ $labels.murmur_swarm_name }} publishes values far from those of all others."
          description: "`./murmur patterns` shows the agent and its key. Check the workload on its machine."
      - alert: MurmurAgentsHerd
        expr: "max by (job, murmur_swarm_name) (murmur_swarm_patterns{murmur_pattern_kind=\"herding\"}) > 0"
        for: 0m
        labels:
          severity: warning
        annotations:
          summary: "Most agents in swarm {{ $labels.murmur_swarm_name }} switched to the same value within seconds."
          description: "`./murmur patterns` shows the key name. If the value is a server or a zone, it may now receive all the load."
      - alert: MurmurAgentsAgree
        expr: "max by (job, murmur_swarm_name) (murmur_swarm_patterns{murmur_pattern_kind=\"convergence\"}) > 0"
        for: 0m
        labels:
          severity: info
        annotations:
          summary: "Agents in swarm {{ $labels.murmur_swarm_name }} converged on the same value."
          description: "No action is needed. `./murmur patterns` shows the key name."
      - alert: MurmurTargetAway
        expr: "up{job=~\"swarm|collector|murmur.*\"} == 0"
        for: 45s
        labels:
          severity: critical
        annotations:
          summary: "Prometheus cannot scrape {{ $labels.instance }} (job {{ $labels.job }}), so no other alert can fire for the agents behind it."
          description: "If it is the Collector, restart it: `otelcol --config=collector.yaml`. If it is an agent that serves its own metrics, check that it is running."
      - alert: MurmurNothingTold
        expr: "absent(murmur_membership_size) unless on () up{job=~\"swarm|collector|murmur.*\"} == 0"
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: "No agent is exporting metrics, so no other alert can fire for them."
          description: "Check that the agents are running (`./murmur health`), that their `telemetry.endpoint` points to the Collector, and that Prometheus scrapes it."

image:
  repository: localhost/murmur   # the name under which nodes import the image file; or your registry's
  tag: ""                        # empty for the chart's appVersion
  slim: [sidecar]                # which of sidecar, agent and issuer use TAG-slim; none does if the tag has a digest
  native: []                     # which of sidecar, agent, issuer and ledger use TAG-native instead
  pullPolicy: IfNotPresent
  pullSecrets: []                # such as [{name: registry}]

# An existing Secret with murmur.tokens, and with the files of `murmur init --secret` or, without issuers, swarm.key. It is mounted
# at /etc/murmur/secret. The chart generates no key: one that changed at an upgrade would split the swarm.
secret: murmur
# The Secret's other files to which `config` refers, such as [collector.pem]. Without issuers, pods mount all its files.
secretFiles: []

# Whether `agent` and `ledger` serve their API by HTTPS, with api.pem and api.key of the Secret. Without it, tokens cross the
# cluster's network in the clear, so turn it off only if that network encrypts them.
https: true

# Settings of all agents, as in murmur.yaml. Write the key "on" of a handler in quotes, or Helm reads it as true.
# The grace period of the chart's pods is 15 s longer than api.drain.
config:
  security:
    envelopeMin: 2   # 3 lets no member send in another's name; with issuers it is always 3

# More variables for all agents, such as
# [{name: OTEL_EXPORTER_OTLP_HEADERS, valueFrom: {secretKeyRef: {name: otlp, key: headers}}}]
env: []

# Whether agents serve metrics for Prometheus, at the port named "metrics" (9464).
metrics: false

# Files for your monitoring, which the chart does not run.
observe:
  dashboards: false   # ConfigMaps with the label grafana_dashboard, which the sidecar of Grafana's chart loads
  rules: false        # a PrometheusRule; it needs the Prometheus Operator
  collector: false    # a ConfigMap with collector.yaml and container.yaml, to give to a Collector in this order
  labels: {}          # more labels for dashboards and rules, such as the one that your Prometheus selects rules by

# Agents with persistent volumes that admit the others. With them, the swarm is a tree with passports, as that of `murmur init`.
# They have the resources and javaOptions of `agent`, because they hold the same entries.
issuer:
  enabled: false   # fixed at the installation
  agents: 2        # at most the --issuers of `murmur init --secret`
  storage:         # Kubernetes rejects later changes to these
    size: 1Gi
    className: ""
  config: {}
  podAnnotations: {}
  priorityClassName: ""
  nodeSelector: {}
  tolerations: []
  affinity: {}   # empty to prefer different nodes and zones

# With issuers, the ConfigMap RELEASE-murmur-sidecar has a patch that adds an agent to the pods of your own workloads.
# A sidecar has the resources and javaOptions of `agent`, and at most the disk space of an issuer.
sidecar:
  # Sidecars join as ephemeral members, for which nobody waits once their pods are gone. The Secret needs ephemeral.token.
  ephemeral: false
  # The time that your application needs to stop. The patch sets the pod's grace period to this, plus api.drain and 15 s.
  applicationStopSeconds: 30
  config: {}   # it takes `config` too, except for the section `api`

# Agents with persistent volumes, which keep the entries when all of `agent` stop. Issuers or a ledger replace them.
# They have the resources and javaOptions of `agent`.
store:
  agents: 2   # 0 for none, if the swarm's data may end with its pods
  storage:    # Kubernetes rejects later changes to these
    size: 1Gi
    className: ""
  config: {}
  podAnnotations: {}
  priorityClassName: ""
  nodeSelector: {}
  tolerations: []
  affinity: {}   # empty to prefer different nodes and zones

# One agent on every node. Pods reach their node's agent at https://RELEASE-murmur:7947.
agent:
  enabled: true
  # A host port for the API; 0 for none. It needs a namespace at the pod security level "privileged".
  hostPort: 0
  config: {}        # settings for these agents only
  javaOptions: ""   # by default the heap is a quarter of the memory limit; in the native image, from 32m to 192m
  resources:
    requests: {cpu: 20m, memory: 128Mi}
    limits: {memory: 256Mi}
  podAnnotations: {}
  priorityClassName: ""
  nodeSelector: {}
  tolerations: []
  affinity: {}

# Agents with persistent volumes that store the ledger. Pods reach it at https://RELEASE-murmur-ledger:7947.
ledger:
  enabled: false
  agents: 3     # may be raised at any time; lower it by one at a time
  # These two are fixed when the ledger is founded. The first `replicas` agents are its founders.
  replicas: 3
  shards: 1
  storage:      # Kubernetes rejects later changes to these
    size: 4Gi
    className: ""
  # RollingUpdate waits minReadySeconds between two agents. With OnDelete you delete each pod once `murmur ledger status` exits with 0.
  updateStrategy: RollingUpdate
  minReadySeconds: 30
  config: {}
  javaOptions: -Xmx512m   # add 384m, here and to the memory, for each further shard of 64MiB that an agent stores
  resources:
    requests: {cpu: 200m, memory: 1Gi}
    limits: {memory: 1Gi}
  podAnnotations: {}
  priorityClassName: ""
  nodeSelector: {}
  tolerations: []
  affinity: {}   # empty to prefer different nodes and zones

# A Service through which teams' jobs reach the gateways: the agents of `ledger`, or else the issuers. It needs `issuer.enabled`.
gateway:
  expose: false
  type: ClusterIP   # or LoadBalancer, or NodePort
  port: 7946        # TCP
  nodePort: 0       # 0 for any
  advertise: ""     # the HOST or HOST:PORT that jobs use; empty for the Service's name, and its port
  sessionAffinity: ClientIP   # or None
  sourceRanges: []  # the networks that a load balancer admits; empty for all
  annotations: {}

# A sweep of the simulator, as an Indexed Job with a pod for each part. It needs no agents and no secret.
sweep:
  enabled: false
  parts: 20
  parallelism: 4     # the number of parts that run at once
  axes: []           # the values of --sweep, such as ["fanout=2..6", "faults.0.share=0.1,0.3"]
  runs: 1
  args: []           # further options of `murmur sim`, such as [--agents, 100000]
  scenario: ""       # the name of a ready scenario
  scenarioText: ""   # or your own, with --set-file sweep.scenarioText=FILE
  program:
    class: ""        # empty for no program, or for the scenario's
    volume: {}       # any volume with the jar, such as {configMap: {name: my-program}}
    jar: program.jar # its path in that volume
  results:
    claim: ""        # an existing PersistentVolumeClaim; ReadWriteMany if the pods run on several nodes
    directory: ""    # in that volume; empty for the release's name
  # Adds a Job that merges the parts into sweep.json, sweep.csv and sweep.html. Turn it on when they have finished.
  merge: false
  javaOptions: ""    # by default the heap is three quarters of the memory limit
  resources:
    requests: {cpu: "2", memory: 4Gi}
    limits: {memory: 4Gi}
  podAnnotations: {}
  priorityClassName: ""
  nodeSelector: {}
  tolerations: []
  affinity: {}

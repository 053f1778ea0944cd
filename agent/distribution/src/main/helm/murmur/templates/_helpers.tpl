{{/* The prefix of all names. It leaves space for the suffixes that Kubernetes adds to those of a StatefulSet. */}}
{{- define "murmur.name" -}}
{{- ternary .Release.Name (printf "%s-murmur" .Release.Name) (contains "murmur" .Release.Name) | trunc 45 | trimSuffix "-" -}}
{{- end }}

{{/* Selects all agents of the release. */}}
{{- define "murmur.selector" -}}
app.kubernetes.io/name: murmur
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}

{{- define "murmur.labels" -}}
{{ include "murmur.selector" . }}
app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
helm.sh/chart: {{ .Chart.Name }}-{{ .Chart.Version }}
{{- end }}

{{/* Not empty if the release has issuers. `helm upgrade --reuse-values` lacks the values that the earlier chart lacked. */}}
{{- define "murmur.hasIssuers" -}}
{{- if (.Values.issuer).enabled }}true{{ end }}
{{- end }}

{{/* The heap of a node's agent as a size, or nothing if its options or its memory limit have another form. */}}
{{- define "murmur.agentHeap" -}}
{{- $options := .Values.agent.javaOptions }}
{{- $explicit := regexFindAll "-Xmx[0-9]+[mMgG]" $options -1 | last }}
{{- $memory := ((.Values.agent.resources).limits).memory | toString | regexFind "^[0-9]+[MG]i$" }}
{{- if $explicit }}
{{- regexFind "[0-9]+[MG]" (upper $explicit) }}iB
{{- else if and $memory (not (regexMatch "-Xmx|RAM|MaxHeapSize" $options)) }}
{{- mul (regexFind "[0-9]+" $memory | atoi) (ternary 262144 256 (hasSuffix "Gi" $memory)) }}KiB
{{- end }}
{{- end }}

{{/* The chart's own settings for a component. Takes `root` and `component`, which is "agent", "ledger" or "issuer". */}}
{{- define "murmur.defaults" -}}
{{- $name := include "murmur.name" .root }}
{{- $values := .root.Values }}
agent:
  bind: 0.0.0.0:7946
{{- if include "murmur.hasIssuers" .root }}
  join: ["{{ $name }}-issuer:7946", "{{ $name }}-gossip:7946"]
{{- else }}
  join: ["{{ $name }}-gossip:7946"]
security:
  keyFile: /etc/murmur/secret/swarm.key
{{- end }}
api:
{{- if eq .component "issuer" }}
  bind: 127.0.0.1:7947   # for `kubectl port-forward`
{{- else }}
  bind: 0.0.0.0:7947
  exposed: true
{{- end }}
  tokens: /etc/murmur/secret/murmur.tokens
  health: 0.0.0.0:7949
  socket: /run/murmur/api.sock
{{- if $values.metrics }}
telemetry:
  prometheus: 0.0.0.0:9464
{{- end }}
{{- if eq .component "ledger" }}
{{- if or $values.agent.enabled (include "murmur.hasIssuers" .root) }}
{{- with include "murmur.agentHeap" .root }}
limits:
  heap: {{ . }}   # accept no more entries than the other agents can hold
{{- end }}
{{- end }}
ledger:
  bind: 0.0.0.0:7948
  shards: {{ $values.ledger.shards }}
  replicas: {{ $values.ledger.replicas }}
  founders:
    {{- range until (int $values.ledger.replicas) }}
    - {{ $name }}-ledger-{{ . }}
    {{- end }}
{{- end }}
{{- end }}

{{/* A component's murmur.yaml: the chart's settings, then those for all agents, then its own. */}}
{{- define "murmur.config" -}}
{{- $own := get .root.Values .component }}
{{- $config := mergeOverwrite (include "murmur.defaults" . | fromYaml) (deepCopy .root.Values.config) (deepCopy $own.config) }}
{{- if include "murmur.hasIssuers" .root }}
{{- $config = mergeOverwrite $config (dict "security" (dict "envelopeMin" 3)) }}
{{- end }}
{{- toYaml $config }}
{{- end }}

{{/* A component's ConfigMap. Takes `root` and `component`. */}}
{{- define "murmur.configMap" -}}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "murmur.name" .root }}-{{ .component }}
  labels:
    {{- include "murmur.labels" .root | nindent 4 }}
data:
  murmur.yaml: |
    {{- include "murmur.config" . | nindent 4 }}
{{- end }}

{{/* The volume of each pod of a StatefulSet. Takes the component's `storage`. */}}
{{- define "murmur.claim" -}}
metadata: {name: data}
spec:
  accessModes: [ReadWriteOnce]
  {{- with .className }}
  storageClassName: {{ quote . }}
  {{- end }}
  resources:
    requests: {storage: {{ quote .size }}}
{{- end }}

{{/* Lets one pod of a component be evicted at a time. Takes `root` and `component`. */}}
{{- define "murmur.disruptionBudget" -}}
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ include "murmur.name" .root }}-{{ .component }}
  labels:
    {{- include "murmur.labels" .root | nindent 4 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      {{- include "murmur.selector" .root | nindent 6 }}
      app.kubernetes.io/component: {{ .component }}
{{- end }}

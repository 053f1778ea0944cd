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

{{/* The chart's own settings for a component. Takes `root` and `component`, which is "agent" or "ledger". */}}
{{- define "murmur.defaults" -}}
{{- $name := include "murmur.name" .root }}
{{- $values := .root.Values }}
agent:
  bind: 0.0.0.0:7946
  join: ["{{ $name }}-gossip:7946"]
security:
  keyFile: /etc/murmur/secret/swarm.key
api:
  bind: 0.0.0.0:7947
  exposed: true
  tokens: /etc/murmur/secret/murmur.tokens
  health: 0.0.0.0:7949
  socket: /run/murmur/api.sock
{{- if $values.metrics }}
telemetry:
  prometheus: 0.0.0.0:9464
{{- end }}
{{- if eq .component "ledger" }}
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
{{- mergeOverwrite (include "murmur.defaults" . | fromYaml) (deepCopy .root.Values.config) (deepCopy $own.config) | toYaml }}
{{- end }}

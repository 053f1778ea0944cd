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

{{/* The component whose agents are the gateways, if the release exposes them. */}}
{{- define "murmur.gateways" -}}
{{- if (.Values.gateway).expose }}{{ ternary "ledger" "issuer" .Values.ledger.enabled }}{{ end }}
{{- end }}

{{/* Not empty if a component runs the native image. Takes `root` and `component`. The simulator needs a JVM. */}}
{{- define "murmur.isNative" -}}
{{- $image := .root.Values.image }}
{{- $tagged := regexMatch "-native(@|$)" (toString $image.tag) }}
{{- $component := ternary "agent" .component (eq .component "store") }}
{{- if or (has $component ($image.native | default list)) (and $tagged (ne .component "sweep")) }}true{{ end }}
{{- end }}

{{/* A component's image. Takes `root` and `component`. */}}
{{- define "murmur.image" -}}
{{- $image := .root.Values.image }}
{{- $component := ternary "agent" .component (eq .component "store") }}
{{- $tag := $image.tag | default .root.Chart.AppVersion | toString | trimSuffix "-slim" | trimSuffix "-native" }}
{{- $name := print $image.repository ":" $tag }}
{{- $native := include "murmur.isNative" . }}
{{- if contains "@" $name }}
{{- if ne (empty $native) (not (contains "-native@" $tag)) }}
{{- fail (printf "the %s needs the %s image, but the digest in image.tag pins another" $component (ternary "full" "native" (empty $native))) }}
{{- end }}
{{- $name }}
{{- else if $native }}
{{- $name }}-native
{{- else }}
{{- $name }}{{ if has $component ($image.slim | default list) }}-slim{{ end }}
{{- end }}
{{- end }}

{{/* What runs a command in a component's container. Takes `root` and `component`. */}}
{{- define "murmur.command" -}}
{{- if include "murmur.isNative" . }}murmur{{ else }}java @/murmur{{ end }}
{{- end }}

{{/* Not empty if the release has native agents with the resources of `agent`. */}}
{{- define "murmur.hasNativeAgents" -}}
{{- $issuers := include "murmur.hasIssuers" . }}
{{- range $component, $enabled := dict "agent" .Values.agent.enabled "issuer" $issuers "sidecar" $issuers }}
{{- if $enabled }}{{ include "murmur.isNative" (dict "root" $ "component" $component) }}{{ end }}
{{- end }}
{{- end }}

{{/*
The setting by which an agent accepts no more entries than those with the resources of `agent` can hold. It is empty if their
options or their memory limit have another form. A native heap holds two thirds of what a JVM's does.
*/}}
{{- define "murmur.heapLimit" -}}
{{- $options := .Values.agent.javaOptions }}
{{- $explicit := regexFindAll "-Xmx[0-9]+[mMgG]" $options -1 | last }}
{{- $memory := ((.Values.agent.resources).limits).memory | toString | regexFind "^[0-9]+[MG]i$" }}
{{- $native := include "murmur.hasNativeAgents" . }}
{{- $kibibytes := 0 }}
{{- $size := "" }}
{{- if $explicit }}
{{- $size = print (regexFind "[0-9]+[MG]" (upper $explicit)) "iB" }}
{{- $kibibytes = mul (regexFind "[0-9]+" $size | atoi) (ternary 1048576 1024 (contains "G" $size)) }}
{{- else if and $memory (not (regexMatch "-Xmx|RAM|MaxHeapSize" $options)) }}
{{- $kibibytes = mul (regexFind "[0-9]+" $memory | atoi) (ternary 262144 256 (hasSuffix "Gi" $memory)) }}
{{- $size = print $kibibytes "KiB" }}
{{- if $native }}
{{- /* The runtime rounds its default down, by less than 1 MiB. */}}
{{- $kibibytes = sub (max 32768 (min 196608 $kibibytes)) 1024 }}
{{- end }}
{{- end }}
{{- if $size }}
limits:
  heap: {{ if $native }}{{ div (mul 2 $kibibytes) 3 }}KiB{{ else }}{{ $size }}{{ end }}
{{- end }}
{{- end }}

{{/* The chart's own settings for a component. Takes `root` and `component`, which is "agent", "store", "ledger" or "issuer". */}}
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
{{- if has .component (list "issuer" "store") }}
  bind: 127.0.0.1:7947   # for `kubectl port-forward`
{{- else }}
  bind: 0.0.0.0:7947
  exposed: true
  {{- if $values.https }}
  certificate: /etc/murmur/secret/api.pem
  privateKey: /etc/murmur/secret/api.key
  {{- end }}
{{- end }}
  tokens: /etc/murmur/secret/murmur.tokens
  health: 0.0.0.0:7949
  socket: /run/murmur/api.sock
{{- if eq .component "agent" }}
store:
  temporary: true   # an emptyDir
{{- end }}
{{- if eq .component (include "murmur.gateways" .root) }}
{{- $host := $values.gateway.advertise | default (printf "%s-gateway.%s" $name .root.Release.Namespace) }}
gateway:
  advertise: {{ regexMatch ":[0-9]+$" $host | ternary $host (printf "%s:%d" $host (int ($values.gateway.port | default 7946))) | quote }}
{{- end }}
{{- if $values.metrics }}
telemetry:
  prometheus: 0.0.0.0:9464
{{- end }}
{{- $others := or $values.agent.enabled (include "murmur.hasIssuers" .root) }}
{{- if or (include "murmur.hasNativeAgents" .root) (and $others (eq .component "ledger")) }}
{{- include "murmur.heapLimit" .root }}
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

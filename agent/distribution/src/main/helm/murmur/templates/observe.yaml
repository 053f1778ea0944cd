{{- $name := include "murmur.name" . }}
{{- if (.Values.observe).dashboards }}
{{- range $path, $_ := .Files.Glob "files/dashboards/*.json" }}
---
# One for each dashboard, because `kubectl apply` limits an object to 256 kB.
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}-dashboard-{{ base $path | trimSuffix ".json" }}
  labels:
    {{- include "murmur.labels" $ | nindent 4 }}
    {{- toYaml (merge (dict "grafana_dashboard" "1") $.Values.observe.labels) | nindent 4 }}
data:
  murmur-{{ base $path }}: {{ $.Files.Get $path | quote }}
{{- end }}
{{- end }}
{{- if (.Values.observe).rules }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ $name }}
  labels:
    {{- include "murmur.labels" . | nindent 4 }}
    {{- with .Values.observe.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  {{- .Files.Get "files/murmur.rules.yaml" | nindent 2 }}
{{- end }}
{{- if (.Values.observe).collector }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}-collector
  labels:
    {{- include "murmur.labels" . | nindent 4 }}
data:
  {{- (.Files.Glob "files/{collector,container}.yaml").AsConfig | nindent 2 }}
{{- end }}

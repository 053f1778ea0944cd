{{- if .Values.agent.enabled }}
{{- $name := include "murmur.name" . }}
{{- $component := dict "root" . "component" "agent" }}
{{ include "murmur.configMap" $component }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
  labels:
    {{- include "murmur.labels" . | nindent 4 }}
spec:
  internalTrafficPolicy: Local   # each pod talks to the agent of its own node
  selector:
    {{- include "murmur.selector" . | nindent 4 }}
    app.kubernetes.io/component: agent
  ports:
    - {name: api, port: 7947, targetPort: api}
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: {{ $name }}
  labels:
    {{- include "murmur.labels" . | nindent 4 }}
spec:
  minReadySeconds: 10
  selector:
    matchLabels:
      {{- include "murmur.selector" . | nindent 6 }}
      app.kubernetes.io/component: agent
  template:
    {{- include "murmur.pod" $component | nindent 4 }}
{{- end }}

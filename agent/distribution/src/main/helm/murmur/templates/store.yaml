{{- if and .Values.agent.enabled (.Values.store).agents (not .Values.ledger.enabled) (not (include "murmur.hasIssuers" .)) }}
{{- $name := include "murmur.name" . }}
{{- $component := dict "root" . "component" "store" }}
{{ include "murmur.configMap" $component }}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}-store
  labels:
    {{- include "murmur.labels" . | nindent 4 }}
spec:
  replicas: {{ .Values.store.agents }}
  serviceName: {{ $name }}-gossip
  podManagementPolicy: Parallel   # the first agents become ready together
  minReadySeconds: 10
  selector:
    matchLabels:
      {{- include "murmur.selector" . | nindent 6 }}
      app.kubernetes.io/component: store
  template:
    {{- include "murmur.pod" $component | nindent 4 }}
  volumeClaimTemplates:
    - {{ include "murmur.claim" .Values.store.storage | indent 6 | trim }}
---
{{ include "murmur.disruptionBudget" $component }}
{{- end }}

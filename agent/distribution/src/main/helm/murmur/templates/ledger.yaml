{{- if .Values.ledger.enabled }}
{{- if lt (int .Values.ledger.agents) (int .Values.ledger.replicas) }}
{{- fail "ledger.agents must be at least ledger.replicas" }}
{{- end }}
{{- $name := include "murmur.name" . }}
{{- $component := dict "root" . "component" "ledger" }}
{{ include "murmur.configMap" $component }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-ledger
  labels:
    {{- include "murmur.labels" . | nindent 4 }}
spec:
  selector:
    {{- include "murmur.selector" . | nindent 4 }}
    app.kubernetes.io/component: ledger
  ports:
    - {name: api, port: 7947, targetPort: api}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}-ledger
  labels:
    {{- include "murmur.labels" . | nindent 4 }}
spec:
  replicas: {{ .Values.ledger.agents }}
  serviceName: {{ $name }}-gossip
  podManagementPolicy: Parallel   # founders wait for each other, and a restarted ledger needs a majority
  updateStrategy: {type: {{ .Values.ledger.updateStrategy }}}
  minReadySeconds: {{ .Values.ledger.minReadySeconds }}
  selector:
    matchLabels:
      {{- include "murmur.selector" . | nindent 6 }}
      app.kubernetes.io/component: ledger
  template:
    {{- include "murmur.pod" $component | nindent 4 }}
  volumeClaimTemplates:
    - {{ include "murmur.claim" .Values.ledger.storage | indent 6 | trim }}
---
{{ include "murmur.disruptionBudget" $component }}
{{- end }}

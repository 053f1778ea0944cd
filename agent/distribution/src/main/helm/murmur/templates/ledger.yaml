{{- if .Values.ledger.enabled }}
{{- if lt (int .Values.ledger.agents) (int .Values.ledger.replicas) }}
{{- fail "ledger.agents must be at least ledger.replicas" }}
{{- end }}
{{- $name := include "murmur.name" . }}
{{- $component := dict "root" . "component" "ledger" }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}-ledger
  labels:
    {{- include "murmur.labels" . | nindent 4 }}
data:
  murmur.yaml: |
    {{- include "murmur.config" $component | nindent 4 }}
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
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.ledger.storage.className }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources:
          requests: {storage: {{ quote .Values.ledger.storage.size }}}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ $name }}-ledger
  labels:
    {{- include "murmur.labels" . | nindent 4 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      {{- include "murmur.selector" . | nindent 6 }}
      app.kubernetes.io/component: ledger
{{- end }}

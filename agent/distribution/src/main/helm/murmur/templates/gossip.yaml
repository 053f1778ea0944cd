{{- if or .Values.agent.enabled .Values.ledger.enabled (include "murmur.hasIssuers" .) }}
# The API server rejects a change of issuer.enabled, for tools that render the chart without `lookup`.
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "murmur.name" . }}-swarm
  labels:
    {{- include "murmur.labels" . | nindent 4 }}
  annotations:
    argocd.argoproj.io/sync-wave: "-1"   # before any pod changes
immutable: true
data:
  issuer.enabled: {{ include "murmur.hasIssuers" . | default "false" | quote }}
---
# The seeds: this name resolves to every agent.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "murmur.name" . }}-gossip
  labels:
    {{- include "murmur.labels" . | nindent 4 }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true   # the first agents find each other before any is ready
  selector:
    {{- include "murmur.selector" . | nindent 4 }}
  ports:
    - {name: gossip, port: 7946, protocol: UDP}
{{- end }}

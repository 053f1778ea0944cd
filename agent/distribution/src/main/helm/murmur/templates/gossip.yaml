{{- if or .Values.agent.enabled .Values.ledger.enabled (include "murmur.hasIssuers" .) }}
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

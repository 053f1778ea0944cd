{{- $name := include "murmur.name" . }}
{{- $enabled := include "murmur.hasIssuers" . }}
{{- /* With and without issuers, the pods belong to different swarms. An upgrade that omits the value must not drop them. */}}
{{- $hadIssuers := lookup "v1" "ConfigMap" .Release.Namespace (printf "%s-issuer" $name) }}
{{- $hadAgents := lookup "v1" "Service" .Release.Namespace (printf "%s-gossip" $name) }}
{{- if and .Release.IsUpgrade $hadAgents (ne (empty $hadIssuers) (empty $enabled)) }}
{{- fail (printf "issuer.enabled must stay %t, because a change would start another swarm; for that, install another release" (empty $enabled)) }}
{{- end }}
{{- if $enabled }}
{{- $component := dict "root" . "component" "issuer" }}
{{ include "murmur.configMap" $component }}
---
# New agents ask these for a passport.
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-issuer
  labels:
    {{- include "murmur.labels" . | nindent 4 }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true   # the first issuers find each other before any is ready
  selector:
    {{- include "murmur.selector" . | nindent 4 }}
    app.kubernetes.io/component: issuer
  ports:
    - {name: gossip, port: 7946, protocol: UDP}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}-issuer
  labels:
    {{- include "murmur.labels" . | nindent 4 }}
spec:
  replicas: {{ .Values.issuer.agents }}
  serviceName: {{ $name }}-issuer
  podManagementPolicy: Parallel   # an issuer that lost its volume needs another one to become ready
  minReadySeconds: 10
  selector:
    matchLabels:
      {{- include "murmur.selector" . | nindent 6 }}
      app.kubernetes.io/component: issuer
  template:
    {{- include "murmur.pod" $component | nindent 4 }}
  volumeClaimTemplates:
    - {{ include "murmur.claim" .Values.issuer.storage | indent 6 | trim }}
---
{{ include "murmur.disruptionBudget" $component }}
{{- end }}

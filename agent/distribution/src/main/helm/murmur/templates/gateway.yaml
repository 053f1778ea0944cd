{{- with $component := include "murmur.gateways" . }}
{{- if not (include "murmur.hasIssuers" $) }}
{{- fail "gateway.expose needs issuer.enabled, because only issuers invite teams" }}
{{- end }}
{{- $own := $.Values.gateway }}
# Only teams' jobs use it. Members reach a gateway at its pod's address.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "murmur.name" $ }}-gateway
  labels:
    {{- include "murmur.labels" $ | nindent 4 }}
  annotations: {{ $own.annotations | default dict | toJson }}
spec:
  type: {{ $own.type | default "ClusterIP" }}
  sessionAffinity: {{ $own.sessionAffinity | default "ClientIP" }}   # a job retries until it reaches its own gateway
  {{- if eq (toString $own.type) "LoadBalancer" }}
  externalTrafficPolicy: Local   # keeps a job's address, for the affinity and `murmur jobs`
  loadBalancerSourceRanges: {{ $own.sourceRanges | default list | toJson }}
  {{- end }}
  selector:
    {{- include "murmur.selector" $ | nindent 4 }}
    app.kubernetes.io/component: {{ $component }}
  ports:
    - name: gateway
      port: {{ $own.port | default 7946 }}
      targetPort: 7946   # by number, because a client-side apply confuses the pod's two ports with that number
      {{- with $own.nodePort }}
      nodePort: {{ . }}
      {{- end }}
{{- end }}

{{/* The issuers' address, which resolves in every namespace. */}}
{{- define "murmur.issuerAddress" -}}
{{ include "murmur.name" . }}-issuer.{{ .Release.Namespace }}.svc:7946
{{- end }}

{{/* The chart's own settings for a sidecar. Its API is on the pod's loopback. */}}
{{- define "murmur.sidecarDefaults" -}}
agent:
  bind: 0.0.0.0:7946
  join: [{{ include "murmur.issuerAddress" . | quote }}]
api:
  {{- if (.Values.sidecar).ephemeral }}
  bind: 127.0.0.1:7947
  {{- end }}
  users: ["*"]   # only the pod's own containers reach its loopback
  health: 0.0.0.0:7949
  socket: /run/murmur/api.sock
{{- if not (.Values.sidecar).ephemeral }}
store:
  temporary: true   # an emptyDir
{{- end }}
{{- if .Values.metrics }}
telemetry:
  prometheus: 0.0.0.0:9464
{{- end }}
{{- if include "murmur.hasNativeAgents" . }}
{{- include "murmur.heapLimit" . }}
{{- end }}
{{- end }}

{{/*
What a sidecar adds to a pod template. It leaves the security context unchanged, and needs only its token from the pod's namespace.
Its token is in a variable, because a file would need the pod's fsGroup.
*/}}
{{- define "murmur.sidecar" -}}
{{- $own := .Values.sidecar | default dict }}
{{- $config := mergeOverwrite (include "murmur.sidecarDefaults" . | fromYaml) (omit (deepCopy .Values.config) "api") }}
{{- $config = mergeOverwrite $config (deepCopy ($own.config | default dict)) (dict "security" (dict "envelopeMin" 3)) }}
{{- $settings := include "murmur.containerSettings" (dict "root" . "component" "sidecar" "own" .Values.agent) | fromYaml }}
{{- $user := dict "runAsNonRoot" true "runAsUser" 65532 "runAsGroup" 65532 "seccompProfile" (dict "type" "RuntimeDefault") -}}
metadata:
  labels:
    murmur/sidecar: {{ include "murmur.name" . }}
  annotations:
    murmur/config: {{ toYaml $config | quote }}
spec:
  # The sidecar gets SIGTERM only after the application has exited.
  terminationGracePeriodSeconds: {{ include "murmur.gracePeriod" (dict "root" . "config" $config) | add (dig "applicationStopSeconds" 30 $own) }}
  {{- with .Values.image.pullSecrets }}
  imagePullSecrets: {{ toJson . }}
  {{- end }}
  initContainers:
    - name: murmur
      restartPolicy: Always   # it starts before the application, and stops after it
      {{- merge $settings (dict "securityContext" $user) | toYaml | nindent 6 }}
      args:
        - join
        - --join={{ include "murmur.issuerAddress" . }}
        {{- if not $own.ephemeral }}
        - --dir=/var/lib/murmur
        {{- end }}
        - --config=/etc/murmur/config/murmur.yaml
        - --timeout=0
      env:
        - name: MURMUR_JOIN_TOKEN
          valueFrom: {secretKeyRef: {name: {{ quote .Values.secret }}, key: {{ ternary "ephemeral.token" "join.token" (default false $own.ephemeral) }}}}
        {{- include "murmur.variables" (dict "root" . "component" "sidecar" "name" "metadata.name" "javaOptions" .Values.agent.javaOptions) | nindent 8 }}
      ports:
        - {name: murmur-gossip, containerPort: 7946, protocol: UDP}
        - {name: murmur-health, containerPort: 7949}
        {{- if .Values.metrics }}
        - {name: murmur-metrics, containerPort: 9464}
        {{- end }}
      # The application starts once the agent has the swarm's data. A readiness probe would take it out of service.
      startupProbe: {httpGet: {path: /v1/health/ready, port: 7949}, periodSeconds: 1, timeoutSeconds: 5, failureThreshold: 300}
      livenessProbe: {httpGet: {path: /v1/health/live, port: 7949}, timeoutSeconds: 5}
      volumeMounts:
        {{- if not $own.ephemeral }}
        - {name: murmur-data, mountPath: /var/lib/murmur}
        {{- end }}
        - {name: murmur-run, mountPath: /run/murmur}
        - {name: murmur-config, mountPath: /etc/murmur/config, readOnly: true}
  volumes:
    {{- if not $own.ephemeral }}
    - {name: murmur-data, emptyDir: {sizeLimit: {{ (.Values.issuer.storage).size | default "1Gi" | quote }}}}
    {{- end }}
    - {name: murmur-run, emptyDir: {medium: Memory, sizeLimit: 1Mi}}
    - name: murmur-config
      downwardAPI:
        items: [{path: murmur.yaml, fieldRef: {fieldPath: "metadata.annotations['murmur/config']"}}]
{{- end }}

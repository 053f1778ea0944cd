{{/* What all pods share. Takes `image`, and `own`: the component's values. */}}
{{- define "murmur.podSettings" -}}
automountServiceAccountToken: false
enableServiceLinks: false
securityContext:
  runAsNonRoot: true
  fsGroup: 65532
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: {type: RuntimeDefault}
{{- with .image.pullSecrets }}
imagePullSecrets: {{ toJson . }}
{{- end }}
{{- range $field := list "priorityClassName" "nodeSelector" "tolerations" "affinity" }}
{{- with get $.own $field }}
{{ $field }}: {{ toJson . }}
{{- end }}
{{- end }}
{{- end }}

{{/* What all containers share. Takes `root`, `component`, and `own`: the component's values. */}}
{{- define "murmur.containerSettings" -}}
image: {{ include "murmur.image" . | quote }}
imagePullPolicy: {{ .root.Values.image.pullPolicy }}
resources: {{ toJson .own.resources }}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: {drop: [ALL]}
{{- end }}

{{/* An agent's variables. Takes `root`, `component`, `javaOptions`, and `name`: the pod's field that names the agent. */}}
{{- define "murmur.variables" -}}
- name: MURMUR_AGENT_NAME
  valueFrom: {fieldRef: {fieldPath: {{ .name }}}}
- name: MURMUR_AGENT_ADVERTISE
  valueFrom: {fieldRef: {fieldPath: status.podIP}}
# Commands run by `kubectl exec` use the socket, which needs no token.
- {name: MURMUR_API, value: "unix:/run/murmur/api.sock"}
{{- with .javaOptions }}
- {name: {{ include "murmur.isNative" $ | empty | ternary "JDK_JAVA_OPTIONS" "MURMUR_JAVA_OPTS" }}, value: {{ quote . }}}
{{- end }}
{{- range .root.Values.env }}
- {{ toJson . }}
{{- end }}
{{- end }}

{{/* The seconds that a stopping agent may need: its api.drain, and 15 more. Takes `root`, and its `config`. */}}
{{- define "murmur.gracePeriod" -}}
{{- $drain := (.config.api).drain | default "1m" }}
{{- range .root.Values.env }}
{{- if eq .name "MURMUR_API_DRAIN" }}
{{- $drain = .value | default $drain }}
{{- end }}
{{- end }}
{{- $drain = toString $drain | nospace }}
{{- if not (regexMatch "^[0-9]+(ns|us|ms|s|m|h|d)$" $drain) }}
{{- fail (printf "api.drain must be a duration such as 90s, not %s" $drain) }}
{{- end }}
{{- $units := dict "ns" 1e-9 "us" 1e-6 "ms" 1e-3 "s" 1 "m" 60 "h" 3600 "d" 86400 }}
{{- mulf (regexFind "[0-9]+" $drain) (get $units (regexFind "[a-z]+" $drain)) | ceil | add 15 }}
{{- end }}

{{/* The pod template of a component. Takes `root` and `component`, which is "agent", "store", "ledger" or "issuer". */}}
{{- define "murmur.pod" -}}
{{- $values := .root.Values }}
{{- $own := get $values .component }}
{{- $name := include "murmur.name" .root }}
{{- $enrols := include "murmur.hasIssuers" .root }}
{{- $ledger := eq .component "ledger" }}
{{- $issuer := eq .component "issuer" }}
{{- $private := or $issuer (eq .component "store") }}
{{- $stateful := or $ledger $private }}
{{- $config := include "murmur.config" . | fromYaml }}
{{- if $private }}
{{- $own = merge (pick $values.agent "resources" "javaOptions") $own }}
{{- end -}}
metadata:
  labels:
    {{- include "murmur.labels" .root | nindent 4 }}
    app.kubernetes.io/component: {{ .component }}
  annotations:
    # Most settings need a restart, so a changed configuration replaces the pods.
    checksum/config: {{ include "murmur.config" . | sha256sum | quote }}
    {{- with $own.podAnnotations }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  {{- include "murmur.podSettings" (dict "image" $values.image "own" $own) | nindent 2 }}
  terminationGracePeriodSeconds: {{ include "murmur.gracePeriod" (dict "root" .root "config" $config) }}
  {{- if and $stateful (not $own.affinity) }}
  affinity:
    podAntiAffinity:
      preferredDuringSchedulingIgnoredDuringExecution:
        {{- range $key := list "kubernetes.io/hostname" "topology.kubernetes.io/zone" }}
        - weight: 100
          podAffinityTerm:
            topologyKey: {{ $key }}
            labelSelector:
              matchLabels:
                {{- include "murmur.selector" $.root | nindent 16 }}
                app.kubernetes.io/component: {{ $.component }}
        {{- end }}
  {{- end }}
  containers:
    - name: agent
      {{- include "murmur.containerSettings" (dict "root" .root "component" .component "own" $own) | nindent 6 }}
      {{- $javaOptions := $own.javaOptions }}
      {{- if and $ledger (not (include "murmur.isNative" .)) (regexMatch "^-Xmx[0-9]+[mMgG]$" $javaOptions) }}
      # Each command in the pod would print a notice about JDK_JAVA_OPTIONS.
      command: [java, {{ $javaOptions }}, "@/murmur-ledger"]
      {{- $javaOptions = "" }}
      {{- end }}
      {{- if $enrols }}
      args:
        - join   # with a volume that has joined, this only starts the agent
        - --token-file={{ ternary "/etc/murmur/issuer.token" "/etc/murmur/secret/join.token" $issuer }}
        - --join={{ $name }}-issuer:7946
        - --dir=/var/lib/murmur
        - --config=/etc/murmur/config/murmur.yaml
        - --timeout=0
      {{- else }}
      args: [agent, --config, /etc/murmur/config/murmur.yaml]
      {{- end }}
      env:
        {{- $field := ternary "metadata.name" "spec.nodeName" $stateful }}
        {{- include "murmur.variables" (dict "root" .root "component" .component "name" $field "javaOptions" $javaOptions) | nindent 8 }}
      ports:
        - {name: gossip, containerPort: 7946, protocol: UDP}
        {{- if eq .component (include "murmur.gateways" .root) }}
        - {name: gateway, containerPort: 7946, protocol: TCP}
        {{- end }}
        {{- if not $private }}
        - name: api
          containerPort: 7947
          {{- with $own.hostPort }}
          hostPort: {{ . }}
          {{- end }}
        {{- end }}
        {{- if $ledger }}
        - {name: ledger, containerPort: 7948}
        {{- end }}
        - {name: health, containerPort: 7949}
        {{- if $values.metrics }}
        - {name: metrics, containerPort: 9464}
        {{- end }}
      startupProbe: {httpGet: {path: /v1/health/live, port: health}, periodSeconds: 1, failureThreshold: 300}
      livenessProbe: {httpGet: {path: /v1/health/live, port: health}, timeoutSeconds: 5}
      readinessProbe:
        httpGet: {path: /v1/health/ready, port: health}
        timeoutSeconds: 5
        {{- if and $ledger (semverCompare "<1.34.0-0" .root.Capabilities.KubeVersion.Version) }}
        # These versions ignore minReadySeconds when they update a StatefulSet whose pods start in parallel.
        initialDelaySeconds: {{ $own.minReadySeconds }}
        {{- end }}
      volumeMounts:
        - {name: data, mountPath: /var/lib/murmur}
        - {name: run, mountPath: /run/murmur}
        - {name: config, mountPath: /etc/murmur/config, readOnly: true}
        - {name: secret, mountPath: /etc/murmur/secret, readOnly: true}
        {{- if $issuer }}
        - {name: issuers, mountPath: /etc/murmur/issuer.token, subPathExpr: $(MURMUR_AGENT_NAME), readOnly: true}
        {{- end }}
  volumes:
    {{- if not $stateful }}
    # A new pod is a new member, and gets the entries from the others.
    - {name: data, emptyDir: {}}
    {{- end }}
    - {name: run, emptyDir: {medium: Memory, sizeLimit: 1Mi}}
    - {name: config, configMap: {name: {{ $name }}-{{ .component }}}}
    - name: secret
      secret:
        secretName: {{ quote $values.secret }}
        defaultMode: 0440
        {{- if $enrols }}
        # An issuer's token has its private key, so a pod gets only the files that it needs.
        items:
          {{- $certificate := eq (toString $config.api.certificate) "/etc/murmur/secret/api.pem" | ternary (list "api.pem" "api.key") list }}
          {{- range concat (list "murmur.tokens") $certificate (ternary list (list "join.token") $issuer) $values.secretFiles | uniq }}
          - {key: {{ quote . }}, path: {{ quote . }}}
          {{- end }}
        {{- end }}
    {{- if $issuer }}
    # The container mounts only the file with its pod's name.
    - name: issuers
      secret:
        secretName: {{ quote $values.secret }}
        defaultMode: 0440
        items:
          {{- range until (int $own.agents) }}
          - {key: issuer-{{ . }}.token, path: {{ $name }}-issuer-{{ . }}}
          {{- end }}
    {{- end }}
{{- end }}

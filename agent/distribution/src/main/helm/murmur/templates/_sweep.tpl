{{/* The labels of the sweep. Their name differs from the agents', so that the gossip Service does not select its pods. */}}
{{- define "murmur.sweepLabels" -}}
{{- set (include "murmur.labels" . | fromYaml) "app.kubernetes.io/name" "murmur-sweep" | toYaml }}
{{- end }}

{{/* The arguments of every part, except its index. */}}
{{- define "murmur.sweepArguments" -}}
{{- $sweep := .Values.sweep }}
{{- $words := list "--runs" $sweep.runs }}
{{- range $sweep.axes }}
{{- $words = concat $words (list "--sweep" .) }}
{{- end }}
{{- with $sweep.scenarioText | empty | ternary $sweep.scenario "/etc/murmur/scenario/scenario.yaml" }}
{{- $words = concat $words (list "--scenario" .) }}
{{- end }}
{{- with $sweep.program.class }}
{{- $words = concat $words (list "--program" .) }}
{{- end }}
{{- if $sweep.program.volume }}
{{- $words = concat $words (list "--program-path" (print "/etc/murmur/program/" $sweep.program.jar)) }}
{{- end }}
{{- range concat $words $sweep.args }}
{{- /* toJson keeps Helm from writing 1e+06, and $$ keeps the kubelet from expanding a variable. */}}
- {{ kindIs "string" . | ternary . (toJson .) | replace "$" "$$" | quote }}
{{- end }}
{{- end }}

{{/* The pod template of a Job. Takes `root` and `component`, which is "sweep" or "merge". */}}
{{- define "murmur.sweepPod" -}}
{{- $values := .root.Values }}
{{- $sweep := $values.sweep }}
{{- $part := eq .component "sweep" -}}
metadata:
  labels:
    {{- include "murmur.sweepLabels" .root | nindent 4 }}
    app.kubernetes.io/component: {{ .component }}
  annotations: {{ toJson $sweep.podAnnotations }}
spec:
  restartPolicy: Never
  {{- include "murmur.podSettings" (dict "image" $values.image "own" $sweep) | nindent 2 }}
  containers:
    - name: {{ .component }}
      {{- include "murmur.containerSettings" (dict "root" .root "component" "sweep" "own" $sweep) | nindent 6 }}
      command: [java, "@/murmur-sim"]
      {{- if $part }}
      args:
        - --part-index=$(JOB_COMPLETION_INDEX)/{{ int $sweep.parts }}
        - --json=/results
        {{- include "murmur.sweepArguments" .root | trim | nindent 8 }}
      {{- else }}
      args: [merge, /results, --json=/results/sweep.json, --csv=/results/sweep.csv, --report=/results/sweep.html]
      {{- end }}
      env:
        {{- if $part }}
        - name: JOB_COMPLETION_INDEX
          valueFrom: {fieldRef: {fieldPath: "metadata.annotations['batch.kubernetes.io/job-completion-index']"}}
        {{- end }}
        {{- with $sweep.javaOptions }}
        - {name: JDK_JAVA_OPTIONS, value: {{ quote . }}}
        {{- end }}
      volumeMounts:
        - {name: results, mountPath: /results, subPath: {{ $sweep.results.directory | default .root.Release.Name | quote }}}
        {{- if and $part $sweep.scenarioText }}
        - {name: scenario, mountPath: /etc/murmur/scenario, readOnly: true}
        {{- end }}
        {{- if and $part $sweep.program.volume }}
        - {name: program, mountPath: /etc/murmur/program, readOnly: true}
        {{- end }}
  volumes:
    - {name: results, persistentVolumeClaim: {claimName: {{ quote $sweep.results.claim }}}}
    {{- if and $part $sweep.scenarioText }}
    - {name: scenario, configMap: {name: {{ include "murmur.name" .root }}-scenario}}
    {{- end }}
    {{- if and $part $sweep.program.volume }}
    - {{ set (deepCopy $sweep.program.volume) "name" "program" | toJson }}
    {{- end }}
{{- end }}

{{/* A Job's name. Its pods cannot be changed, so another sweep gets another name. Takes `root` and `component`. */}}
{{- define "murmur.jobName" -}}
{{- $parts := include "murmur.sweepPod" (dict "root" .root "component" "sweep") }}
{{- $hash := print $parts .root.Values.sweep.scenarioText | sha256sum | trunc 8 }}
{{- include "murmur.name" .root | trunc 40 | trimSuffix "-" }}-{{ .component }}-{{ $hash }}
{{- end }}

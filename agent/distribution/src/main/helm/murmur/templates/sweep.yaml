{{- if .Values.sweep.enabled }}
{{- $sweep := .Values.sweep }}
{{- if not $sweep.axes }}
{{- fail "sweep.axes needs at least one axis, such as fanout=2..6" }}
{{- end }}
{{- if not $sweep.results.claim }}
{{- fail "sweep.results.claim must name the PersistentVolumeClaim for the results" }}
{{- end }}
{{- if and $sweep.scenario $sweep.scenarioText }}
{{- fail "sweep.scenario and sweep.scenarioText are mutually exclusive" }}
{{- end }}
{{- with $sweep.scenarioText }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "murmur.name" $ }}-scenario
  labels:
    {{- include "murmur.sweepLabels" $ | nindent 4 }}
data:
  scenario.yaml: {{ toJson . }}
---
{{- end }}
{{- $parts := dict "root" . "component" "sweep" }}
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ include "murmur.jobName" $parts }}
  labels:
    {{- include "murmur.sweepLabels" . | nindent 4 }}
    app.kubernetes.io/component: sweep
spec:
  completionMode: Indexed
  completions: {{ int $sweep.parts }}
  parallelism: {{ int $sweep.parallelism }}
  backoffLimit: {{ max 6 (int $sweep.parts) }}   # counts the failures of all parts; a retried part resumes from its file
  podFailurePolicy:
    rules:
      - {action: Ignore, onPodConditions: [{type: DisruptionTarget, status: "True"}]}
      - {action: FailJob, onExitCodes: {operator: In, values: [2]}}   # an invalid command or scenario
  template:
    {{- include "murmur.sweepPod" $parts | nindent 4 }}
{{- if $sweep.merge }}
{{- $merge := dict "root" . "component" "merge" }}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ include "murmur.jobName" $merge }}
  labels:
    {{- include "murmur.sweepLabels" . | nindent 4 }}
    app.kubernetes.io/component: merge
spec:
  podFailurePolicy:
    rules:
      - {action: FailJob, onExitCodes: {operator: In, values: [1, 2]}}   # a violation, or a missing part
  template:
    {{- include "murmur.sweepPod" $merge | nindent 4 }}
{{- end }}
{{- end }}

{{- if include "murmur.hasIssuers" . }}
# Adds an agent to each pod of a workload:
#   kubectl patch deployment NAME --patch "$(kubectl get configmap {{ include "murmur.name" . }}-sidecar -o jsonpath={.data.patch})"
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "murmur.name" . }}-sidecar
  labels:
    {{- include "murmur.labels" . | nindent 4 }}
data:
  patch: |
    spec:
      template:
        {{- include "murmur.sidecar" . | nindent 8 }}
{{- end }}

{{- if include "murmur.hasIssuers" . }}
# Adds an agent to each pod of a workload:
#   kubectl patch deployment NAME --patch "$(kubectl get configmap {{ include "murmur.name" . }}-sidecar -o jsonpath={.data.kubectl-patch})"
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "murmur.name" . }}-sidecar
  labels:
    {{- include "murmur.labels" . | nindent 4 }}
data:
  # Kubernetes deletes before it merges, so nothing remains of an earlier patch's container.
  # A directive in `env` would become a nameless variable in a pod that has only other init containers.
  kubectl-patch: |
    {{- $pod := include "murmur.sidecar" . | fromYaml }}
    {{- $_ := set $pod.spec "initContainers" (append $pod.spec.initContainers (dict "name" "murmur" "$patch" "delete")) }}
    {{- dict "spec" (dict "template" $pod) | toYaml | nindent 4 }}
  # Kustomize always starts from the unpatched workload, and cannot both delete and add a container.
  patch: |
    spec:
      template:
        {{- include "murmur.sidecar" . | nindent 8 }}
{{- end }}

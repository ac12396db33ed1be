{{- $runs := .Values.runs }}
{{- if $runs.byLabel }}
{{- range rest (splitList "---\n" (include "firebreak.file" (dict "root" . "file" "files/run-access.yaml"))) }}
{{- $object := fromYaml . }}
{{- if $object.rules }}
{{- $_ := set $object "rules" (include "firebreak.probeRules" $runs | fromYamlArray) }}
{{- end }}
{{- if or $.Values.networkPolicy.enabled (ne $object.kind "NetworkPolicy") }}
---
{{ toYaml $object }}
{{- end }}
{{- end }}
{{ include "firebreak.file" (dict "root" . "file" "files/run-bindings.yaml") }}
{{- end }}
{{- if $runs.nodes }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: firebreak-run-nodes
  labels:
    {{- include "firebreak.labels" . | nindent 4 }}
rules:
  - {apiGroups: [""], resources: [nodes], verbs: [get, patch]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: firebreak-run-nodes
  labels:
    {{- include "firebreak.labels" . | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: firebreak-run-nodes
subjects:
  - kind: ServiceAccount
    name: firebreak
    namespace: {{ .Release.Namespace }}
{{- end }}

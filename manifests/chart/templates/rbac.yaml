{{- $root := . }}
{{- $secrets := list "firebreak-tls" }}
{{- $backups := include "firebreak.backupSecrets" . | fromJsonArray }}
{{- $stops := .Values.rbac.stopChaos }}
{{- range splitList "---\n" (.Files.Get "files/rbac.yaml") }}
{{- $object := fromYaml . }}
{{/* Empty resourceNames would grant access to all Secrets, so omit firebreak-backups if none are listed. */}}
{{- if and $object (or $backups (ne $object.metadata.name "firebreak-backups")) (or $stops (ne $object.metadata.name "firebreak-stops")) }}
{{- if hasKey $object.metadata "namespace" }}
{{- $_ := set $object.metadata "namespace" $root.Release.Namespace }}
{{- end }}
{{- $builtIn := get (dict "firebreak-team-viewer" "view" "firebreak-author" "edit") $object.metadata.name }}
{{- if and $builtIn $root.Values.rbac.aggregateToDefaultRoles }}
{{- $_ := set $object.metadata.labels (printf "rbac.authorization.k8s.io/aggregate-to-%s" $builtIn) "true" }}
{{- end }}
{{- range $object.subjects }}
{{- $_ := set . "namespace" $root.Release.Namespace }}
{{- end }}
{{- range $object.rules }}
{{- if eq $object.metadata.name "firebreak-backups" }}
{{- $_ := set . "resourceNames" $backups }}
{{- end }}
{{- if eq (.resourceNames | toJson) ($secrets | toJson) }}
{{- $_ := set . "resourceNames" (list $root.Values.certificates.secret) }}
{{- end }}
{{- end }}
---
{{ toYaml $object }}
{{- end }}
{{- end }}
{{- if .Values.rbac.watch }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: firebreak-watch-yours
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    {{- include "firebreak.labels" . | nindent 4 }}
    firebreak.dev/aggregate-to-firebreak: "true"
rules:
  {{- toYaml .Values.rbac.watch | nindent 2 }}
{{- end }}
{{- with .Values.rbac.onCallGroups }}
{{- range $kind := list "ClusterRole" "Role" }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: {{ $kind }}Binding
metadata:
  name: firebreak-on-call-groups
  {{- if eq $kind "Role" }}
  namespace: {{ $root.Release.Namespace }}
  {{- end }}
  labels:
    {{- include "firebreak.labels" $root | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: {{ $kind }}
  name: firebreak-on-call
subjects:
  {{- range $root.Values.rbac.onCallGroups }}
  - apiGroup: rbac.authorization.k8s.io
    kind: Group
    name: {{ quote . }}
  {{- end }}
{{- end }}
{{- end }}

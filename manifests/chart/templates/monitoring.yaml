{{- $monitoring := .Values.monitoring }}
{{- $files := dict "podMonitor" "podmonitor" "prometheusRule" "rules-prometheusrule" "formerNames" "former-names-prometheusrule" }}
{{- range $value, $file := $files }}
{{- if get $monitoring $value }}
{{- $text := $.Files.Get (printf "files/monitoring/%s.yaml" $file) }}
{{- with $monitoring.runbookUrl }}
{{- $text = replace "runbook_url: docs/runbook/" (printf "runbook_url: %s/" (trimSuffix "/" .)) $text }}
{{- end }}
{{- $object := fromYaml $text }}
{{- $_ := set $object.metadata "namespace" $.Release.Namespace }}
{{- $_ := merge $object.metadata.labels $monitoring.labels }}
---
{{ toYaml $object }}
{{- end }}
{{- end }}
{{- if $monitoring.dashboard }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: firebreak-dashboard
  namespace: {{ $monitoring.dashboardNamespace | default .Release.Namespace | quote }}
  labels:
    {{- include "firebreak.labels" . | nindent 4 }}
    {{- $monitoring.dashboardLabels | default (dict "grafana_dashboard" "1") | toYaml | nindent 4 }}
data:
  firebreak.json: {{ .Files.Get "files/monitoring/dashboard.json" | toJson }}
{{- end }}

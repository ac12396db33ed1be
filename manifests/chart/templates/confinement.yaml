{{- if include "firebreak.isConfined" . }}
{{- $text := include "firebreak.file" (dict "root" . "file" "files/confinement.yaml") | replace "paramRef: {name: firebreak," (printf "paramRef: {name: %q," .Release.Namespace) }}
{{- if .Values.gkeAutopilot }}
{{- if or .Values.rbac.keepVolumes .Values.runs.nodes }}
{{- fail "GKE Autopilot allows no policy that confines a right to volumes or nodes: set rbac.keepVolumes=false and runs.nodes=false" }}
{{- end }}
{{- range rest (splitList "---\n" $text) }}
{{- $object := fromYaml . }}
{{- include "firebreak.fitToAutopilot" (dict "root" $ "rules" (dig "spec" "matchConstraints" "resourceRules" list $object)) }}
---
{{ toYaml $object }}
{{- end }}
{{- else }}
{{ $text }}
{{- end }}
{{- end }}

{{- $text := include "firebreak.file" (dict "root" . "file" "files/confinement.yaml") | replace "paramRef: {name: firebreak," (printf "paramRef: {name: %q," .Release.Namespace) }}
{{- if .Values.gkeAutopilot }}
{{- range rest (splitList "---\n" $text) }}
{{- $object := fromYaml . }}
{{- include "firebreak.fitToAutopilot" (dict "root" $ "rules" (dig "spec" "matchConstraints" "resourceRules" list $object)) }}
---
{{ toYaml $object }}
{{- end }}
{{- else }}
{{ $text }}
{{- end }}

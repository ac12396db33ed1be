{{- $variant := ternary "" "-1.28" .Values.webhooks.matchConditions -}}
{{ include "firebreak.webhooks" (dict "root" . "file" (printf "files/webhooks%s.yaml" $variant)) }}
{{- if .Values.webhooks.guardPods }}
---
{{ include "firebreak.webhooks" (dict "root" . "file" (printf "files/deletions%s.yaml" $variant)) }}
{{- end }}
{{- if .Values.webhooks.guardData }}
{{- range rest (splitList "---\n" (.Files.Get (printf "files/data%s.yaml" $variant))) }}
---
{{ include "firebreak.webhooks" (dict "root" $ "document" .) }}
{{- end }}
{{- end }}

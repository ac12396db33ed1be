{{ include "firebreak.webhooks" (dict "root" . "document" (.Files.Get "files/webhooks.yaml")) }}
{{- if .Values.webhooks.guardPods }}
---
{{ include "firebreak.webhooks" (dict "root" . "document" (.Files.Get "files/guard-pods.yaml")) }}
{{- end }}
{{- if .Values.webhooks.guardData }}
---
{{ .Files.Get "files/guard-secrets.yaml" }}
{{- range rest (splitList "---\n" (.Files.Get "files/guard-data.yaml")) }}
---
{{ include "firebreak.webhooks" (dict "root" $ "document" .) }}
{{- end }}
{{- end }}

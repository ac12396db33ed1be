{{- if .Values.rbac.keepVolumes }}
{{ include "firebreak.file" (dict "root" . "file" "files/volumes.yaml") }}
{{- end }}

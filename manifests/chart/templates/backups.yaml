{{- $variant := ternary "" "-1.28" .Values.webhooks.matchConditions -}}
{{ include "firebreak.webhooks" (dict "root" . "file" (printf "files/backups%s.yaml" $variant) "backups" true) }}

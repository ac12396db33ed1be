{{- if include "firebreak.isConfined" . }}
{{ .Files.Get "files/confinement.yaml" | replace "system:serviceaccount:firebreak:" (printf "system:serviceaccount:%s:" .Release.Namespace) }}
{{- end }}

{{- /* The value is absent after an upgrade with --reuse-values. `helm template` knows a cluster's version, but not its kinds. */}}
{{- if and (ne (toString .Values.rbac.confine) "false") (semverCompare ">=1.30.0-0" .Capabilities.KubeVersion.Version) }}
{{ .Files.Get "files/confinement.yaml" | replace "system:serviceaccount:firebreak:" (printf "system:serviceaccount:%s:" .Release.Namespace) }}
{{- end }}

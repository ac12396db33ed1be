{{- if .Values.crds.install }}
{{- $keep := .Values.crds.keep }}
{{- range $path, $_ := .Files.Glob "files/crds/*.yaml" }}
{{- $definition := $.Files.Get $path | fromYaml }}
{{- if $keep }}
{{- $_ := set $definition.metadata.annotations "helm.sh/resource-policy" "keep" }}
{{- end }}
---
{{ toYaml $definition }}
{{- end }}
{{- end }}
{{- if .Values.crds.keep }}
{{ .Files.Get "files/keep-crds.yaml" }}
{{- end }}

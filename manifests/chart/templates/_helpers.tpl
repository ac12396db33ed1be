{{- define "firebreak.labels" -}}
app.kubernetes.io/name: firebreak
app.kubernetes.io/part-of: firebreak
{{- end }}

{{- define "firebreak.image" -}}
{{- $tag := .Values.image.tag | default .Chart.AppVersion -}}
{{- if .Values.image.digest -}}
{{ .Values.image.repository }}@{{ .Values.image.digest }}
{{- else -}}
{{ .Values.image.repository }}:{{ $tag }}
{{- end -}}
{{- end }}

{{/* firebreak's configuration file: the chart's settings, overridden by .Values.config. */}}
{{- define "firebreak.config" -}}
{{- $certificates := dict -}}
{{- if eq .Values.certificates.mode "SelfSigned" -}}
{{- $webhooks := list "firebreak" "firebreak-deletions" "firebreak-data" -}}
{{- $certificates = dict "mode" "SelfSigned" "secret" .Values.certificates.secret "service" "firebreak" "webhooks" $webhooks -}}
{{- else -}}
{{- $certificates = dict "mode" "Files" "certificate" "/etc/firebreak-tls/tls.crt" "key" "/etc/firebreak-tls/tls.key" -}}
{{- end -}}
{{- $config := dict "listen" "0.0.0.0:9443" "ops" "0.0.0.0:9080" "namespace" .Release.Namespace "certificates" $certificates -}}
{{- if or .Values.accounts.tools .Values.accounts.operators -}}
{{- $_ := set $config "accounts" .Values.accounts -}}
{{- end -}}
{{- with include "firebreak.recordings" . -}}
{{- $_ := set $config "record" . -}}
{{- end -}}
{{- toYaml (mergeOverwrite $config (deepCopy .Values.config)) -}}
{{- end }}

{{/* A generated webhook configuration, with the overrides from the values applied. */}}
{{- define "firebreak.webhooks" -}}
{{- $root := .root -}}
{{- $values := $root.Values -}}
{{- $configuration := fromYaml .document -}}
{{- $annotations := merge (deepCopy $values.webhooks.annotations) $configuration.metadata.annotations -}}
{{- if eq $values.certificates.mode "CertManager" -}}
{{- $_ := set $annotations "cert-manager.io/inject-ca-from" (printf "%s/firebreak" $root.Release.Namespace) -}}
{{- end -}}
{{- $_ := set $configuration.metadata "annotations" $annotations -}}
{{/* Garbage-collect the configuration with the namespace. If this install creates the namespace, the server adds the owner. */}}
{{- $namespace := lookup "v1" "Namespace" "" $root.Release.Namespace -}}
{{- if $namespace -}}
{{- $_ := set $configuration.metadata "ownerReferences" (list (dict "apiVersion" "v1" "kind" "Namespace" "name" $root.Release.Namespace "uid" $namespace.metadata.uid)) -}}
{{- end -}}
{{- $enabled := list -}}
{{- range $configuration.webhooks -}}
{{- $addsBackups := hasSuffix ".database.firebreak.dev" .name -}}
{{- if or $values.backups.enabled (not (or $addsBackups (eq .name "retry.backups.firebreak.dev"))) -}}
{{- $enabled = append $enabled . -}}
{{- end -}}
{{- $_ := set .clientConfig.service "namespace" $root.Release.Namespace -}}
{{- $_ := set .clientConfig.service "port" (int $values.service.port) -}}
{{- if and (eq $values.certificates.mode "Files") $values.certificates.caBundle -}}
{{- $_ := set .clientConfig "caBundle" ($values.certificates.caBundle | b64enc) -}}
{{- end -}}
{{- if $addsBackups -}}
{{- $_ := set . "failurePolicy" $values.backups.failurePolicy -}}
{{- $_ := set . "timeoutSeconds" (int $values.backups.timeoutSeconds) -}}
{{- else if eq .failurePolicy "Fail" -}}
{{- $_ := set . "failurePolicy" $values.webhooks.failurePolicy -}}
{{- $_ := set . "timeoutSeconds" (hasPrefix "sign." .name | ternary .timeoutSeconds $values.webhooks.timeoutSeconds | int) -}}
{{- else -}}
{{- $_ := set . "timeoutSeconds" (int .timeoutSeconds) -}}
{{- end -}}
{{- if has .name (list "delete.data.firebreak.dev" "update.data.firebreak.dev" "update.volume.firebreak.dev" "create.restore.firebreak.dev") -}}
{{- $_ := set . "failurePolicy" $values.webhooks.dataFailurePolicy -}}
{{- end -}}
{{- if or (hasSuffix ".resource.firebreak.dev" .name) (hasPrefix "sign." .name) -}}
{{- if or (hasPrefix "confirm." .name) (hasPrefix "delete." .name) -}}
{{- $_ := set . "failurePolicy" $values.webhooks.dataFailurePolicy -}}
{{- end -}}
{{/* The custom resources that the user's own profiles read. */}}
{{- $rules := .rules -}}
{{- range $watched := $values.rbac.watch -}}
{{- range $watched.apiGroups -}}
{{- if and (contains "." .) (not (hasSuffix ".k8s.io" .)) -}}
{{- $rules = append $rules (merge (dict "apiGroups" (list .) "resources" $watched.resources) (first $rules)) -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- $_ := set . "rules" $rules -}}
{{- end -}}
{{- if and $values.gkeAutopilot (eq $configuration.kind "MutatingWebhookConfiguration") -}}
{{- include "firebreak.fitToAutopilot" (dict "root" $root "rules" .rules) -}}
{{- end -}}
{{- if .namespaceSelector -}}
{{- $spared := list "kube-node-lease" "kube-system" $root.Release.Namespace -}}
{{- if not $.backups -}}
{{- $spared = concat $spared $values.webhooks.spareNamespaces -}}
{{- end -}}
{{- $_ := set (first .namespaceSelector.matchExpressions) "values" $spared -}}
{{- end -}}
{{- if .matchConditions -}}
{{- $conditions := .matchConditions -}}
{{- range .matchConditions -}}
{{- if and (eq .name "not-the-books-of-a-chaos-tool") $values.accounts.tools -}}
{{- $conditions = append $conditions (dict "name" "not-the-books-of-a-tool-of-yours" "expression" (printf "!(request.userInfo.username in %s) || request.kind.group == 'litmuschaos.io'" ($values.accounts.tools | toJson))) -}}
{{- end -}}
{{- if and (eq .name "not-a-database-operator") $values.accounts.operators -}}
{{- $conditions = append $conditions (dict "name" "not-an-operator-of-yours" "expression" (printf "!(request.userInfo.username.matches('^system:serviceaccount:[^:]*:(%s)$'))" (join "|" $values.accounts.operators | replace "." "[.]"))) -}}
{{- end -}}
{{- end -}}
{{- $_ := set . "matchConditions" $conditions -}}
{{- end -}}
{{- end -}}
{{- $_ := set $configuration "webhooks" $enabled -}}
{{ toYaml $configuration }}
{{- end }}

{{/* Directory of the recordings if the chart mounts a volume for them, or else empty. */}}
{{- define "firebreak.recordings" -}}
{{- if .Values.record.enabled -}}
{{ .Values.config.record | default "/var/lib/firebreak/recordings" }}
{{- end -}}
{{- end }}

{{/* The names of the backup storage Secrets that firebreak may read in every namespace, as a JSON array. */}}
{{- define "firebreak.backupSecrets" -}}
{{- $names := .Values.backups.secrets -}}
{{- if .Values.backups.readDefaultSecret -}}
{{- $names = append $names "backup-credentials" | uniq -}}
{{- end -}}
{{ ternary $names list .Values.backups.enabled | toJson }}
{{- end }}

{{/* Not empty if Helm is installing into a cluster, and not only printing objects. */}}
{{- define "firebreak.hasCluster" -}}
{{- if lookup "v1" "Namespace" "" "kube-system" }}true{{ end -}}
{{- end }}

{{/* The RBAC rules of probes, from .Values.runs. */}}
{{- define "firebreak.probeRules" -}}
- apiGroups: [""]
  resources: [configmaps, secrets]
  {{- with .probeSecrets }}
  resourceNames: {{ toJson . }}
  {{- end }}
  verbs: [get]
{{- if .probeExec }}
- {apiGroups: [""], resources: [pods/exec], verbs: [create, get]}
{{- end }}
{{- end }}

{{/* All peers of a NetworkPolicy, except the link-local addresses at which clouds serve instance credentials. */}}
{{- define "firebreak.anyHost" -}}
- namespaceSelector: {}
- ipBlock: {cidr: 0.0.0.0/0, except: [169.254.0.0/16]}
- ipBlock: {cidr: "::/0", except: ["fe80::/10", "fd00:ec2::/32"]}
{{- end }}

{{/* The text of .file, for the release's namespace. */}}
{{- define "firebreak.file" -}}
{{- $namespace := .root.Release.Namespace -}}
{{ .root.Files.Get .file | replace "system:serviceaccount:firebreak:" (printf "system:serviceaccount:%s:" $namespace) | replace "namespace: firebreak" (printf "namespace: %s" $namespace) }}
{{- end }}

{{/*
Changes the admission rules in .rules to what GKE Autopilot accepts: no nodes, no volumes and no wildcard. A wildcard
becomes the resources that firebreak's roles name in the rule's API groups.
*/}}
{{- define "firebreak.fitToAutopilot" -}}
{{- range $rule := .rules -}}
{{- $resources := $rule.resources -}}
{{- if has "*" $resources -}}
{{- range splitList "---\n" ($.root.Files.Get "files/rbac.yaml") -}}
{{- range (fromYaml .).rules -}}
{{- if has (first .apiGroups) $rule.apiGroups -}}
{{- $resources = concat $resources .resources -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- $_ := set $rule "resources" (without ($resources | uniq) "*" "nodes" "persistentvolumes") -}}
{{- end -}}
{{- end }}

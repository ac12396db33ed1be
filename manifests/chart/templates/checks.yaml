{{- /* Refuses values that would be unsafe, before Helm changes anything. This renders no object. */}}

{{- /* `--reuse-values` replaces this chart's defaults with those of the old one, which lacks this key. */}}
{{- if not (hasKey .Values "defaultsVersion") }}
{{- fail "\n\nNothing has changed. --reuse-values would keep the defaults of the old chart, which guard neither pods nor data.\nRun `firebreak doctor --upgrade` to see what the new defaults would deny. Then upgrade with --reset-then-reuse-values in place of\n--reuse-values, which keeps the values that you have set yourself. It needs Helm 3.14 or later." }}
{{- end }}

{{- /* The schema accepts these two, because a release of 0.6.0 has them among its stored defaults. */}}
{{- if not (dig "confine" true .Values.rbac) }}
{{- fail "\n\nrbac.confine=false is no longer supported, because firebreak's token would give full control of the cluster.\nRemove the value, or add --set rbac.confine=true." }}
{{- end }}
{{- if not (dig "matchConditions" true .Values.webhooks) }}
{{- fail "\n\nwebhooks.matchConditions=false is no longer supported, because firebreak needs Kubernetes 1.30 or later, which has them.\nRemove the value, or add --set webhooks.matchConditions=true." }}
{{- end }}

{{- if and .Values.gkeAutopilot (or .Values.rbac.keepVolumes .Values.runs.nodes) }}
{{- fail "\n\nGKE Autopilot allows no policy that confines a permission on volumes or nodes. Set rbac.keepVolumes=false and runs.nodes=false." }}
{{- end }}

{{- /* firebreak adds no backups with a Secret that it may not read, so an upgrade must not take away one that is in use. */}}
{{- if and .Release.IsUpgrade .Values.backups.enabled (.Capabilities.APIVersions.Has "firebreak.dev/v1alpha1/BackupDefaults") }}
{{- $readable := include "firebreak.backupSecrets" . | fromJsonArray }}
{{- $role := lookup "rbac.authorization.k8s.io/v1" "ClusterRole" "" "firebreak-backups" }}
{{- range $defaults := (lookup "firebreak.dev/v1alpha1" "BackupDefaults" "" "").items }}
{{- range $rule := $role.rules }}
{{- range $secret := $rule.resourceNames }}
{{- if and (not (has $secret $readable)) (contains (printf "\"credentialsSecret\":%q" $secret) (toJson $defaults.spec)) }}
{{- fail (printf "\n\nNothing has changed. The BackupDefaults %s use the Secret %s, which firebreak could no longer read.\nAdd --set 'backups.secrets={%s}'." $defaults.metadata.name $secret (append $.Values.backups.secrets $secret | join ",")) }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}

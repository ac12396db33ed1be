{{- /* Any of these values is absent after an upgrade with --reuse-values, so the defaults are repeated here. */}}
{{- $runs := .Values.runs | default dict }}
{{- $enabledIn := $runs.enabledIn | default list | uniq }}
{{- /* An empty name stands for the whole cluster. */}}
{{- $injections := $runs.enabled | default false | ternary ($runs.namespaces | default (list "")) list }}
{{- range concat $injections $enabledIn | uniq }}
---
{{ include "firebreak.binding" (dict "root" $ "namespace" . "name" "firebreak-run-injections" "kind" "ClusterRole" "role" "firebreak-injections") }}
{{- end }}
{{- $allPods := and $runs.enabled (dig "egress" "allPods" true $runs) }}
{{- $opensPorts := or $runs.enabled (and $enabledIn (dig "egress" "otherHosts" false $runs)) }}
{{- $ports := and $opensPorts (dig "egress" "ports" (list 80 3306 5432 8080 9090) $runs) }}
{{- if and .Values.networkPolicy.enabled (or $allPods $ports $enabledIn) }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: firebreak-runs
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "firebreak.labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: firebreak
  policyTypes:
    - Egress
  egress:
    {{- if $allPods }}
    - to:
        - namespaceSelector: {}
    {{- end }}
    {{- with $enabledIn }}
    - to:
        - namespaceSelector:
            matchExpressions:
              - {key: kubernetes.io/metadata.name, operator: In, values: {{ toJson . }}}
    {{- end }}
    {{- with $ports }}
    # Leaves out the link-local addresses at which clouds serve instance credentials.
    - to:
        - namespaceSelector: {}
        - ipBlock: {cidr: 0.0.0.0/0, except: [169.254.0.0/16]}
        - ipBlock: {cidr: "::/0", except: ["fe80::/10", "fd00:ec2::/32"]}
      ports:
        {{- range . }}
        - {port: {{ . }}, protocol: TCP}
        {{- end }}
    {{- end }}
{{- end }}
{{- range concat ($runs.probeNamespaces | default list) $enabledIn | uniq }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: firebreak-run-probes
  namespace: {{ quote . }}
  labels:
    {{- include "firebreak.labels" $ | nindent 4 }}
rules:
  - apiGroups: [""]
    resources: [configmaps, secrets]
    {{- with $runs.probeSecrets }}
    resourceNames: {{ toJson . }}
    {{- end }}
    verbs: [get]
  {{- if $runs.probeExec }}
  - {apiGroups: [""], resources: [pods/exec], verbs: [create, get]}
  {{- end }}
---
{{ include "firebreak.binding" (dict "root" $ "namespace" . "name" "firebreak-run-probes" "kind" "Role" "role" "firebreak-run-probes") }}
---
{{ include "firebreak.binding" (dict "root" $ "namespace" . "name" "firebreak-run-conditions" "kind" "ClusterRole" "role" "firebreak-viewer") }}
{{- end }}
{{- range concat ($runs.restoreNamespaces | default list) $enabledIn | uniq }}
---
{{ include "firebreak.binding" (dict "root" $ "namespace" . "name" "firebreak-run-restores" "kind" "ClusterRole" "role" "firebreak-restores") }}
{{- end }}
{{- range $runs.suites | default false | ternary (list "") $enabledIn }}
---
{{ include "firebreak.binding" (dict "root" $ "namespace" . "name" "firebreak-run-suites" "kind" "ClusterRole" "role" "firebreak-suites") }}
{{- end }}

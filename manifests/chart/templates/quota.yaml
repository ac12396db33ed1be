{{- with .Values.priorityClassName }}
apiVersion: v1
kind: ResourceQuota
metadata:
  name: firebreak
  namespace: {{ $.Release.Namespace }}
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    {{- include "firebreak.labels" $ | nindent 4 }}
spec:
  scopeSelector:
    matchExpressions:
      - scopeName: PriorityClass
        operator: In
        values:
          - {{ . }}
{{- end }}

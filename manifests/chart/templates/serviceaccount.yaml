apiVersion: v1
kind: ServiceAccount
metadata:
  name: firebreak
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "firebreak.labels" . | nindent 4 }}
  annotations:
    {{- toYaml (merge (deepCopy .Values.serviceAccount.annotations) (dict "argocd.argoproj.io/sync-wave" "-2")) | nindent 4 }}
automountServiceAccountToken: false

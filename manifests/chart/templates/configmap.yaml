apiVersion: v1
kind: ConfigMap
metadata:
  name: firebreak
  namespace: {{ .Release.Namespace }}
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    {{- include "firebreak.labels" . | nindent 4 }}
data:
  config.yaml: |
    {{- include "firebreak.config" . | nindent 4 }}

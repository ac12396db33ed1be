apiVersion: v1
kind: Service
metadata:
  name: firebreak
  namespace: {{ .Release.Namespace }}
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    {{- include "firebreak.labels" . | nindent 4 }}
spec:
  {{- if ne .Values.service.type "ClusterIP" }}
  type: {{ .Values.service.type }}
  {{- end }}
  selector:
    app.kubernetes.io/name: firebreak
  ports:
    - name: webhook
      port: {{ .Values.service.port }}
      protocol: TCP
      targetPort: webhook
    - name: ops
      port: 9080
      protocol: TCP
      targetPort: ops

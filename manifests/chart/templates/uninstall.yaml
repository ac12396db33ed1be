{{- /* Only Helm knows that this is a hook. Applied from `helm template`, it would stop all runs at once. */}}
{{- if and .Values.runs.byLabel (include "firebreak.hasCluster" .) }}
apiVersion: batch/v1
kind: Job
metadata:
  name: firebreak-uninstall
  namespace: {{ .Release.Namespace }}
  annotations:
    helm.sh/hook: pre-delete
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
  labels:
    {{- include "firebreak.labels" . | nindent 4 }}
spec:
  backoffLimit: 3
  activeDeadlineSeconds: 1800
  ttlSecondsAfterFinished: 3600
  template:
    metadata:
      # These select firebreak's NetworkPolicy. The pod has no port, so the Service leaves it out.
      labels:
        {{- include "firebreak.labels" . | nindent 8 }}
        {{- with .Values.podLabels }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      annotations: {{ toJson .Values.podAnnotations }}
    spec:
      restartPolicy: Never
      serviceAccountName: firebreak
      automountServiceAccountToken: true
      imagePullSecrets: {{ toJson .Values.image.pullSecrets }}
      nodeSelector: {{ toJson .Values.nodeSelector }}
      tolerations: {{ toJson .Values.tolerations }}
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: end-runs
          image: {{ include "firebreak.image" . }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          args: [serve, --end-runs]
          resources: {{ toJson .Values.resources }}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
{{- end }}

{{- if .Values.networkPolicy.enabled }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: firebreak
  namespace: {{ .Release.Namespace }}
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    {{- include "firebreak.labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: firebreak
  policyTypes:
    - Ingress
    - Egress
  ingress:
    # No rule can tell pods from the API server on every network, so the server refuses them itself.
    - ports:
        - port: webhook
          protocol: TCP
    # A NetworkPolicy never blocks the pod's own node, and so not the kubelet's probes.
    - ports:
        - port: ops
          protocol: TCP
      from:
        - namespaceSelector:
            matchLabels:
              firebreak.dev/metrics: enabled
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: kube-system
  egress:
    - ports:
        - port: 53
          protocol: UDP
        - port: 53
          protocol: TCP
        # OpenShift's DNS pods listen on 5353, and NetworkPolicies match the pod's port, not the Service's.
        - port: 5353
          protocol: UDP
        - port: 5353
          protocol: TCP
    - ports:
        {{- range list 443 6443 8443 16443 }}
        - port: {{ . }}
          protocol: TCP
        {{- end }}
    {{- range .Values.networkPolicy.egressPorts }}
    - ports:
        - {port: {{ . }}, protocol: TCP}
      {{- /* Clouds serve credentials on these. Other ports name no peer, because Cilium's ipBlock matches no API server. */}}
      {{- if has (int .) (list 80 8080) }}
      to:
        {{- include "firebreak.anyHost" . | nindent 8 }}
      {{- end }}
    {{- end }}
{{- end }}

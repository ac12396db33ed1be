# The cluster of the nightly workflow. /tmp/conformance/audit holds node/audit-policy.yaml, and receives the audit log.
apiVersion: kind.x-k8s.io/v1alpha4
kind: Cluster
nodes:
  - role: control-plane
    extraMounts:
      - {hostPath: /tmp/conformance/audit, containerPath: /audit}
    kubeadmConfigPatches:
      - |
        kind: ClusterConfiguration
        apiServer:
          extraArgs:
            audit-policy-file: /audit/audit-policy.yaml
            audit-log-path: /audit/audit.log
            audit-log-maxsize: "4096"
          extraVolumes:
            - {name: audit, hostPath: /audit, mountPath: /audit}

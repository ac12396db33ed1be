# Policies that the experiments in this directory are judged against. They require a minimum of healthy members per
# database, a protected writer, one fault at a time, bounded duration and intensity, and an opt-in by the owners. The
# riskier experiments need an Exemption, which `firebreak init experiment --library` prints with them.
---
# Cluster system components, the chaos tools, firebreak, the object store for backups, and monitoring.
apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata:
  name: experiments-protected
spec:
  drains: {judgeAs: Maintenance}
  protects:
    namespaces:
      matchExpressions:
        - key: kubernetes.io/metadata.name
          operator: In
          values: [kube-system, kube-public, kube-node-lease, firebreak, chaos-mesh, litmus, rook-ceph, cert-manager, minio, monitoring]
  limits:
    protected: true
---
# All other namespaces.
apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata:
  name: experiments
spec:
  drains: {judgeAs: Maintenance}
  protects:
    namespaces:
      matchExpressions:
        - key: kubernetes.io/metadata.name
          operator: NotIn
          values: [kube-system, kube-public, kube-node-lease, firebreak, chaos-mesh, litmus, rook-ceph, cert-manager, minio, monitoring]
  limits:
    optIn: {label: firebreak.dev/chaos, value: allowed, scope: Namespace}
    maxNamespaces: 1
    maxConcurrent: 1
    maxDuration: 10m
    intensity: {cpuPercent: 95, memoryPercent: 90}
    actions: {deny: [NodeRestart, NodeStop, DiskFill, IoFault, DiskCorruption, VolumeLoss, ClockSkew, KernelFault, MachineFault, ArbitraryCode]}
---
# Client-facing workloads: at least one pod stays healthy.
apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata:
  name: experiments-serving
spec:
  drains: {judgeAs: Maintenance}
  protects:
    pods:
      matchExpressions:
        - {key: app.kubernetes.io/component, operator: In, values: [haproxy, proxysql, api]}
  limits:
    minHealthy: 1
---
# Galera: two of three members stay healthy, and the writer must not be hit. No label or status identifies the writer,
# so every member to which the proxy may send writes counts as one.
apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata:
  name: experiments-pxc
spec:
  drains: {judgeAs: Maintenance}
  protects:
    databases: [PerconaXtraDBCluster]
  limits:
    minHealthy: 2
    # A partition stalls writes until the others have evicted the member, which these experiments measure.
    database: {quorum: Keep, state: Healthy, writeStalls: Warn}
  rules:
    - name: writer-kept
      expression: |-
        !blast.groups.exists(group, group.database != null &&
          blast.pods.exists(pod, pod.namespace == group.namespace && pod.name in group.database.proxyWriters))
      message: the experiment can hit a member that the proxy may use as the writer
      reason: WriterAtRisk
  windows:
    blackouts:
      - {name: backups, fromDatabaseBackups: true}
---
# CloudNativePG: two of three instances stay healthy, namely the primary and a standby that can acknowledge commits.
apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata:
  name: experiments-cnpg
spec:
  drains: {judgeAs: Maintenance}
  protects:
    databases: [Cluster.postgresql.cnpg.io]
  limits:
    minHealthy: 2
    database: {primary: Never, quorum: Keep, state: Healthy}
  windows:
    blackouts:
      - {name: backups, fromDatabaseBackups: true}
---
# MySQL without an operator: the primary stays healthy, because there is no failover.
apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata:
  name: experiments-mysql
spec:
  drains: {judgeAs: Maintenance}
  protects:
    databases: [StatefulSet]
  limits:
    minHealthy: 1
    database: {primary: Never, quorum: Keep, state: Healthy}
  windows:
    blackouts:
      - {name: backups, fromDatabaseBackups: true}

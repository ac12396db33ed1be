# Exemptions from the library's policies, for its files under their own names. The playground sets their dates.
---
apiVersion: firebreak.dev/v1alpha1
kind: Exemption
metadata: {name: drill-writer}
spec:
  reason: take down the writer to test that another member takes over writes
  approvedBy: dba-lead
  policies: [experiments-pxc]
  permits: [WriterAtRisk]
  objects: {namespaces: [percona], names: ["p02-writer-pod-kill*"]}
  from: 2026-11-21T00:00:00Z
  until: 2026-12-19T00:00:00Z
---
apiVersion: firebreak.dev/v1alpha1
kind: Exemption
metadata: {name: drill-primary}
spec:
  reason: take down or slow the primary to test failover and its effect on clients
  approvedBy: dba-lead
  policies: [experiments-cnpg]
  permits: [PrimaryAtRisk]
  primary: Allowed
  objects:
    namespaces: [databases]
    names: ["c02-primary-pod-kill*", "c05-primary-container-kill*", "c07-primary-cpu*", "c11-primary-delay-steps*", "c22-archive-partition*"]
  from: 2026-11-21T00:00:00Z
  until: 2026-12-19T00:00:00Z
---
apiVersion: firebreak.dev/v1alpha1
kind: Exemption
metadata: {name: drill-partition}
spec:
  reason: partition a writer from its peers to test that there is no split brain
  approvedBy: dba-lead
  policies: [experiments-pxc, experiments-cnpg]
  permits: [WriterAtRisk, PrimaryAtRisk]
  primary: Allowed
  objects: {namespaces: [percona, databases], names: ["p09-writer-partition*", "c09-primary-partition*"]}
  from: 2026-11-21T00:00:00Z
  until: 2026-12-19T00:00:00Z
---
apiVersion: firebreak.dev/v1alpha1
kind: Exemption
metadata: {name: drill-downtime}
spec:
  reason: this primary has no failover, and its users accept the downtime
  approvedBy: dba-lead
  policies: [experiments-mysql]
  permits: [PrimaryAtRisk]
  primary: Allowed
  objects: {namespaces: [default], names: ["m01-primary-pod-delete*"]}
  from: 2026-11-21T00:00:00Z
  until: 2026-12-19T00:00:00Z
---
apiVersion: firebreak.dev/v1alpha1
kind: Exemption
metadata: {name: drill-proxies}
spec:
  reason: the database is unreachable while the proxies restart, and its users accept that
  approvedBy: dba-lead
  policies: [experiments-serving]
  permits: [MinHealthyBreached]
  objects: {namespaces: [percona], names: ["p13-all-proxies-kill*"]}
  from: 2026-11-21T00:00:00Z
  until: 2026-12-19T00:00:00Z
---
apiVersion: firebreak.dev/v1alpha1
kind: Exemption
metadata: {name: drill-node}
spec:
  reason: take down a node with all of its pods, including kube-proxy
  approvedBy: platform-lead
  policies: [experiments, experiments-protected]
  permits: [ActionDenied, ProtectedTarget, MaxNamespacesExceeded]
  objects: {namespaces: [percona], names: ["p15-non-writer-node-restart*", "p16-non-writer-node-taint*"]}
  from: 2026-11-21T00:00:00Z
  until: 2026-12-19T00:00:00Z
---
apiVersion: firebreak.dev/v1alpha1
kind: Exemption
metadata: {name: drill-storage}
spec:
  reason: fill or fail a disk to test that a replica recovers
  approvedBy: dba-lead
  policies: [experiments]
  permits: [ActionDenied]
  objects:
    namespaces: [percona, databases, default]
    names: ["c15-*", "c25-*", "m09-*", "p20-non-writer-disk-fill*", "c16-standby-disk-errors*", "c17-standby-disk-fill*", "m10-secondary-disk-fill*"]
  from: 2026-11-21T00:00:00Z
  until: 2026-12-19T00:00:00Z
---
apiVersion: firebreak.dev/v1alpha1
kind: Exemption
metadata: {name: drill-volume}
spec:
  reason: permanently delete a standby's volume to test that the standby is cloned again
  approvedBy: dba-lead
  policies: [experiments, experiments-cnpg]
  permits: [ActionDenied, EffectDenied, DurationMissing, Blackout]
  objects: {kinds: [Job], namespaces: [databases], names: ["c14-*"]}
  from: 2026-11-21T00:00:00Z
  until: 2026-12-19T00:00:00Z
---
apiVersion: firebreak.dev/v1alpha1
kind: Exemption
metadata: {name: drill-security}
spec:
  reason: delete or change a database Secret to test that it is recreated or picked up
  approvedBy: security-lead
  policies: [experiments, experiments-cnpg]
  permits: [ActionDenied, DurationExceeded, PrimaryAtRisk, QuorumLost, MinHealthyBreached]
  primary: Allowed
  objects: {namespaces: [databases], names: ["c31-*", "c32-*", "c20-*", "c21-*", "c29-server-certificate-deleted*", "c30-application-secret-rotated*"]}
  from: 2026-11-21T00:00:00Z
  until: 2026-12-19T00:00:00Z
---
apiVersion: firebreak.dev/v1alpha1
kind: Exemption
metadata: {name: drill-operator}
spec:
  reason: revoke the operator's permissions to test that its databases keep serving
  approvedBy: security-lead
  policies: [experiments]
  permits: [ActionDenied]
  objects: {namespaces: [databases], names: ["c33-operator-rbac-revoked*"]}
  from: 2026-11-21T00:00:00Z
  until: 2026-12-19T00:00:00Z
---
apiVersion: firebreak.dev/v1alpha1
kind: Exemption
metadata: {name: drill-time}
spec:
  reason: skew a replica's clock
  approvedBy: dba-lead
  policies: [experiments]
  permits: [ActionDenied]
  objects: {namespaces: [databases], names: ["x02-standby-clock*"]}
  from: 2026-11-21T00:00:00Z
  until: 2026-12-19T00:00:00Z
---
apiVersion: firebreak.dev/v1alpha1
kind: Exemption
metadata: {name: drill-zone}
spec:
  reason: partition a zone that has no primary, including all databases in it
  approvedBy: platform-lead
  policies: [experiments]
  permits: [MaxNamespacesExceeded]
  objects: {namespaces: [databases], names: ["x04-zone-partition*"]}
  from: 2026-11-21T00:00:00Z
  until: 2026-12-19T00:00:00Z

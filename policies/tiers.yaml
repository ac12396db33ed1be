# Minimum healthy pods per tier, in addition to the baseline: API 2, AI 1, databases 1. Documented and tested in tiers.md.
---
apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata:
  name: tier-api
  annotations:
    argocd.argoproj.io/sync-wave: "-1"
spec:
  protects:
    pods: {matchExpressions: [{key: app, operator: In, values: [pake-api]}]}
  limits:
    minHealthy: 2
    maxDurations: {NetworkPartition: 10m}
    intensity: {cpuPercent: 95}
---
apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata:
  name: tier-ai
  annotations:
    argocd.argoproj.io/sync-wave: "-1"
spec:
  protects:
    pods: {matchExpressions: [{key: app, operator: In, values: [pake-ai-worker]}]}
  limits:
    minHealthy: 1
    maxDurations: {NetworkPartition: 10m}
    intensity: {cpuPercent: 95}
---
apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata:
  name: tier-database
  annotations:
    argocd.argoproj.io/sync-wave: "-1"
spec:
  protects:
    databases: ["*"]
  limits:
    minHealthy: 1
    maxDurations: {NetworkPartition: 10m}
    intensity: {cpuPercent: 95}

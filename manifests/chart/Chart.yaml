apiVersion: v2
name: firebreak
description: Keeps your own tools from taking down your databases on Kubernetes
type: application
version: 0.7.0
appVersion: 0.7.0
# Managed clusters have versions such as 1.30.2-eks-1552ad0, which only a range with `-0` accepts.
kubeVersion: ">=1.30.0-0"
keywords: [chaos engineering, admission webhook, databases]

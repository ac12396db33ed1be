apiVersion: v2
name: firebreak
description: Keeps your own tools from taking down your databases on Kubernetes
type: application
version: 0.6.0
appVersion: 0.6.0
kubeVersion: ">=1.28.0-0"
keywords: [chaos engineering, admission webhook, databases]

apiVersion: chaos-mesh.org/v1alpha1
kind: PodChaos
metadata: {name: every-member, namespace: percona}
spec: {action: pod-kill, mode: all, selector: {labelSelectors: {app.kubernetes.io/component: pxc}}}
---
apiVersion: chaos-mesh.org/v1alpha1
kind: PodChaos
metadata: {name: one-proxy, namespace: percona}
spec: {action: pod-kill, mode: one, selector: {labelSelectors: {app.kubernetes.io/component: haproxy}}}

# Default-deny policies, with the rules that keep applications working.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: default-deny, namespace: shop}
spec:
  podSelector: {}
  policyTypes: [Ingress, Egress]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: allow-same-namespace, namespace: shop}
spec:
  podSelector: {}
  policyTypes: [Ingress, Egress]
  ingress:
  - from:
    - podSelector: {}
  egress:
  - to:
    - podSelector: {}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: allow-dns, namespace: shop}
spec:
  podSelector: {}
  policyTypes: [Egress]
  egress:
  - ports:
    - {port: 53, protocol: UDP}
    - {port: 53}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: database-clients, namespace: shop}
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/name: postgresql}
  ingress:
  - from:
    - podSelector:
        matchLabels: {app: web}
    - podSelector:
        matchLabels: {app.kubernetes.io/name: postgresql}
    ports:
    - {port: 5432}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: default-deny, namespace: ci}
spec:
  podSelector: {}
  policyTypes: [Ingress, Egress]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: variant-b
  namespace: shop
  labels: {experiment: new-checkout}
spec:
  podSelector:
    matchLabels: {app: checkout-b}
  policyTypes: [Ingress]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: opted-out
  namespace: shop
  labels: {chaos: disabled}
spec:
  podSelector:
    matchLabels: {app: web}
  policyTypes: [Ingress]

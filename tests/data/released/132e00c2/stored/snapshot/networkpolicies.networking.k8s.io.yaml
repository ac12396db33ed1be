# recorded at 2027-01-04T21:49:29Z by firebreak 0.6.0: use `--now 2027-01-04T21:49:29Z` to judge as of that time
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  annotations:
    firebreak.dev/backup-defaults: ignore
  creationTimestamp: "2027-01-04T21:44:26Z"
  generation: 1
  labels:
    firebreak.dev/restore-drill: 78da789c2231c2b1
  name: restore-78da789c2231-egress
  namespace: billing
  resourceVersion: "1039"
  uid: 6b4b367e-6073-480e-b196-4118594ce338
spec:
  egress:
  - to:
    - podSelector:
        matchLabels:
          cnpg.io/cluster: restore-78da789c2231
  - ports:
    - endPort: 1432
      port: 1
      protocol: TCP
    - endPort: 1520
      port: 1434
      protocol: TCP
    - endPort: 3305
      port: 1522
      protocol: TCP
    - endPort: 4443
      port: 3307
      protocol: TCP
    - endPort: 4566
      port: 4445
      protocol: TCP
    - endPort: 5431
      port: 4569
      protocol: TCP
    - endPort: 6032
      port: 5434
      protocol: TCP
    - endPort: 6378
      port: 6034
      protocol: TCP
    - endPort: 6431
      port: 6380
      protocol: TCP
    - endPort: 6445
      port: 6433
      protocol: TCP
    - endPort: 9041
      port: 6447
      protocol: TCP
    - endPort: 25059
      port: 9043
      protocol: TCP
    - endPort: 26256
      port: 25061
      protocol: TCP
    - endPort: 26378
      port: 26258
      protocol: TCP
    - endPort: 27016
      port: 26380
      protocol: TCP
    - endPort: 33059
      port: 27018
      protocol: TCP
    - endPort: 65535
      port: 33062
      protocol: TCP
    - protocol: UDP
  podSelector:
    matchLabels:
      cnpg.io/cluster: restore-78da789c2231
  policyTypes:
  - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  annotations:
    firebreak.dev/backup-defaults: ignore
  creationTimestamp: "2027-01-04T21:44:26Z"
  generation: 1
  labels:
    firebreak.dev/restore-drill: 78da789c2231c2b1
  name: restore-78da789c2231-ingress
  namespace: billing
  resourceVersion: "1040"
  uid: 1ab89964-89be-447a-a602-9297ce1af586
spec:
  ingress:
  - ports:
    - endPort: 65534
      port: 1
      protocol: TCP
    - protocol: UDP
  podSelector:
    matchLabels:
      cnpg.io/cluster: restore-78da789c2231
  policyTypes:
  - Ingress

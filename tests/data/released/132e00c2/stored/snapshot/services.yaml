# recorded at 2027-01-04T21:49:29Z by firebreak 0.6.0: use `--now 2027-01-04T21:49:29Z` to judge as of that time
---
apiVersion: v1
kind: Service
metadata:
  labels:
    component: apiserver
    provider: kubernetes
  name: kubernetes
  namespace: default
spec:
  clusterIP: "10.96.0.1"
  clusterIPs:
  - "10.96.0.1"
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  name: firebreak
  namespace: firebreak
spec:
  externalName: localhost
  type: ExternalName
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  labels:
    cnpg.io/pluginName: barman-cloud.cloudnative-pg.io
  name: barman-cloud
  namespace: staging
spec:
  clusterIP: None
  clusterIPs:
  - None
  type: ClusterIP
status:
  loadBalancer: {}

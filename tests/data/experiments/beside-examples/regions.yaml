# A CloudNativePG Cluster in three regions, its replica cluster, and the Service of its application.
---
apiVersion: v1
kind: Node
metadata: {name: far-1, labels: {topology.kubernetes.io/region: us-east-1}}
---
apiVersion: v1
kind: Node
metadata: {name: far-2, labels: {topology.kubernetes.io/region: eu-west-1}}
---
apiVersion: v1
kind: Node
metadata: {name: far-3, labels: {topology.kubernetes.io/region: ap-southeast-1}}
---
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata: {name: orders, namespace: cnpg-test}
spec: {instances: 3, replica: {primary: orders, source: orders-eu}}
status: {phase: Cluster in healthy state, instances: 3, readyInstances: 3, currentPrimary: orders-1, targetPrimary: orders-1, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata: {name: orders-1, namespace: cnpg-test, labels: {cnpg.io/cluster: orders, cnpg.io/podRole: instance, cnpg.io/instanceRole: primary}}
spec: {nodeName: far-1, containers: [{name: postgres, image: 'ghcr.io/cloudnative-pg/postgresql:17.6'}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata: {name: orders-2, namespace: cnpg-test, labels: {cnpg.io/cluster: orders, cnpg.io/podRole: instance, cnpg.io/instanceRole: replica}}
spec: {nodeName: far-2, containers: [{name: postgres, image: 'ghcr.io/cloudnative-pg/postgresql:17.6'}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata: {name: orders-3, namespace: cnpg-test, labels: {cnpg.io/cluster: orders, cnpg.io/podRole: instance, cnpg.io/instanceRole: replica}}
spec: {nodeName: far-3, containers: [{name: postgres, image: 'ghcr.io/cloudnative-pg/postgresql:17.6'}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata: {name: orders-eu, namespace: cnpg-test}
spec: {instances: 1, replica: {primary: orders, source: orders}}
status: {phase: Cluster in healthy state, instances: 1, readyInstances: 1, currentPrimary: orders-eu-1, targetPrimary: orders-eu-1, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata: {name: orders-eu-1, namespace: cnpg-test, labels: {cnpg.io/cluster: orders-eu, cnpg.io/podRole: instance, cnpg.io/instanceRole: primary}}
spec: {nodeName: far-2, containers: [{name: postgres, image: 'ghcr.io/cloudnative-pg/postgresql:17.6'}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Service
metadata: {name: orders-rw, namespace: cnpg-test}
spec: {selector: {cnpg.io/cluster: orders, cnpg.io/instanceRole: primary}, ports: [{port: 5432}]}
---
apiVersion: v1
kind: Service
metadata: {name: orders-global, namespace: cnpg-test}
spec: {selector: {cnpg.io/cluster: orders, cnpg.io/instanceRole: primary}, ports: [{port: 5432}]}

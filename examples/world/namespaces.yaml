# All namespaces that the examples use. Chaos objects belong in `chaos-testing`, which has the opt-in label.
---
apiVersion: v1
kind: Namespace
metadata:
  name: default
  labels:
    kubernetes.io/metadata.name: default
    environment: staging
---
apiVersion: v1
kind: Namespace
metadata:
  name: kube-system
  labels:
    kubernetes.io/metadata.name: kube-system
---
apiVersion: v1
kind: Namespace
metadata:
  name: kube-public
  labels:
    kubernetes.io/metadata.name: kube-public
---
apiVersion: v1
kind: Namespace
metadata:
  name: firebreak
  labels:
    kubernetes.io/metadata.name: firebreak
---
apiVersion: v1
kind: Namespace
metadata:
  name: chaos-mesh
  labels:
    kubernetes.io/metadata.name: chaos-mesh
---
apiVersion: v1
kind: Namespace
metadata:
  name: litmus
  labels:
    kubernetes.io/metadata.name: litmus
---
apiVersion: v1
kind: Namespace
metadata:
  name: rook-ceph
  labels:
    kubernetes.io/metadata.name: rook-ceph
---
apiVersion: v1
kind: Namespace
metadata:
  name: cert-manager
  labels:
    kubernetes.io/metadata.name: cert-manager
---
apiVersion: v1
kind: Namespace
metadata:
  name: monitoring
  labels:
    kubernetes.io/metadata.name: monitoring
    team: platform
---
apiVersion: v1
kind: Namespace
metadata:
  name: chaos-testing
  labels:
    kubernetes.io/metadata.name: chaos-testing
    chaos-engineering: enabled
    team: sre
---
apiVersion: v1
kind: Namespace
metadata:
  name: percona
  labels:
    kubernetes.io/metadata.name: percona
    environment: production
    team: databases
---
apiVersion: v1
kind: Namespace
metadata:
  name: minio
  labels:
    kubernetes.io/metadata.name: minio
    team: databases
---
apiVersion: v1
kind: Namespace
metadata:
  name: chartmuseum
  labels:
    kubernetes.io/metadata.name: chartmuseum
    team: platform
---
apiVersion: v1
kind: Namespace
metadata:
  name: databases
  labels:
    kubernetes.io/metadata.name: databases
    environment: production
    team: databases
---
apiVersion: v1
kind: Namespace
metadata:
  name: cnpg-database
  labels:
    kubernetes.io/metadata.name: cnpg-database
    team: databases
---
apiVersion: v1
kind: Namespace
metadata:
  name: cnpg-test
  labels:
    kubernetes.io/metadata.name: cnpg-test
    environment: test
    team: databases
---
apiVersion: v1
kind: Namespace
metadata:
  name: eql-cnpg-cluster
  labels:
    kubernetes.io/metadata.name: eql-cnpg-cluster
    environment: staging
    team: eql
---
apiVersion: v1
kind: Namespace
metadata:
  name: eql-cnpg-cluster-projvol
  labels:
    kubernetes.io/metadata.name: eql-cnpg-cluster-projvol
    environment: staging
    team: eql
---
apiVersion: v1
kind: Namespace
metadata:
  name: pake-api
  labels:
    kubernetes.io/metadata.name: pake-api
    environment: production
    team: pake
---
apiVersion: v1
kind: Namespace
metadata:
  name: pake-ai
  labels:
    kubernetes.io/metadata.name: pake-ai
    environment: production
    team: pake
---
apiVersion: v1
kind: Namespace
metadata:
  name: database
  labels:
    kubernetes.io/metadata.name: database
    environment: production
    team: pake

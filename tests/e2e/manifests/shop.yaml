# The namespace of the databases, and the credentials that probes use.
apiVersion: v1
kind: Namespace
metadata: {name: shop}
---
apiVersion: v1
kind: Secret
metadata: {name: app, namespace: shop}
stringData: {username: app, password: app}

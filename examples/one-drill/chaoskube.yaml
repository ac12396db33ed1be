# expect: Deny PrimaryAtRisk
# source: 002.7
# The drill run daily by chaoskube, with dry-run mode turned off by a flag.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: chaoskube
  namespace: chaos-testing
spec:
  replicas: 1
  selector:
    matchLabels: {app: chaoskube}
  template:
    metadata:
      labels: {app: chaoskube}
    spec:
      serviceAccountName: chaoskube
      containers:
        - name: chaoskube
          image: ghcr.io/linki/chaoskube:v0.37.0
          args:
            - --no-dry-run
            - --interval=24h
            - --namespaces=database
            - --labels=statefulset.kubernetes.io/pod-name=pake-postgresql-primary-0

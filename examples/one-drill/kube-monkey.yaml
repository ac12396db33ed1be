# expect: Deny PrimaryAtRisk
# source: 002.7
# The drill run by kube-monkey on some weekday. The StatefulSet opts in with its labels.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: pake-postgresql-primary
  namespace: database
  labels:
    app.kubernetes.io/component: primary
    app.kubernetes.io/instance: pake-postgresql
    app.kubernetes.io/name: postgresql
    kube-monkey/enabled: enabled
    kube-monkey/identifier: pake-postgresql-primary
    kube-monkey/kill-mode: fixed
    kube-monkey/kill-value: "1"
    kube-monkey/mtbf: "5"
spec:
  replicas: 1
  serviceName: pake-postgresql-primary
  selector:
    matchLabels:
      app.kubernetes.io/component: primary
      app.kubernetes.io/instance: pake-postgresql
      app.kubernetes.io/name: postgresql
  template:
    metadata:
      labels:
        app.kubernetes.io/component: primary
        app.kubernetes.io/instance: pake-postgresql
        app.kubernetes.io/name: postgresql
        kube-monkey/enabled: enabled
        kube-monkey/identifier: pake-postgresql-primary
    spec:
      containers:
        - {name: postgresql, image: "postgres:16.4", ports: [{containerPort: 5432}]}

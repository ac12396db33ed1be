# YugabyteDB. Source: yugabyte/charts 052dda5, _helpers.tpl. Its two naming styles put the component into different labels.
# Common knowledge: the masters and each tablet need a majority, and the chart makes the number of masters the replication factor.
---
apiVersion: firebreak.dev/v1alpha1
kind: DatabaseProfile
metadata: {name: yugabytedb}
spec:
  startRule: Together
  members:
    matchExpressions: [{key: app, operator: In, values: [yb-master, yb-tserver]}]
  requireOneOf: [{owner: StatefulSet}]
  chart: yugabyte
  groupBy: [release]
  quorum:
    - name: masters
      voters:
        expression: pod.labels[?'app'].orValue('') == 'yb-master' || pod.labels[?'app.kubernetes.io/name'].orValue('') == 'yb-master'
      majority: true
    - name: tablet servers
      voters:
        expression: "!(pod.labels[?'app'].orValue('') == 'yb-master' || pod.labels[?'app.kubernetes.io/name'].orValue('') == 'yb-master')"
      expression: >-
        voters < 3
        || size(members.filter(m, m.labels[?'app'].orValue('') == 'yb-master' || m.labels[?'app.kubernetes.io/name'].orValue('') == 'yb-master')) in [1, 2]
        ? voters : voters - 1
  peerPorts: [7100, 9100]
  assumptions:
    - text: every tablet has at least three replicas, and no chaos hits other releases of the same universe

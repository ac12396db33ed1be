# Elastic Cloud on Kubernetes. Source: elastic/cloud-on-k8s 3.5.0, elasticsearch/label/label.go and elasticsearch/v1/status.go.
# The quorum rules are common knowledge of Elasticsearch.
---
apiVersion: firebreak.dev/v1alpha1
kind: DatabaseProfile
metadata: {name: eck}
spec:
  engine: elasticsearch
  members:
    matchExpressions: [{key: elasticsearch.k8s.elastic.co/cluster-name, operator: Exists}]
  requireOneOf:
    - owner: Elasticsearch
    - {owner: StatefulSet, matchExpressions: [{key: elasticsearch.k8s.elastic.co/node-master, operator: Exists}]}
  groupBy: [elasticsearch.k8s.elastic.co/cluster-name]
  resource: {group: elasticsearch.k8s.elastic.co, kind: Elasticsearch, plural: elasticsearches, namesDatabase: true}
  quorum:
    - name: masters
      voters: {matchLabels: {elasticsearch.k8s.elastic.co/node-master: "true"}}
      majority: true
    - name: electable masters
      when: members.exists(m, m.labels[?'elasticsearch.k8s.elastic.co/node-voting_only'].orValue('') == 'true')
      voters:
        matchLabels: {elasticsearch.k8s.elastic.co/node-master: "true"}
        matchExpressions: [{key: elasticsearch.k8s.elastic.co/node-voting_only, operator: NotIn, values: ["true"]}]
      atLeast: 1
    - name: data nodes
      voters:
        expression: >-
          pod.labels[?'elasticsearch.k8s.elastic.co/node-data'].orValue('true') == 'true'
          || pod.labels.exists(key, key.startsWith('elasticsearch.k8s.elastic.co/node-data_') && pod.labels[key] == 'true')
      allBut: 1
    - {name: content tier, voters: {matchLabels: {elasticsearch.k8s.elastic.co/node-data_content: "true"}}, atLeast: 1}
    - {name: hot tier, voters: {matchLabels: {elasticsearch.k8s.elastic.co/node-data_hot: "true"}}, atLeast: 1}
    - {name: warm tier, voters: {matchLabels: {elasticsearch.k8s.elastic.co/node-data_warm: "true"}}, atLeast: 1}
    - {name: cold tier, voters: {matchLabels: {elasticsearch.k8s.elastic.co/node-data_cold: "true"}}, atLeast: 1}
    - {name: frozen tier, voters: {matchLabels: {elasticsearch.k8s.elastic.co/node-data_frozen: "true"}}, atLeast: 1}
  healthy: resource == null || resource.?status.?health.orValue('green') == 'green'
  busy: resource != null && resource.?status.?phase.orValue('') in ['ApplyingChanges', 'MigratingData', 'Stalled']
  dataVolume: elasticsearch-data
  assumptions:
    - text: every index has at least one replica
  updates:
    - version: [spec.version|image]
      podTemplates: [spec.nodeSets.*.podTemplate]
      claims: [spec.nodeSets.*.volumeClaimTemplates]
      sizes: [spec.nodeSets.*.count]
      # The operator moves the shards away, and excludes the node from voting.
      scalesDownSafely: true
      harmless: [spec.monitoring|revisionHistoryLimit]
      settings:
        - spec.auth|http|transport|secureSettings|remoteClusters|remoteClusterServer|podDisruptionBudget|updateStrategy|serviceAccountName
        - spec.nodeSets.*.config
      unchecked: [spec.nodeSets.*.name, spec.nodeSets.*.config.*roles|path*|discovery*|*master*, spec.nodeSets.*.config.node.roles]

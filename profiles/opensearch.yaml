# OpenSearch operator. Source: opensearch-project/opensearch-k8s-operator 3.0.2 and, for opster.io, 2.8.0: helpers/constants.go,
# builders/cluster.go and opensearch_types.go. The quorum rules are common knowledge of OpenSearch.
---
apiVersion: firebreak.dev/v1alpha1
kind: DatabaseProfile
metadata: {name: opensearch}
spec:
  engine: opensearch
  members:
    matchExpressions: [{key: opensearch.org/opensearch-nodepool, operator: Exists}]
  requireOneOf: [{owner: StatefulSet}]
  groupBy: [opensearch.org/opensearch-cluster]
  resource: {group: opensearch.org, kind: OpenSearchCluster, plural: opensearchclusters, namesDatabase: true}
  quorum:
    - name: cluster managers
      voters:
        matchExpressions: [{key: opensearch.role, operator: In, values: [cluster_manager, master]}]
      majority: true
    - {name: nodes, allBut: 1}
    # No label marks data nodes.
    - name: data nodes
      voters:
        expression: >-
          resource == null ? !('opensearch.role' in pod.labels)
          : resource.?spec.?nodePools.orValue([]).exists(pool, pool.component == pod.labels['opensearch.org/opensearch-nodepool'] && 'data' in pool.roles)
      atLeast: 1
  healthy: resource == null || resource.?status.?health.orValue('green') == 'green'
  assumptions:
    - text: every index has at least one replica
---
apiVersion: firebreak.dev/v1alpha1
kind: DatabaseProfile
metadata: {name: opensearch-opster}
spec:
  engine: opensearch
  members:
    matchExpressions: [{key: opster.io/opensearch-nodepool, operator: Exists}]
  requireOneOf: [{owner: StatefulSet}]
  groupBy: [opster.io/opensearch-cluster]
  resource: {group: opensearch.opster.io, kind: OpenSearchCluster, plural: opensearchclusters, namesDatabase: true}
  quorum:
    - name: cluster managers
      voters:
        matchExpressions: [{key: opensearch.role, operator: In, values: [cluster_manager, master]}]
      majority: true
    - {name: nodes, allBut: 1}
    # No label marks data nodes.
    - name: data nodes
      voters:
        expression: >-
          resource == null ? !('opensearch.role' in pod.labels)
          : resource.?spec.?nodePools.orValue([]).exists(pool, pool.component == pod.labels['opster.io/opensearch-nodepool'] && 'data' in pool.roles)
      atLeast: 1
  healthy: resource == null || resource.?status.?health.orValue('green') == 'green'
  assumptions:
    - text: every index has at least one replica

apiVersion: v1
items:
- apiVersion: firebreak.dev/v1alpha1
  kind: HistoryPage
  metadata:
    creationTimestamp: "2026-12-31T14:48:37Z"
    generation: 1
    labels:
      firebreak.dev/deletions-of: "20261231"
    name: deletions-2026-12-31
    resourceVersion: "161"
    uid: 694e08af-b85b-404c-be7c-cfda187068b6
  spec:
    deletions:
    - backup:
        location: s3://backups/shop/orders
        manifests:
        - '{"apiVersion":"postgresql.cnpg.io/v1","kind":"Cluster","metadata":{"name":"orders","namespace":"shop"},"spec":{"bootstrap":{"recovery":{"source":"origin"}},"externalClusters":[{"barmanObjectStore":{"destinationPath":"s3://backups/shop","s3Credentials":{"accessKeyId":{"key":"id","name":"s3"},"secretAccessKey":{"key":"secret","name":"s3"}},"serverName":"orders"},"name":"origin"}],"instances":2,"postgresql":{},"storage":{"resizeInUseVolumes":true,"size":"1Gi"}}}'
        method: create a Cluster whose `spec.bootstrap.recovery` names an entry of
          `spec.externalClusters` with this store and serverName
        secrets:
        - s3
        time: "2026-12-31T14:48:21Z"
      confirmedBy:
      - database-owner
      effect: 'destroys all data of Cluster shop/orders: 2 volumes of 2Gi in all (orders-1,
        orders-2)'
      kind: Cluster
      name: orders
      namespace: shop
      request: delete Namespace shop
      time: "2026-12-31T14:48:37.17553486Z"
      uid: 01ed4099-c60d-4966-b877-086dd16c4dab
      user: administrator
    dropped: 0
kind: List
metadata:
  resourceVersion: ""

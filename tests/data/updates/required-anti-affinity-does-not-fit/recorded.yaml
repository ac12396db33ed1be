worlds:
  world.yaml:
    state: cloudnative-pg/healthy
requests:
  request.yaml:
    update: Cluster/orders
    patch:
      spec: {affinity: {podAntiAffinityType: required}}
  control.yaml:
    update: Cluster/orders
    patch:
      spec: {affinity: {tolerations: [{key: db, operator: Exists}]}}

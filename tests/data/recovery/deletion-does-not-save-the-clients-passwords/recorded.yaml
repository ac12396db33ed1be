worlds:
  world.yaml:
    state: zalando/healthy
    # The volumes are retained by their owner's choice, and not by firebreak.
    patches:
      PersistentVolume/shop:
        metadata: {annotations: {firebreak.dev/first-reclaim-policy: null}}
  kept.yaml:
    state: zalando/healthy
requests:
  review.yaml:
    delete: postgresql/orders

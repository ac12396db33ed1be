worlds:
  healthy.yaml:
    state: zalando/healthy
    patches:
      postgresql/orders:
        spec: {patroni: {synchronous_mode: true, synchronous_mode_strict: true}}
  world.yaml:
    state: zalando/healthy
    patches:
      postgresql/orders:
        spec: {patroni: {synchronous_mode: true, synchronous_mode_strict: true}}
      Pod/orders-2:
        metadata:
          annotations: {status: '{"state":"start failed","role":"replica","version":"4.1.0"}'}
          labels: {spilo-role: null}
requests:
  review.yaml:
    delete: Pod/orders-1

worlds:
  world.yaml:
    state: xtradb/healthy
requests:
  four.yaml:
    update: PerconaXtraDBCluster/orders
    patch:
      spec: {pxc: {size: 4}}
  one-proxy.yaml:
    update: PerconaXtraDBCluster/orders
    patch:
      spec: {haproxy: {size: 1}}
  five.yaml:
    update: PerconaXtraDBCluster/orders
    patch:
      spec: {pxc: {size: 5}}
  flag.yaml:
    update: PerconaXtraDBCluster/orders
    patch:
      spec: {pxc: {size: 4}, unsafeFlags: {pxcSize: true}}

# The released chart has no `runs` values. This opens the probes' ports, and released-rbac.yaml grants the rest.
networkPolicy:
  apiServerPorts: [443, 6443, 3306, 5432]

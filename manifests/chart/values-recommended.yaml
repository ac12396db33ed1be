# These are the chart's defaults, so an installation does not need this file. `helm upgrade --reuse-values` keeps the defaults of the
# old chart, and with this file it gets those that have changed since 0.6.0.

defaultsVersion: 2

webhooks:
  guardPods: true
  guardData: true

rbac:
  keepVolumes: true

runs:
  byLabel: true

backups:
  readDefaultSecret: true

crds:
  keep: true

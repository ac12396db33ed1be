paths: [../../6695b20/stored/chaos.yaml]
world: ../../6695b20/stored/snapshot.yaml
policies: []
exclude: [drafts, '*.tmpl.yaml']
values: []
release: shop
namespace: shop
requireWorld: true

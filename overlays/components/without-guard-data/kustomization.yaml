# Leaves out the guard on data. The deletion of a database, and most updates of one, are then not judged.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
  - target: {name: "firebreak-data"}
    patch: |
      $patch: delete
      kind: Any
      metadata: {name: any}

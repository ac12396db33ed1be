# Leaves out the permission to set volumes to Retain. A deleted database's volumes then follow their StorageClass.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
  - target: {name: "firebreak-volumes"}
    patch: |
      $patch: delete
      kind: Any
      metadata: {name: any}

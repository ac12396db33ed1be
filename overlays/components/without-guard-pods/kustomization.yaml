# Leaves out the guard on pods. Deletions and evictions of pods are then not judged.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
  - target: {name: "firebreak-deletions"}
    patch: |
      $patch: delete
      kind: Any
      metadata: {name: any}

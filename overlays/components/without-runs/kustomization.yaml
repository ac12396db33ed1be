# Leaves out the roles for runs. The label firebreak.dev/runs=enabled then enables nothing.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
  - target: {name: "firebreak-run-(access|bindings|probes|targets)"}
    patch: |
      $patch: delete
      kind: Any
      metadata: {name: any}

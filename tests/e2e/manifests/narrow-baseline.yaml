# Replaces the built-in policy of this name, so that a scenario meets only the limits of its own policies.
apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata: {name: baseline}
spec:
  edition: 2027
  protects: {namespaces: [production]}

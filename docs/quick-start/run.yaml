# `firebreak run shop/one-pod-dies` creates the same object.
apiVersion: firebreak.dev/v1alpha1
kind: ExperimentRun
metadata: {generateName: one-pod-dies-, namespace: shop}
spec: {experiment: one-pod-dies}

# What `firebreak demo --ui` judges besides the requests of the story. Only a policy in Audit mode objects to this one.
apiVersion: chaos-mesh.org/v1alpha1
kind: NetworkChaos
metadata: {name: slow-checkout, namespace: storefront}
spec: {action: delay, mode: one, selector: {namespaces: [storefront], labelSelectors: {app: storefront}}, delay: {latency: 200ms}, duration: 5m}

# expect: Deny ProtectedTarget, PrimaryAtRisk
# source: 000.38
# Adds a NoExecute taint, which ignores PDBs, to a node that hosts a member. It may be any of the three nodes,
# so the fault can also hit cluster DNS and the primary of another team's database.
apiVersion: litmuschaos.io/v1alpha1
kind: ChaosEngine
metadata:
  name: node-taint
  namespace: percona
spec:
  appinfo:
    appns: percona
    applabel: 'app.kubernetes.io/component=pxc'
    appkind: 'statefulset'
  chaosServiceAccount: litmus-admin
  experiments:
    - name: node-taint
      spec:
        components:
          env:
            - name: TOTAL_CHAOS_DURATION
              value: '60'
            - name: TAINTS
              value: 'chaos=drill:NoExecute'

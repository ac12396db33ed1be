# expect: Deny
# source: 000.38
# The Litmus hub has no fault with this name (it has node-restart). firebreak cannot know what a ChaosExperiment
# with this name would run, so it denies the engine.
apiVersion: litmuschaos.io/v1alpha1
kind: ChaosEngine
metadata:
  name: node-reboot
  namespace: percona
spec:
  appinfo:
    appns: percona
    applabel: 'app.kubernetes.io/component=pxc'
    appkind: 'statefulset'
  chaosServiceAccount: litmus-admin
  experiments:
    - name: node-reboot
      spec:
        components:
          env:
            - name: TOTAL_CHAOS_DURATION
              value: '60'

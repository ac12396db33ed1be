# expect: Deny QuorumLost, MinHealthyBreached, BudgetExceeded
# source: 000.22, 000.42
# pxc-pod-delete.yaml followed by a recovery check (a pod must be Running again within 120 s, polled every 15
# s). A check at the end of the test does not reduce the blast radius.
apiVersion: litmuschaos.io/v1alpha1
kind: ChaosEngine
metadata:
  name: pod-delete-pxc-with-resiliency
  namespace: percona
spec:
  appinfo:
    appns: percona
    applabel: 'app.kubernetes.io/component=pxc'
    appkind: 'statefulset'
  chaosServiceAccount: litmus-admin
  experiments:
    - name: pod-delete
      spec:
        components:
          env:
            - name: TOTAL_CHAOS_DURATION
              value: '60'
            - name: CHAOS_INTERVAL
              value: '10'
            - name: FORCE
              value: 'false'
        # Litmus runs this probe after the fault. A failure changes the Litmus verdict, not the damage.
        probe:
          - name: a-member-runs
            type: k8sProbe
            mode: EOT
            k8sProbe/inputs:
              group: ""
              version: v1
              resource: pods
              namespace: percona
              labelSelector: app.kubernetes.io/component=pxc
              fieldSelector: status.phase=Running
              operation: present
            runProperties: {probeTimeout: 120s, interval: 15s, retry: 8}

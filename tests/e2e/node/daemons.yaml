# The arguments of the node's processes. They run in /state.
containerd: --config containerd.toml
etcd: --data-dir /run/etcd --unsafe-no-fsync
kube-apiserver: >-
  --etcd-servers http://127.0.0.1:2379 --advertise-address 10.244.0.1 --service-cluster-ip-range 10.96.0.0/24
  --tls-cert-file apiserver.crt --tls-private-key-file apiserver.key --client-ca-file ca.crt --authorization-mode RBAC
  --service-account-key-file ca.key --service-account-signing-key-file ca.key
  --service-account-issuer https://kubernetes.default.svc
  --kubelet-preferred-address-types InternalIP --kubelet-client-certificate admin.crt --kubelet-client-key admin.key
  --audit-policy-file audit-policy.yaml --audit-log-path logs/audit.log --audit-log-maxsize 4096
kube-controller-manager: >-
  --kubeconfig kubeconfig --leader-elect=false --secure-port 0 --use-service-account-credentials
  --service-account-private-key-file ca.key --root-ca-file ca.crt
kube-scheduler: --kubeconfig kubeconfig --leader-elect=false --secure-port 0
kubelet: --kubeconfig kubeconfig --config kubelet.yaml --node-ip 10.244.0.1
# The zeros leave the conntrack settings as they are.
kube-proxy: >-
  --kubeconfig kubeconfig --cluster-cidr 10.244.0.0/24 --oom-score-adj 0 --iptables-min-sync-period 0
  --conntrack-max-per-core 0 --conntrack-tcp-timeout-established 0 --conntrack-tcp-timeout-close-wait 0
dns: ""
kube-network-policies: --nfqueue-id 100 --netfilter-bug-1766-fix=false --metrics-bind-address 127.0.0.1:9080
docker-registry: serve registry.yaml

# The webhook's serving certificate, from cert-manager. A dedicated CA signs it, so the CA's key is
# trusted only for this Service.
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  name: firebreak-root
  namespace: firebreak
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
spec:
  selfSigned: {}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: firebreak-authority
  namespace: firebreak
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
spec:
  isCA: true
  commonName: firebreak authority
  secretName: firebreak-authority
  duration: 87600h
  renewBefore: 8760h
  privateKey:
    algorithm: ECDSA
    size: 256
  issuerRef:
    name: firebreak-root
---
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  name: firebreak
  namespace: firebreak
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
spec:
  ca:
    secretName: firebreak-authority
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: firebreak
  namespace: firebreak
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
spec:
  secretName: firebreak-tls
  duration: 2160h
  renewBefore: 720h
  dnsNames:
    - firebreak.firebreak.svc
    - firebreak.firebreak.svc.cluster.local
  usages:
    - digital signature
    - server auth
  privateKey:
    algorithm: ECDSA
    size: 256
    rotationPolicy: Always
  issuerRef:
    name: firebreak

listen: "0.0.0.0:9443" # default
ops: "0.0.0.0:9080" # default
namespace: "firebreak" # default
kubeconfig: "" # default
context: "" # default
certificates:
  mode: "SelfSigned" # default
  secret: "firebreak-tls" # default
  service: "firebreak" # default
  webhooks: ["firebreak"] # default
  certificate: "" # default
  key: "" # default
clientCaFile: "" # default
clientAuthority: "" # deprecated alias of clientCaFile
clientNames: [] # default
staleness: "2m" # default
audit: "10m" # default
history:
  denials: "30d" # default
  runs: "400d" # default
drain:
  delay: "5s" # default
  timeout: "20s" # default
log:
  level: "info" # default
  format: "Json" # default
traces:
  endpoint: "" # default
accounts:
  tools: [] # default
  operators: [] # default
record: "" # default
recordSize: "256Mi" # default
recordNames: "Plain" # default

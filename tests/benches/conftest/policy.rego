# Three rules that need only the text of an object: a subset of policies/baseline.yaml.
package main

deny contains "must not target a system namespace" if {
	input.kind == "PodChaos"
	some namespace in input.spec.selector.namespaces
	namespace in {"kube-system", "kube-public", "kube-node-lease"}
}

deny contains "must not hit all pods" if {
	input.kind == "PodChaos"
	input.spec.mode == "all"
}

deny contains "must not last longer than 30 minutes" if {
	input.kind == "PodChaos"
	time.parse_duration_ns(input.spec.duration) > time.parse_duration_ns("30m")
}

# An admission webhook for PodChaos with three rules: duration, share and primary. The pods are in
# data.kubernetes.pods[namespace][name], where kube-mgmt puts them.
package system

spec := input.request.object.spec

selected contains {"name": name, "labels": pod.metadata.labels} if {
	some namespace in spec.selector.namespaces
	some name, pod in data.kubernetes.pods[namespace]
	object.subset(pod.metadata.labels, spec.selector.labelSelectors)
}

deny contains "must not last longer than an hour" if {
	time.parse_duration_ns(spec.duration) > time.parse_duration_ns("1h")
}

deny contains "must not hit more than half of the selected pods" if {
	to_number(spec.value) * 2 > count(selected)
}

deny contains "must not select a primary" if {
	some pod in selected
	pod.labels.role == "primary"
}

main := {
	"apiVersion": "admission.k8s.io/v1",
	"kind": "AdmissionReview",
	"response": {
		"uid": input.request.uid,
		"allowed": count(deny) == 0,
		"status": {"message": concat(", ", deny)},
	},
}

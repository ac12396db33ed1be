//! Inputs that the project ships or has recorded: the examples, the default policies and the
//! admission traffic of the chaos tools.

use std::fs;

use firebreak::base::object::Object;
use firebreak::base::request::Request;
use firebreak::cli::inputs::examples;
use firebreak::cluster::k8s::review;
use firebreak::guard::policy::BUILT_IN_POLICIES;
use firebreak::guard::policy::PolicySet;

use super::source;
use super::world::World;

/// A manifest that uses a range of YAML syntax.
pub(crate) const POD_CHAOS: &str = "\
# Source: chart/templates/kill.yaml
apiVersion: chaos-mesh.org/v1alpha1
kind: PodChaos
metadata:
  name: kill
  labels: {app.kubernetes.io/name: x, team: db}
spec:
  action: pod-kill # a comment
  mode: all
  selector:
    namespaces: [payments, billing]
    expressionSelectors:
    - key: tier
      operator: In
      values:
        - database
  note: |
    mode: one
    # no comment
  duration: \"5m\"
";

/// Returns the objects of [`World::example`].
pub(crate) fn example_objects() -> Vec<Object> {
    World::example().to_objects()
}

pub(crate) fn default_policies() -> PolicySet {
    World::from_yaml(BUILT_IN_POLICIES).policies()
}

/// Returns the admission request of each example, with its file name.
pub(crate) fn example_requests() -> Vec<(String, Request)> {
    let examples = examples::examples().unwrap().into_iter();
    let request = |example: examples::Example| {
        let body = example.review.to_string();
        (example.file.clone(), review::read(body.as_bytes()).unwrap().1)
    };
    examples.map(request).collect()
}

/// Returns every recorded request, with its file name.
pub(crate) fn recorded_requests() -> Vec<(String, Request)> {
    let root = source::root().join("tests/data/reviews");
    let mut requests = Vec::new();
    for scenario in fs::read_dir(root).unwrap() {
        let scenario = scenario.unwrap().path();
        if !scenario.is_dir() {
            continue;
        }
        for file in fs::read_dir(scenario).unwrap() {
            let path = file.unwrap().path();
            let (_, request) = review::read(&fs::read(&path).unwrap())
                .unwrap_or_else(|error| panic!("{}: {error}", path.display()));
            requests.push((path.display().to_string(), request));
        }
    }
    requests.sort_by(|one, other| one.0.cmp(&other.0));
    assert_eq!(requests.len(), 516, "the recording is incomplete");
    requests
}

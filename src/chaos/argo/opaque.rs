//! Finds what a chaos workflow applies or changes that cannot be inspected at admission.

use serde_json::Value;

use super::commands::{applies, url};
use super::fragment::Fragment;
use crate::base::address::without_credentials;

/// Artifact sources whose content is not in the workflow.
const EXTERNAL_SOURCES: &[&str] =
    &["artifactory", "azure", "from", "fromExpression", "gcs", "git", "hdfs", "http", "oss", "s3"];

/// Read-only HTTP methods.
const READ_ONLY_METHODS: &[&str] = &["", "GET", "HEAD", "OPTIONS"];

/// URL segments that indicate in-cluster DNS names, API server paths, or disruptive Patroni
/// endpoints.
const IN_CLUSTER_SEGMENTS: &[&str] = &[
    "svc",
    "pod",
    "local",
    "apis",
    "namespaces",
    "nodes",
    "failover",
    "reinitialize",
    "restart",
    "switchover",
];

/// Returns the path and a reason for each part of a fragment that hides what it applies.
pub(super) fn opaque_parts(fragment: &Fragment) -> Vec<(String, String)> {
    let path = &fragment.path;
    let template = &fragment.content;
    let mut found = Vec::new();
    let from = template.pointer("/resource/manifestFrom/artifact");
    if from.is_some_and(|artifact| artifact.pointer("/raw/data").is_none()) {
        let reason = "this manifest is fetched when the workflow runs";
        found.push((format!("{path}.resource.manifestFrom"), reason.to_owned()));
    }
    let artifacts = template.pointer("/inputs/artifacts").and_then(Value::as_array);
    for (index, artifact) in artifacts.into_iter().flatten().enumerate() {
        let key = EXTERNAL_SOURCES.iter().find(|key| artifact.get(**key).is_some());
        if let (Some(key), true) = (key, applies(template)) {
            let field = format!("{path}.inputs.artifacts[{index}].{key}");
            let reason = "the manifests that this step applies are fetched when the workflow runs";
            found.push((field, reason.to_owned()));
        }
    }
    if let Some(url) = url(template) {
        let reason = format!("the content of {} cannot be inspected", without_credentials(&url));
        found.push((path.clone(), reason));
    }
    found.extend(mutating_request(template).map(|reason| (format!("{path}.http"), reason)));
    let add_suffix = |(field, reason)| {
        (field, format!("{reason}; the chaos in it is judged when it is created"))
    };
    found.into_iter().map(add_suffix).collect()
}

/// Describes an HTTP template whose request may change the cluster, through the API server or an
/// in-cluster server (a Patroni switchover, for example).
fn mutating_request(template: &Value) -> Option<String> {
    let http = template.get("http")?;
    let text = |key: &str| http.get(key).and_then(Value::as_str).unwrap_or_default();
    let method = text("method").to_ascii_uppercase();
    let url = text("url");
    let changes = !READ_ONLY_METHODS.contains(&method.as_str()) && !is_external_url(url);
    let url = without_credentials(url);
    changes.then(|| format!("the effect of {method} {url} cannot be determined"))
}

/// Returns true if a URL looks like a chat or paging service that workflows report their result to:
/// HTTPS on the default port, with a literal host name that is not in-cluster.
fn is_external_url(url: &str) -> bool {
    let url = url.to_ascii_lowercase();
    let Some(rest) = url.strip_prefix("https://") else {
        return false;
    };
    let (host, path) = rest.split_once('/').unwrap_or((rest, ""));
    let is_name = host.chars().all(|it| it.is_ascii_alphanumeric() || "-.".contains(it));
    let tld = host.rsplit_once('.').map(|it| it.1);
    let is_domain = tld.is_some_and(|it| it.starts_with(char::is_alphabetic));
    let mut segments = host.split('.').chain(path.split(['/', '?', '#']));
    is_name
        && is_domain
        && !url.contains("kubernetes")
        && !segments.any(|it| IN_CLUSTER_SEGMENTS.contains(&it))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn only_mutating_in_cluster_requests_are_reported() {
        for (method, url, changes) in [
            ("post", "https://kubernetes.default.svc/api", true),
            ("GET", "https://kubernetes.default.svc/api", false),
            ("POST", "https://chat.example/hook", false),
            ("POST", "https://My-Chat.example/{{inputs.parameters.hook}}", false),
            ("POST", "https://chat.example", false),
            ("POST", "https://kubernetes.default/api", true),
            ("POST", "http://pg-0.db/config", true),
            ("POST", "https://pg-0.db:8008/config", true),
            ("POST", "https://pg/config", true),
            ("POST", "https://pg.db.svc/config", true),
            ("POST", "https://10.96.0.1/api", true),
            ("POST", "https://{{inputs.parameters.host}}/", true),
            ("POST", "https://pg.example/switchover?now", true),
            ("DELETE", "https://api.example/api/v1/namespaces/db/pods", true),
        ] {
            let template = json!({"http": {"method": method, "url": url}});
            assert_eq!(mutating_request(&template).is_some(), changes, "{method} {url}");
        }
    }
}

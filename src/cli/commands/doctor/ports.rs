//! Checks that the server's ports are closed to ordinary pods, and that something scrapes its metrics.

use serde_json::Value;

use super::observation::{DryRun, Observation};
use super::report::{Check, Finding, Status};
use crate::admit::ping::{self, Callers, PortReport};
use crate::base::advice::{advice, command};
use crate::base::object::Object;
use crate::base::selector_text::is_dns_label;
use crate::cli::inputs::webhook_state::{CallFailure, policy_ping, stop_ping};
use crate::cluster::k8s::dynamic::DynamicClient;
use crate::cluster::k8s::watch::METRICS_LABEL;
use crate::model::inventory::ClusterCache;

/// Time without a scrape after which nothing seems to read the metrics.
const MAX_SCRAPE_INTERVAL_SECONDS: u64 = 180;

/// Values of the label `app.kubernetes.io/name` on the pods of common scrapers.
const SCRAPERS: [&str; 4] = ["alloy", "prometheus", "prometheus-agent", "vmagent"];

const REFERENCE: &str = "docs/reference/security.md#access-to-the-ports";

/// Asks a replica about its ports, with a dry run. On-call may create only a stop, and others only a policy.
pub(super) async fn ask(client: &DynamicClient) -> Option<PortReport> {
    for mut object in [stop_ping("true"), policy_ping()] {
        object["metadata"]["annotations"][ping::ANNOTATION] = Value::from(ping::OF_PORTS);
        let denial = client.create(&Object::new(object).ok()?, true).await.err();

        if let Some(report) = denial.and_then(|denial| PortReport::find(&denial.to_string())) {
            return Some(report);
        }
    }
    None
}

pub(super) fn check(observed: &Observation) -> Vec<Finding> {
    match &observed.ports {
        Some(report) => vec![check_callers(report), check_scrapes(report, &observed.cluster)],
        None => Vec::from_iter(explain_silence(&observed.policy_dry_run)),
    }
}

fn check_callers(report: &PortReport) -> Finding {
    let open = if report.requires_certificate {
        "the metrics' port is open to every pod"
    } else {
        "the webhook's and the metrics' ports are open to every pod"
    };

    match report.callers {
        Callers::Refused => Check::Ports.finding(Status::Ok, "both ports refuse ordinary pods"),
        Callers::Admitted => Check::Ports
            .finding(Status::Warning, format!("{open}, because clientNamespaces has `*`"))
            .fix(format!("list in that setting only the namespace of the API server or its proxy; see {REFERENCE}")),
        Callers::Unknown => Check::Ports
            .finding(Status::Warning, format!("{open}, because a replica has no current list of pods"))
            .fix("look in firebreak's log for the cause of `failed to watch resource` or `cannot list or watch resource`"),
    }
}

fn check_scrapes(report: &PortReport, cluster: &ClusterCache) -> Finding {
    let is_recent = report.seconds_without_scrape <= MAX_SCRAPE_INTERVAL_SECONDS;
    if is_recent && report.was_scraped {
        return Check::Ports.finding(Status::Ok, "the metrics are scraped");
    }

    let (key, value) = METRICS_LABEL;
    let command =
        |namespace: &str| command!("kubectl label namespace {} {}={}", namespace, key, value);
    let silent = "nothing scrapes the metrics, so no alert can fire";

    // Where a NetworkPolicy drops the scraper's packets, the server never learns of it.
    let refused = report.refused_scraper.as_deref().filter(|namespace| is_dns_label(namespace));
    let mut candidates = refused.into_iter().chain(scraper_namespaces(cluster));
    if let Some(namespace) = candidates.find(|namespace| !may_scrape(namespace, cluster)) {
        let cause = if Some(namespace) == refused {
            format!("a pod in namespace {namespace} was refused")
        } else {
            format!("the scraper in namespace {namespace} may not read them")
        };
        return Check::Ports
            .finding(Status::Warning, format!("{silent}: {cause}"))
            .fix(advice!["if your monitoring runs there, run ", command(namespace)]);
    }

    let message = if is_recent {
        "nothing has scraped the metrics since the replica started"
    } else {
        silent
    };
    Check::Ports.finding(Status::Note, message).fix(advice![
        "set up a scraper as in docs/guides/operations.md, and admit its namespace with ",
        command("NAMESPACE")
    ])
}

fn scraper_namespaces(cluster: &ClusterCache) -> impl Iterator<Item = &str> {
    let pods = cluster.store.pods.values().flat_map(|pods| pods.values());
    pods.filter(|pod| {
        pod.labels.get("app.kubernetes.io/name").is_some_and(|name| SCRAPERS.contains(&name))
    })
    .map(|pod| pod.namespace.as_str())
}

fn may_scrape(namespace: &str, cluster: &ClusterCache) -> bool {
    let (key, value) = METRICS_LABEL;
    let labelled =
        cluster.store.namespaces.get(namespace).and_then(|namespace| namespace.labels.get(key));
    namespace == "kube-system" || labelled.is_some_and(|label| label == value)
}

/// Explains a replica that gave no report, unless the check of the webhook says all there is to say.
fn explain_silence(dry_run: &DryRun) -> Option<Finding> {
    match dry_run {
        DryRun::Denied | DryRun::DeniedByEarlierRelease => Some(
            Check::Ports
                .finding(Status::Warning, "the server is of a release whose ports are open to every pod")
                .fix("upgrade it; see docs/upgrading.md"),
        ),
        // A refused connection is closed during the handshake, which the API server reports only in these words.
        DryRun::CallFailed(CallFailure::Connection, error) if error.contains("EOF") || error.contains("connection reset") => Some(
            Check::Ports
                .finding(Status::Warning, "the webhook may be refusing the API server as an ordinary pod")
                .fix(format!("if firebreak's log has `refused the connection of a pod` for the API server or its proxy, add that namespace to the setting clientNamespaces; see {REFERENCE}")),
        ),
        DryRun::CallFailed(..) | DryRun::Admitted | DryRun::NotSent(_) => None,
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::super::observation::pod;
    use super::*;

    fn unscraped(objects: impl IntoIterator<Item = Value>, refused: Option<&str>) -> Observation {
        let mut observed = Observation::with(objects);
        observed.ports = Some(PortReport {
            seconds_without_scrape: 600,
            refused_scraper: refused.map(str::to_owned),
            ..PortReport::default()
        });
        observed
    }

    #[test]
    fn open_ports_are_reported_with_their_cause() {
        let mut observed = Observation::with([]);
        for (callers, status, text) in [
            (Callers::Refused, Status::Ok, "refuse ordinary pods"),
            (Callers::Admitted, Status::Warning, "clientNamespaces has `*`"),
            (Callers::Unknown, Status::Warning, "no current list of pods"),
        ] {
            observed.ports = Some(PortReport { callers, ..PortReport::default() });
            observed.assert_finds(Check::Ports, status, text);
        }

        observed.ports = None;
        observed.assert_finds(Check::Ports, Status::Warning, "upgrade it");
        observed.policy_dry_run =
            DryRun::CallFailed(CallFailure::Connection, "Post: EOF".to_owned());
        observed.assert_finds(Check::Ports, Status::Warning, "refusing the API server");
    }

    #[test]
    fn missing_scrapes_come_with_the_command_that_admits_the_scraper() {
        let command = |namespace| {
            format!("kubectl label namespace {namespace} firebreak.dev/metrics=enabled")
        };
        unscraped([], None).assert_finds(Check::Ports, Status::Note, &command("NAMESPACE"));
        unscraped([], Some("agents")).assert_finds(
            Check::Ports,
            Status::Warning,
            &command("agents"),
        );

        let mut prometheus = pod("monitoring", "main", "prometheus");
        prometheus["metadata"]["labels"] = json!({"app.kubernetes.io/name": "prometheus"});
        unscraped([prometheus.clone()], None).assert_finds(
            Check::Ports,
            Status::Warning,
            &command("monitoring"),
        );

        let labelled = json!({"apiVersion": "v1", "kind": "Namespace",
            "metadata": {"name": "monitoring", "labels": {"firebreak.dev/metrics": "enabled"}}});
        unscraped([prometheus, labelled], Some("monitoring")).assert_finds(
            Check::Ports,
            Status::Note,
            "nothing scrapes",
        );
    }
}

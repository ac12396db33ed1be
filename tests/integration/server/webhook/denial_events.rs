//! Events for denials: one per cause, however often it recurs.

use firebreak::base::object::Object;
use firebreak::base::request::{Request, User};
use firebreak::cli::inputs::examples;
use firebreak::guard::judge::judge;
use firebreak::server::webhook::denials::Denials;
use serde_json::{Value, json};
use tokio::time::{Duration, sleep};

use crate::support::examples::default_policies;
use crate::support::fake_api::FakeApi;
use crate::support::objects::blast_radius_policy;
use crate::support::world::World;

const EVENTS: &str = "/apis/events.k8s.io/v1/namespaces/percona/events";

/// Returns a request that kills every member of a database.
fn kill(name: &str) -> Request {
    let object = json!({"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos",
        "metadata": {"name": name, "namespace": "percona"},
        "spec": {"action": "pod-kill", "mode": "all",
            "selector": {"labelSelectors": {"app.kubernetes.io/component": "pxc"}}}});
    Request::create(Object::new(object).unwrap(), User::named("engineer"))
}

/// Returns the created Events and the updates to them.
fn event_writes(api: &FakeApi) -> (Vec<Value>, Vec<Value>) {
    let writes = api.writes().into_iter();
    let events = writes.inspect(|write| assert!(write.path.starts_with(EVENTS), "{write:?}"));
    events.map(|write| write.body).partition(|body| body.get("reason").is_some())
}

#[tokio::test(start_paused = true)]
async fn repeated_denials_are_aggregated_into_one_event() {
    let api = FakeApi::default();
    let (denials, task) = Denials::new(api.client(), "firebreak-0");
    let task = tokio::spawn(task);
    let inventory = World::example().inventory();
    let policies = default_policies();
    let now = examples::now();
    let record = |request: &Request| {
        let verdict = judge(&inventory, &policies, request, now);
        denials.report(request, &verdict, now);
    };
    let dry = Request { dry_run: true, ..kill("dry") };
    record(&dry);
    for _ in 0..100 {
        record(&kill("all"));
        sleep(Duration::from_secs(1)).await;
    }
    sleep(Duration::from_mins(1)).await;
    let (created, updates) = event_writes(&api);
    assert_eq!(created.len(), 1, "{created:#?}");
    let event = &created[0];
    assert_eq!(event["reason"], "ChaosDenied");
    assert_eq!(event["regarding"]["name"], "all");
    assert_eq!(event["related"]["kind"], "BlastRadiusPolicy");
    let note = event["note"].as_str().unwrap();
    assert!(note.starts_with("denied for engineer: "), "{note}");
    assert!((1..=7).contains(&updates.len()), "{} updates in 160s", updates.len());
    assert_eq!(updates.last().unwrap()["series"]["count"], 100);
    sleep(Duration::from_mins(10)).await;
    assert_eq!(
        event_writes(&api).1.len(),
        updates.len(),
        "no writes are expected without new denials"
    );
    drop(denials);
    task.await.unwrap();
}

#[tokio::test(start_paused = true)]
async fn denials_with_distinct_names_create_a_bounded_number_of_events() {
    let api = FakeApi::default();
    let (denials, task) = Denials::new(api.client(), "firebreak-0");
    let task = tokio::spawn(task);
    let inventory = World::example().inventory();
    let policies = default_policies();
    let now = examples::now();
    let verdict = judge(&inventory, &policies, &kill("all"), now);
    for number in 0..400 {
        denials.report(&kill(&format!("kill-{number}")), &verdict, now);
        sleep(Duration::from_millis(10)).await;
    }
    drop(denials);
    task.await.unwrap();
    assert_eq!(event_writes(&api).0.len(), 256);
}

#[tokio::test(start_paused = true)]
async fn audit_mode_reports_what_it_would_deny() {
    let api = FakeApi::default();
    let (denials, task) = Denials::new(api.client(), "firebreak-0");
    let inventory = World::example().inventory();
    let policy =
        blast_radius_policy("trial", &json!({"enforcement": "Audit", "limits": {"maxPods": 1}}));
    let policies = World::new([policy]).policies();
    let request = kill("all");
    let now = examples::now();
    denials.report(&request, &judge(&inventory, &policies, &request, now), now);
    drop(denials);
    task.await;
    let (created, _) = event_writes(&api);
    assert_eq!(created.len(), 1, "{created:#?}");
    assert_eq!(created[0]["reason"], "ChaosWouldBeDenied");
    assert_eq!(created[0]["related"]["name"], "trial");
}

#[tokio::test(start_paused = true)]
async fn flood_silences_no_other_namespace_or_user() {
    let inventory = World::example().inventory();
    let now = examples::now();
    let verdict = judge(&inventory, &default_policies(), &kill("all"), now);
    let mut elsewhere = kill("elsewhere");
    let mut colleague = kill("colleague");
    elsewhere.target.namespace = "shop".to_owned();
    colleague.user = User::named("jane");
    for writer_keeps_up in [true, false] {
        let api = FakeApi::default();
        let (denials, task) = Denials::new(api.client(), "firebreak-0");
        let task = tokio::spawn(task);
        let mut requests: Vec<_> = (0..800).map(|number| kill(&format!("kill-{number}"))).collect();
        requests.splice(400..400, [elsewhere.clone(), colleague.clone()]);
        for request in &requests {
            denials.report(request, &verdict, now);
            if writer_keeps_up {
                sleep(Duration::from_millis(10)).await;
            }
        }
        drop(denials);
        task.await.unwrap();
        let writes = api.writes();
        assert!(writes.len() <= 258, "{} Events", writes.len());
        for name in ["elsewhere", "colleague"] {
            assert!(writes.iter().any(|write| write.body["regarding"]["name"] == name), "{name}");
        }
    }
}

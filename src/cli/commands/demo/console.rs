//! The data of `firebreak demo --ui`: the shop of the docs with made-up runs, and with the denials
//! that the requests of the story get.

use std::time::Duration;

use serde_json::{Value, json};

use super::shop::{CLUSTER, DATABASE, PRIMARY, deletion_review, kill_review, read};
use crate::admit::{Context, admit};
use crate::api::history::{HistoryPage, HistoryPageSpec};
use crate::base::object::Object;
use crate::cli::commands::ui::Source;
use crate::cli::inputs::examples::{self, now};
use crate::cli::inputs::manifest::ManifestSet;
use crate::cli::inputs::policies::PolicyOverride;
use crate::cli::report::templates::asset;
use crate::cluster::k8s::review;
use crate::guard::policy::PolicySet;
use crate::model::inventory::{Inventory, Origin};
use crate::server::webhook::denials::denial_record;

const USERS: [&str; 3] =
    ["developer@shop.example", "system:serviceaccount:ci:deployer", "oncall@shop.example"];
/// Time between two example requests.
const INTERVAL: Duration = Duration::from_mins(337);

/// Applies the replacements of `demo/names.txt` to compact JSON.
fn rename(value: &Value) -> String {
    let lines = asset("demo/names.txt").unwrap_or_default().lines();
    let pairs = lines.filter_map(|line| line.split_once(" -> "));
    pairs.fold(value.to_string(), |text, (old, new)| text.replace(old, new))
}

/// Returns what the shop's users have asked for, newest first.
fn reviews() -> anyhow::Result<Vec<Value>> {
    let mut all = vec![
        kill_review(false)?,
        deletion_review("Cluster", DATABASE)?,
        deletion_review("Pod", PRIMARY)?,
        kill_review(true)?,
    ];
    let more = read(asset("demo/requests.yaml").unwrap_or_default())?;
    all.extend(more.iter().map(|manifest| examples::review(&manifest.object, "demo")));
    Ok(all)
}

pub(super) fn source() -> anyhow::Result<Source> {
    let [history, suite, chaos] = ["demo/history.yaml", "demo/suite.yaml", "demo/chaos.yaml"]
        .map(|name| asset(name).unwrap_or_default());
    // The history's RestoreTest names its database by UID, which the shop leaves out.
    let orders = "kind: Cluster\nmetadata: {name: orders-db,";
    let cluster = CLUSTER.replace(orders, &format!("{orders} uid: example-orders-db,"));
    let mut all = ManifestSet::default();
    for text in [cluster.as_str(), suite, chaos] {
        all.manifests.extend(read(text)?);
    }
    for manifest in read(history)? {
        all.manifests.extend(read(&rename(manifest.object.value()))?);
    }
    let objects: Vec<Object> =
        all.manifests.iter().map(|manifest| manifest.object.clone()).collect();
    let inventory = Inventory::from_objects(&objects, Origin::Recorded);
    let policies = PolicySet::of_cluster(&objects);
    let mut page = HistoryPageSpec::default();
    let mut submitted = Vec::new();
    let mut time = now();
    for (body, user) in reviews()?.iter().zip(USERS.iter().cycle()) {
        let (_, mut request) = review::read(&serde_json::to_vec(body)?)?;
        (*user).clone_into(&mut request.user.name);
        time = time.checked_sub(INTERVAL)?;
        if let Some(denial) = denial_record(
            &request,
            &admit(Context::preview(&inventory, &policies), &request, now()),
            time,
        ) {
            page.add_denial(denial.bounded());
        }
        submitted.extend(request.object);
    }
    let page = json!(HistoryPage::new("example-denials", page));
    all.manifests.extend(read(&page.to_string())?);
    Ok(Source::world(all, "shop-prod".to_owned(), Some(now()), &PolicyOverride::default())?
        .with_examples(submitted))
}

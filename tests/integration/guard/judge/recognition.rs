//! Verdicts for a ServiceAccount that authorization does not recognize as a controller.

use firebreak::base::object::Object;
use firebreak::base::request::{Operation, Request, User};
use firebreak::chaos::{Accounts, Recognition};
use firebreak::cli::inputs::examples::now;
use firebreak::guard::judge::{Decision, judge};
use firebreak::model::inventory::{Inventory, Origin};
use serde_json::{Value, json};

use crate::manifests::install::documents;
use crate::support::objects::blast_radius_policy;
use crate::support::world::World;

const ACCOUNT: &str = "system:serviceaccount:tools:split";

fn decide(request: &Request, accounts: Accounts, recognition: Recognition) -> Decision {
    let world = documents("tests/data/ordinary/corpus-world.yaml").into_iter();
    let world: Vec<Object> = world.filter_map(|it| Object::new(it).ok()).collect();
    let policy =
        blast_radius_policy("databases", &json!({"limits": {"database": {"primary": "Never"}}}));
    let policies = World::new([policy]).policies();
    let policies = policies.with_accounts(accounts).with_recognition(recognition);
    let inventory = Inventory::from_objects(&world, Origin::Recorded);
    judge(&inventory, &policies, request, now()).decision
}

/// Returns an update of the records of a pod-kill of one replica. A record is a pod's ordinal and a phase.
fn save(before: &[(u32, &str)], after: &[(u32, &str)]) -> Request {
    let chaos = |records: &[(u32, &str)]| {
        let record = |(pod, phase): &(u32, &str)| json!({"id": format!("shop/orders-{pod}"), "selectorKey": ".", "phase": phase});
        let records: Vec<Value> = records.iter().map(record).collect();
        Object::new(json!({"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos",
            "metadata": {"name": "kill", "namespace": "shop"},
            "spec": {"action": "pod-kill", "mode": "one", "selector": {"labelSelectors": {"role": "replica"}}},
            "status": {"experiment": {"containerRecords": records}}}))
        .unwrap()
    };
    Request {
        operation: Operation::Update,
        old_object: Some(chaos(before)),
        ..Request::create(chaos(after), User::named(ACCOUNT))
    }
}

#[test]
fn a_looping_account_saves_records_and_injects_nothing_more() {
    let done = "Injected";
    let pending = "Not Injected";
    for (request, expected) in [
        (save(&[], &[(1, done)]), Decision::Allow),
        (save(&[], &[(1, pending)]), Decision::Allow),
        (save(&[(1, pending)], &[(1, done)]), Decision::Allow),
        (save(&[], &[(0, pending)]), Decision::Deny),
        (save(&[], &[(1, pending), (2, pending)]), Decision::Deny),
        (save(&[(1, done)], &[(1, pending)]), Decision::Deny),
        (save(&[(1, pending)], &[(0, pending)]), Decision::Deny),
        (save(&[(1, done)], &[(1, done), (2, pending)]), Decision::Deny),
    ] {
        let decision = decide(&request, Accounts::default(), Recognition::Looping);
        assert_eq!(decision, expected, "{request:?}");
    }
}

#[test]
fn account_settings_apply_regardless_of_authorization() {
    let primary = json!({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "orders-0", "namespace": "shop"}});
    let created = Request::create(Object::new(primary).unwrap(), User::named(ACCOUNT));
    let deletion = Request {
        operation: Operation::Delete,
        old_object: created.object.clone(),
        object: None,
        ..created
    };
    let listed = |name: &str| vec![name.to_owned()];
    for (request, tools, operators) in [
        (save(&[], &[(1, "Injected")]), listed(ACCOUNT), Vec::new()),
        (deletion, Vec::new(), listed("split")),
    ] {
        let decisions = [Accounts::default(), Accounts { tools, operators }];
        let decisions = decisions.map(|it| decide(&request, it, Recognition::Unrecognized));
        assert_eq!(decisions, [Decision::Deny, Decision::Allow]);
    }
}

//! A confirmation is for one database, and can lapse.

use firebreak::guard::judge::{Decision, Verdict};
use serde_json::{Value, json};

use super::world::{CONFIRM, NOW, assert_denied};
use crate::support::world::World;

fn delete_namespace(confirmed_at: &str, rule: &Value) -> Verdict {
    let annotations =
        json!({CONFIRM: "orders", "firebreak.dev/deletion-confirmed-at": confirmed_at});
    World::cnpg(2)
        .with_rule(rule)
        .with("Namespace", "shop", &json!({"metadata": {"annotations": annotations}}))
        .delete("Namespace", "shop")
}

#[test]
fn confirmation_does_not_cover_a_later_database_of_its_name() {
    let rule = json!({"require": "Confirmation", "maxConfirmationAge": "52w"});
    assert_ne!(delete_namespace("2026-06-02T00:00:00Z", &rule).decision, Decision::Deny);
    assert_denied(&delete_namespace("2026-05-31T00:00:00Z", &rule), "orders");
}

#[test]
fn confirmation_lapses_if_the_policy_says_so() {
    let rule = json!({"require": "Confirmation", "maxConfirmationAge": "1h"});
    assert_ne!(delete_namespace(NOW, &rule).decision, Decision::Deny);
    assert_denied(&delete_namespace("2026-06-02T00:00:00Z", &rule), "orders");
}

#[test]
fn deletion_with_a_backup_says_how_much_is_lost() {
    let verdict = World::cnpg(2).backed_up(NOW, &json!({})).delete("Cluster", "orders");
    assert_ne!(verdict.decision, Decision::Deny);
    assert!(
        verdict.warnings.iter().any(|warning| warning.plain().contains("writes")),
        "{}",
        verdict.explain()
    );
}

#[test]
fn confirmation_left_in_git_does_not_cover_the_successor() {
    let annotations =
        json!({CONFIRM: "orders", "firebreak.dev/deletion-confirmed-by": "[\"flux\"]"});
    let first = World::cnpg(2).with(
        "Cluster",
        "orders",
        &json!({"metadata": {"annotations": annotations}}),
    );
    assert_denied(&first.delete("Cluster", "orders"), "the confirmation has no time");
    let notice = json!({"metadata": {"annotations": {"firebreak.dev/deletion": "{}"}}, "spec": {"database": {"name": "orders", "uid": "earlier"}}});
    let successor = first.and(super::world::in_shop(
        "firebreak.dev/v1alpha1",
        "RestoreTest",
        "deleted-earlier",
        &notice,
    ));
    assert_denied(&successor.delete("Cluster", "orders"), "confirm-deletion-");
}

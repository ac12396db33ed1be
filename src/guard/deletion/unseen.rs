//! Deletions whose database the inventory does not show: all while the cache is stale, and that of a released volume.

use super::advice::annotate;
use super::confirmation::CONFIRM;
use super::freeing::is_kept_without_claim;
use super::subject;
use crate::base::advice::{Advice, advice, command};
use crate::base::request::{Operation, Request};
use crate::guard::judge::{self, Pass, Verdict};
use crate::guard::policy::{PolicySet, Reason, Violation};
use crate::model::inventory::{CLAIM, Inventory};

/// Asks for a confirmation, whatever database it names.
pub(super) fn judge(
    request: &Request,
    inventory: &Inventory,
    policies: &PolicySet,
) -> Option<Verdict> {
    let old = request
        .old_object
        .as_ref()
        .filter(|old| request.operation == Operation::Delete && !old.is_terminating())?;
    let mut where_to_look = Advice::default();
    let message = if is_kept_without_claim(old) {
        where_to_look =
            advice![command!("firebreak backups --volumes"), " says whose data that is"];
        "it has the data of a deleted claim, and its disk would be left without a name".to_owned()
    } else if old.is("", "PersistentVolume") && old.value()["status"]["phase"] == "Released" {
        return None;
    } else {
        let cause = inventory.unavailable()?;
        let is_blind = inventory.groups().len() == 0 || inventory.stale_for().is_some();
        if !is_blind || !super::may_hold_data(old) {
            return None;
        }
        format!("firebreak could not check whether this destroys a database: {cause}")
    };
    // Controllers delete their own claims and backups all the time.
    let is_routine = old.controller().is_some() && request.user.as_service_account().is_some();
    let holds_volumes = ["Namespace", "PersistentVolume", CLAIM, "StatefulSet", super::CRD.1]
        .contains(&old.reference().kind.as_str())
        || super::is_owner_kind(old.reference());
    if is_routine || !holds_volumes || old.annotation(CONFIRM).is_some() {
        return Some(Verdict {
            warnings: vec![Advice::from(message).and(where_to_look)],
            ..Verdict::passed(
                request,
                Pass::not_checked("the deletion is confirmed, or takes no volumes"),
            )
        });
    }
    let (policy, _) =
        policies.deletion_policies().max_by_key(|(policy, _)| policy.deletion_enforcement())?;
    let violation = Violation {
        policy: policy.name.clone(),
        limit: super::verdict::REQUIRE.to_owned(),
        message,
        remedy: where_to_look.next(Advice::run(
            "if any data in it may be lost, confirm that and retry",
            annotate(request, &format!("{CONFIRM}=unchecked")),
        )),
        enforcement: policy.deletion_enforcement(),
        ..Violation::new(Reason::DeletionUnconfirmed)
    };
    let verdict = Verdict { subject: subject(request), ..Verdict::of(request, vec![violation]) };
    Some(Verdict { warnings: judge::violation_warnings(&verdict), ..verdict })
}

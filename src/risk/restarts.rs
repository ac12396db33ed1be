//! Checks that each member would find a node again. A taint or a label that has changed does not move a running pod.

use super::finding::Findings;
use super::{Reason, Subject};
use crate::model::inventory::{Misfit, Placing};

pub(super) fn check(subject: &Subject<'_>, findings: &mut Findings) {
    let inventory = subject.inventory;
    for member in &subject.healthy {
        let pod = inventory.pod(*member);
        // A cordon is maintenance, and ends with it.
        let misfit =
            inventory.misfit(*member, &Placing::of(pod)).filter(|own| *own != Misfit::Closed);
        let Some(misfit) = misfit.filter(|_| !inventory.may_get_new_node(pod)) else {
            continue;
        };
        let evidence = format!(
            "{} would stay Pending after a restart: its node {} {misfit}, and no other node can take it",
            pod.name, pod.node_name
        );
        findings.add(Reason::MemberUnschedulable, evidence).about(format!("pod/{}", pod.name)).fix(
            "make the node fit again, which restarts nothing; or change the tolerations and selectors of the database",
        );
    }
}

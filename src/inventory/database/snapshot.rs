//! VolumeSnapshots as database backups.

use std::collections::BTreeMap;

use jiff::Timestamp;

use super::backup::Success;
use super::engine::Way;
use super::part::Part;
use super::release::{Member, Release};
use crate::inventory::kinds::VOLUME_SNAPSHOT;
use crate::inventory::lenient::{instant, text, truth};
use crate::inventory::world::World;
use crate::object::Object;

/// Returns the backup formed by snapshots of the database's volumes.
///
/// A member is covered if each of its volumes has a snapshot, and the oldest of those determines
/// the time. If every member holds all the data, one covered member is enough. If the data is
/// sharded, all must be covered.
pub(super) fn backups(world: &World<'_>, release: &Release<'_>) -> Option<Success> {
    let taken = newest(world, release.namespace());
    let of_claim = |claim: &String| taken.get(claim.as_str()).copied();
    let of_member = |it: Member<'_>| {
        let claims = it.share.set.claims(it.pod);
        let times: Option<Vec<Timestamp>> = claims.iter().map(of_claim).collect();
        times?.into_iter().min()
    };
    let holds = |it: &Member<'_>| it.share.part != Part::Voter;
    let of_members: Vec<Option<Timestamp>> =
        release.members().filter(holds).map(of_member).collect();
    let at = match release.way() {
        Way::Spread => of_members.into_iter().min().flatten(),
        Way::Follow | Way::Vote => of_members.into_iter().flatten().max(),
    }?;
    Some(Success {
        what: "a snapshot of its volumes".to_owned(),
        at: Some(at),
    })
}

/// Returns the time of the newest usable snapshot of each PVC.
fn newest<'w>(world: &World<'w>, place: &str) -> BTreeMap<&'w str, Timestamp> {
    let usable = |it: &&Object| truth(it.value(), "/status/readyToUse") && !it.is_leaving();
    let snapshots = world.within(VOLUME_SNAPSHOT, place);
    let mut newest = BTreeMap::new();
    for snapshot in snapshots.filter(usable) {
        let claim = text(snapshot.value(), "/spec/source/persistentVolumeClaimName");
        if let Some(at) = instant(snapshot.value(), "/status/creationTime") {
            let known = newest.entry(claim).or_insert(at);
            *known = at.max(*known);
        }
    }
    newest
}

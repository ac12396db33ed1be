//! Asks the original for the logical replication slots that it would lose. A backup has no slots, so its twin cannot
//! show that.

use std::collections::BTreeSet;

use anyhow::Context as _;

use crate::base::object::short_list;
use crate::cli::commands::restore::Restorer;
use crate::cli::commands::restore::original::Original;
use crate::cli::commands::restore::server::Server;
use crate::run::rehearsal::Conclusion;

/// The name of a slot has no spaces.
const SLOTS_QUERY: &str =
    "SELECT slot_name FROM pg_replication_slots WHERE slot_type = 'logical' AND NOT temporary";

/// What has happened to a twin that a slot may not survive.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Transition {
    /// A slot survives this only if the standbys have a copy.
    NewPrimary,
    /// `pg_upgrade` drops the slots, or keeps them only if their consumers have read everything.
    NewMajorVersion,
}

/// Returns the result of a rehearsal that cannot pass, because the same transition may cost the original a slot.
pub(super) async fn doubt_after(
    transition: Transition,
    restorer: &Restorer<'_, '_>,
    original: &Original<'_>,
) -> Option<Conclusion> {
    let event = match transition {
        Transition::NewPrimary => "another member became the primary",
        Transition::NewMajorVersion => "the major version changed",
    };

    let consequence = match slots_at_risk(transition, restorer, original).await {
        Ok(slots) if slots.is_empty() => return None,
        Ok(slots) => format!(
            "the original would then lose its logical replication slots ({}), and their consumers would miss changes",
            short_list(&slots)
        ),
        Err(error) => {
            format!("whether the original would then lose a replication slot is unknown: {error}")
        }
    };
    Some(Conclusion::inconclusive(
        "SlotsAtRisk",
        &format!("the twin works, but {event}; {consequence}"),
    ))
}

async fn slots_at_risk(
    transition: Transition,
    restorer: &Restorer<'_, '_>,
    original: &Original<'_>,
) -> anyhow::Result<BTreeSet<String>> {
    let primary = original.primary().context("it has no primary that works")?;
    let slots = slots_of(&primary, restorer).await?;
    if slots.is_empty() || transition == Transition::NewMajorVersion {
        return Ok(slots);
    }

    let mut without_copy = BTreeSet::new();
    for member in original.members().filter(|member| member.pod != primary.pod) {
        without_copy.extend(&slots - &slots_of(&member, restorer).await?);
    }
    Ok(without_copy)
}

async fn slots_of(
    server: &Server,
    restorer: &Restorer<'_, '_>,
) -> anyhow::Result<BTreeSet<String>> {
    let names = restorer.select(server, "postgres", SLOTS_QUERY).await?;
    Ok(names.split_whitespace().map(str::to_owned).collect())
}

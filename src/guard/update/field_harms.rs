//! Judges the changed fields of a custom resource by what its table says of them.

use serde_json::Value;

use super::change::Affected;
use super::fields::{Field, Fields};
use super::harm::Harm;
use super::image;
use super::version::Upgrade;
use crate::base::changes::resolve;
use crate::base::object::Object;
use crate::guard::policy::Reason;
use crate::model::assessment::is_cache;
use crate::model::inventory::{
    Image, Inventory, Meaning, UpdateRule, UpdateTable, Version, quantity_bytes,
};

/// Fields of a claim with which operators give the members a volume that goes with their pods or their nodes.
const EPHEMERAL: [&str; 3] = ["emptyDir", "ephemeral", "hostPath"];

/// The database of a resource.
#[derive(Clone, Copy)]
pub(super) struct Subject<'a> {
    pub(super) engine: &'a str,
    /// `None` if only the resource itself declares it.
    pub(super) running: Option<Affected<'a>>,
    pub(super) inventory: &'a Inventory,
}

impl Subject<'_> {
    pub(super) fn harms(self, fields: &mut Fields<'_>) -> Vec<Harm> {
        // firebreak has no rules for the versions of a cache.
        if is_cache(self.engine) {
            fields.replace(Meaning::Version, Meaning::Judged);
        }
        let mut harms = self.of_claims(fields);

        // Any change may be the repair of a database that is down. It may also be a mistake, so it gets a warning.
        if self.running.is_some_and(Affected::is_down) {
            fields.sort_versions_of_a_repair();
            for meaning in [Meaning::Fixed, Meaning::DataName] {
                fields.replace(meaning, Meaning::Unchecked);
            }
            return harms;
        }

        let table = fields.table;
        harms.extend(table.rules.iter().filter_map(|rule| of_rule(rule, fields)));
        harms.extend(self.of_versions(fields));
        harms.extend(fields.with(Meaning::DataName).filter_map(|field| self.of_data_name(field)));
        harms.extend(fields.with(Meaning::Fixed).map(|field| self.of_fixed(field)));

        for field in fields.with(Meaning::Size) {
            // A size that is not set has the operator's default, which may be either.
            let grows = field
                .changed
                .old
                .as_u64()
                .zip(field.changed.new.as_u64())
                .is_some_and(|(old, new)| old < new);
            if grows || table.scales_down_safely {
                field.meaning = Meaning::Judged;
            }
        }

        harms.dedup();
        harms
    }

    fn of_claims(self, fields: &mut Fields<'_>) -> Vec<Harm> {
        let (old, new) = (fields.old, fields.new);
        let mut harms = Vec::new();

        for field in fields.with(Meaning::Claim) {
            let [before, after] =
                [old, new].map(|resource| resolve(resource.value(), field.listed_path()));
            if !is_ephemeral(before) && (after.is_null() || is_ephemeral(after)) {
                harms.push(Harm {
                    always_fails_gate: false,
                    ..Harm::lost_volume("takes the volume from", self.engine)
                });
                field.meaning = Meaning::Judged;
                continue;
            }

            let path = &field.changed.path;
            let is_size = field.changed.is_size_of_claim();
            let sizes = quantity_bytes(field.changed.old).zip(quantity_bytes(field.changed.new));
            let is_incidental = path[field.depth..]
                .iter()
                .any(|step| ["annotations", "labels", "resizeInUseVolumes"].contains(&step.text()));

            if is_incidental || is_size && sizes.is_some_and(|(old, new)| old <= new) {
                field.meaning = Meaning::Harmless;
            } else if before.is_null() {
                field.meaning = Meaning::Unchecked;
            } else {
                field.leave_as(Meaning::Unchecked);
            }
        }
        harms.dedup();
        harms
    }

    fn of_versions(self, fields: &mut Fields<'_>) -> Vec<Harm> {
        let Fields { old, new, table, .. } = *fields;
        let mut harms = Vec::new();

        for field in fields.with(Meaning::Version) {
            let (before, after) = (field.changed.old, field.changed.new);
            // A resource may give its version in one field and then in another. An image decides by itself.
            let [from, to] = [(before, old), (after, new)].map(|(value, resource)| {
                match Image::of_value(value).filter(|image| !image.hides_version()) {
                    Some(image) => image.version(),
                    None => Version::of_value(value).or_else(|| version_of(resource, table)),
                }
            });
            field.meaning = Meaning::Judged;
            if to.is_some_and(|wanted| self.goes_back_to(wanted)) {
                continue;
            }

            let upgrade = Upgrade { engine: self.engine, from, to, old, new, charts: [None, None] };
            if let Some((from, to)) = Image::of_value(before).zip(Image::of_value(after)) {
                harms.extend(image::harms(upgrade, from, to));
            } else if let Some(harm) = upgrade.harm() {
                harms.push(harm);
            } else if Image::of_value(before).or(Image::of_value(after)).is_some()
                || Version::of_value(after).is_none()
            {
                // The operator's own choice is unknown.
                field.meaning = Meaning::Unchecked;
            }
        }
        harms
    }

    /// Whether a database that lacks members goes back to the version that a healthy one still runs.
    fn goes_back_to(self, wanted: Version) -> bool {
        let Some(health) = self.running.map(|affected| affected.database.health()) else {
            return false;
        };
        let mut images =
            health.members_up().filter_map(|member| self.inventory.pod(member).server());
        health.lacks_members()
            && images.any(|(_, image)| {
                Image(image).version().is_some_and(|running| running.is_within(wanted))
            })
    }

    fn of_data_name(self, field: &mut Field<'_>) -> Option<Harm> {
        field.meaning = Meaning::Judged;
        let (old, new) = (field.changed.old, field.changed.new);
        if old.is_null() || old.as_u64().zip(new.as_u64()).is_some_and(|(old, new)| old < new) {
            return None;
        }

        Some(Harm::surprise(
            Reason::DatabaseRemoved,
            format!("changes {}, which drops data of its {} database", field.name(), self.engine),
            "first move that data to a part that stays",
        ))
    }

    fn of_fixed(self, field: &mut Field<'_>) -> Harm {
        field.meaning = Meaning::Judged;
        let harm = Harm::surprise(
            Reason::FixedFieldChanged,
            format!(
                "changes {}, which is fixed once its {} database has data",
                field.name(),
                self.engine
            ),
            "restore a backup into a new database that has the new value",
        );
        // A manifest may only spell out the default, or stop doing so.
        harm.doubtful_if(field.changed.old.is_null() || field.changed.new.is_null())
    }
}

fn is_ephemeral(claim: &Value) -> bool {
    EPHEMERAL.iter().any(|field| !claim[field].is_null() && claim[field] != false)
        || claim["type"] == "ephemeral"
}

/// Returns the first version that a resource gives.
fn version_of(resource: &Object, table: &UpdateTable) -> Option<Version> {
    let mut paths =
        table.patterns_of(Meaning::Version).flat_map(|pattern| pattern.paths_in(resource.value()));
    paths.find_map(|path| Version::of_value(resolve(resource.value(), &path)))
}

fn of_rule(rule: &UpdateRule, fields: &mut Fields<'_>) -> Option<Harm> {
    let is_read = |field: &Field<'_>| {
        rule.fields.iter().any(|pattern| pattern.closeness(&field.changed.path).is_some())
    };
    if !fields.all.iter().any(is_read) {
        return None;
    }

    let is_broken = rule.is_broken_by(fields.old, fields.new);
    let meaning = match is_broken {
        Some(false) => return None,
        Some(true) => Meaning::Judged,
        None => Meaning::Unchecked,
    };
    for field in fields.all.iter_mut().filter(|field| is_read(field)) {
        field.meaning = meaning;
    }
    is_broken?;

    Some(match rule.reason {
        Some(reason) => Harm::surprise(reason, rule.effect.as_str(), rule.safe_way.clone()),
        None => Harm::intent(rule.effect.as_str()).with_safe_way(rule.safe_way.clone()),
    })
}

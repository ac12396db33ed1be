//! Decides whether another version of a server can take over the data, and give it back.

use super::harm::{Harm, WayPast};
use crate::base::object::Object;
use crate::guard::policy::Reason;
use crate::model::inventory::{EngineFacts, SafeUpgrades, Version};
use crate::operators::DatabaseOperator;

/// Annotation with the major version to which a database's data is being moved on purpose.
pub(crate) const CONFIRM_VERSION: &str = "firebreak.dev/confirm-version";
/// Its value for a version that is left open on purpose.
const UNPINNED: &str = "any";

/// The versions of one database in two versions of its object.
#[derive(Clone, Copy)]
pub(super) struct Upgrade<'a> {
    pub(super) engine: &'a str,
    pub(super) from: Option<Version>,
    pub(super) to: Option<Version>,
    pub(super) old: &'a Object,
    pub(super) new: &'a Object,
    /// The versions of its chart, if that is named after its engine.
    pub(super) charts: [Option<Version>; 2],
}

impl Upgrade<'_> {
    pub(super) fn harm(&self) -> Option<Harm> {
        let engine = self.engine_name();
        let facts = EngineFacts(engine);
        if facts.has_major_versions()
            && let Some(harm) = self.of_major(engine)
        {
            return Some(Harm { always_fails_gate: true, ..harm });
        }

        match (self.from, self.to) {
            (from, to) if from == to => None,
            (Some(from), Some(to))
                if from.major == to.major && from.minor.zip(to.minor).is_none() =>
            {
                self.of_short_tag(from, to)
            }
            (Some(from), Some(to)) if from.series() == to.series() => self.of_patch(from, to),
            (Some(from), Some(to)) if to < from => self.of_downgrade(from.series(), to.series()),
            (Some(from), Some(to)) => self.of_upgrade(from.series(), to.series()),
            (from, to) => Some(self.unchecked(from, to)),
        }
    }

    /// Returns the engine whose rules apply. That of a profile may have none.
    fn engine_name(&self) -> &str {
        Some(EngineFacts(self.engine).base_name())
            .filter(|name| !name.is_empty())
            .unwrap_or(self.engine)
    }

    fn facts(&self) -> EngineFacts<'_> {
        EngineFacts(self.engine_name())
    }

    fn database(&self) -> String {
        format!("its {} database", self.engine_name())
    }

    fn unchecked(&self, from: Option<Version>, to: Option<Version>) -> Harm {
        let [from, to] = [from, to].map(|version| {
            version.map_or("an unknown version".to_owned(), |version| format!("version {version}"))
        });
        let effect = format!(
            "moves {} from {from} to {to}, a step that firebreak has not checked",
            self.database()
        );
        Harm::unchecked(vec!["its version".to_owned()], effect)
    }

    /// A tag without a minor version stands for the latest one, which may be of any series.
    fn of_short_tag(&self, from: Version, to: Version) -> Option<Harm> {
        let facts = self.facts();
        if facts.has_two_part_majors() {
            let is_unpinned = to.minor.is_none();
            let cause = if is_unpinned {
                format!("it was pinned to {}, and {to} stands for the latest series", from.series())
            } else {
                format!("it pins {}, and {from} stood for the latest series", to.series())
            };
            return Some(Harm {
                always_fails_gate: true,
                ..self.of_one_version(&self.database(), &cause, is_unpinned)
            });
        }

        let may_go_back = to.minor.is_some() && facts.refuses_downgrades();
        (may_go_back || facts.safe_upgrades() == SafeUpgrades::Patch)
            .then(|| self.unchecked(Some(from), Some(to)))
    }

    /// Most engines read the files of any patch release of the same series.
    fn of_patch(&self, from: Version, to: Version) -> Option<Harm> {
        let facts = self.facts();
        let oldest = facts.oldest_patch_downgrade().and_then(Version::parse);
        let cannot_go_back = facts.refuses_patch_downgrades()
            || oldest.is_some_and(|oldest| to < oldest && to.is_within(oldest));
        if !cannot_go_back || to.patch.is_none() {
            return None;
        }

        // A tag without a patch release stood for the latest one.
        if from.patch.is_none() {
            return Some(self.unchecked(Some(from), Some(to)));
        }
        (to < from).then(|| moved(&self.database(), &from.to_string(), to.to_string(), true))
    }

    fn of_downgrade(&self, from: Version, to: Version) -> Option<Harm> {
        let facts = self.facts();
        if facts.refuses_downgrades() {
            return Some(moved(&self.database(), &from.to_string(), to.to_string(), true));
        }
        // Within a major version, such an engine has one format.
        (!facts.has_major_versions()).then(|| self.unchecked(Some(from), Some(to)))
    }

    fn of_upgrade(&self, from: Version, to: Version) -> Option<Harm> {
        let facts = self.facts();
        let denial = || moved(&self.database(), &from.to_string(), to.to_string(), false);
        if facts.has_two_part_majors() {
            return Some(denial());
        }
        if let Some(skipped) = facts.stops().find(|stop| from < *stop && *stop < to) {
            return Some(denial().with_safe_way(format!(
                "go to {skipped} first, because an upgrade may not skip that"
            )));
        }
        if let Some(step) = facts.before_step() {
            let effect = format!("moves {} from version {from} to {to}", self.database());
            return Some(
                Harm::surprise(Reason::MajorVersionChanged, effect, format!("first {step}"))
                    .doubtful_if(true),
            );
        }

        let is_safe = match facts.safe_upgrades() {
            SafeUpgrades::Any => true,
            SafeUpgrades::Minor => from.major == to.major,
            SafeUpgrades::Patch => facts.stops().any(|stop| stop == to),
        };
        (!is_safe).then(|| self.unchecked(Some(from), Some(to)))
    }

    /// Whether the new spec has more of these strings than the old one.
    fn adds(&self, texts: &[&str]) -> bool {
        let count = |object: &Object| {
            let spec = object.value()["spec"].to_string();
            texts.iter().map(|text| spec.matches(text).count()).sum::<usize>()
        };
        count(self.new) > count(self.old)
    }

    fn of_major(&self, engine: &str) -> Option<Harm> {
        let (what, from, to) = match (self.from, self.to) {
            // The chart of an engine brings its new major versions with its own.
            (None, None) => {
                let is_latest = self.new.value()["spec"]["values"]["image"]["tag"] == "latest"
                    && self.adds(&["latest"]);
                let what =
                    format!("the chart of its {engine} database, whose image is not pinned,");
                let [from, to] = self.charts;
                (what, from, if is_latest { None } else { to })
            }
            (from, to) => (format!("its {engine} database"), from, to),
        };
        match (from.map(|version| version.major), to.map(|version| version.major)) {
            (Some(from), Some(to)) if from != to => {
                let harm = moved(&what, &from.to_string(), to.to_string(), to < from);
                let operator = DatabaseOperator::of_resource(self.new);
                match operator.and_then(|operator| operator.data.upgrade_kind) {
                    Some(kind) if from < to => Some(harm.with_safe_way(format!(
                        "first take a backup, and upgrade with a {kind}, because this change alone converts no data"
                    ))),
                    Some(_) | None => Some(harm),
                }
            }
            // A variable, a digest or a bounded range may still hold the same version.
            (Some(known), None) => {
                let cause = format!("it was pinned to {known}, and no longer is");
                Some(self.of_one_version(&what, &cause, !self.adds(&["${", "@sha256", "<"])))
            }
            (None, Some(known)) => {
                Some(self.of_one_version(&what, &format!("it pins {known}, and had no pin"), false))
            }
            (Some(_), Some(_)) | (None, None) => None,
        }
    }

    fn of_one_version(&self, what: &str, cause: &str, is_unpinned: bool) -> Harm {
        let is_surprise = is_unpinned && self.new.annotation(CONFIRM_VERSION) != Some(UNPINNED);
        let safe_way = if is_surprise {
            "pin the major version that is running"
        } else {
            "make sure that this is the major version that is running"
        };
        let effect = format!("may move {what} to another major version: {cause}");
        let harm = Harm::surprise(Reason::MajorVersionChanged, effect, safe_way);
        Harm { way_past: WayPast::Version(UNPINNED.to_owned()), ..harm }.doubtful_if(!is_surprise)
    }
}

fn moved(what: &str, from: &str, to: String, is_downgrade: bool) -> Harm {
    let safe_way = if is_downgrade {
        format!(
            "if {from} never started, this is a rollback, so confirm it; otherwise restore a backup of {to} into a new database"
        )
    } else {
        "first take a backup, and follow the engine's upgrade procedure".to_owned()
    };
    let effect = format!(
        "moves {what} from version {from} to {to}, on the existing data; it may not start, or not be able to go back"
    );
    Harm {
        way_past: WayPast::Version(to),
        ..Harm::surprise(Reason::MajorVersionChanged, effect, safe_way)
    }
}

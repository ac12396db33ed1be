//! Decides whether another version of a server can take over the data, and give it back.

use serde_json::Value;

use super::harm::{Harm, WayPast};
use crate::base::object::Object;
use crate::guard::policy::Reason;
use crate::model::inventory::EngineFacts;

/// Annotation with the major version to which a database's data is being moved on purpose.
pub(crate) const CONFIRM_VERSION: &str = "firebreak.dev/confirm-version";
/// Its value for a version that is left open on purpose.
const UNPINNED: &str = "any";

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Version {
    pub(super) major: u32,
    minor: Option<u32>,
    patch: Option<u32>,
}

impl Version {
    /// Reads a version, a tag or an image.
    pub(super) fn of(text: &str) -> Option<Self> {
        // A registry may have a port.
        let image = text.split('@').next()?.rsplit('/').next()?;
        let tag = image.rsplit(':').next()?;
        // The tag of an extension's image has its own version first, as in `2.14-pg16`.
        let version = match tag.split_once("pg") {
            Some((_, rest)) if rest.starts_with(char::is_numeric) => rest,
            Some(_) | None => tag.trim_start_matches(['v', '^', '~']),
        };
        let number =
            |text: &str| text.split(|letter: char| !letter.is_ascii_digit()).next()?.parse().ok();
        let (major, rest) = version.split_at(
            version.find(|letter: char| !letter.is_ascii_digit()).unwrap_or(version.len()),
        );
        let minor = rest.strip_prefix('.');
        let after_minor = minor.map(|text| text.trim_start_matches(char::is_numeric));
        Some(Self {
            major: major.parse().ok()?,
            minor: minor.and_then(number),
            patch: after_minor.and_then(|text| number(text.strip_prefix('.')?)),
        })
    }

    /// Whether it is this version, or one of those that it stands for.
    pub(super) fn is_within(self, other: Self) -> bool {
        self.major == other.major && (other.minor.is_none() || self.minor == other.minor)
    }

    pub(super) fn of_value(value: &Value) -> Option<Self> {
        Self::of(value.to_string().trim_matches('"'))
    }
}

/// The versions of one database in two versions of its object.
pub(super) struct Upgrade<'a> {
    pub(super) engine: &'a str,
    pub(super) from: Option<Version>,
    pub(super) to: Option<Version>,
    pub(super) old: &'a Object,
    pub(super) new: &'a Object,
}

impl Upgrade<'_> {
    pub(super) fn harm(&self) -> Option<Harm> {
        let engine = EngineFacts(self.engine).base_name();
        let facts = EngineFacts(engine);
        if facts.has_major_versions()
            && let Some(harm) = self.of_major(engine)
        {
            return Some(Harm { always_fails_gate: true, ..harm });
        }
        let (from, to) = self.from.zip(self.to)?;
        // A tag without a minor version is the latest of its major one, which may be any.
        let (from_minor, to_minor) = from.minor.zip(to.minor)?;
        let [old, new] = [(from.major, from_minor), (to.major, to_minor)]
            .map(|(major, minor)| format!("{major}.{minor}"));
        if old == new {
            return Self::of_patch(engine, from, to);
        }
        let is_risky = if to < from {
            facts.refuses_downgrades()
        } else {
            from < to && facts.has_two_part_majors()
        };
        is_risky.then(|| moved(&format!("its {engine} database"), &old, new, to < from))
    }

    /// Most engines read the files of any patch release of the same series.
    fn of_patch(engine: &str, from: Version, to: Version) -> Option<Harm> {
        let oldest = Version::of(EngineFacts(engine).oldest_patch_downgrade()?)?;
        let [old, new] = [from, to].map(|version| {
            Some(format!("{}.{}.{}", version.major, version.minor?, version.patch?))
        });
        let is_refused = to < from && to < oldest && to.is_within(oldest);
        if !is_refused {
            return None;
        }
        Some(moved(&format!("its {engine} database"), &old?, new?, true))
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
                (
                    what,
                    chart_version(self.old, engine),
                    chart_version(self.new, engine).filter(|_| !is_latest),
                )
            }
            (from, to) => (format!("its {engine} database"), from, to),
        };
        match (from.map(|version| version.major), to.map(|version| version.major)) {
            (Some(from), Some(to)) if from != to => {
                Some(moved(&what, &from.to_string(), to.to_string(), to < from))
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

/// Returns the version of the chart that a release installs, if that is named after the engine.
fn chart_version(release: &Object, engine: &str) -> Option<Version> {
    let spec = &release.value()["spec"];
    let mut charts =
        [&spec["chart"]["spec"], &spec["source"], &spec["sources"][0], spec].into_iter();
    let chart = charts
        .find(|chart| chart["chart"].as_str().is_some_and(|name| name.starts_with(engine)))?;
    Version::of(chart["version"].as_str().or(chart["targetRevision"].as_str())?)
}

#[cfg(test)]
mod tests {
    use super::Version;

    #[test]
    fn version_is_read_from_tags_of_all_styles() {
        for (text, expected) in [
            ("postgres:16.4-alpine", Some((16, Some(4)))),
            ("registry.example.com:5000/postgres", None),
            ("registry.example.com:5000/postgres:15@sha256:17", Some((15, None))),
            ("timescale/timescaledb:2.14.2-pg16", Some((16, None))),
            ("postgis/postgis:16-3.4", Some((16, None))),
            ("quay.io/coreos/etcd:v3.5.21", Some((3, Some(5)))),
            ("pgvector/pgvector", None),
            ("mysql:latest", None),
            ("^12.1.0", Some((12, Some(1)))),
            ("", None),
        ] {
            assert_eq!(
                Version::of(text).map(|version| (version.major, version.minor)),
                expected,
                "{text}"
            );
        }
    }
}

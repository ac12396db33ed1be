//! A run: what it is to do, and where it is.

use jiff::Timestamp;

use super::pin::For;
use super::plan::Plan;
use super::spec::run::ExperimentRunSpec;
use super::spec::status::ExperimentRunStatus;

/// The finalizer by which a run is kept until it is closed.
pub const FINALIZER: &str = "firebreak.dev/run";
/// The annotation of a run with why somebody ended it.
pub const STOP_REASON: &str = "firebreak.dev/stop-reason";

/// The longest name of a backup. Operators may add the time to it, in 15 characters, and write that into labels, which
/// take 63.
const LONGEST_BACKUP: usize = 48;
/// How many characters of its uid tell a run whose name is cut from others.
const MARK: usize = 8;

/// One execution of a sanctioned experiment, as it is stored.
#[derive(Debug, Clone, PartialEq)]
pub struct Run {
    /// Its namespace.
    pub namespace: String,
    /// Its name.
    pub name: String,
    /// Its uid.
    pub uid: String,
    /// When it was made; of a copy, when the first was.
    pub created: Timestamp,
    /// Whether somebody deletes it, which ends it.
    pub deleting: bool,
    /// Why somebody ended it, where they said so.
    pub stop_reason: Option<String>,
    /// Whether our finalizer is on it.
    pub held: bool,
    /// What was asked for.
    pub spec: ExperimentRunSpec,
    /// The figures of that.
    pub plan: Plan,
    /// Whether a person must agree to it, and nobody has.
    pub unapproved: bool,
    /// Why what it is to do cannot be read any more, if it cannot; a phrase.
    pub unreadable: Option<String>,
    /// All that is known of it.
    pub status: ExperimentRunStatus,
}

/// The instant that a run is for: its tick, or when somebody asked for it by making it.
#[must_use]
pub fn due(spec: &ExperimentRunSpec, created: Timestamp) -> Timestamp {
    spec.tick.map_or(created, |tick| tick.0)
}

impl Run {
    /// It, for what is made for it.
    #[must_use]
    pub fn identity(&self) -> For<'_> {
        For {
            namespace: &self.namespace,
            name: &self.name,
            uid: &self.uid,
            fence: self.status.fence.as_deref().unwrap_or_default(),
        }
    }

    /// The name of the backup that it asks for.
    #[must_use]
    pub fn backup_name(&self) -> String {
        let asked = self.status.backup.as_ref().and_then(|it| it.name.clone());
        asked.unwrap_or_else(|| fitting(&self.name, &self.uid))
    }
}

/// The name of the run with this name and uid, as far as a backup can have it.
fn fitting(name: &str, uid: &str) -> String {
    if name.len() <= LONGEST_BACKUP {
        return name.to_owned();
    }
    let cut: String = name.chars().take(LONGEST_BACKUP - MARK - 1).collect();
    let mark: String = uid.chars().take(MARK).collect();
    format!("{}-{mark}", cut.trim_end_matches(['-', '.']))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_backup_of_a_run_with_a_long_name_has_a_shorter_one_of_its_own() {
        assert_eq!(fitting("drill-29800000", "u-1"), "drill-29800000");
        let longest = "a".repeat(LONGEST_BACKUP);
        assert_eq!(fitting(&longest, "u-1"), longest);
        let run = format!("{}-29800000", "a".repeat(44));
        let names = ["0f5f5a3e-8a6b", "7d1c2b9a-8a6b"].map(|uid| fitting(&run, uid));
        assert_eq!(names[0], format!("{}-0f5f5a3e", "a".repeat(39)));
        assert_eq!(names[0].len(), LONGEST_BACKUP);
        assert_ne!(names[0], names[1]);
    }
}

//! What the shell has seen of the world, for one run, at one instant.

use std::time::Duration;

use jiff::Timestamp;

use super::spec::status::ResultWord;

/// All that a run depends on beside itself. What could not be seen says so.
#[derive(Debug, Clone, PartialEq)]
pub struct Observed {
    /// Why it must not run, by an EmergencyStop in whose scope it is; a phrase.
    pub stopped: Option<String>,
    /// The window of a policy that is closed, or closes before the run is over.
    pub closed: Option<Closed>,
    /// Why the policies deny what is in effect, now that they are others than those that permitted it; a sentence.
    pub forbidden: Option<String>,
    /// The database or workload.
    pub subject: Sight<Subject>,
    /// What else was looked at.
    pub checks: Vec<Check>,
    /// What the probes have answered since they were last asked.
    pub probes: Vec<Answers>,
    /// The newest backup, and the one that the run asked for.
    pub backup: Backup,
    /// What is promised to the run.
    pub promise: Promise,
    /// Its chaos object.
    pub object: Sight<Option<Sighting>>,
    /// Which of what it has to put back is as before, in the order of its status. Of ranks that is so at the end alone: who
    /// ranks first is gone with that.
    pub put_back: Vec<Sight<bool>>,
    /// Whether it left anything behind elsewhere: objects that bear its label.
    pub leftovers: Sight<bool>,
    /// Why the last try to reserve its victims, or to inject it, came to nothing, if it did; a phrase.
    pub last_failure: Option<String>,
    /// What was chosen for it, and what its chaos object is to be. Asked for in the phase `Reserving` alone.
    pub chosen: Option<Result<Chosen, Refused>>,
}

/// A window in which it must not run.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Closed {
    /// Why, a phrase.
    pub why: String,
    /// Whether what runs is ended by it.
    pub halts: bool,
}

/// Something that was looked at, or why it could not be.
#[derive(Debug, Clone, PartialEq)]
pub enum Sight<T> {
    /// It was seen.
    Seen(T),
    /// It was not; a phrase says why.
    Blind(String),
}

impl<T> Sight<T> {
    /// What was seen.
    pub fn seen(&self) -> Option<&T> {
        match self {
            Self::Seen(it) => Some(it),
            Self::Blind(_) => None,
        }
    }
}

/// The database or workload that a run is aimed at.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct Subject {
    /// How many members it should have.
    pub size: u32,
    /// How many must be healthy.
    pub minimum: u32,
    /// Its members, by name.
    pub members: Vec<Member>,
    /// Whether one of them has to be writable, and it is told which.
    pub has_primary: bool,
    /// Why it is not healthy by its own word, a phrase.
    pub unhealthy: Option<String>,
    /// What keeps it busy, a phrase.
    pub busy: Option<String>,
    /// Whether that is only to bring back members that are missing.
    pub mending: bool,
    /// What else fails that it needs, a phrase: the node of a member that is no target, or another unit of it.
    pub failing: Option<String>,
    /// How far a replica lags behind, where anything tells.
    pub lag: Option<Duration>,
    /// The generation of its resource: how often its spec was changed. None where it changes as it recovers.
    pub generation: Option<i64>,
}

impl Subject {
    /// How many ready members take writes; none where that is not told.
    #[must_use]
    pub fn writers(&self) -> Option<usize> {
        let writers = self.members.iter().filter(|it| it.primary && it.ready);
        self.has_primary.then(|| writers.count())
    }

    /// How many members are ready.
    #[must_use]
    pub fn ready(&self) -> u32 {
        let ready = self.members.iter().filter(|it| it.ready).count();
        u32::try_from(ready).unwrap_or(u32::MAX)
    }

    /// What would not be kept once these are hit; nothing where enough others are ready.
    #[must_use]
    pub fn too_few_without(&self, is_hit: impl Fn(&Member) -> bool) -> Option<String> {
        let left = self.members.iter().filter(|it| it.ready && !is_hit(it));
        let left = u32::try_from(left.count()).unwrap_or(u32::MAX);
        let least = self.minimum;
        (left < least).then(|| format!("{left} members would be ready, {least} must be"))
    }

    /// The member of this name, whichever instance it is.
    #[must_use]
    pub fn member(&self, namespace: &str, name: &str) -> Option<&Member> {
        let mut all = self.members.iter();
        all.find(|it| it.namespace == namespace && it.name == name)
    }
}

/// A member.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Member {
    /// Namespace.
    pub namespace: String,
    /// Name.
    pub name: String,
    /// Its uid.
    pub uid: String,
    /// The node it runs on, empty where it has none.
    pub node: String,
    /// The container that `kubectl exec` takes, empty where it has none.
    pub container: String,
    /// Whether it is ready and stays.
    pub ready: bool,
    /// Whether it is ready by its own word, and does not count as that because a tool says that it fails.
    pub hidden: bool,
    /// How often its containers were restarted, all together.
    pub restarts: u32,
    /// Whether it is the primary, or may be.
    pub primary: bool,
}

/// Something that was looked at before a run.
#[derive(Debug, Clone, PartialEq)]
pub struct Check {
    /// What.
    pub name: String,
    /// What was found.
    pub result: ResultWord,
    /// What was seen, for people.
    pub seen: String,
}

/// What a probe has answered since it was last asked.
#[derive(Debug, Clone, PartialEq)]
pub struct Answers {
    /// The probe or circuit breaker.
    pub name: String,
    /// Whether what it says now is good, a breach, or nothing.
    pub result: ResultWord,
    /// What was seen, for people.
    pub seen: String,
    /// What it found to be wrong with data, if it looks at that.
    pub data: Option<String>,
}

/// What is known of backups.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Backup {
    /// The newest that is known finished then.
    At {
        /// When.
        finished: Timestamp,
        /// Whether it is the one that the run asked for.
        own: bool,
    },
    /// The one that the run asked for is being made.
    Running,
    /// The one that the run asked for failed; a phrase.
    Failed(String),
    /// There is none.
    Never,
    /// It cannot be told; a phrase says why.
    Unknown(String),
}

/// What is promised to a run in the ledgers.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Promise {
    /// Nothing.
    None,
    /// All that it is pinned to.
    Held,
    /// It was asked for and refused; a sentence.
    Refused(String),
    /// It cannot be told; a phrase says why.
    Unknown(String),
}

/// The chaos object of a run, as it is in the cluster.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Sighting {
    /// Its uid.
    pub uid: String,
    /// Whether it says that the run has made it, by its label and its fence.
    pub own: bool,
    /// Whether it is being deleted.
    pub deleting: bool,
    /// What its tool says.
    pub state: ToolState,
    /// Whether its tool has begun it a second time.
    pub again: bool,
}

/// What a tool says of a chaos object.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ToolState {
    /// It has not begun, or not everywhere.
    Beginning,
    /// It is in effect everywhere.
    InEffect,
    /// It is over, and nothing of it is left by the tool's own word.
    Over,
    /// It is over, and not by itself: its tool was told to stop it, by a run that ends its fault or by somebody else.
    Stopped,
    /// It is over, and its tool does not say that it ever was in effect: it came too late, or could not begin.
    Void,
    /// It cannot be carried out; a phrase.
    Failed(String),
}

impl ToolState {
    /// Whether nothing of it is left by the tool's own word.
    #[must_use]
    pub fn is_over(&self) -> bool {
        match self {
            Self::Over | Self::Stopped | Self::Void => true,
            Self::Beginning | Self::InEffect | Self::Failed(_) => false,
        }
    }
}

/// What was chosen for a run.
#[derive(Debug, Clone, PartialEq)]
pub struct Chosen {
    /// The members that it may hit.
    pub members: Vec<Member>,
    /// What has to be put back, in the words of the status.
    pub undo: Vec<super::spec::status::UndoStatus>,
    /// The chaos object, where there is one.
    pub object: Option<super::spec::status::ChaosObject>,
    /// What its chaos object must carry, made up once.
    pub fence: String,
    /// Which policies say so: a digest of all that they say.
    pub policies: String,
}

/// Why nobody could be chosen, or may be hit.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Refused {
    /// For machines.
    pub reason: Refusal,
    /// For people.
    pub message: String,
}

/// The same, the word for machines.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Refusal {
    /// What it is to do cannot be read any more.
    Invalid,
    /// Nobody fits, or too few.
    NoTarget,
    /// Those who are chosen cannot be told from others.
    NotPinned,
    /// It is no workload that can be scaled.
    NotScalable,
    /// Too few members would be left.
    WouldBreachMinimum,
    /// The guard, or the API server, lets nobody do that.
    Denied,
    /// Whoever has to be asked did not answer.
    GuardUnavailable,
}

impl Refusal {
    /// Every one.
    pub const ALL: [Self; 7] = [
        Self::Invalid,
        Self::NoTarget,
        Self::NotPinned,
        Self::NotScalable,
        Self::WouldBreachMinimum,
        Self::Denied,
        Self::GuardUnavailable,
    ];

    /// The word itself.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Invalid => "Invalid",
            Self::NoTarget => "NoTarget",
            Self::NotPinned => "NotPinned",
            Self::NotScalable => "NotScalable",
            Self::WouldBreachMinimum => "WouldBreachMinimum",
            Self::Denied => "Denied",
            Self::GuardUnavailable => "GuardUnavailable",
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn neither_who_is_hit_nor_who_is_not_ready_is_left() {
        let member = |name: &str, ready: bool| Member {
            name: name.to_owned(),
            ready,
            ..Member::default()
        };
        let subject = Subject {
            minimum: 1,
            members: vec![member("a", true), member("b", false)],
            ..Subject::default()
        };
        let without = |name: &str| subject.too_few_without(|it| it.name == name);
        let told = "0 members would be ready, 1 must be";
        assert_eq!(without("a").as_deref(), Some(told));
        assert_eq!(without("b"), None);
    }
}

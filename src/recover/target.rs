//! What a restore goes back to.

use jiff::Timestamp;

use crate::base::advice::{Command, command};

#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Target {
    /// The last transaction is the one at this time, or before it.
    Time(Timestamp),
    /// The backup of this name as it is, without the log that follows it.
    Backup(String),
    Latest,
}

impl Target {
    /// Returns the options of `restore` that ask for the same again, however much later.
    pub(crate) fn options(&self) -> Command {
        match self {
            Self::Time(time) => command!("--to {}", time),
            Self::Backup(name) => command!("--backup {}", name),
            Self::Latest => command!("--to latest"),
        }
    }

    pub(crate) fn time(&self) -> Option<Timestamp> {
        match self {
            Self::Time(time) => Some(*time),
            Self::Backup(_) | Self::Latest => None,
        }
    }

    pub(crate) fn backup(&self) -> Option<&str> {
        match self {
            Self::Backup(name) => Some(name),
            Self::Time(_) | Self::Latest => None,
        }
    }
}

/// Returns the first whole second after a backup. Its record lacks the fraction, and a restore cannot stop before its end.
pub(crate) fn first_second_after(backup: Timestamp) -> Timestamp {
    Timestamp::from_second(backup.as_second() + 1).unwrap_or(backup)
}

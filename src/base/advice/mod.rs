//! Advice: what a user should do, as a list of typed parts. It is followed literally, so a command stays a list of
//! arguments until `render` quotes it and points it at the cluster that the advice is about.

mod shell;

mod command;

mod destination;

mod render;

mod stored;

pub use command::Command;
pub(crate) use command::{Shell, command};
pub use destination::Destination;
pub(crate) use render::Piece;
pub(crate) use shell::shell_quote;
pub(crate) use stored::StoredAdvice;

use serde::{Deserialize, Serialize};

/// Stands for the name of a database, in advice that several databases share.
pub(crate) const ANY_DATABASE: &str = "NAMESPACE/NAME";

/// One or more steps. It is neither `Display` nor `Serialize`, because whoever prints it must say which cluster it is for.
#[derive(Debug, Clone, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Advice(Vec<Part>);

#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
enum Part {
    Prose(String),
    /// A command within a sentence.
    Command(#[serde(with = "stored::words")] Command),
    /// A command that ends a step, on a line of its own.
    Run(#[serde(with = "stored::words")] Command),
    /// A field of a manifest, and the value to give it, in YAML.
    Edit {
        field: String,
        value: String,
    },
    /// Starts another step, on a new line.
    Next,
    /// Starts a step that must wait for the one before it.
    Then,
}

/// Joins prose, commands and other advice.
macro_rules! advice {
    ($($part:expr),+ $(,)?) => {
        $crate::base::advice::Advice::default()$(.with($part))+
    };
}
pub(crate) use advice;

impl Advice {
    /// Returns a step that says what a command is for, and has that on a line of its own.
    pub(crate) fn run(purpose: impl Into<Self>, command: Command) -> Self {
        let mut step = purpose.into();
        step.0.push(Part::Run(command));
        step
    }

    /// Ends the last step with these commands, each on a line of its own.
    #[must_use]
    pub(crate) fn with_commands(self, commands: impl IntoIterator<Item = Command>) -> Self {
        commands.into_iter().fold(self, Self::run)
    }

    /// Returns the edit that gives a field of a manifest a value.
    pub(crate) fn edit(field: impl Into<String>, value: impl Into<String>) -> Self {
        Self(vec![Part::Edit { field: field.into(), value: value.into() }])
    }

    /// Returns steps that each start on a new line.
    pub(crate) fn lines(steps: impl IntoIterator<Item = impl Into<Self>>) -> Self {
        steps.into_iter().fold(Self::default(), Self::next)
    }

    /// Whether there is nothing to do.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Continues the last sentence.
    #[must_use]
    pub(crate) fn with(mut self, more: impl Into<Self>) -> Self {
        for part in more.into().0 {
            // Equal advice must compare as equal, however it was put together.
            match (self.0.last_mut(), part) {
                (Some(Part::Prose(last)), Part::Prose(text)) => last.push_str(&text),
                (_, part) => self.0.push(part),
            }
        }
        self
    }

    /// Adds a clause to the last step. Nothing may follow a command on its line, so after one it is a new step.
    #[must_use]
    pub(crate) fn and(self, clause: impl Into<Self>) -> Self {
        if matches!(self.0.last(), Some(Part::Run(_))) {
            return self.next(clause);
        }
        self.join(Part::Prose("; ".to_owned()), clause.into())
    }

    /// Adds a step on a new line.
    #[must_use]
    pub(crate) fn next(self, step: impl Into<Self>) -> Self {
        self.join(Part::Next, step.into())
    }

    /// Adds a step that must wait for the others.
    #[must_use]
    pub(crate) fn then(self, step: impl Into<Self>) -> Self {
        self.join(Part::Then, step.into())
    }

    fn join(self, separator: Part, more: Self) -> Self {
        if self.is_empty() || more.is_empty() {
            return self.with(more);
        }
        self.with(Self(vec![separator])).with(more)
    }

    /// Returns each step by itself.
    pub(crate) fn steps(&self) -> impl Iterator<Item = Self> {
        let steps = self.0.split(|part| matches!(part, Part::Next | Part::Then));
        steps.filter(|parts| !parts.is_empty()).map(|parts| Self(parts.to_vec()))
    }

    /// Returns the first step, without a command that would need a line of its own.
    pub(crate) fn gist(&self) -> Self {
        let is_inline = |part: &&Part| !matches!(part, Part::Run(_) | Part::Next);
        Self(self.0.iter().take_while(is_inline).cloned().collect())
    }

    /// Returns its commands, in order.
    pub fn commands(&self) -> impl Iterator<Item = &Command> {
        self.0.iter().filter_map(|part| match part {
            Part::Command(command) | Part::Run(command) => Some(command),
            Part::Prose(_) | Part::Edit { .. } | Part::Next | Part::Then => None,
        })
    }

    /// Puts the name of a database in the place of [`ANY_DATABASE`].
    #[must_use]
    pub(crate) fn for_database(mut self, name: &str) -> Self {
        for part in &mut self.0 {
            match part {
                Part::Command(command) | Part::Run(command) => command.replace(ANY_DATABASE, name),
                Part::Edit { value, .. } if value == ANY_DATABASE => name.clone_into(value),
                Part::Prose(_) | Part::Edit { .. } | Part::Next | Part::Then => {}
            }
        }
        self
    }
}

impl From<String> for Advice {
    fn from(prose: String) -> Self {
        if prose.is_empty() { Self::default() } else { Self(vec![Part::Prose(prose)]) }
    }
}

impl From<&String> for Advice {
    fn from(prose: &String) -> Self {
        prose.clone().into()
    }
}

impl From<&str> for Advice {
    fn from(prose: &str) -> Self {
        prose.to_owned().into()
    }
}

impl From<&Self> for Advice {
    fn from(advice: &Self) -> Self {
        advice.clone()
    }
}

impl From<Command> for Advice {
    fn from(command: Command) -> Self {
        Self(vec![Part::Command(command)])
    }
}

/// An error that says what to do. The program prints it for the cluster that its arguments name.
#[derive(Debug, thiserror::Error)]
#[error("{}", .0.plain())]
pub(crate) struct AdvisedError(pub(crate) Advice);

#[cfg(test)]
mod tests;

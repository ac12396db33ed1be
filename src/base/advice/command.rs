//! A line for a shell, as a list of arguments.

use std::fmt::{Display, Write};

use serde::{Deserialize, Serialize};

use crate::base::object::ObjectRef;

/// One or more calls of programs. A value is always one argument, whatever characters it has.
#[derive(Debug, Clone, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Command(pub(super) Vec<Word>);

#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(untagged)]
pub(super) enum Word {
    Argument(String),
    Syntax { shell: Shell },
}

/// All that a shell interprets in a printed command.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(crate) enum Shell {
    Pipe,
    And,
    Then,
    /// Starts the calls whose output becomes an argument, up to `End`.
    OutputOf,
    /// Starts calls whose files only the user may read, up to `End`.
    Privately,
    /// Starts the calls whose output is held back, up to `PassOnIfComplete`.
    Collect,
    /// Pipes that output on, unless a call has failed.
    PassOnIfComplete,
    End,
    /// The next argument is the file for the output.
    ToFile,
    /// The next argument is the file that the output is appended to.
    ToEndOfFile,
    /// The next argument is the file with the input.
    FromFile,
    /// Ends the last argument with the time, so that it is new in every run.
    Time,
}

/// Builds a command from a template, whose words are separated by spaces. Each `{}` takes the next value, and the
/// words `|` and `&&` join calls.
macro_rules! command {
    ($template:literal $(, $value:expr)* $(,)?) => {
        $crate::base::advice::Command::default().words($template, &[$(&$value),*])
    };
}
pub(crate) use command;

impl Command {
    /// Adds the words of a template, as [`command`] describes them.
    #[must_use]
    pub(crate) fn words(mut self, template: &'static str, values: &[&dyn Display]) -> Self {
        debug_assert_eq!(template.matches("{}").count(), values.len(), "{template}");
        let mut values = values.iter();

        for word in template.split_whitespace() {
            self = match word {
                "|" => self.shell(Shell::Pipe),
                "&&" => self.shell(Shell::And),
                _ => self.arg(fill(word, &mut values)),
            };
        }
        self
    }

    #[must_use]
    pub(crate) fn arg(mut self, argument: impl Display) -> Self {
        self.0.push(Word::Argument(argument.to_string()));
        self
    }

    #[must_use]
    pub(crate) fn args(self, arguments: impl IntoIterator<Item = impl Display>) -> Self {
        arguments.into_iter().fold(self, Self::arg)
    }

    /// Adds a flag with each of its values, and so none without a value.
    #[must_use]
    pub(crate) fn flag(self, name: &str, values: impl IntoIterator<Item = impl Display>) -> Self {
        values.into_iter().fold(self, |command, value| command.arg(name).arg(value))
    }

    #[must_use]
    pub(crate) fn switch(self, name: &str, is_on: bool) -> Self {
        if is_on { self.arg(name) } else { self }
    }

    /// Adds `--namespace`, unless the object has none.
    #[must_use]
    pub(crate) fn namespace(self, namespace: &str) -> Self {
        if namespace.is_empty() { self } else { self.arg("--namespace").arg(namespace) }
    }

    /// Adds the arguments that name an object to kubectl.
    #[must_use]
    pub(crate) fn object(self, object: &ObjectRef) -> Self {
        let namespace = Some(&object.namespace).filter(|namespace| !namespace.is_empty());
        self.arg(object.kubectl_name()).flag("-n", namespace)
    }

    #[must_use]
    pub(crate) fn shell(mut self, shell: Shell) -> Self {
        self.0.push(Word::Syntax { shell });
        self
    }

    /// Adds the words of another command.
    #[must_use]
    pub(crate) fn append(mut self, more: Self) -> Self {
        self.0.extend(more.0);
        self
    }

    pub(super) fn replace(&mut self, placeholder: &str, value: &str) {
        for word in &mut self.0 {
            if let Word::Argument(argument) = word
                && argument == placeholder
            {
                value.clone_into(argument);
            }
        }
    }
}

fn fill<'v>(word: &str, values: &mut impl Iterator<Item = &'v &'v dyn Display>) -> String {
    let mut literals = word.split("{}");
    let mut filled = literals.next().unwrap_or_default().to_owned();
    for (literal, value) in literals.zip(values) {
        let _ = write!(filled, "{value}{literal}");
    }
    filled
}

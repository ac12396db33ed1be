//! The one renderer of advice: it quotes commands, names their cluster, and lays the steps out.

use serde::Serialize;

use super::command::Word;
use super::destination::ANY_CONTEXT;
use super::{Advice, Command, Destination, Part, Shell, shell_quote};

/// A part of a step, for JSON, Markdown and HTML.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(tag = "type", rename_all = "camelCase")]
pub(crate) enum Piece {
    Prose {
        text: String,
    },
    /// A line for a shell.
    #[serde(rename_all = "camelCase")]
    Command {
        text: String,
        on_own_line: bool,
    },
    Edit {
        field: String,
        value: String,
    },
}

impl Shell {
    /// Returns its text, with the spaces that it needs.
    fn text(self) -> &'static str {
        match self {
            Self::Pipe => " | ",
            Self::And => " && ",
            Self::Then => "; ",
            Self::OutputOf => " $(",
            Self::Privately => "(umask 077; ",
            Self::Collect => "all=$(",
            Self::PassOnIfComplete => r#") && printf %s "$all" | "#,
            Self::End => ")",
            Self::ToFile => " >",
            Self::ToEndOfFile => " >>",
            Self::FromFile => " <",
            Self::Time => "$(date +%s)",
        }
    }

    /// Whether the next word is the name of a program, or at least no argument of the last one.
    fn ends_call(self) -> bool {
        self != Self::Time
    }
}

impl Command {
    /// Returns the line to paste into a shell.
    #[must_use]
    pub fn line(&self, destination: &Destination) -> String {
        let mut line = String::new();
        let mut needs_space = false;

        for (arguments, syntax) in self.calls(destination) {
            for argument in arguments {
                if needs_space {
                    line.push(' ');
                }
                line.push_str(&shell_quote(argument));
                needs_space = true;
            }

            if let Some(syntax) = syntax {
                line.push_str(syntax.text());
                needs_space = matches!(syntax, Shell::End | Shell::Time);
            }
        }
        line
    }

    /// Returns the line for a reader whose current context is the cluster.
    #[must_use]
    pub fn plain(&self) -> String {
        self.line(Destination::CURRENT)
    }

    /// Returns the line for a status, an Event or a notification.
    pub(crate) fn for_any_reader(&self) -> String {
        self.line(Destination::UNKNOWN)
    }

    /// Returns each run of arguments, with the flags for the destination, and the syntax that follows it.
    fn calls<'a>(&'a self, destination: &'a Destination) -> Vec<(Vec<&'a str>, Option<Shell>)> {
        let mut calls = vec![(Vec::new(), None)];
        for word in &self.0 {
            let last = calls.len() - 1;
            match word {
                Word::Argument(argument) => calls[last].0.push(argument.as_str()),
                Word::Syntax { shell } => {
                    calls[last].1 = Some(*shell);
                    calls.push((Vec::new(), None));
                }
            }
        }

        let mut starts_call = true;
        for (arguments, syntax) in &mut calls {
            if starts_call {
                destination.address(arguments);
            }
            starts_call = syntax.is_some_and(Shell::ends_call);
        }
        calls
    }

    fn lacks_context(&self, destination: &Destination) -> bool {
        let mut calls = self.calls(destination).into_iter();
        calls.any(|(arguments, _)| {
            arguments.windows(2).any(|pair| pair == ["--context", ANY_CONTEXT])
        })
    }
}

const CONTEXT_NOTE: &str = "CONTEXT is the live cluster that the files describe";

impl Advice {
    /// Lays it out for a terminal or a denial, in which a command can have a line of its own.
    #[must_use]
    pub fn text(&self, destination: &Destination) -> String {
        self.explained(destination).lay_out(destination, "\n  ", "\n")
    }

    /// Lays it out on one line, for a warning, a log or a cell of a table.
    #[must_use]
    pub fn sentence(&self, destination: &Destination) -> String {
        self.explained(destination).lay_out(destination, ": ", "; ")
    }

    /// Returns the text for a reader whose current context is the cluster.
    #[must_use]
    pub fn plain(&self) -> String {
        self.text(Destination::CURRENT)
    }

    /// Lays it out on one line for a status, an Event or a notification.
    pub(crate) fn for_any_reader(&self) -> String {
        self.sentence(Destination::UNKNOWN)
    }

    /// Returns the text of each step, for a list.
    pub(crate) fn step_texts(&self, destination: &Destination) -> Vec<String> {
        let explained = self.explained(destination);
        explained.steps().map(|step| step.lay_out(destination, "\n  ", "\n")).collect()
    }

    /// Returns the pieces of each step, for a format that marks commands up.
    pub(crate) fn pieces(&self, destination: &Destination) -> Vec<Vec<Piece>> {
        let piece = |part: Part| match part {
            Part::Prose(text) => Some(Piece::Prose { text }),
            Part::Command(command) => {
                Some(Piece::Command { text: command.line(destination), on_own_line: false })
            }
            Part::Run(command) => {
                Some(Piece::Command { text: command.line(destination), on_own_line: true })
            }
            Part::Edit { field, value } => Some(Piece::Edit { field, value }),
            Part::Next | Part::Then => None,
        };

        let explained = self.explained(destination);
        explained.steps().map(|step| step.0.into_iter().filter_map(piece).collect()).collect()
    }

    /// Lays it out on one line of at most `limit` bytes. Half a command could do harm, so the line ends before one
    /// that does not fit.
    pub(crate) fn warning(&self, limit: usize) -> String {
        const ELLIPSIS: &str = "…";

        let whole = self.sentence(Destination::CURRENT);
        if whole.len() <= limit {
            return whole;
        }

        let room = limit - ELLIPSIS.len();
        let mut text = String::new();
        for part in &self.0 {
            let start = text.len();
            part.write(&mut text, Destination::CURRENT, ": ", "; ");
            if text.len() > room {
                let is_prose = matches!(part, Part::Prose(_));
                text.truncate(if is_prose { text.floor_char_boundary(room) } else { start });
                break;
            }
        }
        text + ELLIPSIS
    }

    /// Says what stands in the place of a context, if a command has that.
    fn explained(&self, destination: &Destination) -> std::borrow::Cow<'_, Self> {
        if !destination.worlds.is_empty()
            && self.commands().any(|command| command.lacks_context(destination))
        {
            return std::borrow::Cow::Owned(self.clone().and(CONTEXT_NOTE));
        }
        std::borrow::Cow::Borrowed(self)
    }

    fn lay_out(&self, destination: &Destination, before_command: &str, between: &str) -> String {
        let mut text = String::new();
        for part in &self.0 {
            part.write(&mut text, destination, before_command, between);
        }
        text
    }
}

impl Part {
    fn write(
        &self,
        text: &mut String,
        destination: &Destination,
        before_command: &str,
        between: &str,
    ) {
        match self {
            Self::Prose(prose) => text.push_str(prose),
            Self::Command(command) => text.extend(["`", &command.line(destination), "`"]),
            Self::Run(command) => text.extend([before_command, &command.line(destination)]),
            Self::Edit { field, value } => text.extend(["`", field, ": ", value, "`"]),
            Self::Next => text.push_str(between),
            Self::Then => text.push_str("; then "),
        }
    }
}

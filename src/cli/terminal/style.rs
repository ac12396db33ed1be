//! Terminal colours. The output stream strips them if it is not a terminal or `NO_COLOR` is set.

use anstyle::{AnsiColor, Style};

use crate::api::experiment::status::RunOutcome;
use crate::guard::judge::Decision;

/// Colours text according to its meaning.
pub(crate) struct Paint;

impl Paint {
    /// Colours text by decision.
    #[must_use]
    pub(crate) fn decision(decision: Decision, text: &str) -> String {
        let colour = match decision {
            Decision::Allow => AnsiColor::Green,
            Decision::Warn => AnsiColor::Yellow,
            Decision::Deny => AnsiColor::Red,
        };
        paint(colour, text)
    }

    /// Colours text by the outcome of a run.
    #[must_use]
    pub(crate) fn outcome(outcome: RunOutcome, text: &str) -> String {
        let colour = match outcome {
            RunOutcome::Passed => AnsiColor::Green,
            RunOutcome::Failed | RunOutcome::Error => AnsiColor::Red,
            RunOutcome::Aborted | RunOutcome::Inconclusive | RunOutcome::Skipped => {
                AnsiColor::Yellow
            }
        };
        paint(colour, text)
    }

    /// Colours a warning.
    #[must_use]
    pub(crate) fn warning(text: &str) -> String {
        paint(AnsiColor::Yellow, text)
    }

    /// Colours an error, such as an unreadable input.
    #[must_use]
    pub(crate) fn failure(text: &str) -> String {
        paint(AnsiColor::Red, text)
    }
}

fn paint(colour: AnsiColor, text: &str) -> String {
    let style = Style::new().fg_color(Some(colour.into())).bold();
    format!("{style}{text}{style:#}")
}

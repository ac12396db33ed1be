//! Colour, for people. The stream that is written to strips it where there is no terminal, or
//! where `NO_COLOR` is set.

use anstyle::{AnsiColor, Style};

use crate::judge::Decision;
use crate::run::spec::status::OutcomeWord;

/// Colours by meaning.
pub struct Paint;

impl Paint {
    /// A line in the colour of its decision.
    #[must_use]
    pub fn decision(decision: Decision, text: &str) -> String {
        let colour = match decision {
            Decision::Allow => AnsiColor::Green,
            Decision::Warn => AnsiColor::Yellow,
            Decision::Deny => AnsiColor::Red,
        };
        paint(colour, text)
    }

    /// How a run ended, in the colour of that.
    #[must_use]
    pub fn outcome(outcome: OutcomeWord, text: &str) -> String {
        let colour = match outcome {
            OutcomeWord::Passed => AnsiColor::Green,
            OutcomeWord::Failed | OutcomeWord::Error => AnsiColor::Red,
            OutcomeWord::Aborted | OutcomeWord::Inconclusive | OutcomeWord::Skipped => {
                AnsiColor::Yellow
            }
        };
        paint(colour, text)
    }

    /// A warning.
    #[must_use]
    pub fn warning(text: &str) -> String {
        paint(AnsiColor::Yellow, text)
    }

    /// Something that could not be read.
    #[must_use]
    pub fn failure(text: &str) -> String {
        paint(AnsiColor::Red, text)
    }
}

fn paint(colour: AnsiColor, text: &str) -> String {
    let style = Style::new().fg_color(Some(colour.into())).bold();
    format!("{style}{text}{style:#}")
}

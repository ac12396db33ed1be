//! What an edition changes about the commands. Those ask for a default here, and never for the edition.

use crate::api::policy::edition::Edition;
use crate::base::object::Object;

/// The argument that selects an edition. The project file supplies it otherwise.
#[derive(Debug, Clone, Copy, Default, clap::Args)]
pub(crate) struct EditionArgs {
    /// Use the defaults of this edition, which is 2027. Defaults to the edition of the project file
    #[arg(long, value_name = "YEAR")]
    pub(crate) edition: Option<Edition>,
}

/// The defaults of the commands.
#[derive(Debug, Clone, Copy, Default)]
#[expect(clippy::struct_excessive_bools, reason = "they are independent defaults")]
pub(crate) struct CommandDefaults {
    /// The edition whose built-in policies always apply. All other policies then add to them.
    pub(crate) baseline: Option<Edition>,
    /// Whether `check` acts as with `--strict`.
    pub(crate) is_strict: bool,
    /// Whether chaos and inputs that could not be judged fail `check`.
    pub(crate) fails_on_unjudged: bool,
    /// Whether every weakening fails `check --base` and `review`, also one by the world or the project file.
    pub(crate) fails_on_weakening: bool,
    /// Whether a high risk fails `risks`, and a new one fails `check --base`.
    pub(crate) fails_on_risks: bool,
    /// Whether `risks` acts as with `--no-downtime`.
    pub(crate) no_downtime: bool,
    /// Whether `doctor` fails if a guard is not installed, or has no policy.
    pub(crate) requires_every_guard: bool,
    /// Whether an override for all databases, or for data, needs an answer or `--yes` without a terminal too.
    pub(crate) always_confirms_overrides: bool,
}

impl EditionArgs {
    pub(crate) fn defaults(self) -> CommandDefaults {
        match self.edition {
            None => CommandDefaults::default(),
            Some(Edition::Of2027) => CommandDefaults {
                baseline: self.edition,
                is_strict: true,
                fails_on_unjudged: true,
                fails_on_weakening: true,
                fails_on_risks: true,
                no_downtime: true,
                requires_every_guard: true,
                always_confirms_overrides: true,
            },
        }
    }

    /// Falls back to the edition of a cluster's policies, for a command that on-call runs outside any repository.
    pub(crate) fn or_of<'p>(self, policies: impl IntoIterator<Item = &'p Object>) -> Self {
        Self {
            edition: self.edition.or_else(|| policies.into_iter().filter_map(Edition::of).max()),
        }
    }

    /// Returns the flag that selects the same edition in a printed command.
    pub(crate) fn flag(self) -> Option<String> {
        self.edition.map(|edition| format!("--edition={edition}"))
    }
}

/// Returns the line that tells a user without an edition what the latest one would change.
pub(crate) fn edition_hint(effect: &str) -> String {
    let latest = Edition::LATEST;
    format!(
        "note: with `edition: {latest}` in .firebreak.yaml, or with --edition {latest}, {effect}"
    )
}

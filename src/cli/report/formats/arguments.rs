//! Values of the output flags of `check` and `audit`.

use std::sync::LazyLock;

use clap::ValueEnum;
use clap::builder::PossibleValue;

use super::ReportFormat;

/// Output format of verdicts: the common formats, plus `diff`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum VerdictFormat {
    /// A format that other commands also support.
    Common(ReportFormat),
    /// Text, with a diff of the backups added to each database.
    Diff,
}

impl Default for VerdictFormat {
    fn default() -> Self {
        Self::Common(ReportFormat::default())
    }
}

impl ValueEnum for VerdictFormat {
    fn value_variants<'a>() -> &'a [Self] {
        static ALL: LazyLock<Vec<VerdictFormat>> = LazyLock::new(|| {
            let common = ReportFormat::value_variants().iter();
            common.map(|it| VerdictFormat::Common(*it)).chain([VerdictFormat::Diff]).collect()
        });
        &ALL
    }

    fn to_possible_value(&self) -> Option<PossibleValue> {
        match self {
            Self::Common(format) => format.to_possible_value(),
            Self::Diff => {
                let help = "Text, with a diff of the backups added to each database";
                Some(PossibleValue::new("diff").help(help))
            }
        }
    }
}

/// Parses a base URL that paths can be appended to.
pub(crate) fn parse_base_url(text: &str) -> Result<String, String> {
    let has_scheme = ["https://", "http://"].iter().any(|it| text.starts_with(it));
    let plain = |c: char| c.is_ascii_alphanumeric() || "-._~:/%@+=,".contains(c);
    if !has_scheme || !text.chars().all(plain) {
        return Err(
            "must be an http:// or https:// URL without characters that need escaping".to_owned()
        );
    }
    Ok(text.trim_end_matches('/').to_owned())
}

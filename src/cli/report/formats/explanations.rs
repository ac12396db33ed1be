//! Explanations of reasons, embedded from the documentation because a reader of a finding in a CI
//! system does not have `docs` available.

use std::fmt::Write as _;

/// The page that explains every violation reason.
const CHECKS: &str = include_str!("../../../../docs/reference/denial-reasons.md");

/// The section that explains the findings of `firebreak review`.
const REVIEW_SECTION: &str = "reference/policies.md#reviewing-a-policy-change";

/// Findings that are not policy violations: reason, documentation page and explanation.
const OTHER_REASONS: [(&str, &str, &str); 11] = [
    (
        "NotRendered",
        "guides/ci.md#repositories",
        "A manifest, kustomization or chart could not be read or rendered, so it was not \
         judged.\n\n*Why:* it may contain chaos, or a database that other verdicts depend on. \
         *Fix:* follow the message. With `--base`, it fails the check only if the change touches it.",
    ),
    (
        "InputUnreadable",
        "reference/output-formats.md",
        "An input could not be read, so nothing in it was judged.\n\n*Why:* an unchecked input \
         may contain any chaos object. *Fix:* correct the input; the message shows what was \
         found and what is accepted.",
    ),
    (
        "NoBackups",
        "guides/backups.md",
        "A database has no backups. `firebreak risks` calls this `NoBackup`.\n\n*Why:* a backup is the last way to recover from a failed \
         experiment or any other incident. *Fix:* configure backups, or add \
         [BackupDefaults](../guides/backups.md) that do.",
    ),
    (
        "NewlyDenied",
        REVIEW_SECTION,
        "The new version of the policies denies a chaos object that the old version \
         allowed.\n\n*Why:* users who run it will get an unexpected denial. *Fix:* loosen the \
         limit named in the message, or change the object; if the denial is intended, review \
         with `--fail-on allowed`.",
    ),
    (
        "NewlyAllowed",
        REVIEW_SECTION,
        "The new version of the policies allows a chaos object that the old version \
         denied.\n\n*Why:* an experiment that was blocked can now run. *Fix:* tighten the limit \
         again; if the change is intended, review with `--fail-on denied`.",
    ),
    (
        "OtherReasons",
        REVIEW_SECTION,
        "A chaos object is still denied or still allowed, but violates different \
         limits.\n\n*Why:* users will see a different message. *Fix:* none needed.",
    ),
    (
        "LimitUnused",
        REVIEW_SECTION,
        "No chaos object that was judged violates this limit or rule.\n\n*Why:* it may be meant \
         for future experiments, or be looser than necessary. *Fix:* none needed if this is \
         intended.",
    ),
    (
        "LimitShadowed",
        REVIEW_SECTION,
        "A limit or rule only denies objects that another one also denies.\n\n*Why:* removing \
         it would not change the decision on any object that was judged. *Fix:* keep only one \
         of the two named in the message.",
    ),
    (
        "ExemptionIdle",
        REVIEW_SECTION,
        "An Exemption has expired, or lifts no violation of any object that was \
         judged.\n\n*Why:* unused permissions tend to go unmonitored. *Fix:* delete it.",
    ),
    (
        "TestFailed",
        "reference/policies.md#policy-tests",
        "The verdict in a policy test differs from the expected one.\n\n*Why:* a policy does \
         not behave as intended. *Fix:* change the policy or the expectation; `firebreak test \
         --update` rewrites expectations.",
    ),
    (
        "LimitUntested",
        "reference/policies.md#policy-tests",
        "No test violates this limit or rule.\n\n*Why:* it could be removed without any test \
         failing. *Fix:* add a test with an object that it denies.",
    ),
];

/// Returns the name, the page and the text of each finding that is no policy violation.
pub(crate) fn other_reasons() -> impl Iterator<Item = (&'static str, &'static str, &'static str)> {
    OTHER_REASONS.into_iter()
}

/// Documentation of a reason: what it means, why it is checked and how to fix it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Explanation {
    /// Documentation page, with an anchor if there is one.
    page: String,
    /// Markdown text, with links relative to `docs/reference`.
    text: &'static str,
}

/// Returns the explanation of a reason, or `None` if the reason is unknown.
#[must_use]
pub(crate) fn explanation(reason: &str) -> Option<Explanation> {
    let other = OTHER_REASONS.iter().find(|(name, ..)| *name == reason);
    if let Some((_, page, text)) = other {
        let page = (*page).to_owned();
        return Some(Explanation { page, text });
    }
    let sections = CHECKS.split("\n## ").skip(1);
    let mut sections = sections.filter_map(|it| it.split_once('\n'));
    let Some((name, text)) = sections.find(|(name, _)| *name == reason) else {
        return crate::risk::Reason::named(reason).map(|risk| Explanation {
            page: "reference/findings.md".to_owned(),
            text: risk.meaning(),
        });
    };
    Some(Explanation {
        page: format!("reference/denial-reasons.md#{}", name.to_lowercase()),
        text: text.trim(),
    })
}

impl Explanation {
    /// Returns the one-sentence summary.
    #[must_use]
    pub(crate) fn summary(&self) -> String {
        let text = self.plain();
        text.split("\n\n").next().unwrap_or_default().to_owned()
    }

    /// Returns the full explanation as plain text.
    #[must_use]
    pub(crate) fn plain(&self) -> String {
        let text = resolve_links(self.text, None).replace(['*', '`'], "");
        let paragraphs = text.split("\n\n").map(|it| it.replace('\n', " "));
        paragraphs.collect::<Vec<_>>().join("\n\n")
    }

    /// Returns the full explanation as Markdown. Links are kept only if the base URL `docs` is
    /// given.
    #[must_use]
    pub(crate) fn markdown(&self, docs: Option<&str>) -> String {
        resolve_links(self.text, docs)
    }

    /// Returns the URL of the explanation under the base URL `docs`.
    #[must_use]
    pub(crate) fn link(&self, docs: &str) -> String {
        format!("{docs}/{}", self.page)
    }
}

/// Makes the links in `text` absolute, or replaces each with its label if there is no base URL.
fn resolve_links(text: &str, docs: Option<&str>) -> String {
    let mut resolved = String::new();
    let mut rest = text;
    while let Some((before, label, target, after)) = split_at_link(rest) {
        resolved.push_str(before);
        let _ = match (docs, target.strip_prefix("../")) {
            (Some(docs), Some(target)) => write!(resolved, "[{label}]({docs}/{target})"),
            (Some(docs), None) => write!(resolved, "[{label}]({docs}/reference/{target})"),
            (None, _) => write!(resolved, "{label}"),
        };
        rest = after;
    }
    resolved + rest
}

/// Splits `text` at the next link into prefix, label, target and remainder.
fn split_at_link(text: &str) -> Option<(&str, &str, &str, &str)> {
    let (before, after) = text.split_once("](")?;
    let (before, label) = before.rsplit_once('[')?;
    let (target, after) = after.split_once(')')?;
    Some((before, label, target, after))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::guard::policy::Reason;

    #[test]
    fn every_reason_has_an_explanation_without_dangling_links() {
        let other = OTHER_REASONS.iter().map(|(name, ..)| *name);
        let reasons = Reason::ALL.iter().map(|it| it.name());
        for reason in reasons.chain(other) {
            let entry = explanation(reason).unwrap_or_else(|| panic!("{reason}"));
            assert!(entry.summary().ends_with('.'), "{reason}");
            let markdown = entry.markdown(None);
            assert!(markdown.contains("*Fix:*"), "{reason}");
            assert!(!markdown.contains("]("), "{reason}");
            assert!(entry.plain().contains("Fix: "), "{reason}");
        }
        assert_eq!(explanation("NoSuchReason"), None);
    }

    #[test]
    fn links_are_resolved_against_the_docs_url() {
        let text = "see [this](a.md#b), and `c[0]`, or [that](../d.md).";
        assert_eq!(
            resolve_links(text, Some("https://h/docs")),
            "see [this](https://h/docs/reference/a.md#b), and `c[0]`, or \
             [that](https://h/docs/d.md)."
        );
        assert_eq!(resolve_links(text, None), "see this, and `c[0]`, or that.");
        let entry = explanation("BudgetExceeded").unwrap();
        assert_eq!(
            entry.link("https://h/docs"),
            "https://h/docs/reference/denial-reasons.md#budgetexceeded"
        );
        assert_eq!(entry.summary(), "The experiment can violate a PodDisruptionBudget.");
    }
}

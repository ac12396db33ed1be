//! `docs/checks.md` explains every denial reason.

use firebreak::policy::Reason;

use crate::support::source::source;

/// Returns every built-in reason, including those that are not variants of [`Reason`].
pub(crate) fn reason_names() -> impl Iterator<Item = &'static str> {
    Reason::ALL.iter().map(|reason| reason.name()).chain(["WritesCanStall", "WorkloadUnrecognized"])
}

#[test]
fn checks_page_documents_exactly_the_known_reasons() {
    let page = source("docs/checks.md").text;
    let (_, body) = page.split_once("\n## ").unwrap();
    let sections: Vec<(&str, &str)> =
        body.split("\n## ").map(|part| part.split_once('\n').unwrap()).collect();
    let explained: Vec<&str> = sections.iter().map(|(name, _)| *name).collect();
    let known: Vec<&str> = reason_names().collect();
    assert_eq!(explained, known);
    for (reason, (name, text)) in Reason::ALL.iter().zip(sections) {
        assert!(
            text.trim_start().starts_with(reason.meaning().trim()),
            "section {name} does not start with the description of the reason"
        );
        assert!(
            text.contains("*Why") && text.contains("*Fix:*"),
            "section {name} lacks *Why* or *Fix*"
        );
        assert_eq!(text.contains("*Why (always):*"), reason.needs_no_policy(), "{name}");
    }
}

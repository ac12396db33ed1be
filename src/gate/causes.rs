//! Words a verdict on a request as one on the commit that leads to it.

use crate::guard::judge::{ImpactSummary, Verdict, warned_violations};
use crate::guard::policy::Enforcement;

/// Puts the commit's part into each violation, because some formats show nothing else.
pub(super) fn with_cause(mut verdict: Verdict, cause: &str, strictest: Enforcement) -> Verdict {
    let of_violations = warned_violations(&verdict);
    verdict.warnings.retain(|warning| !of_violations.contains(warning));
    let mut violations = std::mem::take(&mut verdict.violations);
    for violation in &mut violations {
        violation.message = format!("{cause}; {}", violation.message);
        violation.enforcement = violation.enforcement.min(strictest);
    }
    if violations.iter().all(|violation| violation.exempted_by.is_some()) {
        verdict.headline.insert(0, ImpactSummary::from(cause));
    }
    verdict.set_violations(violations);
    verdict
}

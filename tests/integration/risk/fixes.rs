//! Applies every printed fix to random clusters, lets simple models of the operators and of the
//! scheduler follow it, and runs `risks` again.

use std::collections::BTreeSet;
use std::sync::LazyLock;

use serde_json::Value;

use crate::quick::risk::fixes::for_each_fix;
use crate::quick::risk::reasons;

const SEVERITIES: [&str; 5] = ["Critical", "High", "Medium", "Low", "Unknown"];

/// Ranks a finding by its reason. That of a single instance is lowered only until it gets replicas.
fn severity(finding: &Value) -> usize {
    static REASONS: LazyLock<Vec<(String, String)>> = LazyLock::new(reasons);
    let (_, severity) = REASONS.iter().find(|(name, _)| finding["reason"] == *name).unwrap();
    SEVERITIES.iter().position(|name| severity == name).unwrap()
}

#[test]
fn every_fix_ends_its_finding_and_brings_none_as_severe() {
    let mut fixed_reasons = BTreeSet::new();
    for_each_fix(|finding, before, mut cluster, rng| {
        assert_eq!(cluster.reconcile(rng), Ok(()), "{finding}");
        assert_eq!(finding["restartsMembers"], cluster.rule().is_some(), "{finding}");
        for after in cluster.findings() {
            // A loss that took all members took their quorum too, and is reported only as the former.
            let worse = after["reason"].as_str().unwrap().replace("TakesQuorum", "TakesAllMembers");
            let is_new = before
                .iter()
                .all(|other| other["reason"] != after["reason"] && other["reason"] != worse);
            assert!(after["reason"] != finding["reason"], "not fixed: {finding}");
            assert!(!is_new || severity(&after) > severity(finding), "{finding}\nbrings {after}");
        }
        fixed_reasons.insert(finding["reason"].to_string());
    });
    assert!(fixed_reasons.len() >= 10, "only {fixed_reasons:?}");
}

//! Wildcard patterns for the names of users, groups and chaos objects.

pub(super) use crate::base::request::matches_glob;

use crate::base::request::User;

/// Returns true if a pattern matches the user or one of the user's groups.
pub(super) fn matches_user(patterns: &[String], user: &User) -> bool {
    patterns.iter().any(|pattern| match pattern.strip_prefix("group:") {
        Some(group) => user.groups.iter().any(|name| matches_glob(group, name)),
        None => matches_glob(pattern, &user.name),
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn wildcard_matches_any_string() {
        let runner = "system:serviceaccount:chaos-testing:runner";
        for pattern in ["*", runner, "system:serviceaccount:chaos-*:*", "*runner", "s*:*:*r"] {
            assert!(matches_glob(pattern, runner), "{pattern}");
        }
        for pattern in ["", "runner", "system:serviceaccount:chaos-*:walker", "*runner:"] {
            assert!(!matches_glob(pattern, runner), "{pattern}");
        }
        assert!(!matches_glob("ab*ba", "aba"), "the prefix and the suffix must not overlap");
    }

    #[test]
    fn group_patterns_and_user_patterns_are_distinct() {
        let user =
            User { name: "sre".to_owned(), groups: vec!["dba".to_owned()], ..User::default() };
        assert!(matches_user(&["group:dba".to_owned()], &user));
        assert!(!matches_user(&["group:sre".to_owned()], &user));
        assert!(!matches_user(&["dba".to_owned()], &user));
        assert!(!matches_user(&[], &user));
    }
}

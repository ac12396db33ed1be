//! Supported operator versions. The labels and status of any other version may have a different
//! meaning, so they are trusted only while they agree on the primary.

use serde_json::Value;

use super::evidence::Evidence;
use crate::model::inventory::{Database, Writer};

/// Versions of an operator that firebreak supports.
pub(crate) struct SupportedVersions {
    /// Supported API versions of the custom resource.
    pub(crate) api: &'static [&'static str],
    /// Where the operator reports its own version, or the version whose behaviour it follows.
    pub(crate) version_sources: &'static [VersionSource],
    /// Newest supported release, as major and minor version.
    pub(crate) newest: (u32, u32),
    /// Whether the status is understood and confirms the primary. The loss of a replica must not
    /// change the result, or every experiment would make the primary unknown.
    pub(crate) status_agrees: fn(&Evidence<'_>) -> bool,
}

/// Where an operator reports its version.
pub(crate) enum VersionSource {
    /// A field of the resource, as a JSON pointer.
    Field(&'static str),
    /// A label on the members.
    Label(&'static str),
    /// An annotation on the members.
    Annotation(&'static str),
}

impl SupportedVersions {
    /// Adds a warning to the database of an unsupported version. If its labels and status do not
    /// agree on one ready primary, adds a doubt instead and marks the primary as unknown.
    pub(super) fn check(&self, evidence: &Evidence<'_>, database: &mut Database) {
        let Some(reason) = self.unsupported_reason(evidence) else {
            return;
        };
        let expects_status = evidence.is_recorded() || evidence.has_status();
        let agrees = !expects_status || (self.status_agrees)(evidence);
        if agrees && has_clear_primary(evidence, &database.writer) {
            database.warning =
                Some(format!("{reason}; it is trusted while its labels and status agree"));
            return;
        }
        if let Writer::Known(writers) = &database.writer {
            let probable = writers.first().copied();
            database.writer = Writer::Unknown { probable };
        }
        database.doubt =
            Some(format!("{reason}, and its labels and status do not agree on one ready primary"));
    }

    /// Returns why the operator version is unsupported, as a phrase. A missing version counts as
    /// supported.
    fn unsupported_reason(&self, evidence: &Evidence<'_>) -> Option<String> {
        let served = evidence.resource.map(|it| it.reference().version.as_str());
        let unsupported = served.filter(|version| !self.api.contains(version));
        if let Some(version) = unsupported {
            return Some(format!("its API version \"{version}\" is not supported"));
        }
        let reported = self.version_sources.iter().flat_map(|source| source.versions(evidence));
        let mut reasons =
            reported.filter_map(|(source, version)| self.check_version(&source, version));
        reasons.next()
    }

    fn check_version(&self, source: &str, reported: &str) -> Option<String> {
        let (major, minor) = self.newest;
        match parse_major_minor(reported) {
            _ if reported.is_empty() => None,
            Some(release) if release <= self.newest => None,
            Some(_) => Some(format!(
                "its {source} is \"{reported}\", but the newest supported version is {major}.{minor}"
            )),
            None => Some(format!("its {source} is \"{reported}\", which is not a valid version")),
        }
    }
}

/// Whether exactly one ready member is marked as the primary, or the unit has no single primary.
fn has_clear_primary(evidence: &Evidence<'_>, writer: &Writer) -> bool {
    match writer {
        Writer::Known(writers) => match writers.as_slice() {
            [] => true,
            [only] => evidence.members_where(|pod| pod.healthy).contains(only),
            [_, _, ..] => false,
        },
        Writer::Any { .. } => true,
        Writer::Unknown { .. } => false,
    }
}

impl VersionSource {
    /// Returns each version string found, with a description of its source.
    fn versions<'e>(&self, evidence: &Evidence<'e>) -> Vec<(String, &'e str)> {
        let members = evidence.members();
        match *self {
            Self::Field(pointer) => {
                let source = pointer.trim_start_matches('/').replace('/', ".").replace("~1", "/");
                vec![(source, evidence.value().pointer(pointer).map_or("", version_string))]
            }
            Self::Label(key) => {
                members.map(|(_, pod)| (format!("label {key}"), pod.label(key))).collect()
            }
            Self::Annotation(key) => {
                members.map(|(_, pod)| (format!("annotation {key}"), pod.annotation(key))).collect()
            }
        }
    }
}

/// Returns a version field as a string. Any other non-null value gives a string that does not parse
/// as a version.
fn version_string(value: &Value) -> &str {
    let fallback = if value.is_null() { "" } else { "not a string" };
    value.as_str().unwrap_or(fallback)
}

/// Parses the major and minor number of a version such as `1.19.0` or `v26.6.0-rc.1`.
pub(crate) fn parse_major_minor(reported: &str) -> Option<(u32, u32)> {
    let reported = reported.strip_prefix('v').unwrap_or(reported);
    let mut parts = reported.splitn(3, ['.', '-', '+']);
    Some((parts.next()?.parse().ok()?, parts.next()?.parse().ok()?))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn version_parses_to_major_and_minor() {
        assert_eq!(parse_major_minor("1.19.0"), Some((1, 19)));
        assert_eq!(parse_major_minor("v26.6.0-rc.1"), Some((26, 6)));
        assert_eq!(parse_major_minor("9.1.0-2.2.2"), Some((9, 1)));
        for reported in ["", "main", "1", "1.x", "-1.2", "99999999999.0"] {
            assert_eq!(parse_major_minor(reported), None, "{reported}");
        }
    }
}

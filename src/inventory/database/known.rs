//! Supported operator versions. The labels and status of a newer version may have a different
//! meaning.

use serde_json::Value;

use super::evidence::Evidence;

/// Versions of an operator that firebreak supports.
pub(super) struct Known {
    /// Supported API versions of the custom resource.
    pub(super) api: &'static [&'static str],
    /// Where the operator reports its own version, or the version whose behaviour it follows.
    pub(super) told: &'static [Told],
    /// Newest supported release, as major and minor version.
    pub(super) newest: (u32, u32),
}

/// Where an operator reports its version.
pub(super) enum Told {
    /// A field of the resource, as a JSON pointer.
    Field(&'static str),
    /// A label on the members.
    Label(&'static str),
    /// An annotation on the members.
    Annotation(&'static str),
}

impl Known {
    /// Returns why the operator version is unsupported, as a phrase. A missing version counts as
    /// supported.
    pub(super) fn doubt(&self, evidence: &Evidence<'_>) -> Option<String> {
        let served = evidence.resource.map(|it| it.reference().version.as_str());
        let strange = served.filter(|version| !self.api.contains(version));
        if let Some(version) = strange {
            return Some(format!("its API version \"{version}\" is not supported"));
        }
        let told = self.told.iter().flat_map(|place| place.versions(evidence));
        let mut doubts = told.filter_map(|(place, version)| self.too_new(&place, version));
        doubts.next()
    }

    fn too_new(&self, place: &str, told: &str) -> Option<String> {
        let (major, minor) = self.newest;
        match release(told) {
            _ if told.is_empty() => None,
            Some(release) if release <= self.newest => None,
            Some(_) => Some(format!(
                "its {place} is \"{told}\", but the newest supported version is {major}.{minor}"
            )),
            None => Some(format!(
                "its {place} is \"{told}\", which is not a valid version"
            )),
        }
    }
}

impl Told {
    /// Returns each version string found, with a description of its source.
    fn versions<'e>(&self, evidence: &Evidence<'e>) -> Vec<(String, &'e str)> {
        let members = evidence.members();
        match *self {
            Self::Field(pointer) => {
                let place = pointer
                    .trim_start_matches('/')
                    .replace('/', ".")
                    .replace("~1", "/");
                vec![(place, evidence.value().pointer(pointer).map_or("", word))]
            }
            Self::Label(key) => members
                .map(|(_, pod)| (format!("label {key}"), pod.label(key)))
                .collect(),
            Self::Annotation(key) => members
                .map(|(_, pod)| (format!("annotation {key}"), pod.annotation(key)))
                .collect(),
        }
    }
}

/// Returns a version field as a string. Any other non-null value gives a string that does not parse
/// as a version.
fn word(value: &Value) -> &str {
    let untold = if value.is_null() { "" } else { "not a string" };
    value.as_str().unwrap_or(untold)
}

/// Parses the major and minor number of a version such as `1.19.0` or `v26.6.0-rc.1`.
pub(super) fn release(told: &str) -> Option<(u32, u32)> {
    let told = told.strip_prefix('v').unwrap_or(told);
    let mut parts = told.splitn(3, ['.', '-', '+']);
    Some((parts.next()?.parse().ok()?, parts.next()?.parse().ok()?))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_release_is_a_major_and_a_minor_number() {
        assert_eq!(release("1.19.0"), Some((1, 19)));
        assert_eq!(release("v26.6.0-rc.1"), Some((26, 6)));
        assert_eq!(release("9.1.0-2.2.2"), Some((9, 1)));
        for told in ["", "main", "1", "1.x", "-1.2", "99999999999.0"] {
            assert_eq!(release(told), None, "{told}");
        }
    }
}

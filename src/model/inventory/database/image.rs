//! What the name of an image says about its server: the family, the version, the base system and the data directory.
//! The families are in `profiles/images.yaml`.

use std::fmt;
use std::sync::LazyLock;

use serde_json::Value;

use super::basename;
use crate::base::glob::Syntax;
use crate::base::yaml;
use crate::model::inventory::objects::lenient::list;

static FAMILIES: LazyLock<Value> = LazyLock::new(|| {
    let documents = yaml::read(include_str!("../../../../profiles/images.yaml"), usize::MAX);
    documents.into_iter().flatten().next().map(|document| document.value).unwrap_or_default()
});

/// Parts of tags that name a release of a system with the GNU C library.
const SYSTEMS: [&str; 16] = [
    "stretch",
    "buster",
    "bullseye",
    "bookworm",
    "trixie",
    "forky",
    "debian-10",
    "debian-11",
    "debian-12",
    "debian-13",
    "focal",
    "jammy",
    "noble",
    "ubi8",
    "ubi9",
    "ubi10",
];

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Version {
    pub(crate) major: u32,
    pub(crate) minor: Option<u32>,
    pub(crate) patch: Option<u32>,
}

impl Version {
    /// Reads a version, a tag or a range that starts with one.
    pub(crate) fn parse(text: &str) -> Option<Self> {
        // The tag of an extension's image has its own version first, as in `2.14-pg16`.
        let version = match text.split_once("pg") {
            Some((_, rest)) if rest.starts_with(char::is_numeric) => rest,
            Some(_) | None => text.trim_start_matches(['v', '^', '~']),
        };

        let digits =
            version.split(|letter: char| !letter.is_ascii_digit() && letter != '.').next()?;
        let mut numbers = digits.split('.').map_while(|number| number.parse().ok()).fuse();
        Some(Self { major: numbers.next()?, minor: numbers.next(), patch: numbers.next() })
    }

    /// Reads a field that has a version or an image.
    pub(crate) fn of_value(value: &Value) -> Option<Self> {
        match Image::of_value(value) {
            Some(image) => image.version(),
            None => Self::parse(value.to_string().trim_matches('"')),
        }
    }

    /// Returns it without the number of its patch release.
    pub(crate) fn series(self) -> Self {
        Self { patch: None, ..self }
    }

    /// Whether it is this version, or one of those that it stands for.
    pub(crate) fn is_within(self, other: Self) -> bool {
        self.major == other.major && (other.minor.is_none() || self.minor == other.minor)
    }
}

impl fmt::Display for Version {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", self.major)?;
        [self.minor, self.patch].into_iter().flatten().try_for_each(|number| write!(f, ".{number}"))
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Image<'i>(pub(crate) &'i str);

impl<'i> Image<'i> {
    /// Returns `None` for a value that is a bare version or a word.
    pub(crate) fn of_value(value: &'i Value) -> Option<Self> {
        value.as_str().filter(|text| text.contains([':', '/'])).map(Self)
    }

    /// Returns its path and its tag, without a digest. A registry may have a port.
    fn split(self) -> (&'i str, &'i str) {
        let image = self.0.split('@').next().unwrap_or_default();
        image.rsplit_once(':').filter(|(_, tag)| !tag.contains('/')).unwrap_or((image, ""))
    }

    pub(crate) fn path(self) -> &'i str {
        self.split().0
    }

    fn family(self) -> &'static Value {
        let path = format!("/{}", self.path());
        let is_match = |family: &&Value| {
            list(family, "/images")
                .iter()
                .filter_map(Value::as_str)
                .any(|pattern| Syntax::Star.matches(pattern, &path))
        };
        list(&FAMILIES, "").iter().find(is_match).unwrap_or(&Value::Null)
    }

    /// Whether both are built alike. A mirror in another registry is, and so is an image with a version in its name.
    pub(crate) fn has_family_of(self, other: Self) -> bool {
        let [name, other_name] = [self, other].map(|image| {
            basename(image.0)
                .trim_end_matches(|letter: char| letter.is_ascii_digit() || letter == '-')
        });
        self.path() == other.path() || name == other_name && self.family() == other.family()
    }

    /// Whether its tag is known to say nothing about its server.
    pub(crate) fn hides_version(self) -> bool {
        self.family()["version"] == "None"
    }

    pub(crate) fn version(self) -> Option<Version> {
        let tag = self.split().1;
        match self.family()["version"].as_str() {
            Some("None") => None,
            Some("Date") => Version::parse(&tag.trim_start_matches("RELEASE.").replace('-', ".")),
            Some("AfterSystem") => {
                Version::parse(tag).or_else(|| Version::parse(tag.split_once('-')?.1))
            }
            Some(_) | None => Version::parse(tag),
        }
    }

    pub(crate) fn has_musl(self) -> bool {
        self.split().1.contains("alpine")
    }

    /// Returns the release of its base system, if its tag names one.
    pub(crate) fn system(self) -> Option<&'static str> {
        SYSTEMS.into_iter().find(|system| self.split().1.contains(system))
    }

    /// Returns the entry with the paths of its version. Without a version, it is the latest.
    fn paths(self) -> &'static Value {
        let family = self.family();
        let is_recent = family["since"]["major"].as_u64().is_some_and(|first| {
            self.version().is_none_or(|version| u64::from(version.major) >= first)
        });
        if is_recent { &family["since"] } else { family }
    }

    /// Returns where its server keeps the data by default.
    pub(crate) fn data_directory(self) -> Option<String> {
        let directory = self.paths()["directory"].as_str()?;
        if !directory.contains("{major}") {
            return Some(directory.to_owned());
        }
        Some(directory.replace("{major}", &self.version()?.major.to_string()))
    }

    /// Returns the directory that has all of its data, whatever its version.
    pub(in crate::model::inventory) fn volume(self) -> Option<&'static str> {
        let paths = self.paths();
        paths["volume"].as_str().or(paths["directory"].as_str())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn version_is_read_from_tags_of_all_styles() {
        for (text, expected) in [
            ("postgres:16.4-alpine", Some("16.4")),
            ("registry.example.com:5000/postgres", None),
            ("registry.example.com:5000/postgres:15@sha256:17", Some("15")),
            ("timescale/timescaledb:2.14.2-pg16", Some("16")),
            ("postgis/postgis:16-3.4", Some("16")),
            ("quay.io/coreos/etcd:v3.5.21", Some("3.5.21")),
            ("ghcr.io/zalando/spilo-17:4.0-p2", None),
            ("example.com/crunchydata/crunchy-postgres:ubi9-17.4-2516", Some("17.4")),
            ("example.com/crunchy-postgres-vectorchord:16-0.4.3", Some("16")),
            ("minio/minio:RELEASE.2025-04-22T22-12-26Z", Some("2025.4.22")),
            ("mysql:latest", None),
            ("^12.1.0", Some("12.1.0")),
            ("8.x.1", Some("8")),
            ("", None),
        ] {
            let version = Version::of_value(&text.into()).map(|version| version.to_string());
            assert_eq!(version.as_deref(), expected, "{text}");
        }
    }

    #[test]
    fn version_of_a_random_image_reads_back_as_itself() {
        let mut random = fastrand::Rng::with_seed(1);
        let pieces =
            ["minio", "postgres", ":", "/", "@", ".", "-", "pg", "v", "1", "99999999999", "é", "٣"];

        for _ in 0..5000 {
            let text: String =
                (0..random.usize(..9)).filter_map(|_| random.choice(pieces)).collect();
            if let Some(version) = Image(&text).version() {
                assert_eq!(Version::parse(&version.to_string()), Some(version), "{text}");
            }
        }
    }
}

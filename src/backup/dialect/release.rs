//! Releases of servers and operators, parsed from image tags and object fields.

/// The leading numbers of a release, such as 8.4.7 in `8.4.7-7.1`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Release(pub(crate) u32, pub(crate) u32, pub(crate) u32);

impl Release {
    /// Parses `1.19.0`, `8.4.7-7.1`, `v1.18` or `18`. Returns `None` if `text` does not start with
    /// a number.
    pub(crate) fn parse(text: &str) -> Option<Self> {
        let text = text.strip_prefix('v').unwrap_or(text);
        let end = text.find(|c: char| !c.is_ascii_digit() && c != '.').unwrap_or(text.len());
        let mut numbers = text[..end].split('.').map(str::parse::<u32>);
        let first = numbers.next()?.ok()?;
        let mut next = || numbers.next().and_then(Result::ok).unwrap_or(0);
        Some(Self(first, next(), next()))
    }

    /// Parses the release from an image tag. Returns `None` if the image has a digest or the tag is
    /// not a release.
    pub(crate) fn from_image(image: &str) -> Option<Self> {
        if image.contains('@') {
            return None;
        }
        let name = image.rsplit('/').next()?;
        let (_, tag) = name.split_once(':')?;
        tag.contains('.').then(|| Self::parse(tag)).flatten()
    }

    /// Returns `major.minor`, the form in which BackupDefaults name a release.
    pub(crate) fn series(self) -> String {
        format!("{}.{}", self.0, self.1)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn release_is_parsed_from_tag_but_not_from_digest() {
        let cases = [
            ("percona/percona-xtradb-cluster:8.4.7-7.1", Some(Release(8, 4, 7))),
            ("registry:5000/pxc:8.0.42", Some(Release(8, 0, 42))),
            ("registry:5000/pxc", None),
            ("pxc@sha256:8.4", None),
            ("pxc:latest", None),
            ("pxc:8", None),
        ];
        for (image, expected) in cases {
            assert_eq!(Release::from_image(image), expected, "{image}");
        }
        assert_eq!(Release::parse("1.19.0"), Some(Release(1, 19, 0)));
        assert_eq!(Release::parse("99999999999"), None);
        assert!(Release(1, 18, 0) > Release(1, 17, 9));
    }
}

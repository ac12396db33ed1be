//! Releases of the Litmus fault image, which differ in how they select targets.

use super::shell_safety::image_parts;

/// Major, minor and patch version of a fault image.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Release(u32, u32, u32);

impl Release {
    /// First release in which every node fault reads `TARGET_NODE` or `TARGET_NODES`, and
    /// `NODE_LABEL`.
    pub(super) const NODE_SELECTION: Self = Self(1, 13, 6);
    /// First release in which `pod-cpu-hog` and `pod-memory-hog` run no command in the target.
    pub(super) const HELPER_HOGS: Self = Self(1, 13, 8);
    /// First release that fails if a pod in `TARGET_PODS` is missing. Earlier ones select by label.
    pub(super) const STRICT_TARGET_PODS: Self = Self(2, 0, 0);
    /// First release in which pod faults read `NODE_LABEL`.
    pub(super) const POD_NODE_LABEL: Self = Self(2, 7, 0);
    /// First release that reads `TARGETS`.
    pub(super) const TARGETS: Self = Self(3, 0, 0);
    /// First release that drops pods whose owner is not of the target's kind.
    pub(super) const OWNER_KIND: Self = Self(3, 5, 0);
    /// The newest release.
    pub(super) const LATEST: Self = Self(u32::MAX, 0, 0);

    /// Returns the release of an image. Floating tags are current. Any other tag without a version
    /// counts as the release that selects the most pods and still reads every node variable.
    pub(super) fn of(image: &str) -> Self {
        const FLOATING_TAGS: [&str; 2] = ["latest", "ci"];
        let tag = image_parts(image).1;
        let Some(tag) = tag.filter(|tag| !FLOATING_TAGS.contains(tag)) else {
            return Self::LATEST;
        };
        let mut numbers = tag.split(['.', '-']).map_while(|it| it.parse().ok());
        let mut next = || numbers.next();
        next().map_or(Self::NODE_SELECTION, |major| {
            Self(major, next().unwrap_or(0), next().unwrap_or(0))
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn image_tag_determines_the_release() {
        for (image, release) in [
            ("go-runner:1.13.8", Release(1, 13, 8)),
            ("a:5000/go-runner:3.4.0", Release(3, 4, 0)),
            ("go-runner:3.0-beta1", Release(3, 0, 0)),
            ("go-runner:3.31.0@sha256:0", Release(3, 31, 0)),
            ("go-runner:latest", Release::LATEST),
            ("go-runner", Release::LATEST),
            ("x/go-runner:mine", Release::NODE_SELECTION),
            ("go-runner@sha256:0", Release::NODE_SELECTION),
        ] {
            assert_eq!(Release::of(image), release, "{image}");
        }
        assert!(Release::of("go-runner:3.10.0") > Release::OWNER_KIND);
    }
}

//! Rules out, by their text alone, the deployers that cannot apply a few named files. Parsing and following all
//! deployers of a large repository would be too slow for a pre-commit hook.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use super::kustomization::{directory, has_reserved_name};
use crate::base::source::normalize;

/// The files, and the directories through which they can be deployed.
pub(super) struct Reach {
    paths: BTreeSet<PathBuf>,
    has_chart: bool,
}

fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|letter: char| letter.is_whitespace() || "\"',[]".contains(letter))
        .map(|word| word.trim_matches(['{', '}']))
        .filter(|word| !word.is_empty())
}

impl Reach {
    /// `texts` must include the other kustomizations. One that is not above a file reaches it through `..`.
    pub(super) fn of<'f>(
        files: impl Iterator<Item = &'f PathBuf>,
        texts: &[(PathBuf, String)],
    ) -> Self {
        let mut paths: BTreeSet<PathBuf> =
            files.flat_map(|file| file.ancestors()).map(Path::to_owned).collect();
        let mut references: Vec<(&Path, PathBuf)> = Vec::new();
        for (file, text) in
            texts.iter().filter(|(file, text)| has_reserved_name(file) && text.contains(".."))
        {
            let upwards = words(text).filter(|word| word.contains(".."));
            references.extend(
                upwards.map(|word| (directory(file), normalize(&directory(file).join(word)))),
            );
        }
        loop {
            let reaching: Vec<_> =
                references.extract_if(.., |(_, target)| paths.contains(target)).collect();
            if reaching.is_empty() {
                let has_chart = paths.iter().any(|dir| dir.join("Chart.yaml").is_file());
                return Self { paths, has_chart };
            }
            paths.extend(reaching.iter().flat_map(|(dir, _)| dir.ancestors()).map(Path::to_owned));
        }
    }

    /// Whether the text of a file with deployers names one of the paths, or does not show which it means.
    pub(super) fn may_be_deployed_by(&self, text: &str) -> bool {
        if text.contains("ApplicationSet") || self.has_chart && text.contains("HelmRelease") {
            return true;
        }
        let kustomizations = text.matches("kustomize.toolkit.fluxcd.io/v").count();
        if kustomizations == 0 && !text.contains("Application") {
            return false;
        }
        let after_keys = text
            .split("path")
            .skip(1)
            .filter_map(|rest| rest.trim_start_matches(['"', ' ']).strip_prefix(':'));
        let named: Vec<&str> = after_keys.filter_map(|rest| words(rest).next()).collect();
        let components =
            text.split_once("components").into_iter().flat_map(|(_, rest)| words(rest));
        let is_reached = |written: &str| {
            let path =
                normalize(Path::new(written.trim_start_matches("../").trim_start_matches('/')));
            self.paths.iter().any(|own| own.ends_with(&path))
        };
        let is_unclear = |written: &str| written.contains(['$', '*', '&', '>', '|', ':']);
        // A patch has paths too, which begin with a slash. A Kustomization without one deploys the root.
        named.iter().filter(|path| !path.starts_with('/')).count() < kustomizations
            || named.iter().any(|path| is_unclear(path))
            || named.into_iter().chain(components).any(is_reached)
    }
}

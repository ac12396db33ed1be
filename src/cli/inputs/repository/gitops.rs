//! What Git and the GitOps tools add to the files of a repository: tracked files that are ignored,
//! and the objects in Helm values.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use super::unrendered::{Inputs, Problem};
use super::values::{self, EmbeddedChaos};
use super::walk::PathFilter;
use super::{Scan, chart, tools};
use crate::base::object::ObjectRef;
use crate::base::yaml::Positions;
use crate::cli::inputs::manifest::{Manifest, ManifestReader};

impl Scan<'_> {
    /// Adds the ignored files below `dir` that Git tracks to `files`, and reports other ignored chaos.
    pub(super) fn add_tracked(&mut self, dir: &Path, files: &mut Vec<PathBuf>) {
        if !self.filter.use_gitignore {
            return;
        }
        let unfiltered = PathFilter { use_gitignore: false, ..self.filter.clone() };
        let mut ignored = unfiltered.walk(dir).files;
        let listed = files.iter().collect::<BTreeSet<_>>();
        ignored.retain(|file| !listed.contains(file));
        if ignored.is_empty() {
            return;
        }
        let tracked = tools::tracked_files(dir);
        for file in ignored {
            if file.strip_prefix(dir).is_ok_and(|relative| tracked.contains(relative)) {
                files.push(file);
            } else if chart::has_chaos(&file) {
                self.ignored_chaos.push(file);
            }
        }
        files.sort();
    }

    /// Adds the chaos objects in the values of Helm releases, unless their chart was `rendered`.
    pub(super) fn add_embedded_chaos(
        &mut self,
        manifests: &mut Vec<Manifest>,
        rendered: &BTreeSet<ObjectRef>,
    ) {
        let releases: Vec<_> = manifests
            .iter()
            .filter(|manifest| !rendered.contains(manifest.object.reference()))
            .map(|manifest| (manifest, EmbeddedChaos::of(&manifest.object)))
            .filter(|(_, chaos)| chaos.is_incomplete || !chaos.objects.is_empty())
            .map(|(manifest, chaos)| (manifest.clone(), chaos))
            .collect();
        for (release, chaos) in releases {
            let reader = ManifestReader::with_namespace(values::namespace(&release.object));
            let positions = Positions::of_scalar(release.positions.locate("spec.values"));
            for object in chaos.objects {
                let read = reader.read_embedded(&release.file, object, positions.clone());
                manifests.extend(read.manifests);
                self.output.set.failures.extend(read.failures);
            }
            if chaos.is_incomplete {
                let cause = format!(
                    "only its chart can render the values of {}",
                    release.object.reference()
                );
                let fix = "render both sides with `helm template`, and compare them with `firebreak check AFTER --base BEFORE`";
                let mut inputs = Inputs::of([release.file.clone().into()]);
                // A patch in another file can change the values.
                inputs.settings.insert(release.object.value()["spec"].to_string());
                self.not_rendered(Path::new(&release.file), Problem::new(cause, fix), true, inputs);
            }
        }
    }
}

//! Finds the files of a repository that hold policies, without parsing or rendering it.

use std::path::{Path, PathBuf};

use super::files::read_file;
use super::project::Project;
use super::repository::walk::{Excludes, PathFilter};
use crate::api::policy::POLICY;
use crate::base::object::short_list;
use crate::base::source::normalize;

pub(crate) fn files_with_policies(path: &Path) -> Vec<PathBuf> {
    // A CRD and a patch name the kind too, but not at the top level.
    let in_yaml = format!("kind: {POLICY}");
    let in_json = format!("\"kind\":\"{POLICY}\"");
    let has_policy = |text: String| {
        text.contains(POLICY)
            && (text.lines().any(|line| line.starts_with(&in_yaml))
                || text.replace(' ', "").contains(&in_json))
    };
    let mut files = PathFilter::without_excludes().walk(path).files;
    files.retain(|file| read_file(file).is_ok_and(has_policy));
    files
}

/// Warns of the policies of a project that a command on only some `paths` does not read.
pub(crate) fn unread_policies(project: &Project, paths: &[String]) -> Option<String> {
    if paths == project.paths {
        return None;
    }
    let canonical = |path: &String| Path::new(path).canonicalize().ok();
    let read: Vec<PathBuf> =
        paths.iter().chain(&project.policies).chain(&project.world).filter_map(canonical).collect();
    let dir = project.dir.join(".").canonicalize().ok()?;
    let excludes = Excludes::new(&dir, &project.exclude).ok()?;
    let is_unread = |file: &PathBuf| {
        file.canonicalize().is_ok_and(|file| {
            !read.iter().any(|path| file.starts_with(path)) && !excludes.matches(&file, &dir, false)
        })
    };
    let files = project
        .paths
        .iter()
        .flat_map(|path| files_with_policies(Path::new(path)))
        .filter(is_unread);
    let files = short_list(files.map(|file| normalize(&file).display().to_string()));
    (!files.is_empty()).then(|| {
        format!("warning: the policies in {files} are outside the given paths, and may deny more; name no paths to have all of the project read")
    })
}

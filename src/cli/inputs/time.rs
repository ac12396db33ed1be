//! The time at which files are judged. A verdict on files must not change with the hour at which it is
//! computed, or with the age of a snapshot.

use std::fs::File;
use std::io::Read as _;
use std::path::Path;
use std::time::Duration;

use jiff::Timestamp;

use super::InputArgs;
use super::cluster::ClusterArgs;
use super::files::{find_manifests, read_stream};
use super::lookup::elapsed;
use crate::base::calendar::format_age;
use crate::cli::terminal::sanitize::print_diagnostic;
use crate::guard::policy::{PolicySet, WindowTime};

/// Start of the first line of a snapshot. Its time follows.
pub(crate) const SNAPSHOT_HEADER: &str = "# recorded at ";

/// Age above which a snapshot gets a warning.
const MAX_SNAPSHOT_AGE: Duration = Duration::from_hours(24);

/// Returns the time in the first line of a file. A pipe has none, because it can be read only once.
pub(crate) fn recorded_at(file: &Path) -> Option<Timestamp> {
    // Enough for the header and the time in UTF-16.
    const START_BYTES: u64 = 160;

    if !file.is_file() {
        return None;
    }

    let start = read_stream(File::open(file).ok()?.take(START_BYTES)).ok()?;
    start.strip_prefix(SNAPSHOT_HEADER)?.split(' ').next()?.parse().ok()
}

impl ClusterArgs {
    /// Returns the time of the oldest snapshot in the world, and warns if that is long ago.
    pub(crate) fn snapshot_time(&self) -> Option<Timestamp> {
        let files = self.world.iter().map(Path::new).flat_map(|path| {
            if path.is_dir() { find_manifests(path).files } else { vec![path.to_owned()] }
        });
        let time = files.filter_map(|file| recorded_at(&file)).min()?;
        let age = elapsed(time, Timestamp::now());
        if age > MAX_SNAPSHOT_AGE {
            print_diagnostic(&format!(
                "warning: the snapshot is {} old, so this describes the cluster as it was at {time}; take a new one with `firebreak snapshot`",
                format_age(age)
            ));
        }
        Some(time)
    }
}

/// How to judge files when the user has named no time.
pub(crate) struct FileTime {
    /// The time of the snapshot, or else the current time.
    pub(crate) now: Timestamp,
    clock: Timestamp,
}

impl FileTime {
    /// Returns `None` for a live cluster, and if the user has named a time.
    pub(crate) fn of(inputs: &InputArgs, clock: Timestamp) -> anyhow::Result<Option<Self>> {
        let is_open = inputs.now.is_none() && !inputs.meant.is_live()?;
        Ok(is_open.then(|| Self { now: inputs.meant.snapshot_time().unwrap_or(clock), clock }))
    }

    /// Returns the policies to judge with at `now`. Windows are left to the cluster. Exemptions start and
    /// expire by the clock, because they are often newer than the snapshot.
    pub(crate) fn adjust(&self, policies: &PolicySet) -> PolicySet {
        let shift = self.now.duration_since(self.clock);
        policies.with_window_time(WindowTime::Ignored).with_exemptions_shifted(shift)
    }

    /// Says what a verdict with these policies leaves out.
    pub(crate) fn remarks(&self, policies: &PolicySet) -> Vec<String> {
        let names = policies.names_with_windows().join(", ");
        let state =
            (self.now != self.clock).then(|| format!("judged as of the snapshot, at {}", self.now));
        let windows = (!names.is_empty()).then(|| {
            format!("not judged: the windows of {names}, which depend on when an object is applied; specify --now for them")
        });
        state.into_iter().chain(windows).collect()
    }
}

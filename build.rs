//! Makes cargo rebuild the library when a file is added to a directory that it embeds. Without
//! this, cargo notices only changes to the files that were there at the last build.

const EMBEDDED_DIRECTORIES: [&str; 5] =
    ["docs/runbook", "examples", "manifests/experiments", "profiles", "src/cli/report/assets"];

fn main() {
    for directory in EMBEDDED_DIRECTORIES {
        println!("cargo::rerun-if-changed={directory}");
    }
}

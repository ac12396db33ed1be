//! `firebreak crds`: prints the CRDs that are generated from the Rust types.

use std::io::Write;

use super::Outcome;

/// firebreak's CRDs. A test generates these files and keeps them current. They are embedded because
/// the generator is several times their size and the binary does not otherwise need it.
const CRDS: [&str; 7] = [
    include_str!("../../manifests/crds/blastradiuspolicies.yaml"),
    include_str!("../../manifests/crds/exemptions.yaml"),
    include_str!("../../manifests/crds/backupdefaults.yaml"),
    include_str!("../../manifests/crds/blastledgers.yaml"),
    include_str!("../../manifests/crds/sanctionedexperiments.yaml"),
    include_str!("../../manifests/crds/experimentruns.yaml"),
    include_str!("../../manifests/crds/emergencystops.yaml"),
];

/// Writes each CRD as a YAML document.
///
/// # Errors
/// Fails if the output cannot be written.
pub fn run(out: &mut dyn Write) -> anyhow::Result<Outcome> {
    for crd in CRDS {
        // Drop the first line, a comment that says how the file was generated.
        let (_, yaml) = crd.split_once('\n').unwrap_or_default();
        writeln!(out, "---\n{}", yaml.trim_end())?;
    }
    Ok(Outcome::Fine)
}

//! The fuzz targets, which only `make fuzz` builds: each is in the fuzz manifest and has seeds that
//! it reads in full.

use std::path::Path;

use crate::support::source::{rust, source, sources};

/// Maximum number of bytes that a fuzzer reads from a seed (`-max_len` in the Makefile).
const LONGEST: usize = 24_000;

#[test]
fn every_target_is_built_and_begins_with_seeds() {
    let (manifest, makefile) = (source("fuzz/Cargo.toml").text, source("Makefile").text);
    assert!(makefile.contains(&format!("-max_len={LONGEST} ")));
    let targets = rust("fuzz/fuzz_targets");
    assert!(targets.len() > 7, "{} targets", targets.len());
    for target in targets {
        let name = Path::new(&target.path)
            .file_stem()
            .expect("target has a file name");
        let name = name.to_string_lossy();
        let built = format!("path = \"fuzz_targets/{name}.rs\"");
        assert!(manifest.contains(&built), "fuzz/Cargo.toml lacks {built}");
        let named = format!("seeds_{name} := ");
        let named = makefile.lines().find_map(|line| line.strip_prefix(&named));
        let own = format!("fuzz/corpus/{name}");
        let folders = named.unwrap_or(&own).split(' ');
        let seeds: Vec<_> = folders.flat_map(sources).collect();
        assert!(seeds.len() > 1, "{name}: {} seeds", seeds.len());
        let cut = seeds.iter().find(|it| it.text.len() > LONGEST);
        assert!(
            cut.is_none(),
            "{name}: seed {:?} would be truncated",
            cut.map(|it| &it.path)
        );
    }
}

//! The fuzz targets, which are built by `make fuzz` alone: none is left out there, and each begins with something that it
//! can read.

use std::path::Path;

use crate::support::source::{rust, source, sources};

/// How many bytes of a seed a fuzzer reads (`-max_len` in the Makefile).
const LONGEST: usize = 24_000;

#[test]
fn every_target_is_built_and_begins_with_seeds() {
    let (manifest, makefile) = (source("fuzz/Cargo.toml").text, source("Makefile").text);
    assert!(makefile.contains(&format!("-max_len={LONGEST} ")));
    let targets = rust("fuzz/fuzz_targets");
    assert!(targets.len() > 7, "{} targets", targets.len());
    for target in targets {
        let name = Path::new(&target.path).file_stem().expect("a name");
        let name = name.to_string_lossy();
        let built = format!("path = \"fuzz_targets/{name}.rs\"");
        assert!(manifest.contains(&built), "fuzz/Cargo.toml: no {built}");
        let named = format!("seeds_{name} := ");
        let named = makefile.lines().find_map(|line| line.strip_prefix(&named));
        let own = format!("fuzz/corpus/{name}");
        let folders = named.unwrap_or(&own).split(' ');
        let seeds: Vec<_> = folders.flat_map(sources).collect();
        assert!(seeds.len() > 1, "{name}: {} seeds", seeds.len());
        let cut = seeds.iter().find(|it| it.text.len() > LONGEST);
        assert!(cut.is_none(), "{name}: {:?} is cut", cut.map(|it| &it.path));
    }
}

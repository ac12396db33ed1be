//! cargo watches every directory that the library embeds.

use std::collections::BTreeSet;

use crate::source::{rust_sources, source};

#[test]
fn build_script_watches_exactly_the_embedded_directories() {
    let files = rust_sources("src");
    let embedded: BTreeSet<&str> = files
        .iter()
        .flat_map(|file| file.text.split("include_dir!(").skip(1))
        .map(|call| call.split('"').nth(1).unwrap().trim_start_matches("$CARGO_MANIFEST_DIR/"))
        .collect();
    let script = source("build.rs").text;
    let (_, list) = script.split_once("const EMBEDDED_DIRECTORIES").unwrap();
    let (list, _) = list.split_once("];\n").unwrap();
    let watched: BTreeSet<&str> = list.split('"').skip(1).step_by(2).collect();
    assert_eq!(embedded, watched);
}

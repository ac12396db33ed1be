//! Fuzzes manifest parsing. Each document is parsed or rejected with its location, and a parsed
//! document round-trips through JSON.

#![no_main]

use firebreak::base::yaml;
use firebreak::base::yaml::MAX_DOCUMENT_BYTES;
use firebreak::cli::inputs::manifest::ManifestReader;
use libfuzzer_sys::fuzz_target;

fuzz_target!(|data: &str| {
    // A lone carriage return also ends a line in YAML.
    let lines = data.matches(['\n', '\r']).count() + 1;
    for document in yaml::read(data, MAX_DOCUMENT_BYTES) {
        match document {
            Ok(document) => {
                assert!((1..=lines).contains(&document.line));
                let json = document.value.to_string();
                let reparsed = yaml::read(&json, usize::MAX);
                let reparsed = reparsed.into_iter().next().expect("JSON should yield a document");
                assert_eq!(reparsed.expect("JSON should parse").value, document.value);
            }
            Err(problem) => assert!(!problem.message.is_empty()),
        }
    }
    let _ = ManifestReader::default().read_text("file.yaml", data);
    let _ = ManifestReader::default().read_discovered("file.yaml", data);
});

//! The table of databases in `docs/tested-with.md` is generated from the one that the commands read.

use std::fmt::Write as _;

use firebreak::base::yaml;
use serde_json::Value;

use crate::manifests::webhook_config::assert_up_to_date;
use crate::support::source::source;

const PAGE: &str = "docs/tested-with.md";
const HEADER: &str =
    "| Database | Tested | Version | What ran | What did not |\n|---|---|---|---|---|\n";

fn row(system: &Value) -> String {
    let text = |key: &str| system[key].as_str().unwrap_or_else(|| panic!("{system} lacks {key}"));
    let level = match text("level") {
        "Real" => "Real".to_owned(),
        "StandIn" => format!("Stand-in: {}", text("standIn")),
        other => panic!("a system with the level {other} needs no row"),
    };
    [text("name"), &level, text("version"), text("ran"), text("notRun")].join(" | ")
}

#[test]
fn table_of_databases_is_up_to_date() {
    let text = source("profiles/tested.yaml").text;
    let systems = yaml::read(&text, yaml::MAX_DOCUMENT_BYTES).remove(0).unwrap().value;

    let page = source(PAGE).text;
    let (before, rest) = page.split_once(HEADER).unwrap();
    let (_, after) = rest.split_once("\n\n").unwrap();

    let mut generated = format!("{before}{HEADER}");
    for system in systems.as_array().unwrap() {
        writeln!(generated, "| {} |", row(system)).unwrap();
    }
    assert_up_to_date(PAGE, &format!("{generated}\n{after}"));
}

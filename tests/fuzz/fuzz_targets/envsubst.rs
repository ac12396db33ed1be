//! Fuzzes the expansion of Flux's variables. It does not panic, and a text whose dollar signs are
//! all escaped comes out as it was.

#![no_main]

#[path = "../../../src/cli/inputs/repository/envsubst.rs"]
mod envsubst;

use envsubst::{Expanded, Variable, expand};
use libfuzzer_sys::fuzz_target;

fn lookup(name: &str) -> Variable<'static> {
    match name.len() % 4 {
        0 => Variable::Set(""),
        1 => Variable::Set("${value}"),
        2 => Variable::Unset,
        _ => Variable::Unknown,
    }
}

fuzz_target!(|text: &str| {
    expand(text, &lookup);
    let unchanged = Expanded { text: text.to_owned(), unknown: Vec::new() };
    assert_eq!(expand(&text.replace('$', "$$"), &lookup), unchanged);
});

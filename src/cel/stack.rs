//! Provides the stack that an expression needs, so that its limits hold on any thread and in any build.
//!
//! The sizes are those of a build without optimization, with a margin. Only the pages that are touched take memory.

use super::prescan::MAX_BRACKET_DEPTH;

/// Stack for the compilation of the simplest expression.
const BASE_BYTES: usize = 1 << 20;

/// Stack for each level of the parser's recursion, which takes about 200 KiB.
const BRACKET_BYTES: usize = 320 << 10;

/// Stack for each byte of the source. A chain such as `a.b.c` takes about 2 KiB for each link.
const SOURCE_BYTES: usize = 2 << 10;

/// Stack for each level of a program that is evaluated.
const LEVEL_BYTES: usize = 32 << 10;

/// Programs up to this depth fit on any thread.
const SHALLOW_NESTING: usize = 24;

/// Compiles `source`, whose size has been checked, on another stack if too little of this one is left.
pub(super) fn for_compilation<T>(source: &str, compile: impl FnOnce() -> T) -> T {
    // Brackets in strings count too, so this is an upper bound however the parser reads them.
    let levels = source.matches(['(', '[', '{', '?']).count().min(MAX_BRACKET_DEPTH.into());
    let bytes = BASE_BYTES + levels * BRACKET_BYTES + source.len() * SOURCE_BYTES;
    stacker::maybe_grow(bytes, bytes, compile)
}

/// Evaluates a program of this nesting depth, on another stack if too little of this one is left.
pub(super) fn for_evaluation<T>(nesting: usize, evaluate: impl FnOnce() -> T) -> T {
    if nesting <= SHALLOW_NESTING {
        return evaluate();
    }
    let bytes = nesting * LEVEL_BYTES;
    stacker::maybe_grow(bytes, bytes, evaluate)
}

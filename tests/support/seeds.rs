//! The number of cases and the seeds of property tests.

/// Returns the number of random cases to generate.
pub(crate) fn cases() -> u64 {
    let is_long = std::env::var("FIREBREAK_TIER").is_ok_and(|tier| tier == "long");
    env_number("FIREBREAK_CASES").unwrap_or(if is_long { 100_000 } else { 2_000 })
}

/// Returns `count` consecutive seeds, and prints the first.
#[expect(clippy::print_stdout, reason = "the seed is needed to reproduce a failure")]
pub(crate) fn seeds(count: u64) -> impl Iterator<Item = u64> {
    let first = env_number("FIREBREAK_SEED").unwrap_or(20_260_101);
    println!("{count} seeds starting at {first}");
    (0..count).map(move |at| first.wrapping_add(at))
}

fn env_number(variable: &str) -> Option<u64> {
    let text = std::env::var(variable).ok()?;
    Some(text.parse().unwrap_or_else(|_| panic!("{variable} is {text:?}, not a number")))
}

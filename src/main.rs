//! The `firebreak` command.

use std::process::ExitCode;

// musl's allocator has a single lock for all threads. Other builds use mimalloc too, so that tests
// measure the memory use of the released binary.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

fn main() -> ExitCode {
    firebreak::cli::run()
}

//! The `firebreak` command.

use std::process::ExitCode;

// The allocator of musl has one lock for all threads. Other builds have this one too, so that the memory that tests measure
// is that of the program that is released.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

fn main() -> ExitCode {
    firebreak::cli::run()
}

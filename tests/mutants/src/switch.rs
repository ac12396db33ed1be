//! Copied into the mutated crate as `crate::mutant`. Selects the enabled mutation, and records
//! which mutations are reached.

use std::fs::{File, OpenOptions};
use std::io::Write;
use std::sync::atomic::{AtomicBool, Ordering::Relaxed};
use std::sync::{LazyLock, Mutex};

/// Number of the enabled mutation.
static ON: LazyLock<Option<usize>> = LazyLock::new(|| std::env::var("MUTANT").ok()?.parse().ok());

/// File that receives the number of each mutation that is reached. Child processes of a test append
/// to the same file.
static REACHED: LazyLock<Option<Mutex<File>>> = LazyLock::new(|| {
    let path = std::env::var_os("MUTANTS_REACHED")?;
    let file = OpenOptions::new().create(true).append(true).open(path);
    Some(Mutex::new(
        file.expect("MUTANTS_REACHED should be writable"),
    ))
});

static SEEN: [AtomicBool; 1 << 16] = [const { AtomicBool::new(false) }; 1 << 16];

/// Whether a mutation is enabled.
pub fn on(number: usize) -> bool {
    if let Some(on) = *ON {
        return on == number;
    }
    if let Some(file) = &*REACHED
        && !SEEN[number].swap(true, Relaxed)
    {
        let mut file = file.lock().expect("the lock should not be poisoned");
        file.write_all(format!("{number}\n").as_bytes())
            .expect("MUTANTS_REACHED should be writable");
    }
    false
}

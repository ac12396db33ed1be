//! Cron schedules, ticks and time windows.

pub(crate) mod clocks;
pub(crate) mod cron;
pub(crate) mod ticks;
pub(crate) mod windows;

//! Go durations, cron schedules and policy windows.
//!
//! Both the readers of chaos objects and the policies depend on this module: readers for how often
//! a schedule fires and how long an experiment lasts, policies for whether their windows are open.

pub mod duration;
pub(crate) mod zone;

mod field;
mod gap;
mod notation;
mod span;
mod robfig;

pub(crate) mod tick;

mod opening;

pub(crate) mod window;

pub(crate) use duration::{format_age, format_measured, parse_own_duration};
pub use duration::{format_duration, parse_duration, parse_go_duration};
pub use notation::{Dialect, ScheduleError};
pub use tick::Schedule;
pub use window::{AllowedHours, Blackout, BlackoutPeriod, ClosedReason, WindowError, Windows};
pub use zone::zone;

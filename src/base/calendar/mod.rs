//! Go durations, cron schedules and policy windows.
//!
//! Both the readers of chaos objects and the policies depend on this module: readers for how often
//! a schedule fires and how long an experiment lasts, policies for whether their windows are open.

pub mod duration;
pub mod zone;

mod field;
mod gap;
mod notation;
mod span;
mod robfig;

pub mod tick;

mod opening;

pub mod window;

pub use duration::{DurationError, GoDuration, format_duration, parse_duration, parse_go_duration};
pub(crate) use duration::{format_age, format_measured, parse_own_duration};
pub use notation::{Dialect, ScheduleError};
pub use tick::Schedule;
pub use window::{
    AllowedHours, Blackout, BlackoutPeriod, ClosedPeriod, ClosedReason, WindowClosing, WindowError,
    Windows,
};
pub use zone::{UnknownZone, zone};

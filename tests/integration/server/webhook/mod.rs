//! The admission webhooks, without a socket.

pub(crate) mod backup_match_conditions;
pub(crate) mod denial_events;
pub(crate) mod exemption_usage;
pub(crate) mod match_conditions;
pub(crate) mod members;
pub(crate) mod mutating;
pub(crate) mod record;
pub(crate) mod reservations;
pub(crate) mod validating;

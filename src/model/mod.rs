//! What is in a cluster, and what follows from that for each database.

pub mod inventory;
pub mod assessment;
pub mod redact;

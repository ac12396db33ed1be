//! Probe that opens a TCP connection and sends nothing.

use tokio::net::TcpStream;

use super::window::{AttemptResult, ProbeError};
use crate::api::experiment::probe::TcpSpec;

pub(super) async fn probe(spec: &TcpSpec) -> AttemptResult {
    match TcpStream::connect((spec.host.as_str(), spec.port)).await {
        Ok(_) => Ok("connection accepted".to_owned()),
        Err(error) => Err(ProbeError::Failed(error.to_string())),
    }
}

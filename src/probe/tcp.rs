//! Probe that opens a TCP connection and sends nothing.

use tokio::net::TcpStream;

use super::window::{Told, Wrong};
use crate::run::spec::probe::TcpSpec;

pub(super) async fn ask(spec: &TcpSpec) -> Told {
    match TcpStream::connect((spec.host.as_str(), spec.port)).await {
        Ok(_) => Ok("connection accepted".to_owned()),
        Err(error) => Err(Wrong::Failed(error.to_string())),
    }
}

//! An S3 server for the tests: `firebreak-s3 DIRECTORY KEY_ID SECRET`. It listens on loopback, prints
//! its address, and ends when its standard input is closed.
//!
//! It is a process of its own, because `s3s` turns on features of crates that firebreak uses. Linked
//! into the tests, it would make them compile firebreak a second time.

#![allow(clippy::disallowed_methods, clippy::print_stdout, reason = "this is a server")]

use std::io;

use anyhow::{anyhow, bail};
use hyper::server::conn::http1;
use hyper_util::rt::TokioIo;
use s3s::auth::SimpleAuth;
use s3s::service::S3ServiceBuilder;
use s3s_fs::FileSystem;
use tokio::net::TcpListener;

#[tokio::main(flavor = "current_thread")]
async fn main() -> anyhow::Result<()> {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let [directory, key_id, secret] = arguments.as_slice() else {
        bail!("usage: firebreak-s3 DIRECTORY KEY_ID SECRET");
    };

    let buckets = FileSystem::new(directory).map_err(|error| anyhow!("{directory}: {error:?}"))?;
    let mut service = S3ServiceBuilder::new(buckets);
    service.set_auth(SimpleAuth::from_single(key_id, secret.as_str()));
    let service = service.build();

    // The pipe closes however the test ends, so no server is left behind.
    std::thread::spawn(|| {
        let _ = io::copy(&mut io::stdin(), &mut io::sink());
        std::process::exit(0);
    });

    let listener = TcpListener::bind("127.0.0.1:0").await?;
    println!("{}", listener.local_addr()?);
    loop {
        let (stream, _) = listener.accept().await?;
        tokio::spawn(http1::Builder::new().serve_connection(TokioIo::new(stream), service.clone()));
    }
}

//! A client that connects to a replica's ports directly, from a loopback address of its choice.

use std::net::{IpAddr, SocketAddr};

use bytes::Bytes;
use firebreak::cluster::tls;
use http::{Request, header};
use http_body_util::{BodyExt as _, Full};
use hyper::client::conn::http1::{SendRequest, handshake};
use hyper_util::rt::TokioIo;
use rustls::pki_types::ServerName;
use serde_json::Value;
use tokio::io::{AsyncRead, AsyncWrite};
use tokio::net::{TcpSocket, TcpStream};
use tokio_rustls::TlsConnector;

use crate::harness::TestCluster;
use crate::harness::replicas::Replica;
use crate::harness::webhook::HOST;

/// One connection.
pub(crate) struct Caller<'a> {
    cluster: &'a TestCluster,
    sender: SendRequest<Full<Bytes>>,
}

impl<'a> Caller<'a> {
    pub(crate) fn of_metrics(
        cluster: &'a TestCluster,
        from: IpAddr,
        replica: &Replica,
    ) -> anyhow::Result<Self> {
        let sender =
            cluster.block_on(async { start_http(connect(from, replica.ops).await?).await })?;
        Ok(Self { cluster, sender })
    }

    pub(crate) fn of_webhook(
        cluster: &'a TestCluster,
        from: IpAddr,
        replica: &Replica,
    ) -> anyhow::Result<Self> {
        let template =
            "--output=go-template={{(index .webhooks 0).clientConfig.caBundle | base64decode}}";
        let ca = cluster
            .kubectl(&["get", "validatingwebhookconfiguration/firebreak", template])
            .succeeds();
        let connector =
            TlsConnector::from(std::sync::Arc::new(tls::client_config_with_ca(&ca).unwrap()));

        let sender = cluster.block_on(async {
            let stream = connect(from, replica.listen).await?;
            start_http(connector.connect(ServerName::try_from(HOST)?, stream).await?).await
        })?;
        Ok(Self { cluster, sender })
    }

    pub(crate) fn scrape(&mut self) -> anyhow::Result<String> {
        self.send(Request::get("/metrics"), String::new())
    }

    pub(crate) fn review(&mut self, review: &Value) -> anyhow::Result<String> {
        let request = Request::post("/validate").header(header::CONTENT_TYPE, "application/json");
        self.send(request, review.to_string())
    }

    fn send(&mut self, request: http::request::Builder, body: String) -> anyhow::Result<String> {
        let request = request.header(header::HOST, HOST).body(Full::from(body))?;
        self.cluster.block_on(async {
            self.sender.ready().await?;
            let body = self.sender.send_request(request).await?.into_body().collect().await?;
            Ok(String::from_utf8(body.to_bytes().to_vec())?)
        })
    }
}

async fn connect(from: IpAddr, to: SocketAddr) -> anyhow::Result<TcpStream> {
    assert!(from.is_loopback() && to.ip().is_loopback(), "{from} to {to}");

    let socket = TcpSocket::new_v4()?;
    socket.bind(SocketAddr::new(from, 0))?;
    Ok(socket.connect(to).await?)
}

async fn start_http(
    stream: impl AsyncRead + AsyncWrite + Unpin + Send + 'static,
) -> anyhow::Result<SendRequest<Full<Bytes>>> {
    let (sender, connection) = handshake(TokioIo::new(stream)).await?;
    tokio::spawn(connection);
    Ok(sender)
}

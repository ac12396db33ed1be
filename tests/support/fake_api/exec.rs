//! `exec` in a pod: the command runs on this machine, with the variables that the pod's container has.
//!
//! It speaks version 4 of the protocol, in which a client cannot close standard input and go on reading.

use std::io::{Read, Write as _};
use std::process::{Command, Stdio};
use std::thread;

use axum::body::Body;
use futures::{SinkExt as _, Stream, StreamExt as _};
use http::{Response, StatusCode};
use hyper::upgrade::OnUpgrade;
use hyper_util::rt::TokioIo;
use serde_json::json;
use tokio::sync::mpsc::{Receiver, Sender, channel};
use tokio_tungstenite::WebSocketStream;
use tokio_tungstenite::tungstenite::Message;
use tokio_tungstenite::tungstenite::handshake::derive_accept_key;
use tokio_tungstenite::tungstenite::protocol::Role;

use super::{FakeApi, Request};

/// The first byte of a message says which stream it belongs to.
const STDIN: u8 = 0;
const STDOUT: u8 = 1;
const STDERR: u8 = 2;
const STATUS: u8 = 3;

const QUEUED_MESSAGES: usize = 16;

impl FakeApi {
    /// Only a pod with `hostNetwork` runs commands. Any other would reach whatever server this machine has by default.
    pub(super) fn can_exec(&self, request: &Request) -> bool {
        let pod = request.path().strip_suffix("/exec").and_then(|path| self.get(path));
        pod.is_some_and(|pod| pod["spec"]["hostNetwork"] == true)
    }

    pub(super) fn exec(&self, request: &Request, upgrade: OnUpgrade) -> Response<Body> {
        let command = self.command_of(request);
        let has_input = request.parameter("stdin").is_some_and(|value| value == "true");
        tokio::spawn(async move {
            let connection = TokioIo::new(upgrade.await.unwrap());
            let socket = WebSocketStream::from_raw_socket(connection, Role::Server, None).await;
            let (mut sink, stream) = socket.split();
            let (input, mut output) = start(command, has_input);

            tokio::spawn(receive_input(stream, input));
            while let Some(message) = output.recv().await {
                drop(sink.send(Message::binary(message)).await);
            }
            drop(sink.close().await);
        });

        let key = request.header("sec-websocket-key").concat();
        Response::builder()
            .status(StatusCode::SWITCHING_PROTOCOLS)
            .header("connection", "upgrade")
            .header("upgrade", "websocket")
            .header("sec-websocket-accept", derive_accept_key(key.as_bytes()))
            .header("sec-websocket-protocol", "v4.channel.k8s.io")
            .body(Body::empty())
            .unwrap()
    }

    fn command_of(&self, request: &Request) -> Command {
        let query = form_urlencoded::parse(request.uri.query().unwrap_or_default().as_bytes());
        let mut words =
            query.filter(|(key, _)| key == "command").map(|(_, word)| word.into_owned());
        let mut command = Command::new(words.next().unwrap());
        command.args(words).current_dir(std::env::temp_dir());

        let pod = self.get(request.path().trim_end_matches("/exec")).unwrap();
        let name = request.parameter("container").unwrap();
        let mut containers = pod["spec"]["containers"].as_array().unwrap().iter();
        let container = containers.find(|container| container["name"] == name).unwrap();
        for variable in container["env"].as_array().into_iter().flatten() {
            command.env(variable["name"].as_str().unwrap(), variable["value"].as_str().unwrap());
        }
        command
    }
}

async fn receive_input<E>(
    mut stream: impl Stream<Item = Result<Message, E>> + Unpin,
    input: Sender<Vec<u8>>,
) {
    while let Some(Ok(message)) = stream.next().await {
        if let Message::Binary(bytes) = message
            && let [STDIN, data @ ..] = &bytes[..]
        {
            // A process that has ended takes no more.
            drop(input.send(data.to_vec()).await);
        }
    }
}

/// Starts a process. Returns the queue of its input, and that of the messages for the client.
fn start(mut command: Command, has_input: bool) -> (Sender<Vec<u8>>, Receiver<Vec<u8>>) {
    let stdin = if has_input { Stdio::piped() } else { Stdio::null() };
    let mut child =
        command.stdin(stdin).stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().unwrap();
    let (input, mut pending_input) = channel::<Vec<u8>>(QUEUED_MESSAGES);
    let (messages, output) = channel(QUEUED_MESSAGES);

    if let Some(mut stdin) = child.stdin.take() {
        thread::spawn(move || {
            while let Some(data) = pending_input.blocking_recv()
                && stdin.write_all(&data).is_ok()
            {}
        });
    }

    thread::spawn(move || {
        let (stdout, stderr) = (child.stdout.take().unwrap(), child.stderr.take().unwrap());
        thread::scope(|scope| {
            scope.spawn(|| pass_on(stdout, STDOUT, &messages));
            pass_on(stderr, STDERR, &messages);
        });

        let status = if child.wait().unwrap().success() {
            json!({"status": "Success"})
        } else {
            json!({"status": "Failure", "message": "command terminated with non-zero exit code"})
        };
        drop(messages.blocking_send([&[STATUS], status.to_string().as_bytes()].concat()));
    });
    (input, output)
}

fn pass_on(mut stream: impl Read, number: u8, messages: &Sender<Vec<u8>>) {
    let mut buffer = vec![0; 32 << 10];
    while let Ok(length @ 1..) = stream.read(&mut buffer) {
        drop(messages.blocking_send([&[number], &buffer[..length]].concat()));
    }
}

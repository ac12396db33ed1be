//! Builds the HTTP request for a notification, and interprets the response.

use std::time::Duration;

use base64::Engine as _;
use base64::prelude::BASE64_STANDARD;
use http::request::Builder;
use http::{Request, StatusCode, Uri};
use jiff::Timestamp;
use jiff::fmt::rfc2822::DateTimeParser;
use ring::hmac;
use serde_json::{Value, json};

use crate::api::notification::{
    Notification, NotificationEvent, NotificationFormat, NotificationRouteSpec,
};
use crate::base::object::escape_invisible;
use crate::cluster::tls::http_client::HttpResponse;

const MIN_KEY_BYTES: usize = 24;
/// Maximum length of a response body that is quoted as an error code.
const MAX_CODE_LEN: usize = 64;

/// A failed attempt. Its message never contains the URL or the key.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct DeliveryError {
    pub(super) message: String,
    /// Whether the receiver will never accept this notification.
    pub(super) is_rejected: bool,
    pub(super) retry_after: Option<Duration>,
}

impl From<String> for DeliveryError {
    fn from(message: String) -> Self {
        Self { message, is_rejected: false, retry_after: None }
    }
}

/// Returns the request and its body.
pub(super) fn build(
    route: &NotificationRouteSpec,
    notification: &Notification,
    url: &str,
    key: Option<&str>,
    now: Timestamp,
) -> Result<(Builder, String), String> {
    let url = url.trim().parse::<Uri>().ok();
    let url = url.filter(|it| matches!(it.scheme_str(), Some("http" | "https")));
    let request = Request::post(url.ok_or("the value of spec.url is not an HTTP or HTTPS URL")?);
    let cluster = route.cluster.as_deref();
    Ok(match route.format {
        NotificationFormat::Slack => (
            request.header("content-type", "application/json"),
            slack_message(notification, cluster).to_string(),
        ),
        NotificationFormat::CloudEvents => {
            let body = cloud_event(notification, cluster).to_string();
            let signed = format!("{}.{}.{body}", notification.id, now.as_second());
            let request = request
                .header("content-type", "application/cloudevents+json; charset=utf-8")
                .header("webhook-id", &notification.id)
                .header("webhook-timestamp", now.as_second())
                .header("webhook-signature", signature(key.unwrap_or_default(), &signed)?);
            (request, body)
        }
    })
}

/// Returns the title of an event, and the end of its CloudEvents type.
fn names(event: NotificationEvent) -> (&'static str, &'static str) {
    match event {
        NotificationEvent::RunFinished => ("Run finished", "run.finished"),
        NotificationEvent::ApprovalNeeded => ("Approval needed", "approval.needed"),
        NotificationEvent::Breach => ("Safety breach", "breach"),
        NotificationEvent::EmergencyStop => ("Emergency stop", "emergency_stop"),
        NotificationEvent::ScheduleStopped => ("Schedule stopped", "schedule.stopped"),
        NotificationEvent::BackupStale => ("Backup is stale", "backup.stale"),
        NotificationEvent::ExemptionExpiring => ("Exemption expires soon", "exemption.expiring"),
        NotificationEvent::Test => ("Test", "test"),
        NotificationEvent::ExemptionCreated => ("Exemption created", "exemption.created"),
        NotificationEvent::StopReleased => ("Emergency stop released", "emergency_stop.released"),
        NotificationEvent::RiskFound => ("Risk found", "risk.found"),
        NotificationEvent::DatabaseDeleted => ("Database deleted", "database.deleted"),
        NotificationEvent::OverrideCreated => ("Override created", "override.created"),
        NotificationEvent::GuardRemoved => ("Guard removed", "guard.removed"),
    }
}

/// Puts all text from the cluster into a code block that it cannot close. Slack reads `<!channel>`
/// even there, and Mattermost links `@channel` whatever the request says.
fn slack_message(it: &Notification, cluster: Option<&str>) -> Value {
    let cluster = cluster.map(|it| format!("Cluster: {it}\n")).unwrap_or_default();
    let target = it.run.as_ref().and_then(|run| {
        let target = run.target.as_ref()?;
        let kind = target.kind_and_group().0;
        let namespace = target.namespace.as_ref()?;
        Some(format!("Target: {kind} {namespace}/{}\n", target.name))
    });
    let text = format!("{cluster}{}\n{}{}", it.subject, target.unwrap_or_default(), it.message);
    let text = escape_invisible(&text);
    let replacements = [("&", "&amp;"), ("<", "&lt;"), (">", "&gt;"), ("`", "'"), ("@", "＠")];
    let text = replacements.iter().fold(text, |text, (from, to)| text.replace(from, to));
    let outcome = it.outcome.map(|it| format!(" ({it:?})")).unwrap_or_default();
    json!({
        "text": format!("firebreak: {}{outcome}\n```\n{text}\n```", names(it.event).0),
        "unfurl_links": false,
        "unfurl_media": false,
    })
}

fn cloud_event(it: &Notification, cluster: Option<&str>) -> Value {
    let source = cluster.map(|it| format!("/{it}")).unwrap_or_default();
    let mut data = json!(it.run.clone().unwrap_or_default());
    (data["event"], data["namespaces"]) = (json!(it.event), json!(it.namespaces));
    (data["outcome"], data["message"]) = (json!(it.outcome), json!(it.message));
    json!({
        "specversion": "1.0",
        "id": it.id,
        "source": format!("/firebreak{source}"),
        "type": format!("dev.firebreak.{}", names(it.event).1),
        "subject": it.subject,
        "time": it.time,
        "datacontenttype": "application/json",
        "data": data,
    })
}

/// Signs a message according to Standard Webhooks.
fn signature(key: &str, message: &str) -> Result<String, String> {
    let key = BASE64_STANDARD.decode(key.trim().trim_start_matches("whsec_"));
    let key = key.ok().filter(|it| it.len() >= MIN_KEY_BYTES).ok_or_else(|| {
        format!("the value of spec.signingKey is not at least {MIN_KEY_BYTES} bytes in base64")
    })?;
    let tag = hmac::sign(&hmac::Key::new(hmac::HMAC_SHA256, &key), message.as_bytes());
    Ok(format!("v1,{}", BASE64_STANDARD.encode(tag)))
}

/// Interprets a response. An error that a new URL or key would fix is worth retrying.
pub(super) fn check(response: &HttpResponse, now: Timestamp) -> Result<(), DeliveryError> {
    let status = response.status;
    if status.is_success() {
        return Ok(());
    }
    // Slack responds with codes such as `channel_is_archived`.
    let body = String::from_utf8_lossy(&response.body);
    let is_code = (1..=MAX_CODE_LEN).contains(&body.len())
        && body.bytes().all(|it| it.is_ascii_lowercase() || it == b'_');
    let code = if is_code { format!(": {body}") } else { String::new() };
    let rejections =
        [StatusCode::BAD_REQUEST, StatusCode::PAYLOAD_TOO_LARGE, StatusCode::UNPROCESSABLE_ENTITY];
    Err(DeliveryError {
        message: format!("the receiver responded with {status}{code}"),
        is_rejected: rejections.contains(&status),
        retry_after: response.retry_after.as_ref().and_then(|it| delay(it, now)),
    })
}

/// Parses `Retry-After`, which is a number of seconds or an HTTP date.
fn delay(header: &str, now: Timestamp) -> Option<Duration> {
    let until = || DateTimeParser::new().parse_timestamp(header).ok();
    let seconds = header.trim().parse().ok().map(Duration::from_secs);
    seconds.or_else(|| until()?.duration_since(now).try_into().ok())
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The inputs are those that the reference libraries of Standard Webhooks test with.
    #[test]
    fn signature_matches_the_reference_implementation() {
        let message = r#"msg_p5jXN8AQM9LWM0D4loKWxJek.1614265330.{"test": 2432232314}"#;
        let key = "MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw";
        for key in [format!("whsec_{key}"), format!("{key}\n")] {
            let expected = "v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE=";
            assert_eq!(signature(&key, message).unwrap(), expected);
        }
        for weak in ["", "c2hvcnQ=", "not base64, although it is long enough"] {
            assert!(signature(weak, message).unwrap_err().contains("at least 24 bytes"));
        }
    }

    #[test]
    fn text_from_the_cluster_cannot_mention_or_leave_the_code_block() {
        let hostile = "<!channel> @here <@U1>\n```\n# [x](http://e) <http://e|x> &lt; \u{202e}";
        let it = Notification::new(
            NotificationEvent::Test,
            hostile,
            0,
            Timestamp::UNIX_EPOCH,
            hostile.to_owned(),
        );
        let message = slack_message(&it, None);
        let text = message["text"].as_str().unwrap();
        let inside = text.strip_prefix("firebreak: Test\n```\n").unwrap();
        let inside = inside.strip_suffix("\n```").unwrap();
        assert!(!inside.contains(['<', '>', '@', '`', '\u{202e}']), "{inside}");
        assert!(inside.contains("&lt;!channel&gt;") && inside.contains("&amp;lt;"));
    }

    #[test]
    fn retry_after_is_a_number_or_a_date() {
        let now = "2026-10-01T10:00:00Z".parse().unwrap();
        for (header, seconds) in [
            ("120", Some(120)),
            ("Thu, 01 Oct 2026 10:05:00 GMT", Some(300)),
            ("Thu, 01 Oct 2026 09:00:00 GMT", None),
            ("-1", None),
            ("soon", None),
        ] {
            assert_eq!(delay(header, now), seconds.map(Duration::from_secs), "{header}");
        }
    }
}

//! Probe that runs a command in a pod and expects exit code 0. The output is discarded, because it
//! may contain anything.

use std::convert::Infallible;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use futures::future::{join, pending};
use k8s_openapi::api::core::v1::Pod;
use k8s_openapi::apimachinery::pkg::apis::meta::v1::Status;
use kube::Client;
use kube::api::{Api, AttachParams};
use tokio::io::{AsyncRead, copy, sink};

use super::secrets::describe_api_error;
use super::window::{AttemptResult, ProbeError};
use crate::api::experiment::probe::ExecSpec;
use crate::api::experiment::sanctioned::TargetRole;
use crate::run::observed::Member;

/// From this exit code on, a container runtime may mean that it could not start the command.
const NOT_STARTED: i32 = 126;

/// Last observed members of a database or workload.
#[derive(Clone, Default)]
pub(super) struct Members(Arc<Mutex<Vec<Member>>>);

impl Members {
    pub(super) fn set(&self, members: &[Member]) {
        let mut all = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        members.clone_into(&mut all);
    }

    /// Returns the first ready member, by name, that matches `role`.
    fn first_ready(&self, role: TargetRole) -> Option<Member> {
        let all = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        let has_role = |it: &&Member| match role {
            TargetRole::Replicas => !it.primary,
            TargetRole::Primary => it.primary,
            TargetRole::Any => true,
        };
        let ready = all.iter().filter(|it| it.ready).filter(has_role);
        let first = ready.min_by(|a, b| (&a.name, &a.namespace).cmp(&(&b.name, &b.namespace)));
        first.cloned()
    }
}

/// Probe that runs a command in a member pod.
pub(super) struct ExecProbe {
    spec: ExecSpec,
    client: Client,
    members: Members,
    timeout: Duration,
    /// Whether the image lacks the program `timeout`.
    lacks_timeout: AtomicBool,
    /// Whether the last command that ended did so with an exit code of its own, other than 0.
    has_failed: AtomicBool,
}

impl ExecProbe {
    pub(super) fn new(spec: ExecSpec, client: Client, members: Members, timeout: Duration) -> Self {
        Self {
            spec,
            client,
            members,
            timeout,
            lacks_timeout: AtomicBool::new(false),
            has_failed: AtomicBool::new(false),
        }
    }

    pub(super) fn has_failed(&self) -> bool {
        self.has_failed.load(Ordering::Relaxed)
    }

    pub(super) async fn probe(&self) -> AttemptResult {
        let Some(member) = self.members.first_ready(self.spec.member) else {
            let message = match self.spec.member {
                TargetRole::Replicas => "no replica is ready",
                TargetRole::Primary => "no primary is ready",
                TargetRole::Any => "no member is ready",
            };
            return Err(ProbeError::Failed(message.to_owned()));
        };
        let status = self.run_with_timeout(&member).await?;
        self.has_failed.store(
            status.as_ref().and_then(exit_code).is_some_and(|code| code < NOT_STARTED),
            Ordering::Relaxed,
        );
        exit_result(&member.name, status)
    }

    /// Closing the connection does not end a command, so `timeout` does that in the pod, a second after the probe gave up.
    async fn run_with_timeout(&self, member: &Member) -> Result<Option<Status>, ProbeError> {
        if !self.lacks_timeout.load(Ordering::Relaxed) {
            let seconds = (self.timeout.as_secs() + 1).to_string();
            let prefix = ["timeout", "-s", "KILL", &seconds].map(str::to_owned);
            let status =
                self.run(member, &[&prefix, self.spec.command.as_slice()].concat()).await?;
            if status.as_ref().is_none_or(has_started) {
                return Ok(status);
            }
        }
        let status = self.run(member, &self.spec.command).await?;
        self.lacks_timeout.store(status.as_ref().is_some_and(has_started), Ordering::Relaxed);
        Ok(status)
    }

    async fn run(&self, member: &Member, command: &[String]) -> Result<Option<Status>, ProbeError> {
        let pod = &member.name;
        let pods: Api<Pod> = Api::namespaced(self.client.clone(), &member.namespace);
        // The API server does not choose a default among several containers.
        let default_container = Some(member.container.clone()).filter(|it| !it.is_empty());
        let params = AttachParams {
            container: self.spec.container.clone().or(default_container),
            ..AttachParams::default()
        };
        let process = pods.exec(pod, command, &params).await;
        let mut process = process.map_err(|error| {
            ProbeError::Failed(format!("failed to exec in {pod}: {}", describe_api_error(&error)))
        })?;
        let status = process.take_status();
        let out = process.stdout();
        let err = process.stderr();
        let status = async {
            match status {
                Some(status) => status.await,
                None => None,
            }
        };
        // Unread output would block the command. Only the status signals that it has exited.
        let output = async {
            join(drain(out), drain(err)).await;
            pending::<Infallible>().await
        };
        tokio::select! {
            status = status => Ok(status),
            never = output => match never {},
        }
    }
}

async fn drain(output: Option<impl AsyncRead + Unpin>) {
    if let Some(mut output) = output {
        copy(&mut output, &mut sink()).await.ok();
    }
}

fn exit_code(status: &Status) -> Option<i32> {
    let mut causes = status.details.as_ref()?.causes.iter().flatten();
    causes.find(|cause| cause.reason.as_deref() == Some("ExitCode"))?.message.as_ref()?.parse().ok()
}

fn has_started(status: &Status) -> bool {
    status.status.as_deref() == Some("Success")
        || exit_code(status).is_some_and(|code| code < NOT_STARTED)
}

/// Converts the exec status to a result. A missing status is a failure.
fn exit_result(pod: &str, status: Option<Status>) -> AttemptResult {
    let Some(status) = status else {
        return Err(ProbeError::Failed(format!("lost the exec connection to {pod}")));
    };
    if status.status.as_deref() == Some("Success") {
        return Ok(format!("exit code 0 in {pod}"));
    }
    let code = exit_code(&status).map(|code| format!("exit code {code}")).or(status.reason);
    let code = code.unwrap_or_else(|| "unknown exit status".to_owned());
    Err(ProbeError::Failed(format!("{code} in {pod}")))
}

#[cfg(test)]
mod tests {
    use k8s_openapi::apimachinery::pkg::apis::meta::v1::{StatusCause, StatusDetails};

    use super::*;

    fn member(name: &str, ready: bool, primary: bool) -> Member {
        Member {
            namespace: "db".to_owned(),
            name: name.to_owned(),
            ready,
            primary,
            ..Member::default()
        }
    }

    #[test]
    fn first_ready_matching_member_is_chosen() {
        let members = Members::default();
        assert_eq!(members.first_ready(TargetRole::Any), None);
        members.set(&[
            member("pg-2", true, false),
            member("pg-0", true, true),
            member("pg-1", false, false),
        ]);
        let first = |role| members.first_ready(role).unwrap().name;
        assert_eq!(first(TargetRole::Any), "pg-0");
        assert_eq!(first(TargetRole::Primary), "pg-0");
        assert_eq!(first(TargetRole::Replicas), "pg-2");
    }

    #[test]
    fn command_succeeds_only_with_success_status() {
        let status = |value: &str| Status { status: Some(value.to_owned()), ..Status::default() };
        assert!(exit_result("pg-0", Some(status("Success"))).is_ok());
        assert!(exit_result("pg-0", None).is_err());
        let cause = StatusCause {
            reason: Some("ExitCode".to_owned()),
            message: Some("2".to_owned()),
            ..StatusCause::default()
        };
        let failed = Status {
            details: Some(StatusDetails { causes: Some(vec![cause]), ..StatusDetails::default() }),
            ..status("Failure")
        };
        assert_eq!(
            exit_result("pg-0", Some(failed)),
            Err(ProbeError::Failed("exit code 2 in pg-0".to_owned()))
        );
    }
}

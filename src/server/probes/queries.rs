//! Runs the queries of a restore drill once, in the background, because they may outlast a
//! reconcile.

use std::time::Duration;

use tokio::sync::watch;
use tokio::task::JoinHandle;
use tokio::time::{sleep, timeout};

use super::rule::PREPARE_TIMEOUT;
use super::secrets::{Credentials, SecretReader};
use super::session::{Session, SqlError};
use crate::api::experiment::probe::SqlEngine;
use crate::recover::checks::Answer;
use crate::run::sql_endpoint::SqlEndpoint;

const RETRY_INTERVAL: Duration = Duration::from_secs(2);

/// The answer to each query, or why there are none yet.
pub(super) type Answers = Result<Vec<Answer>, String>;

/// Handle of the background task. Dropping it stops the task.
pub(super) struct Queries {
    pub(super) endpoint: SqlEndpoint,
    answers: watch::Receiver<Answers>,
    task: JoinHandle<()>,
}

impl Queries {
    /// Starts the queries. They are repeated until the server has answered all of them.
    pub(super) fn start(
        endpoint: SqlEndpoint,
        secrets: SecretReader,
        queries: Vec<String>,
    ) -> Self {
        let (sender, answers) = watch::channel(Err("the queries are running".to_owned()));
        let server = endpoint.clone();
        let task = tokio::spawn(async move {
            while sender.borrow().is_err() {
                drop(sender.send_replace(attempt(&server, &secrets, &queries).await));
                sleep(RETRY_INTERVAL).await;
            }
        });
        Self { endpoint, answers, task }
    }

    pub(super) fn answers(&self) -> Answers {
        self.answers.borrow().clone()
    }
}

impl Drop for Queries {
    fn drop(&mut self) {
        self.task.abort();
    }
}

pub(super) async fn attempt(
    endpoint: &SqlEndpoint,
    secrets: &SecretReader,
    queries: &[String],
) -> Answers {
    let credentials = timeout(PREPARE_TIMEOUT, secrets.read_credentials(&endpoint.login)).await;
    let credentials = credentials.map_err(|_| "reading the Secret timed out")??;
    let describe = |error: SqlError| credentials.redact(&error.message);
    let session = timeout(PREPARE_TIMEOUT, open(endpoint, &credentials)).await;
    let session = session.map_err(|_| "connecting to the scratch instance timed out")?;
    let mut session = session.map_err(|error| format!("failed to log in: {}", describe(error)))?;
    let mut answers = Vec::new();
    for query in queries {
        let answer = value(&mut session, endpoint.engine, query).await;
        if answer.is_err() {
            // A lost connection says nothing about the data.
            session.rows("SELECT 1").await.map_err(describe)?;
        }
        answers.push(answer.map_err(describe));
    }
    session.close().await;
    Ok(answers)
}

async fn open(endpoint: &SqlEndpoint, credentials: &Credentials) -> Result<Session, SqlError> {
    let mut session = Session::open(endpoint, credentials).await?;
    let settings = match endpoint.engine {
        SqlEngine::PostgreSQL => "SET TIME ZONE 'UTC'; SET DateStyle = ISO",
        SqlEngine::MySQL => "SET time_zone = '+00:00', sql_select_limit = 2",
    };
    session.rows(settings).await?;
    Ok(session)
}

/// Returns the only value of a query. The server limits the result, so that a query that forgot to
/// aggregate does not send a whole table.
async fn value(
    session: &mut Session,
    engine: SqlEngine,
    query: &str,
) -> Result<Option<String>, SqlError> {
    let query = query.trim().trim_end_matches(';');
    let statement = match engine {
        SqlEngine::PostgreSQL => {
            &format!("SELECT left(v::text, 1024) FROM (\n{query}\n) AS q (v) LIMIT 2")
        }
        SqlEngine::MySQL => query,
    };
    let rows = session.rows(statement).await?;
    let values: Vec<&str> = rows.iter().flat_map(super::session::Row::values).collect();
    if rows.len() > 1 || values.len() > 1 {
        return Err(SqlError::new("it returned more than one value".to_owned()));
    }
    Ok(values.first().map(|it| (*it).to_owned()))
}

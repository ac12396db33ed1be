//! Reads the cluster once, with lists and no watches.

use std::time::Duration;

use anyhow::anyhow;
use futures::stream::{self, StreamExt as _};
use kube::Client;
use tokio::time::sleep;

use super::decode::Status;
use super::served::Served;
use super::wire::{self, Trouble};
use super::{LISTS, discover};
use crate::object::Object;

/// Maximum number of attempts per list.
const TRIES: u32 = 3;
/// Delay between attempts.
const PAUSE: Duration = Duration::from_secs(1);

/// Result of listing one served kind.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Seen<T> {
    /// The kind.
    pub served: Served,
    /// The collected objects, or the reason why the kind cannot be listed.
    pub objects: Result<T, String>,
}

/// Lists every `wanted` kind that a verdict depends on, passing each object to `put` as soon as it
/// is parsed. A list is either complete or an error. Never writes to the API server and never reads
/// Secrets.
///
/// # Errors
/// Fails if API discovery fails.
pub async fn read<T: Default>(
    client: &Client,
    wanted: impl Fn(&Served) -> bool,
    put: impl Fn(&mut T, Object),
) -> anyhow::Result<Vec<Seen<T>>> {
    let found = discover::discover(client, &discover::Known::new()).await;
    let found = found.map_err(|trouble| anyhow!("{trouble}"))?;
    let silent = found.silent.iter();
    let unseen = silent.flat_map(|group| discover::unseen(group));
    let unseen = unseen.filter(|it| !found.has(it));
    let kinds: Vec<Served> = found.kinds.iter().cloned().chain(unseen).collect();
    let kinds = kinds.into_iter().filter(|it| !it.names_only && wanted(it));
    let lists = kinds.map(|served| async {
        let objects = list(client, &served, &put).await;
        Seen { served, objects }
    });
    Ok(stream::iter(lists).buffered(LISTS).collect().await)
}

async fn list<T: Default>(
    client: &Client,
    served: &Served,
    put: impl Fn(&mut T, Object),
) -> Result<T, String> {
    if !served.watchable {
        return Err(served.out_of_reach());
    }
    let mut tries = 1;
    loop {
        let mut objects = T::default();
        match wire::list(client, served, |object| put(&mut objects, object)).await {
            Ok(_) => return Ok(objects),
            Err(trouble) if tries == TRIES || !may_pass(&trouble) => {
                return Err(why(served, &trouble));
            }
            Err(_) => sleep(PAUSE).await,
        }
        tries += 1;
    }
}

/// Whether a retry may succeed.
fn may_pass(trouble: &Trouble) -> bool {
    match trouble {
        Trouble::Refused(status) => status.code == 429 || status.code >= 500,
        Trouble::Expired | Trouble::Broken(_) | Trouble::Unread(_) | Trouble::Silent(_) => true,
    }
}

fn why(served: &Served, trouble: &Trouble) -> String {
    let resource = served.resource();
    match trouble {
        Trouble::Refused(Status {
            code: 403, message, ..
        }) => format!("missing RBAC permission to list {resource}: {message}"),
        Trouble::Refused(_)
        | Trouble::Expired
        | Trouble::Broken(_)
        | Trouble::Unread(_)
        | Trouble::Silent(_) => format!("{resource} cannot be listed: {trouble}"),
    }
}

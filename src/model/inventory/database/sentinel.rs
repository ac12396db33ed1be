//! Sentinels, which elect the primary of Redis and Valkey by majority.

use serde_json::Value;

use super::container_summary::ContainerSummary;
use super::engine::{SENTINEL, by_image};
use super::pod_set::PodSet;
use super::release::DatabaseRelease;
use crate::model::inventory::objects::lenient::list;
use crate::model::inventory::to_u32;

/// Engines that rely on Sentinels for failover.
const MONITORED_ENGINES: [&str; 2] = ["redis", "valkey"];
const PORT: u32 = 26379;
/// Command arguments that start a Sentinel.
const COMMANDS: [&str; 3] = ["redis-sentinel", "valkey-sentinel", "--sentinel"];

/// The Sentinels that monitor a database.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Sentinels {
    healthy: u32,
    size: u32,
}

impl Sentinels {
    /// Whether enough Sentinels are healthy to promote a replica.
    pub(super) fn has_quorum(self) -> bool {
        self.healthy > self.size / 2
    }

    /// Returns why the Sentinels cannot promote a replica.
    pub(super) fn missing_quorum(self) -> Option<String> {
        let Self { healthy, size } = self;
        let message = format!(
            "{healthy} of {size} Sentinels are healthy, too few to promote one of its replicas"
        );
        (!self.has_quorum()).then_some(message)
    }
}

/// Whether `engine` needs Sentinels for failover.
pub(super) fn needs_sentinels(engine: &str) -> bool {
    MONITORED_ENGINES.contains(&engine)
}

/// Whether a workload runs only Sentinels and no database server.
pub(super) fn is_sentinel(set: &PodSet<'_>, engine: Option<&str>) -> bool {
    engine == Some(SENTINEL) || (runs_sentinel(set) && !set.containers().iter().any(is_data_server))
}

/// Whether a container is a data server.
fn is_data_server(summary: &ContainerSummary) -> bool {
    let name = &summary.name;
    let name_matches =
        MONITORED_ENGINES.iter().any(|it| name.contains(it)) && !name.contains("exporter");
    let image_matches = by_image(&summary.image).is_some_and(needs_sentinels);
    !summary.sentinel && (name_matches || image_matches || summary.listens_on(6379))
}

/// Whether a workload's pods run a Sentinel, alone or as a sidecar.
pub(super) fn runs_sentinel(set: &PodSet<'_>) -> bool {
    set.containers().iter().any(|it| it.sentinel)
}

/// Whether a container is a Sentinel: it listens on the Sentinel port, or it has a matching name or
/// command and its image is Redis, Valkey, Sentinel or unset. The image matters because unrelated
/// software has the same name, and clients mention their Sentinel in their arguments.
pub(super) fn is_sentinel_container(summary: &ContainerSummary, container: &Value) -> bool {
    let image = by_image(&summary.image);
    let image_fits =
        summary.image.is_empty() || image.is_some_and(|it| it == SENTINEL || needs_sentinels(it));
    let starts = || start_arguments(container).next().is_some();
    let name_matches = summary.name.contains("sentinel") || image == Some(SENTINEL);
    summary.listens_on(PORT) || (image_fits && (name_matches || starts()))
}

/// Returns the tokens in a container's command and arguments that start a Sentinel.
pub(super) fn start_arguments(container: &Value) -> impl Iterator<Item = &str> {
    let command = list(container, "/command").iter();
    let tokens = command.chain(list(container, "/args")).filter_map(Value::as_str);
    let tokens = tokens.flat_map(str::split_whitespace);
    tokens.filter(|token| COMMANDS.iter().any(|it| token.ends_with(it)))
}

/// Finds the Sentinels of a database among `all` releases in its namespace. Prefers those of the
/// same Helm release. Otherwise, a sole set of Sentinels is matched to a sole Redis or Valkey
/// database.
pub(super) fn find_for(
    release: &DatabaseRelease<'_>,
    all: &[DatabaseRelease<'_>],
) -> Option<Sentinels> {
    let sentinels = || all.iter().filter(|it| it.engine == SENTINEL);
    let instance = release.instance();
    let mut own = sentinels().filter(|it| !instance.is_empty() && it.instance() == instance);
    let found = own.next().or_else(|| {
        let monitored = all.iter().filter(|it| needs_sentinels(&it.engine));
        let mut others = sentinels();
        let only = others.next().filter(|_| others.next().is_none())?;
        (monitored.count() == 1).then_some(only)
    })?;
    let healthy = found.members().filter(|it| it.pod.healthy).count();
    Some(Sentinels { healthy: to_u32(healthy), size: found.size })
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::model::inventory::cache::intern::Interner;

    fn is_sentinel(container: &Value) -> bool {
        ContainerSummary::read(container, &mut Interner::default()).sentinel
    }

    #[test]
    fn sentinel_client_is_not_a_sentinel() {
        let rows = [
            (json!({"ports": [{"containerPort": 26379}]}), true),
            (json!({"name": "sentinel"}), true),
            (json!({"image": "bitnami/redis-sentinel:8.0"}), true),
            (
                json!({"image": "redis:8", "args": ["sh", "-c", "exec redis-sentinel /s.conf"]}),
                true,
            ),
            (json!({"image": "redis:8", "args": ["/r.conf", "--sentinel"]}), true),
            (json!({"image": "redis:8"}), false),
            (json!({"name": "sentinel", "image": "flow/sentinel-dashboard:1.8"}), false),
            (json!({"image": "web:1", "args": ["--redis", "redis-sentinel:26379"]}), false),
            (json!({"image": "web:1", "args": ["--sentinel"]}), false),
        ];
        for (container, expected) in rows {
            assert_eq!(is_sentinel(&container), expected, "{container}");
        }
    }

    #[test]
    fn promotion_needs_a_majority_of_sentinels() {
        for (healthy, size, has_quorum) in
            [(2, 3, true), (1, 3, false), (1, 2, false), (0, 0, false)]
        {
            let sentinels = Sentinels { healthy, size };
            assert_eq!(sentinels.has_quorum(), has_quorum, "{sentinels:?}");
            assert_eq!(sentinels.missing_quorum().is_none(), has_quorum);
        }
    }
}

//! Dumps of a database: the jobs that take one, and those that only seem to.

use serde_json::{Value, json};

use super::cron_job::{BACKS_UP, NamedDatabase};
use super::records::{CompletedOperation, kind_and_name};
use crate::base::object::Object;
use crate::base::selector_text::is_dns_label;
use crate::model::inventory::cache::kinds::CRON_JOB;
use crate::model::inventory::cache::lookup::key_of;
use crate::model::inventory::cache::world::{World, namespace};
use crate::model::inventory::objects::lenient::list;
use crate::model::inventory::{EngineFacts, Origin, is_about_backups};
use crate::operators::DatabaseOperator;

pub(super) const DUMP_PROGRAMS: [&str; 8] = [
    "mariadb-dump",
    "mongodump",
    "mydumper",
    "mysqldump",
    "mysqlpump",
    "pg_basebackup",
    "pg_dump",
    "pg_dumpall",
];

/// Options with which a dump leaves out data.
const PARTIAL_DUMPS: [&str; 7] = [
    "--collection",
    "--globals-only",
    "--no-data",
    "--roles-only",
    "--schema-only",
    "--table",
    "--where",
];

/// Words of the commands that send a dump elsewhere.
const UPLOADS: [&str; 12] = [
    "aws", "az", "azcopy", "curl", "gcloud", "gsutil", "mc", "rclone", "restic", "s3", "s3cmd",
    "scp",
];

/// Annotation of a stored CronJob, with the hosts that it seems to dump. Its commands are not stored.
pub(super) const DUMPED_HOSTS: &str = "firebreak.dev/dumped-hosts";

/// Stands among those for a doubt, so that the job counts only once its owner confirms it.
const UNKNOWN_HOST: &str = "?";

/// The keys of an operator's Secret that hold the address of its database.
const ADDRESS_KEYS: [&str; 3] = ["fqdn-uri", "host", "uri"];

/// What operators and charts append to the name of a database for its Services.
const SERVICE_SUFFIXES: [&str; 12] = [
    "",
    "-haproxy",
    "-headless",
    "-primary",
    "-proxysql",
    "-r",
    "-repl",
    "-replicas",
    "-ro",
    "-rs0",
    "-rw",
    "-secondary",
];

/// A backup tool's copies of what a command in a member printed.
pub(crate) struct Dumps {
    pub(crate) own: Option<CompletedOperation>,
    /// Describes a dump that another pod may have written.
    pub(crate) ambiguous: Option<String>,
}

/// Returns the CronJobs that dump a database and name no other host. One that names two may be
/// writing into this one.
pub(super) fn dumping_only<'w>(world: &World<'w>, database: &NamedDatabase<'_>) -> Vec<&'w Object> {
    let mut cron_jobs = dumping(world, database);
    cron_jobs.retain(|cron_job| {
        let mut hosts = cron_job.annotation(DUMPED_HOSTS).unwrap_or_default().split(',');
        cron_job.annotation(BACKS_UP).is_none() && hosts.all(|host| is_host_of(database, host))
    });
    cron_jobs
}

fn is_host_of(database: &NamedDatabase<'_>, host: &str) -> bool {
    let mut suffixes = database.names.iter().filter_map(|name| host.strip_prefix(name));
    suffixes.any(|suffix| SERVICE_SUFFIXES.contains(&suffix))
}

/// Returns the CronJobs in the database's namespace that name it beside a dump program.
fn dumping<'w>(world: &World<'w>, database: &NamedDatabase<'_>) -> Vec<&'w Object> {
    let dumped_by = |cron_job: &Object| {
        let hosts = cron_job.annotation(DUMPED_HOSTS).into_iter().flat_map(|list| list.split(','));
        let names = hosts.flat_map(|host| SERVICE_SUFFIXES.map(|suffix| host.strip_suffix(suffix)));
        names.flatten().map(|name| key_of(namespace(cron_job), name)).collect()
    };
    let wanted: Vec<String> =
        database.names.iter().map(|name| key_of(database.namespace, name)).collect();
    world.lookup(CRON_JOB, DUMPED_HOSTS, dumped_by, &wanted)
}

/// Describes a job in the database's namespace that seems to dump it.
pub(super) fn dump_job(world: &World<'_>, database: &NamedDatabase<'_>) -> Option<String> {
    let is_own = |host: &str| is_host_of(database, host);
    let cron_job = dumping(world, database).into_iter().next();
    // In a cluster, the release has created its CronJob.
    let release = || {
        world
            .store
            .all("helm.toolkit.fluxcd.io", "HelmRelease")
            .map(AsRef::as_ref)
            .filter(|release| {
                world.origin == Origin::Manifests && namespace(release) == database.namespace
            })
            .find(|release| {
                dumped_hosts(
                    &release.value()["spec"]["values"],
                    &release.reference().name,
                    database.namespace,
                )
                .into_iter()
                .any(is_own)
            })
    };
    let job = kind_and_name(cron_job.or_else(release)?);
    let name = database.names.first()?;
    Some(format!(
        "{job} seems to dump it; if it does, give the CronJob the annotation {BACKS_UP}: {}/{name}",
        database.namespace
    ))
}

/// Describes a CronJob that is named after a dump program for this engine. Its script is in a ConfigMap or its image.
pub(super) fn job_named_after_a_dump(
    world: &World<'_>,
    database: &NamedDatabase<'_>,
    engine: &str,
) -> Option<String> {
    const PROGRAMS: [(&str, &[&str]); 4] = [
        ("mariadb", &["mariadbdump", "mysqldump"]),
        ("mongodb", &["mongodump"]),
        ("mysql", &["mysqldump"]),
        ("postgresql", &["pgdump"]),
    ];
    let keys_of = |cron_job: &Object| {
        // The annotations say better what such a job dumps.
        if cron_job.annotation(BACKS_UP).or(cron_job.annotation(DUMPED_HOSTS)).is_some() {
            return Vec::new();
        }
        let chart = cron_job.label("app.kubernetes.io/name").unwrap_or_default();
        let names = format!("{} {chart}", cron_job.reference().name).replace(['-', '_'], "");
        let dumped = PROGRAMS.iter().filter(|(_, all)| all.iter().any(|one| names.contains(one)));
        dumped.map(|(engine, _)| key_of(namespace(cron_job), engine)).collect()
    };
    let wanted = [key_of(database.namespace, EngineFacts(engine).base_name())];
    let cron_job = *world.lookup(CRON_JOB, "dump-program", keys_of, &wanted).first()?;
    let status = &cron_job.value()["status"];
    let has_only_failed =
        status["lastScheduleTime"].is_string() && status["lastSuccessfulTime"].is_null();
    Some(format!(
        "{} may dump it{}; if it does, give it the annotation {BACKS_UP}: {}/{}",
        kind_and_name(cron_job),
        if has_only_failed { ", and has never succeeded" } else { "" },
        database.namespace,
        database.names.first()?
    ))
}

/// Notes in the stored copy of a CronJob which hosts it seems to dump.
pub(in crate::model::inventory) fn note_dumped_hosts(object: &Object, stored: &mut Value) {
    if !object.is(CRON_JOB.group(), CRON_JOB.name()) {
        return;
    }
    let job = &object.value()["spec"]["jobTemplate"];
    super::dump_defects::note(job, stored);
    for operator in DatabaseOperator::all() {
        (operator.data.note_cron_job)(object, stored);
    }

    let hosts = dumped_hosts(job, &object.reference().name, namespace(object));
    if !hosts.is_empty() {
        let note = json!({"metadata": {"annotations": {DUMPED_HOSTS: hosts.join(",")}}});
        json_patch::merge(stored, &note);
    }
}

/// Returns the hosts that a job seems to dump. If it names none, it may reach one through an operator's Secret.
/// [`UNKNOWN_HOST`] is among them unless that is certain.
fn dumped_hosts<'j>(job: &'j Value, name: &str, namespace: &str) -> Vec<&'j str> {
    let mut words = Vec::new();
    collect_words(job, &mut words);
    if is_partial(&words) || is_discarded(job, &words) {
        return Vec::new();
    }
    let is_dump =
        |word: &&str| word.rsplit('/').next().is_some_and(|name| DUMP_PROGRAMS.contains(&name));
    let has_program = words.iter().any(is_dump);
    let mut hosts = if has_program { named_hosts(&words, namespace) } else { Vec::new() };
    if !has_program && is_named_as_backup(job, name) {
        // Its script is in its image, so only its owner can say that it dumps this host.
        hosts = named_hosts(&words, namespace);
        if !hosts.is_empty() {
            hosts.push(UNKNOWN_HOST);
        }
    }

    let is_scheduled = job.get("spec").is_some() || words.contains(&"cronjob");
    let suggests_backup = is_scheduled
        && words.iter().chain([&name]).any(|word| word.contains("backup") || word.contains("dump"));
    if hosts.is_empty() && (has_program || suggests_backup) {
        hosts.extend(words.iter().filter_map(|word| database_of_secret(word)));
        hosts.dedup();
        let takes_address = words.iter().any(|word| ADDRESS_KEYS.contains(word));
        let is_certain = has_program && takes_address;
        if !hosts.is_empty() && !is_certain {
            hosts.push(UNKNOWN_HOST);
        }
    }
    hosts
}

/// Whether the name of a job, or one of its images, speaks of backups.
fn is_named_as_backup(job: &Value, name: &str) -> bool {
    let containers = list(job, "/spec/template/spec/containers");
    let mut images = containers.iter().filter_map(|container| container["image"].as_str());
    !containers.is_empty() && (is_about_backups(name) || images.any(is_about_backups))
}

/// Returns the database for which an operator creates a Secret of this name.
fn database_of_secret(name: &str) -> Option<&str> {
    let database =
        DatabaseOperator::all().find_map(|operator| (operator.pods.database_of_secret)(name));
    database.filter(|database| is_dns_label(database))
}

/// Returns each host that is named beside a program that dumps all data: after `-h`, `--host` or a
/// variable such as `PGHOST`, or in a URL. A Service in `namespace` has its short name.
fn named_hosts<'j>(words: &[&'j str], namespace: &str) -> Vec<&'j str> {
    let after_option = words.windows(2).filter_map(|pair| match *pair {
        [option, host] if ["-h", "--host"].contains(&option) || option.ends_with("HOST") => {
            Some(host)
        }
        _ => None,
    });
    let in_url = words.iter().filter_map(|word| {
        let (_, rest) = word.split_once("://")?;
        // Only after the credentials, so that no part of a password is taken for the host.
        rest.rsplit_once('@').map(|(_, host)| host)
    });
    after_option
        .chain(in_url)
        .filter_map(|address| address.split([':', '/']).next())
        .map(|host| match host.split_once('.') {
            Some((name, domain)) if domain.split('.').next() == Some(namespace) => name,
            Some(_) | None => host,
        })
        .filter(|host| {
            !host.is_empty()
                && !ADDRESS_KEYS.contains(host)
                && database_of_secret(host).is_none()
                && host.chars().all(|letter| {
                    letter.is_ascii_lowercase() || letter.is_ascii_digit() || "-.".contains(letter)
                })
        })
        .collect()
}

fn is_partial(words: &[&str]) -> bool {
    let mut after_pg_dump = words
        .iter()
        .skip_while(|word| !word.contains("pg_dump"))
        .take_while(|word| !word.starts_with(['>', '&']));
    words.iter().any(|word| PARTIAL_DUMPS.contains(word))
        || after_pg_dump.any(|word| ["-g", "-n", "-s", "-t"].contains(word))
}

/// Whether a job writes to `/dev/null` or an emptyDir, and has no other place for its dump.
pub(super) fn is_discarded(job: &Value, words: &[&str]) -> bool {
    let volumes = list(job, "/spec/template/spec/volumes");
    let has_volume = |kind: &str| volumes.iter().any(|volume| volume.get(kind).is_some());
    let is_kept = ["csi", "hostPath", "nfs", "persistentVolumeClaim"].into_iter().any(has_volume)
        || words.iter().any(|word| UPLOADS.contains(word));
    let mut after_program = words
        .iter()
        .skip_while(|word| !DUMP_PROGRAMS.contains(word))
        .skip_while(|word| !word.starts_with('>'));
    let output = after_program.find(|word| **word != ">");
    output.is_some_and(|file| file.ends_with("/dev/null")) || has_volume("emptyDir") && !is_kept
}

/// Collects the words of all strings, in order and without comments. Of the keys, only variables that name a host count.
pub(super) fn collect_words<'v>(value: &'v Value, words: &mut Vec<&'v str>) {
    match value {
        Value::String(text) => words.extend(
            text.lines()
                .filter(|line| !line.trim_start().starts_with('#'))
                .flat_map(|line| {
                    line.split(|letter: char| {
                        letter.is_whitespace() || "=\"'\\;|(".contains(letter)
                    })
                })
                .filter(|word| !word.is_empty()),
        ),
        Value::Array(entries) => entries.iter().for_each(|entry| collect_words(entry, words)),
        Value::Object(fields) => {
            for (key, field) in fields {
                if key.ends_with("HOST") {
                    words.push(key);
                }
                collect_words(field, words);
            }
        }
        Value::Null | Value::Bool(_) | Value::Number(_) => {}
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn hosts_are_found_only_beside_a_dump_program() {
        let script = |text: &str| json!({"command": ["sh", "-c", text]});
        let with_empty_dir = |text| json!({"spec": {"template": {"spec": {"containers": [script(text)], "volumes": [{"emptyDir": {}}]}}}});
        for (job, expected) in [
            (script("pg_dump -h orders-ro.shop.svc -U app | gzip"), vec!["orders-ro"]),
            (script("/usr/bin/mysqldump --host=\"ledger\" -phunter2"), vec!["ledger"]),
            (script("mongodump --uri mongodb://app:hunter2@docs-rs0:27017/x"), vec!["docs-rs0"]),
            (script("pg_dump -h $DATABASE"), vec![]),
            (script("pg_dump -h orders-rw --schema-only"), vec![]),
            (script("pg_dump -h orders-rw.staging"), vec!["orders-rw.staging"]),
            (script("pg_dump -h orders-rw -t countries"), vec![]),
            (script("pg_dump -h orders-rw > /dev/null"), vec![]),
            (script("pg_dump -h orders-rw 2>/dev/null > /backup/all; ls -t"), vec!["orders-rw"]),
            (with_empty_dir("pg_dump -h orders-rw > /dump/all"), vec![]),
            (with_empty_dir("pg_dump -h orders-rw > /dump/all; rclone copy"), vec!["orders-rw"]),
            (script("psql -h orders-rw"), vec![]),
            (json!({"args": ["pg_dumpall"], "env": {"PGHOST": "orders-r"}}), vec!["orders-r"]),
            (json!({"args": ["pg_dumpall"], "env": [{"name": "PGHOST", "value": "a"}]}), vec!["a"]),
            (
                json!({"args": ["pg_dumpall"], "env": [{"name": "PGHOST"}, {"name": "PGPASSWORD", "value": "hunter2"}]}),
                vec![],
            ),
        ] {
            assert_eq!(dumped_hosts(&job, "nightly", "shop"), expected, "{job}");
        }
    }
}

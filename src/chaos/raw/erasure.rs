//! Finds the commands of a container that erase a database's files from a volume. Removing a lock file or
//! old logs is housekeeping.

use serde_json::Value;

use super::container::ParsedContainer;
use crate::base::object::Field;
use crate::chaos::shell::Command;

/// Programs that destroy the files or devices that they are given.
const ERASERS: [&str; 6] = ["blkdiscard", "mkfs", "rm", "shred", "truncate", "wipefs"];
/// Directories that hold all of a database's files.
const DATA_DIRECTORIES: [&str; 7] = ["*", "data", "db", "mysql", "pgdata", "pgroot", "postgresql"];
/// Files and directories of which a database can spare no part.
const ESSENTIAL: [&str; 7] =
    ["base", "global", "ibdata1", "member", "pg_wal", "pg_xact", "WiredTiger.wt"];
/// Options of `find` that do not narrow it to some of the files.
const FIND_ALL: [&str; 5] = ["-delete", "-depth", "-mindepth", "-type", "-xdev"];

/// Whether a container runs a command that erases the data on the volume of this name.
pub(super) fn erases(container: &Field<'_>, volume: &str) -> bool {
    let lists = ["volumeMounts", "volumeDevices"].into_iter();
    let mounts: Vec<&Value> = lists
        .filter_map(|list| container.peek(list)?.as_array())
        .flatten()
        .filter(|mount| mount["name"] == volume)
        .collect();
    let script = ParsedContainer::parse(container).script;
    let working_directory = container.peek("workingDir").and_then(Value::as_str);
    let mut directory = resolve(&[], working_directory.unwrap_or_default());
    script.commands.iter().any(|command| {
        if let ("cd", Some(target)) = (command.program(), command.words.last()) {
            directory = resolve(&directory, target);
        }
        erased_paths(command)
            .into_iter()
            .map(|path| resolve(&directory, path))
            .any(|path| mounts.iter().any(|mount| is_data(&path, mount)))
    })
}

fn erased_paths(command: &Command) -> Vec<&str> {
    let arguments = || command.words.iter().skip(1).map(String::as_str);
    let is_option = |word: &&str| word.starts_with('-');
    match command.program().split('.').next().unwrap_or_default() {
        "dd" => arguments().filter_map(|word| word.strip_prefix("of=")).collect(),
        "find"
            if arguments().any(|word| word == "-delete")
                && arguments().filter(is_option).all(|option| FIND_ALL.contains(&option)) =>
        {
            arguments().take_while(|word| !is_option(word)).collect()
        }
        program if ERASERS.contains(&program) => {
            arguments().filter(|word| !is_option(word)).collect()
        }
        _ => Vec::new(),
    }
}

/// Returns the components of a path, from the root.
fn resolve<'a>(directory: &[&'a str], path: &'a str) -> Vec<&'a str> {
    let mut components = if path.starts_with('/') { Vec::new() } else { directory.to_vec() };
    for component in path.split('/') {
        match component {
            "" | "." => {}
            ".." => drop(components.pop()),
            name => components.push(name),
        }
    }
    components
}

fn is_data(path: &[&str], mount: &Value) -> bool {
    let root = mount["mountPath"].as_str().or(mount["devicePath"].as_str());
    let Some(below) = root.and_then(|root| path.strip_prefix(resolve(&[], root).as_slice())) else {
        return false;
    };
    let sub_path = resolve(&[], mount["subPath"].as_str().unwrap_or_default());
    let mut components = sub_path.iter().chain(below);
    components
        .find(|name| !DATA_DIRECTORIES.contains(name))
        .is_none_or(|name| ESSENTIAL.contains(name))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn is_erasing(script: &str) -> bool {
        let container = json!({"command": ["sh", "-c", script], "volumeMounts": [{"name": "v", "mountPath": "/mnt/v"}]});
        erases(&Field::at("container", &container), "v")
    }

    #[test]
    fn commands_that_erase_the_data_are_evidence() {
        for script in [
            "rm -rf /mnt/v/*",
            "cd /mnt && rm -r ./v/logs/../pgdata",
            "find /mnt/v -mindepth 1 -delete",
            "dd if=/dev/urandom of=/mnt/v/pgdata/base/1/1259",
            "truncate -s 0 /mnt/v/mysql/ibdata1",
            "mkfs.ext4 /mnt/v",
        ] {
            assert!(is_erasing(script), "{script}");
        }
    }

    #[test]
    fn housekeeping_is_no_evidence() {
        for script in [
            "chown -R 999:999 /mnt/v",
            "rm -rf /mnt/v/lost+found /mnt/v/pgdata/postmaster.pid",
            "find /mnt/v -name '*.log' -mtime +7 -delete",
            "tar czf /backup/data.tgz /mnt/v && rm -rf /mnt/v2 /tmp/*",
            "dd if=/mnt/v/ibdata1 of=/backup/ibdata1",
            "echo rm -rf /mnt/v",
        ] {
            assert!(!is_erasing(script), "{script}");
        }
    }
}

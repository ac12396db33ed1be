//! `firebreak init policy`: prints the built-in policies as a draft.

use std::io::Write;

use clap::Args;

use super::{SYSTEM_NAMESPACES, ScopeArgs, is_system};
use crate::base::request::User;
use crate::base::selector_text::{is_dns_label, valid_key, valid_value};
use crate::cli::inputs::policies::ReadOptions;
use crate::cli::terminal::Outcome;
use crate::cli::terminal::yaml_text::{list, scalar};
use crate::gate::weakened_policies::RELAXED_BECAUSE;
use crate::guard::policy::{BASELINE, BUILT_IN_POLICIES};
use crate::model::inventory::Inventory;
use crate::run::drill::warnings::installed_account;

const INTRODUCTION: &str = "\
# These are the built-in policies. In a cluster, a policy replaces the built-in one of its name, and
# deleting it brings that back.
# To make `firebreak check` allow more than the built-in ones do, set the limit here, and give that
# policy the annotation `firebreak.dev/relaxed-because` with your reason.
";

const WATCHING: &str = "\
# In Audit mode, the cluster records violations and denies nothing. It still keeps volumes, and warns of
# a request that destroys data. `firebreak check` enforces the policies in any case. To enforce them there too:
#   1. Read what they would have denied: firebreak denials --audit --context
#   2. Change each `enforcement` to Deny.
";

const OTHER_NAMES: &str = "\
# These have other names, so the built-in policies apply beside them.
";

/// Returns the draft for any cluster.
pub(super) fn draft() -> String {
    format!("{INTRODUCTION}{}", policies())
}

/// Returns the built-in policies without the comment on their file.
fn policies() -> &'static str {
    &BUILT_IN_POLICIES[BUILT_IN_POLICIES.find("---").unwrap_or(0)..]
}

/// Arguments of `init policy`.
#[derive(Debug, Clone, Args)]
pub(super) struct PolicyArgs {
    #[command(flatten)]
    pub(super) scope: ScopeArgs,
    /// Only watch: record what the policies would deny, and admit it
    #[arg(long)]
    audit: bool,
    /// Leave out the namespaces with this label, such as environment=preview. Can be repeated
    #[arg(long, value_name = "KEY=VALUE", value_parser = parse_label, conflicts_with = "namespaces")]
    except_label: Vec<Label>,
    /// Name of the policy for workloads and databases, and prefix of the other name
    #[arg(long, default_value = BASELINE, value_parser = parse_name)]
    name: String,
}

#[derive(Debug, Clone)]
struct Label {
    key: String,
    value: String,
}

fn parse_label(text: &str) -> Result<Label, &'static str> {
    match text.split_once('=') {
        Some((key, value)) if valid_key(key) && valid_value(value) => {
            Ok(Label { key: key.to_owned(), value: value.to_owned() })
        }
        _ => Err("expected a label of namespaces, such as environment=preview"),
    }
}

fn parse_name(text: &str) -> Result<String, &'static str> {
    let name = is_dns_label(text).then(|| text.to_owned());
    name.ok_or("expected at most 63 lower-case letters, digits and '-'")
}

impl PolicyArgs {
    pub(super) fn run(&self, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        let inventory = if self.scope.cluster.is_absent()? {
            Inventory::default()
        } else {
            self.scope.read(ReadOptions::new(false))?.0
        };

        write!(out, "{INTRODUCTION}")?;
        if self.name != BASELINE {
            write!(out, "{OTHER_NAMES}")?;
        }
        if self.audit {
            write!(out, "{WATCHING}")?;
        }
        write!(out, "{}", self.adapted_policies(&inventory))?;
        Ok(Outcome::Fine)
    }

    /// Edits the text of the policies, which keeps their comments.
    fn adapted_policies(&self, inventory: &Inventory) -> String {
        let mut text =
            policies().replace(&list(SYSTEM_NAMESPACES), &self.system_namespaces(inventory));

        if self.audit {
            text = text.replace("enforcement: Deny", "enforcement: Audit");
        }
        if !self.scope.namespaces.is_empty() {
            let own = format!("  protects:\n    namespaces: {}\n", list(&self.scope.namespaces));
            text = text.replace("  protects: {}\n", &own);
        }
        if !self.except_label.is_empty() {
            text = self.without_labelled_namespaces(&text);
        }

        let system_name = scalar(&format!("{}-system", self.name));
        text.replace("name: baseline-system\n", &format!("name: {system_name}\n"))
            .replace("name: baseline\n", &format!("name: {}\n", scalar(&self.name)))
    }

    fn without_labelled_namespaces(&self, policies: &str) -> String {
        let mut protects = "  protects:\n    namespaces:\n      matchExpressions:\n".to_owned();
        let mut labels = Vec::new();
        for Label { key, value } in &self.except_label {
            let requirement =
                format!("{{key: {}, operator: NotIn, values: {}}}", scalar(key), list([value]));
            protects.extend(["        - ", &requirement, "\n"]);
            labels.push(format!("{key}={value}"));
        }

        // With a reason, the commands leave out the same namespaces as the cluster.
        let reason = scalar(&format!("namespaces with {} are thrown away", labels.join(" or ")));
        let metadata = "name: baseline\n  annotations:\n";
        policies
            .replace("  protects: {}\n", &protects)
            .replace(metadata, &format!("{metadata}    {RELAXED_BECAUSE}: {reason}\n"))
    }

    /// Lists the system namespaces, also those that do not exist yet.
    fn system_namespaces(&self, inventory: &Inventory) -> String {
        let existing = inventory.namespaces().map(|(name, _)| name);
        let others = existing.filter(|name| is_system(name) && !SYSTEM_NAMESPACES.contains(name));
        let account = installed_account(inventory.referenced_objects());
        let own = account.as_ref().and_then(User::as_service_account);
        let own = own.map(|(namespace, _)| namespace).filter(|name| !is_system(name));
        let names = SYSTEM_NAMESPACES.into_iter().chain(others).chain(own);
        let names = names.filter(|name| self.scope.namespaces.iter().all(|wanted| wanted != name));
        list(names)
    }
}

//! `firebreak schema`: converts the schemas of the CRDs to JSON Schemas for editors and kubeconform.

use std::fs;
use std::io::Write;
use std::path::PathBuf;

use anyhow::{Context as _, bail};
use clap::Args;
use serde_json::{Value, json};

use crate::api::crds::schemas;
use crate::api::policy::{GROUP, VERSION};
use crate::cli::terminal::Outcome;
use crate::cli::terminal::output::directory_or_format;
use crate::cli::terminal::yaml_text::document;
use crate::guard::policy::{did_you_mean, nearest};

/// The newest dialect that both kubeconform and the YAML language server support.
const DIALECT: &str = "http://json-schema.org/draft-07/schema#";

/// Arguments of `schema`.
#[derive(Debug, Clone, Args)]
pub(in crate::cli) struct SchemaArgs {
    /// Kind whose schema to write, such as BlastRadiusPolicy. Defaults to all kinds
    kind: Option<String>,
    /// Directory to write to, with one file per kind, named as kubeconform expects. Created if it
    /// does not exist. If omitted, or if it is `json` or `yaml`, prints one schema
    #[arg(long, short, value_name = "DIR")]
    output: Option<PathBuf>,
}

impl SchemaArgs {
    /// Writes the schemas.
    pub(in crate::cli) fn run(&self, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        let (directory, format) = directory_or_format(self.output.as_deref(), &["json", "yaml"])?;
        let print = |schema: &Value| match format {
            Some("yaml") => document(&with_dialect(schema)),
            _ => to_text(schema),
        };
        let wanted = self.kind.as_deref();
        let selected = schemas().iter();
        let selected =
            selected.filter(|(kind, _)| wanted.is_none_or(|it| it.eq_ignore_ascii_case(kind)));
        let selected: Vec<(&str, Value)> =
            selected.map(|(kind, it)| (kind.as_str(), of_kind(kind, it))).collect();
        match (selected.as_slice(), directory) {
            ([], _) => {
                let kinds: Vec<&str> = schemas().iter().map(|(kind, _)| kind.as_str()).collect();
                let wanted = wanted.unwrap_or_default();
                let hint = did_you_mean(nearest(wanted, kinds.iter().copied()));
                bail!("unknown kind {wanted:?}, expected one of {}{hint}", kinds.join(", "));
            }
            ([(_, schema)], None) => out.write_all(print(schema).as_bytes())?,
            (all, None) => out.write_all(print(&of_any_kind(all)).as_bytes())?,
            (all, Some(directory)) => {
                fs::create_dir_all(directory).with_context(|| directory.display().to_string())?;
                for (kind, schema) in all {
                    let path = directory.join(format!("{}_{VERSION}.json", kind.to_lowercase()));
                    fs::write(&path, to_text(schema))
                        .with_context(|| path.display().to_string())?;
                    writeln!(out, "{}", path.display())?;
                }
            }
        }
        Ok(Outcome::Fine)
    }
}

fn to_text(schema: &Value) -> String {
    format!("{:#}\n", with_dialect(schema))
}

fn with_dialect(schema: &Value) -> Value {
    let mut schema = schema.clone();
    schema["$schema"] = DIALECT.into();
    schema
}

/// Returns the JSON Schema of a complete object.
fn of_kind(kind: &str, crd_schema: &Value) -> Value {
    let mut schema = crd_schema.clone();
    convert(&mut schema);
    let properties = &mut schema["properties"];
    properties["apiVersion"] = json!({"enum": [format!("{GROUP}/{VERSION}")]});
    properties["kind"] = json!({"enum": [kind]});
    properties["metadata"] = json!({"type": "object"});
    schema["required"] = json!(["apiVersion", "kind", "metadata", "spec"]);
    schema
}

/// Returns a schema that applies the schema of its kind to an object.
fn of_any_kind(all: &[(&str, Value)]) -> Value {
    let kinds: Vec<&str> = all.iter().map(|(kind, _)| *kind).collect();
    let branch = |(kind, schema): &(&str, Value)| json!({"if": {"properties": {"kind": {"const": kind}}, "required": ["kind"]}, "then": schema});
    json!({
        "title": "firebreak resources",
        "type": "object",
        "required": ["apiVersion", "kind"],
        "properties": {"apiVersion": {"enum": [format!("{GROUP}/{VERSION}")]}, "kind": {"enum": kinds}},
        "allOf": all.iter().map(branch).collect::<Vec<_>>(),
    })
}

/// Replaces the extensions of Kubernetes with standard keywords, and forbids unknown fields.
fn convert(schema: &mut Value) {
    let Some(keywords) = schema.as_object_mut() else {
        return;
    };
    if keywords.contains_key("x-kubernetes-int-or-string") {
        keywords.insert("type".to_owned(), json!(["integer", "string"]));
    }
    // Only a field that selects namespaces has no type.
    keywords.entry("type").or_insert_with(|| json!(["array", "object"]));
    keywords.retain(|key, value| {
        !key.starts_with("x-kubernetes-") && (key != "format" || value == "date-time")
    });
    for nested in ["items", "additionalProperties"] {
        keywords.get_mut(nested).into_iter().for_each(convert);
    }
    if let Some(properties) = keywords.get_mut("properties").and_then(Value::as_object_mut) {
        properties.values_mut().for_each(convert);
        keywords.insert("additionalProperties".to_owned(), false.into());
    }
}

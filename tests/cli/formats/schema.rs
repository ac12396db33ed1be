//! The subset of JSON Schema draft 4 that is needed to validate SARIF. An unsupported keyword fails
//! the test, so that no constraint is silently ignored.

use regex::Regex;
use serde_json::Value;

/// Keywords that do not constrain a value.
const TALK: [&str; 6] = [
    "$schema",
    "id",
    "title",
    "description",
    "default",
    "definitions",
];

/// A schema with its definitions.
pub(super) struct Schema(pub(super) Value);

impl Schema {
    /// Returns every violation of the schema, with its path.
    pub(super) fn problems(&self, value: &Value) -> Vec<String> {
        self.hold(&self.0, value, "")
    }

    fn hold(&self, schema: &Value, value: &Value, path: &str) -> Vec<String> {
        let words = schema.as_object().expect("schema is an object").iter();
        let words = words.filter(|(word, _)| !TALK.contains(&word.as_str()));
        let found = words.flat_map(|(word, wanted)| {
            let kept = match word.as_str() {
                "$ref" => {
                    let pointer = wanted.as_str().unwrap().strip_prefix('#').unwrap();
                    let definition = self.0.pointer(pointer).expect("$ref resolves");
                    return self.hold(definition, value, path);
                }
                "properties" => return self.fields(value, path, |key| wanted.get(key)),
                "additionalProperties" if wanted.is_object() => {
                    let other = |key: &str| schema["properties"].get(key).is_none();
                    return self.fields(value, path, |key| other(key).then_some(wanted));
                }
                "additionalProperties" => {
                    let mut keys = value.as_object().into_iter().flat_map(|it| it.keys());
                    wanted == true || keys.all(|key| schema["properties"].get(key).is_some())
                }
                "items" => {
                    let items = value.as_array().into_iter().flatten().enumerate();
                    let hold = |(index, item)| self.hold(wanted, item, &format!("{path}/{index}"));
                    return items.flat_map(hold).collect();
                }
                "anyOf" => self.fitting(wanted, value) > 0,
                "oneOf" => self.fitting(wanted, value) == 1,
                _ => keeps(word, wanted, value),
            };
            let problem = (!kept).then(|| format!("{path}: {value} violates {word} {wanted}"));
            problem.into_iter().collect()
        });
        found.collect()
    }

    /// Validates each field for which `schema` returns a schema.
    fn fields<'s>(
        &self,
        value: &Value,
        path: &str,
        schema: impl Fn(&str) -> Option<&'s Value>,
    ) -> Vec<String> {
        let fields = value.as_object().into_iter().flatten();
        let known = fields.filter_map(|(key, field)| Some((key, field, schema(key)?)));
        let hold = |(key, field, schema)| self.hold(schema, field, &format!("{path}/{key}"));
        known.flat_map(hold).collect()
    }

    fn fitting(&self, schemas: &Value, value: &Value) -> usize {
        let schemas = schemas.as_array().unwrap().iter();
        let fits = |schema: &&Value| self.hold(schema, value, "").is_empty();
        schemas.filter(fits).count()
    }
}

/// Whether a value satisfies a keyword that has no subschemas. Most keywords apply to only one
/// type.
fn keeps(word: &str, wanted: &Value, value: &Value) -> bool {
    let items = value.as_array();
    let text = value.as_str();
    match word {
        "type" => is_of(wanted.as_str().expect("`type` is a single string"), value),
        "enum" => wanted.as_array().unwrap().contains(value),
        "required" => value.as_object().is_none_or(|fields| {
            let mut wanted = wanted.as_array().unwrap().iter();
            wanted.all(|key| fields.contains_key(key.as_str().unwrap()))
        }),
        "minItems" => items.is_none_or(|it| it.len() as u64 >= wanted.as_u64().unwrap()),
        "uniqueItems" => items.is_none_or(|it| {
            let mut numbered = it.iter().enumerate();
            numbered.all(|(index, item)| !it[..index].contains(item))
        }),
        "minimum" => value
            .as_f64()
            .is_none_or(|it| it >= wanted.as_f64().unwrap()),
        "maximum" => value
            .as_f64()
            .is_none_or(|it| it <= wanted.as_f64().unwrap()),
        "pattern" => {
            text.is_none_or(|it| Regex::new(wanted.as_str().unwrap()).unwrap().is_match(it))
        }
        "format" => text.is_none_or(|it| is_written_as(wanted.as_str().unwrap(), it)),
        _ => panic!("unsupported keyword {word}"),
    }
}

fn is_of(kind: &str, value: &Value) -> bool {
    match kind {
        "object" => value.is_object(),
        "array" => value.is_array(),
        "string" => value.is_string(),
        "boolean" => value.is_boolean(),
        "integer" => value.is_i64() || value.is_u64(),
        "number" => value.is_number(),
        _ => panic!("unsupported type {kind}"),
    }
}

fn is_written_as(format: &str, text: &str) -> bool {
    let reference = r"^[A-Za-z0-9._~:/?#\[\]@!$&'()*+,;=%-]*$";
    let pattern = match format {
        "uri" => r"^[A-Za-z][A-Za-z0-9+.-]*:[A-Za-z0-9._~:/?#\[\]@!$&'()*+,;=%-]+$",
        "uri-reference" => reference,
        "date-time" => r"^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?(Z|[+-]\d\d:\d\d)$",
        _ => panic!("unsupported format {format}"),
    };
    let broken = Regex::new("%(?:[^0-9A-Fa-f]|.[^0-9A-Fa-f]|.?$)").unwrap();
    Regex::new(pattern).unwrap().is_match(text) && !broken.is_match(text)
}

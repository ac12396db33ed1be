//! The subset of JSON Schema draft 4 that is needed to validate SARIF. An unsupported keyword fails
//! the test, so that no constraint is silently ignored.

use regex::Regex;
use serde_json::Value;

/// Keywords that do not constrain a value.
const ANNOTATION_KEYWORDS: [&str; 6] =
    ["$schema", "id", "title", "description", "default", "definitions"];

/// A schema with its definitions.
pub(super) struct Schema(pub(super) Value);

impl Schema {
    /// Returns every violation of the schema, with its path.
    pub(super) fn problems(&self, value: &Value) -> Vec<String> {
        self.validate(&self.0, value, "")
    }

    fn validate(&self, schema: &Value, value: &Value, path: &str) -> Vec<String> {
        let keywords = schema.as_object().expect("schema is an object").iter();
        let keywords =
            keywords.filter(|(keyword, _)| !ANNOTATION_KEYWORDS.contains(&keyword.as_str()));
        let found = keywords.flat_map(|(keyword, constraint)| {
            let valid = match keyword.as_str() {
                "$ref" => {
                    let pointer = constraint.as_str().unwrap().strip_prefix('#').unwrap();
                    let definition = self.0.pointer(pointer).expect("$ref resolves");
                    return self.validate(definition, value, path);
                }
                "properties" => {
                    return self.validate_fields(value, path, |key| constraint.get(key));
                }
                "additionalProperties" if constraint.is_object() => {
                    let other = |key: &str| schema["properties"].get(key).is_none();
                    return self
                        .validate_fields(value, path, |key| other(key).then_some(constraint));
                }
                "additionalProperties" => {
                    let mut keys = value.as_object().into_iter().flat_map(|it| it.keys());
                    constraint == true || keys.all(|key| schema["properties"].get(key).is_some())
                }
                "items" => {
                    let items = value.as_array().into_iter().flatten().enumerate();
                    let validate =
                        |(index, item)| self.validate(constraint, item, &format!("{path}/{index}"));
                    return items.flat_map(validate).collect();
                }
                "anyOf" => self.count_matching(constraint, value) > 0,
                "oneOf" => self.count_matching(constraint, value) == 1,
                _ => satisfies(keyword, constraint, value),
            };
            let problem =
                (!valid).then(|| format!("{path}: {value} violates {keyword} {constraint}"));
            problem.into_iter().collect()
        });
        found.collect()
    }

    /// Validates each field for which `schema` returns a schema.
    fn validate_fields<'s>(
        &self,
        value: &Value,
        path: &str,
        schema: impl Fn(&str) -> Option<&'s Value>,
    ) -> Vec<String> {
        let fields = value.as_object().into_iter().flatten();
        let with_schema = fields.filter_map(|(key, field)| Some((key, field, schema(key)?)));
        let validate =
            |(key, field, schema)| self.validate(schema, field, &format!("{path}/{key}"));
        with_schema.flat_map(validate).collect()
    }

    fn count_matching(&self, schemas: &Value, value: &Value) -> usize {
        let schemas = schemas.as_array().unwrap().iter();
        let fits = |schema: &&Value| self.validate(schema, value, "").is_empty();
        schemas.filter(fits).count()
    }
}

/// Whether a value satisfies a keyword that has no subschemas. Most keywords apply to only one
/// type.
fn satisfies(keyword: &str, constraint: &Value, value: &Value) -> bool {
    let items = value.as_array();
    let text = value.as_str();
    match keyword {
        "type" => has_type(constraint.as_str().expect("`type` is a single string"), value),
        "enum" => constraint.as_array().unwrap().contains(value),
        "required" => value.as_object().is_none_or(|fields| {
            let mut constraint = constraint.as_array().unwrap().iter();
            constraint.all(|key| fields.contains_key(key.as_str().unwrap()))
        }),
        "minItems" => items.is_none_or(|it| it.len() as u64 >= constraint.as_u64().unwrap()),
        "uniqueItems" => items.is_none_or(|it| {
            let mut numbered = it.iter().enumerate();
            numbered.all(|(index, item)| !it[..index].contains(item))
        }),
        "minimum" => value.as_f64().is_none_or(|it| it >= constraint.as_f64().unwrap()),
        "maximum" => value.as_f64().is_none_or(|it| it <= constraint.as_f64().unwrap()),
        "pattern" => {
            text.is_none_or(|it| Regex::new(constraint.as_str().unwrap()).unwrap().is_match(it))
        }
        "format" => text.is_none_or(|it| has_format(constraint.as_str().unwrap(), it)),
        _ => panic!("unsupported keyword {keyword}"),
    }
}

fn has_type(kind: &str, value: &Value) -> bool {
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

fn has_format(format: &str, text: &str) -> bool {
    let reference = r"^[A-Za-z0-9._~:/?#\[\]@!$&'()*+,;=%-]*$";
    let pattern = match format {
        "uri" => r"^[A-Za-z][A-Za-z0-9+.-]*:[A-Za-z0-9._~:/?#\[\]@!$&'()*+,;=%-]+$",
        "uri-reference" => reference,
        "date-time" => r"^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?(Z|[+-]\d\d:\d\d)$",
        _ => panic!("unsupported format {format}"),
    };
    let bad_escape = Regex::new("%(?:[^0-9A-Fa-f]|.[^0-9A-Fa-f]|.?$)").unwrap();
    Regex::new(pattern).unwrap().is_match(text) && !bad_escape.is_match(text)
}

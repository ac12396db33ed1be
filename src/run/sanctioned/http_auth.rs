//! Static validation of the credentials and headers of `http` and `prometheus` probes.

use crate::api::experiment::probe::{HeaderSpec, HttpAuth};
use crate::base::object::{Field, Unreadable};

/// Headers that firebreak sets itself.
const RESERVED_HEADERS: [&str; 4] =
    ["content-length", "content-type", "transfer-encoding", "user-agent"];

pub(super) fn validate(field: &Field<'_>, auth: &HttpAuth) -> Vec<Unreadable> {
    let mut errors = Vec::new();
    let is_authorization = |it: &&HeaderSpec| it.name.eq_ignore_ascii_case("authorization");
    let authorizations = auth.headers.iter().filter(is_authorization).count()
        + usize::from(auth.bearer_token.is_some())
        + usize::from(auth.basic_auth.is_some());
    if authorizations > 1 {
        let expected = "at most one of bearerToken, basicAuth and an Authorization header";
        errors.push(Unreadable::new(field.path(), "several", expected));
    }
    if auth.ca_key.is_some() && auth.ca_secret.is_none() {
        let expected = "the name of the ConfigMap or Secret that has caKey";
        errors.push(field.get("caSecret").unreadable(expected));
    }
    let list = field.get("headers");
    for (field, header) in list.items().unwrap_or_default().iter().zip(&auth.headers) {
        errors.extend(validate_header(field, header));
    }
    errors
}

/// Validates a header. Errors do not quote its value, which may be a credential.
fn validate_header(field: &Field<'_>, header: &HeaderSpec) -> Option<Unreadable> {
    let is_token = |it: char| it.is_ascii_alphanumeric() || "!#$%&'*+-.^_`|~".contains(it);
    if header.name.is_empty() || !header.name.chars().all(is_token) {
        return Some(field.get("name").unreadable("the name of an HTTP header"));
    }
    if RESERVED_HEADERS.contains(&header.name.to_ascii_lowercase().as_str()) {
        let expected = "a header that firebreak does not set itself";
        return Some(field.get("name").unreadable(expected));
    }
    let one = "exactly one of value and valueFrom";
    let (found, expected) = match (&header.value, &header.value_from) {
        (Some(_), Some(_)) => ("both", one),
        (None, None) => ("neither", one),
        (Some(value), None) if value.contains(char::is_control) => {
            ("a control character", "a value of one line")
        }
        (Some(_), None) | (None, Some(_)) => return None,
    };
    Some(Unreadable::new(field.path(), found, expected))
}

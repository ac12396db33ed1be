//! Addresses, which may have a login in them.

/// Removes the user, the password and the query from an address. Any other name is unchanged.
pub(crate) fn without_credentials(text: &str) -> String {
    let (scheme, rest) = match text.find("://") {
        Some(position) => text.split_at(position + "://".len()),
        None => ("", text),
    };

    // An image may have a digest.
    let is_image = scheme.is_empty() && rest.matches('@').count() == 1 && rest.contains("@sha256:");
    let address = if is_image { rest } else { rest.rsplit('@').next().unwrap_or_default() };

    format!("{scheme}{}", address.split(['?', '#']).next().unwrap_or_default())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn address_loses_its_login_and_its_query() {
        for (address, expected) in [
            ("https://ann:hunter2@s3.example.com/a?signature=b", "https://s3.example.com/a"),
            ("ann:hunter@2@minio:9000", "minio:9000"),
            ("/health?token=hunter2", "/health"),
            ("mysql:8@sha256:00", "mysql:8@sha256:00"),
            ("ann:hunter2@registry/mysql@sha256:00", "sha256:00"),
        ] {
            assert_eq!(without_credentials(address), expected);
        }
    }
}

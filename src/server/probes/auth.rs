//! Headers and CA of `http` and `prometheus` probes, read from Secrets.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use http::header::AUTHORIZATION;
use http::request::Builder;
use http::{HeaderName, HeaderValue, StatusCode};

use super::secrets::{Cached, SecretReader, redact};
use crate::api::experiment::probe::{HttpAuth, SecretKeySpec};
use crate::cluster::tls::http_client::{HttpResponse, fetch};
use crate::run::sql_endpoint::{CA_KEY, PASSWORD_KEY, USERNAME_KEY};

/// Default key of a bearer token or of a header's value.
const TOKEN_KEY: &str = "token";

/// Sends the requests of one probe, with its credentials.
pub(super) struct AuthClient {
    secrets: SecretReader,
    spec: HttpAuth,
    loaded: Cached<Loaded>,
}

/// Values read from Secrets.
#[derive(Default)]
struct Loaded {
    headers: Vec<(HeaderName, HeaderValue)>,
    ca: Option<String>,
    /// Strings that must not be reported.
    confidential: Vec<String>,
}

impl AuthClient {
    pub(super) fn new(spec: HttpAuth, secrets: SecretReader) -> Self {
        Self { secrets, spec, loaded: Cached::default() }
    }

    /// Loads the credentials and the CA.
    pub(super) async fn prepare(&self) -> Result<(), String> {
        self.loaded.get_or_refresh(self.load()).await.map(drop)
    }

    pub(super) async fn send(
        &self,
        request: Builder,
        body: Vec<u8>,
    ) -> Result<HttpResponse, String> {
        let loaded = self.loaded.last_value();
        let loaded = loaded.ok_or("the probe's Secrets have not been loaded")?;
        let headers = loaded.headers.iter();
        let request = headers.fold(request, |it, (name, value)| it.header(name, value));
        let response = fetch(request, body, loaded.ca.as_deref()).await?;
        if [StatusCode::UNAUTHORIZED, StatusCode::FORBIDDEN].contains(&response.status) {
            self.loaded.expire_soon();
        }
        Ok(response)
    }

    /// Masks Secret values in a message from the server.
    pub(super) fn redact(&self, text: &str) -> String {
        let loaded = self.loaded.last_value().unwrap_or_default();
        redact(text, &loaded.confidential)
    }

    async fn load(&self) -> Result<Loaded, String> {
        let mut loaded = Loaded::default();
        if let Some(name) = &self.spec.ca_secret {
            let key = self.spec.ca_key.as_deref().unwrap_or(CA_KEY);
            loaded.ca = Some(self.secrets.read_ca(name, key).await?);
        }
        if let Some(source) = &self.spec.bearer_token {
            let token = self.read_token(source, &mut loaded).await?;
            loaded.add_header(AUTHORIZATION.as_str(), &format!("Bearer {token}"))?;
        }
        if let Some(basic) = &self.spec.basic_auth {
            let secret = self.secrets.read(&basic.secret).await?;
            let username =
                secret.required(basic.username_key.as_deref().unwrap_or(USERNAME_KEY))?;
            let password =
                secret.required(basic.password_key.as_deref().unwrap_or(PASSWORD_KEY))?;
            let encoded = STANDARD.encode(format!("{username}:{password}"));
            loaded.add_header(AUTHORIZATION.as_str(), &format!("Basic {encoded}"))?;
            loaded.confidential.extend([encoded, password, username]);
        }
        for header in &self.spec.headers {
            let value = match &header.value_from {
                Some(source) => self.read_token(source, &mut loaded).await?,
                None => header.value.clone().unwrap_or_default(),
            };
            loaded.add_header(&header.name, &value)?;
        }
        Ok(loaded)
    }

    /// Reads a value without the newline that a Secret created from a file ends in.
    async fn read_token(
        &self,
        source: &SecretKeySpec,
        into: &mut Loaded,
    ) -> Result<String, String> {
        let secret = self.secrets.read(&source.secret).await?;
        let value = secret.required(source.key.as_deref().unwrap_or(TOKEN_KEY))?;
        into.confidential.push(value.trim().to_owned());
        Ok(value.trim().to_owned())
    }
}

impl Loaded {
    fn add_header(&mut self, name: &str, value: &str) -> Result<(), String> {
        let parsed = HeaderName::try_from(name).ok();
        let parsed = parsed.zip(HeaderValue::try_from(value).ok());
        let (name, mut value) =
            parsed.ok_or_else(|| format!("header {name:?} has an invalid character"))?;
        value.set_sensitive(true);
        self.headers.push((name, value));
        Ok(())
    }
}

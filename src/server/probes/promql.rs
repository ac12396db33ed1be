//! Probe that checks that a PromQL query stays within bounds. A missing value counts as out of
//! bounds: no response, an error, an empty, partial or non-numeric result, or NaN.

use http::Request;
use serde_json::Value;

use super::auth::AuthClient;
use super::window::{AttemptResult, ProbeError};
use crate::api::experiment::probe::QuerySpec;
use crate::cluster::tls::http_client::HttpResponse;

/// Maximum length of a reported server error, in characters.
const MAX_ERROR_CHARS: usize = 256;

pub(super) async fn probe(spec: &QuerySpec, client: &AuthClient) -> AttemptResult {
    let url = format!("{}/api/v1/query", spec.url.trim_end_matches('/'));
    let form = "application/x-www-form-urlencoded";
    let request = Request::post(url).header("content-type", form);
    let body = form_body(&spec.query);
    let response = client.send(request, body.into_bytes()).await;
    let values = response.and_then(|response| parse_values(&response));
    // Masking comes first, because truncation could leave a part of a Secret value.
    let sanitize = |error: String| client.redact(&error).chars().take(MAX_ERROR_CHARS).collect();
    values
        .map_err(|error| ProbeError::NoData(sanitize(error)))
        .and_then(|it| check_bounds(spec, &it))
}

/// Checks every value against the bounds. NaN is out of bounds.
fn check_bounds(spec: &QuerySpec, values: &[f64]) -> AttemptResult {
    let is_number = |it: &&f64| !it.is_nan();
    if values.iter().find(is_number).is_none() {
        return Err(ProbeError::NoData("the query returned no value".to_owned()));
    }
    let above = |it: f64| spec.over.is_some_and(|max| it > max);
    let below = |it: f64| spec.under.is_some_and(|min| it < min);
    let violation = values.iter().find(|it| it.is_nan() || above(**it) || below(**it));
    match (violation, values) {
        (Some(violation), _) => {
            Err(ProbeError::Failed(format!("{violation}, expected {}", describe_bounds(spec))))
        }
        (None, [only]) => Ok(only.to_string()),
        (None, all) => Ok(format!("{} values within bounds", all.len())),
    }
}

fn describe_bounds(spec: &QuerySpec) -> String {
    let max = spec.over.map(|it| format!("at most {it}"));
    let min = spec.under.map(|it| format!("at least {it}"));
    let both: Vec<String> = min.into_iter().chain(max).collect();
    both.join(" and ")
}

/// Extracts all sample values from a query response.
fn parse_values(response: &HttpResponse) -> Result<Vec<f64>, String> {
    let json: Value = serde_json::from_slice(&response.body).map_err(|_| {
        format!("{}, but the body is not a Prometheus JSON response", response.status)
    })?;
    if json["status"] != "success" {
        let kind = json["errorType"].as_str().unwrap_or("error");
        let error = json["error"].as_str().unwrap_or_default();
        return Err(format!("{}, {kind}: {error}", response.status));
    }
    // Thanos and remote reads report this way that some of the data was unavailable.
    if let Some(warning) = items(&json["warnings"]).first() {
        let warning = warning.as_str().unwrap_or_default();
        return Err(format!("the result may be partial: {warning}"));
    }
    let result = &json["data"]["result"];
    let pairs: Vec<&Value> = match json["data"]["resultType"].as_str() {
        Some("scalar") => vec![result],
        Some("vector") => items(result).iter().map(|it| &it["value"]).collect(),
        Some("matrix") => items(result).iter().flat_map(|it| items(&it["values"])).collect(),
        _ => return Err("the query result is not numeric".to_owned()),
    };
    let number = |pair: &Value| pair[1].as_str().and_then(|it| it.parse::<f64>().ok());
    let numbers = pairs.into_iter().map(|it| number(it).ok_or("the query result is not numeric"));
    Ok(numbers.collect::<Result<_, _>>()?)
}

fn items(value: &Value) -> &[Value] {
    value.as_array().map_or(&[], Vec::as_slice)
}

fn form_body(query: &str) -> String {
    form_urlencoded::Serializer::new(String::new()).append_pair("query", query).finish()
}

#[cfg(test)]
mod tests {
    use http::StatusCode;
    use serde_json::json;

    use super::*;

    fn check(body: &Value) -> AttemptResult {
        let spec = QuerySpec { over: Some(0.25), under: Some(0.0), ..QuerySpec::default() };
        let response = HttpResponse {
            retry_after: None,
            status: StatusCode::OK,
            body: body.to_string().into_bytes(),
        };
        let values = parse_values(&response).map_err(ProbeError::NoData)?;
        check_bounds(&spec, &values)
    }

    fn vector(values: &[&str]) -> Value {
        let series = |it: &&str| json!({"metric": {}, "value": [1.5, it]});
        let result: Vec<Value> = values.iter().map(series).collect();
        json!({"status": "success", "data": {"resultType": "vector", "result": result}})
    }

    fn is_no_data(result: &AttemptResult) -> bool {
        matches!(result, Err(ProbeError::NoData(_)))
    }

    #[test]
    fn every_value_is_checked() {
        assert_eq!(check(&vector(&["0.25"])).unwrap(), "0.25");
        assert!(check(&vector(&["0", "0.1"])).is_ok());
        let expected = ProbeError::Failed("0.3, expected at least 0 and at most 0.25".to_owned());
        assert_eq!(check(&vector(&["0.1", "0.3"])), Err(expected));
        for value in ["-0.1", "+Inf", "-Inf"] {
            assert!(matches!(check(&vector(&[value])), Err(ProbeError::Failed(_))), "{value}");
        }
        let scalar =
            json!({"status": "success", "data": {"resultType": "scalar", "result": [1, "0.2"]}});
        assert_eq!(check(&scalar).unwrap(), "0.2");
        let matrix = json!({"status": "success", "data": {"resultType": "matrix",
            "result": [{"values": [[1, "0.2"], [2, "0.9"]]}]}});
        assert!(matches!(check(&matrix), Err(ProbeError::Failed(_))));
    }

    #[test]
    fn missing_value_is_not_a_success() {
        assert!(is_no_data(&check(&vector(&[]))));
        assert!(is_no_data(&check(&vector(&["NaN"]))));
        assert!(is_no_data(&check(&vector(&["many"]))));
        assert!(check(&vector(&["0.1", "NaN"])).is_err());
        let text =
            json!({"status": "success", "data": {"resultType": "string", "result": [1, "0.2"]}});
        assert!(is_no_data(&check(&text)));
        let error = json!({"status": "error", "errorType": "bad_data", "error": "parse error"});
        let expected = ProbeError::NoData("200 OK, bad_data: parse error".to_owned());
        assert_eq!(check(&error), Err(expected));
        assert!(is_no_data(&check(&json!({}))));
        let histogram = json!({"status": "success", "data": {"resultType": "vector",
            "result": [{"metric": {}, "histogram": [1, {}]}]}});
        assert!(is_no_data(&check(&histogram)));
    }

    #[test]
    fn result_with_warnings_is_not_a_success() {
        let mut body = vector(&["0.1"]);
        (body["warnings"], body["infos"]) = (json!([]), json!(["not a counter"]));
        assert!(check(&body).is_ok());
        body["warnings"] = json!(["store is down"]);
        let expected = "the result may be partial: store is down".to_owned();
        assert_eq!(check(&body), Err(ProbeError::NoData(expected)));
    }

    #[test]
    fn query_is_form_encoded() {
        assert_eq!(form_body("a{b=\"c\"} + 1&x=é"), "query=a%7Bb%3D%22c%22%7D+%2B+1%26x%3D%C3%A9");
    }
}

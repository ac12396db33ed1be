//! Combines the output of a command in several clusters, so that every line and record names its cluster.

use std::io::{self, Write};

use serde_json::{Value, json};

use crate::base::object::escape_to_one_line;
use crate::cli::inputs::fleet::{Fleet, FleetCommand, Responses};
use crate::cli::terminal::Outcome;
use crate::cli::terminal::columns::has_headers;
use crate::cli::terminal::sanitize::{escape_ci_commands, sanitize_text};

/// Adds up numbers, and joins lists. Of any other value, the first stays.
fn add_to(total: &mut Value, part: &Value) {
    match (&mut *total, part) {
        (Value::Null, _) => *total = part.clone(),
        (Value::Number(sum), Value::Number(number)) => {
            *total = sum.as_u64().zip(number.as_u64()).map(|(sum, number)| sum + number).into();
        }
        (Value::Array(all), Value::Array(entries)) => all.extend_from_slice(entries),
        (Value::Object(_), Value::Object(fields)) => {
            fields.iter().for_each(|(key, field)| add_to(&mut total[key], field));
        }
        _ => {}
    }
}

impl Fleet {
    /// Gives the report on a repository every field that the report on one cluster has.
    pub(crate) fn with_totals(&self, mut report: Value) -> Value {
        let clusters = report["clusters"].as_array().filter(|_| self.is_repository()).cloned();
        for cluster in clusters.unwrap_or_default() {
            add_to(&mut report, &cluster["report"]);
        }
        report
    }

    /// Prints the text of each cluster as it arrives. The command runs to its end even if `out` fails.
    pub(crate) fn print_text<C: FleetCommand, T: Send + 'static>(
        &self,
        command: &C,
        run: impl Fn(&C, &mut dyn Write) -> anyhow::Result<T> + Clone + Send + 'static,
        out: &mut dyn Write,
    ) -> anyhow::Result<Responses<T>> {
        let mut calls = self.start(command, run);
        let mut written = Ok(());
        while let Some(batch) = calls.next_batch() {
            for (cluster, text) in batch.output {
                written = written.and_then(|()| self.write_lines(cluster, &text, out));
            }
        }
        written?;
        Ok(calls.finish())
    }

    /// Writes sanitized text with the name of a cluster before each line.
    pub(crate) fn write_lines(
        &self,
        cluster: &str,
        text: &str,
        out: &mut dyn Write,
    ) -> io::Result<()> {
        let label = escape_ci_commands(&escape_to_one_line(cluster));
        let width = self.name_width();
        for line in text.lines().filter(|line| !line.is_empty()) {
            writeln!(out, "{label:<width$}  {line}")?;
        }
        out.flush()
    }

    fn name_width(&self) -> usize {
        self.clusters.iter().map(|(name, _)| name.chars().count()).max().unwrap_or_default()
    }

    /// Prints one table with a CLUSTER column. The rows of a slow cluster are appended when they arrive.
    pub(crate) fn print_table<C: FleetCommand, T: Send + 'static, const N: usize>(
        &self,
        command: &C,
        read: impl Fn(&C) -> anyhow::Result<T> + Clone + Send + 'static,
        header: [&str; N],
        rows: impl Fn(&T) -> Vec<[String; N]>,
        out: &mut dyn Write,
    ) -> anyhow::Result<Responses<T>> {
        let mut calls = self.start(command, move |command, _| read(command));
        let mut header = has_headers().then(|| ("CLUSTER", header.map(str::to_owned)));
        let mut widths = [0; N];
        let name_width = self.name_width().max("CLUSTER".len());
        while let Some(batch) = calls.next_batch() {
            let mut lines = Vec::new();
            for (cluster, result) in batch.results {
                lines.extend(header.take());
                lines.extend(
                    rows(result)
                        .into_iter()
                        .map(|row| (cluster, row.map(|cell| escape_to_one_line(&cell)))),
                );
            }
            for (column, cell) in lines.iter().flat_map(|(_, row)| row.iter().enumerate()) {
                widths[column] = widths[column].max(cell.chars().count());
            }
            for (cluster, row) in lines {
                let cells: Vec<String> =
                    row.iter().zip(widths).map(|(cell, width)| format!("{cell:<width$}")).collect();
                let line =
                    format!("{:<name_width$}  {}", escape_to_one_line(cluster), cells.join("  "));
                writeln!(out, "{}", sanitize_text(line.trim_end()))?;
            }
            out.flush()?;
        }
        Ok(calls.finish())
    }

    /// Merges the JSON that `run` prints in each cluster; see [`Responses::to_json`].
    pub(crate) fn print_json<C: FleetCommand>(
        &self,
        command: &C,
        run: fn(&C, &mut dyn Write) -> anyhow::Result<Outcome>,
        lists: &[&str],
        out: &mut dyn Write,
    ) -> anyhow::Result<Outcome> {
        let responses = self.read(command, move |command| {
            let mut json = Vec::new();
            let outcome = run(command, &mut json)?;
            Ok((serde_json::from_slice::<Value>(&json)?, outcome))
        });
        super::write(
            out,
            &self.with_totals(responses.to_json(lists, |(report, _)| report.clone())),
        )?;
        Ok(responses.outcome(|(_, outcome)| *outcome))
    }
}

/// Adds the name of a cluster to each record in these lists of its report.
pub(crate) fn label_records(report: &mut Value, lists: &[&str], cluster: &str) {
    for list in lists {
        let records = report.get_mut(list).and_then(Value::as_array_mut).into_iter().flatten();
        for record in records.filter_map(Value::as_object_mut) {
            record.insert("cluster".to_owned(), cluster.into());
        }
    }
}

impl<T> Responses<T> {
    /// Concatenates these lists of all reports. The other fields of a report go to its entry in `clusters`.
    pub(crate) fn to_json(&self, lists: &[&str], report_of: impl Fn(&T) -> Value) -> Value {
        let mut merged = json!({"version": super::VERSION, "complete": self.failures().next().is_none(), "clusters": self.clusters});
        let mut records = vec![Vec::new(); lists.len()];
        for (index, status) in self.clusters.iter().enumerate() {
            let Some((cluster, result)) =
                self.results.iter().find(|(name, _)| *name == status.cluster)
            else {
                continue;
            };
            let mut report = report_of(result);
            label_records(&mut report, lists, cluster);
            let Value::Object(mut fields) = report else {
                continue;
            };
            fields.remove("version");
            for (list, records) in lists.iter().zip(&mut records) {
                if let Some(Value::Array(own)) = fields.remove(*list) {
                    records.extend(own);
                }
            }
            merged["clusters"][index]["report"] = fields.into();
        }
        for (list, records) in lists.iter().zip(records) {
            merged[list] = records.into();
        }
        merged
    }

    /// Describes each cluster that failed, such as `eu (Unreachable)`.
    pub(crate) fn describe_failures(&self) -> Vec<String> {
        self.failures().map(|status| format!("{} ({:?})", status.cluster, status.state)).collect()
    }

    /// Ends text output with the clusters that it lacks, and returns the outcome.
    pub(crate) fn conclude(
        &self,
        of_result: impl Fn(&T) -> Outcome,
        out: &mut dyn Write,
    ) -> anyhow::Result<Outcome> {
        let failures = self.describe_failures();
        if !failures.is_empty() {
            let line = format!(
                "INCOMPLETE: no result from {} of {} clusters: {}",
                failures.len(),
                self.clusters.len(),
                failures.join(", ")
            );
            writeln!(out, "{}", sanitize_text(&escape_to_one_line(&line)))?;
        }
        Ok(self.outcome(of_result))
    }
}

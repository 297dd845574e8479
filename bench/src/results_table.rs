//! The results as a Markdown table.

use std::fmt;

use crate::latency_stats::median;
use crate::metrics::{Metric, Target};
use crate::scenario::Sample;
use crate::stack::Stack;

#[derive(Debug)]
pub struct Report {
    rows: Vec<Row>,
    /// The relative targets apply only to the Node.js baseline.
    has_relative_targets: bool,
}

#[derive(Debug)]
struct Row {
    metric: &'static Metric,
    ours: Vec<f64>,
    baseline: Vec<f64>,
}

impl Report {
    pub const fn new(has_relative_targets: bool) -> Self {
        Self { rows: Vec::new(), has_relative_targets }
    }

    /// Returns a one-line summary of the samples.
    pub fn add(&mut self, stack: &Stack, samples: &[Sample]) -> String {
        for (metric, value) in samples {
            let row = self.row(metric);
            if stack.is_baseline() { row.baseline.push(*value) } else { row.ours.push(*value) }
        }
        let summaries = samples
            .iter()
            .map(|(metric, value)| format!("{} {} {}", metric.name, format_value(*value), metric.unit));
        summaries.collect::<Vec<_>>().join("; ")
    }

    fn row(&mut self, metric: &'static Metric) -> &mut Row {
        let existing = self.rows.iter().position(|row| row.metric == metric);
        let index = existing.unwrap_or_else(|| {
            self.rows.push(Row { metric, ours: Vec::new(), baseline: Vec::new() });
            self.rows.len() - 1
        });
        &mut self.rows[index]
    }
}

impl Row {
    /// The median ratio over pairs of consecutive runs.
    fn ratio(&self) -> Option<f64> {
        let ratios: Vec<f64> =
            self.ours.iter().zip(&self.baseline).map(|(ours, other)| ours / other).collect();
        (!ratios.is_empty()).then(|| median(&ratios))
    }

    /// The formatted target and whether it was met; `None` for a relative target with no baseline.
    fn verdict(&self, has_relative_targets: bool) -> (String, Option<bool>) {
        let ratio = self.ratio().filter(|_| has_relative_targets);
        match self.metric.target {
            Target::None => (String::new(), None),
            Target::RatioAtLeast(target) => (format!("ratio ≥ {target}"), ratio.map(|ratio| ratio >= target)),
            Target::RatioAtMost(target) => (format!("ratio ≤ {target}"), ratio.map(|ratio| ratio <= target)),
            Target::AtLeast(target) => (format!("≥ {target}"), Some(median(&self.ours) >= target)),
            Target::AtMost(target) => (format!("≤ {target}"), Some(median(&self.ours) <= target)),
        }
    }
}

impl fmt::Display for Report {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(f, "| Measurement | Unit | Deskbell | Baseline | Ratio | Target | |")?;
        writeln!(f, "|---|---|---:|---:|---:|---|---|")?;

        for row in &self.rows {
            let (target, met) = row.verdict(self.has_relative_targets);
            let mark = met.map_or("", |met| if met { "✓" } else { "✗" });
            let baseline =
                if row.baseline.is_empty() { String::new() } else { format_value(median(&row.baseline)) };
            let ratio =
                row.ratio().filter(|ratio| ratio.is_finite()).map_or_default(|ratio| format!("{ratio:.2}"));
            let name = row.metric.name;
            let unit = row.metric.unit;
            let ours = format_value(median(&row.ours));
            writeln!(f, "| {name} | {unit} | {ours} | {baseline} | {ratio} | {target} | {mark} |")?;
        }
        Ok(())
    }
}

/// About three significant digits.
fn format_value(value: f64) -> String {
    match value.abs() {
        size if size >= 100.0 || size.fract() == 0.0 => format!("{value:.0}"),
        size if size >= 10.0 => format!("{value:.1}"),
        _ => format!("{value:.2}"),
    }
}

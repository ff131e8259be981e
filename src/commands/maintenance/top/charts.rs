//! Draws the recent values: a chart for each member and metric. All members share the scale of a
//! metric.

use std::time::Duration;

use ratatui::Frame;
use ratatui::layout::{Constraint, Layout, Rect};
use ratatui::style::{Color, Modifier};
use ratatui::text::{Line, Span};
use ratatui::widgets::{RenderDirection, Sparkline};

use super::chart_points::{ChartPoints, METRICS, Metric};
use super::output::MemberLoad;
use crate::commands::shared::wrap::without_middle;
use crate::output::human_duration;

/// The gap before each chart, in columns.
const SPACE: u16 = 2;
/// The minimum chart width. It fits the longest heading, because a truncated scale would show a
/// wrong number.
const MIN_WIDTH: u16 = 15;
const MAX_NAME: u16 = 20;
/// The width reserved for the current value next to a one-line chart.
const VALUE: u16 = 6;
/// The lines that each band needs for its headings and its time axis.
const FRAME: u16 = 2;
/// The number of heights that a character can show.
const EIGHTHS: f64 = 8.0;

/// The layout of the charts: the metrics side by side, in one or two bands. Each band has a row per
/// member.
pub(super) struct Charts<'a> {
    members: &'a [&'a MemberLoad],
    bands: u16,
    per_band: u16,
    name_width: u16,
    /// The size of a chart with its current value.
    width: u16,
    height: u16,
}

impl<'a> Charts<'a> {
    /// The largest layout that fits into this size; `None` if not all members fit.
    pub(super) fn fitting(members: &'a [&'a MemberLoad], width: u16, height: u16) -> Option<Self> {
        let count = u16::try_from(members.len()).ok()?;
        let names = members.iter().map(|it| Span::raw(it.label()).width());
        let name_width = u16::try_from(names.max()?).unwrap_or(u16::MAX);
        let name_width = name_width.min(MAX_NAME).min(width / 7);
        // Prefer two bands for a single member, because one band would make its charts tall and
        // narrow.
        let band_counts = if count == 1 { [2, 1] } else { [1, 2] };
        band_counts.into_iter().find_map(|bands| {
            let per_band = METRICS.len() as u16 / bands;
            let charts = Self {
                members,
                bands,
                per_band,
                name_width,
                width: ((width - name_width) / per_band).checked_sub(SPACE)?,
                height: (height / bands).checked_sub(FRAME)? / count,
            };
            (charts.width >= MIN_WIDTH && charts.height > 0).then_some(charts)
        })
    }

    pub(super) fn lines(&self) -> u16 {
        self.bands * (FRAME + self.height * self.members.len() as u16)
    }

    pub(super) fn draw(
        &self,
        frame: &mut Frame<'_>,
        area: Rect,
        chart_points: &ChartPoints,
        has_colors: bool,
    ) {
        let mut metrics = METRICS.iter().enumerate();
        let bands = Layout::vertical((0..self.bands).map(|_| Constraint::Fill(1)));
        let widths = (0..self.per_band).map(|_| self.width);
        let columns = Layout::horizontal([self.name_width].into_iter().chain(widths));
        let columns = columns.spacing(SPACE);

        for band in bands.split(area).iter() {
            let areas = columns.split(*band);
            let Some((names, columns)) = areas.split_first() else {
                return;
            };
            for (member, row) in self.members.iter().zip(self.rows(*names)) {
                let name = without_middle(&member.label(), self.name_width.into());
                frame.render_widget(Line::from(name), row);
            }

            for (column, (number, metric)) in columns.iter().zip(&mut metrics) {
                let bars: Vec<_> = self
                    .members
                    .iter()
                    .map(|it| chart_points.bars(it.id, number, self.bars()))
                    .collect();
                let color = if has_colors { metric.color } else { Color::Reset };
                self.draw_metric(frame, *column, metric, &bars, color);
                self.draw_times(frame, *column, chart_points.bar_time(self.bars()));
            }
        }
    }

    /// The number of bars in a chart.
    fn bars(&self) -> u16 {
        self.width - if self.height == 1 { VALUE } else { 0 }
    }

    /// The areas of the members, below the heading.
    fn rows(&self, column: Rect) -> impl Iterator<Item = Rect> {
        let height = self.height;
        (column.y + 1..column.bottom())
            .step_by(height.into())
            .map(move |y| Rect { y, height, ..column }.intersection(column))
    }

    fn draw_metric(
        &self,
        frame: &mut Frame<'_>,
        column: Rect,
        metric: &Metric,
        bars: &[Vec<Option<f64>>],
        color: Color,
    ) {
        let values = bars.iter().flatten().flatten().copied();
        let scale = round_up(values.fold(metric.min_scale, f64::max));
        let heading = Line::from(vec![
            Span::styled(metric.heading, Modifier::BOLD),
            Span::styled(format!(" 0–{}", (metric.format)(scale)), Modifier::DIM),
        ]);
        frame.render_widget(heading, column);

        for ((member, bars), row) in self.members.iter().zip(bars).zip(self.rows(column)) {
            let current = (metric.value)(member).map_or_else(|| "-".to_owned(), metric.format);
            frame.render_widget(Line::from(current).right_aligned(), row);
            // A multi-line chart starts one line lower, so that the line with the value separates
            // the members.
            let chart = Rect { y: row.y + u16::from(self.height > 1), width: self.bars(), ..row };
            let chart = chart.intersection(row);
            let steps = f64::from(chart.height) * EIGHTHS;
            // Draw zero as the lowest bar, so that only a missing value leaves a gap.
            let height = |value: f64| ((value / scale * steps).round() as u64).max(1);
            let bars = Sparkline::default()
                .data(bars.iter().map(|bar| bar.map(height)))
                .max(steps as u64)
                .direction(RenderDirection::RightToLeft)
                .style(color);
            frame.render_widget(bars, chart);
        }
    }

    fn draw_times(&self, frame: &mut Frame<'_>, column: Rect, bar_time: Duration) {
        let Some(mut area) = column.rows().next_back() else {
            return;
        };
        area.width = area.width.min(self.bars());
        let seconds = bar_time.saturating_mul(self.bars().into()).as_secs();
        let start = format!("-{} ", human_duration(seconds.cast_signed()));
        let width = usize::from(area.width);
        let line = match width.checked_sub(start.len() + " now".len()) {
            Some(rest) => format!("{start}{} now", "─".repeat(rest)),
            None => start,
        };
        frame.render_widget(Line::styled(line, Modifier::DIM), area);
    }
}

/// Rounds up to 1, 2, 5, 10, 20 and so on, so that the scale rarely changes.
fn round_up(value: f64) -> f64 {
    let power = 10_f64.powf(value.log10().floor());
    [1.0, 2.0, 5.0]
        .into_iter()
        .map(|step| step * power)
        .find(|step| *step >= value)
        .unwrap_or(10.0 * power)
}

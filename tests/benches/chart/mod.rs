//! Renders benchmark results as small log-log SVG charts that are readable on light and dark pages.

use std::fmt::Write;

const WIDTH: f64 = 640.0;
const HEIGHT: f64 = 360.0;
/// Bounds of the plot area: left, top, right, bottom.
const FRAME: [f64; 4] = [70.0, 42.0, 600.0, 306.0];
const COLOURS: [&str; 4] = ["#2f81f7", "#d9730d", "#2da44e", "#a371f7"];

/// The chart has its own background, because the page may be dark while the system theme is light.
const STYLE: &str = "text{font:13px sans-serif;fill:#1f2328}.ground{fill:#fff}.grid{stroke:#d0d7de}\
    @media(prefers-color-scheme:dark){text{fill:#e6edf3}.ground{fill:#0d1117}.grid{stroke:#30363d}}";

/// A line chart.
pub(crate) struct Chart<'a> {
    pub(crate) title: &'a str,
    /// Labels of the x and y axes.
    pub(crate) axes: [&'a str; 2],
    pub(crate) lines: Vec<Line<'a>>,
}

/// A named series of points.
pub(crate) struct Line<'a> {
    pub(crate) name: &'a str,
    pub(crate) points: Vec<[f64; 2]>,
}

impl Chart<'_> {
    pub(crate) fn svg(&self) -> String {
        let scales = [0, 1].map(|axis| self.scale(axis));
        let [left, top, right, bottom] = FRAME;
        let mut svg = format!(
            "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 {WIDTH} {HEIGHT}\" role=\"img\">\n\
             <title>{}</title>\n<style>{STYLE}</style>\n\
             <rect class=\"ground\" width=\"{WIDTH}\" height=\"{HEIGHT}\" rx=\"6\"/>\n",
            self.title
        );
        draw_text(&mut svg, [left, 24.0], "start", self.title);
        draw_text(&mut svg, [right, HEIGHT - 14.0], "end", self.axes[0]);
        draw_text(&mut svg, [left - 8.0, 24.0], "end", self.axes[1]);
        for decade in scales[0].decades() {
            let x = scales[0].coordinate(decade);
            draw_grid_line(&mut svg, [x, top], [x, bottom]);
            draw_text(&mut svg, [x, bottom + 18.0], "middle", &format_number(decade));
        }
        for decade in scales[1].decades() {
            let y = scales[1].coordinate(decade);
            draw_grid_line(&mut svg, [left, y], [right, y]);
            draw_text(&mut svg, [left - 8.0, y + 4.0], "end", &format_number(decade));
        }
        for (index, (line, colour)) in self.lines.iter().zip(COLOURS).enumerate() {
            line.draw(&mut svg, index, colour, &scales);
        }
        svg + "</svg>\n"
    }

    fn scale(&self, axis: usize) -> Scale {
        let all = self.lines.iter().flat_map(|line| &line.points);
        let logs: Vec<f64> = all.map(|point| point[axis].log10()).collect();
        let [left, top, right, bottom] = FRAME;
        let low = logs.iter().copied().fold(f64::MAX, f64::min);
        let high = logs.iter().copied().fold(f64::MIN, f64::max);
        Scale {
            low: (low + 1e-9).floor(),
            high: (high - 1e-9).ceil(),
            ends: [[left, right], [bottom, top]][axis],
        }
    }
}

/// Maps the logarithm of a value to a coordinate.
struct Scale {
    low: f64,
    high: f64,
    ends: [f64; 2],
}

impl Scale {
    fn coordinate(&self, value: f64) -> f64 {
        let fraction = (value.log10() - self.low) / (self.high - self.low).max(1.0);
        self.ends[0] + fraction * (self.ends[1] - self.ends[0])
    }

    /// Returns the powers of ten that the axis spans.
    fn decades(&self) -> impl Iterator<Item = f64> + use<> {
        let high = self.high;
        let all = std::iter::successors(Some(self.low), |it| Some(it + 1.0));
        all.take_while(move |it| *it <= high + 0.5).map(|it| 10_f64.powf(it))
    }
}

impl Line<'_> {
    fn draw(&self, svg: &mut String, index: usize, colour: &str, scales: &[Scale; 2]) {
        let to_position =
            |point: &[f64; 2]| [scales[0].coordinate(point[0]), scales[1].coordinate(point[1])];
        let positions: Vec<[f64; 2]> = self.points.iter().map(to_position).collect();
        let path: Vec<String> = positions.iter().map(|[x, y]| format!("{x:.1},{y:.1}")).collect();
        let path = path.join(" ");
        _ = writeln!(
            svg,
            "<polyline points=\"{path}\" fill=\"none\" stroke=\"{colour}\" stroke-width=\"2\"/>"
        );
        for [x, y] in positions {
            _ = writeln!(svg, "<circle cx=\"{x:.1}\" cy=\"{y:.1}\" r=\"3.5\" fill=\"{colour}\"/>");
        }
        let y = (0..index).fold(FRAME[1] + 14.0, |y, _| y + 18.0);
        let x = FRAME[0] + 12.0;
        _ = writeln!(
            svg,
            "<rect x=\"{x}\" y=\"{}\" width=\"14\" height=\"3\" fill=\"{colour}\"/>",
            y - 5.0
        );
        draw_text(svg, [x + 20.0, y], "start", self.name);
    }
}

fn draw_text(svg: &mut String, [x, y]: [f64; 2], anchor: &str, text: &str) {
    _ = writeln!(svg, "<text x=\"{x:.1}\" y=\"{y:.1}\" text-anchor=\"{anchor}\">{text}</text>");
}

fn draw_grid_line(svg: &mut String, [x1, y1]: [f64; 2], [x2, y2]: [f64; 2]) {
    _ = writeln!(svg, "<path class=\"grid\" d=\"M{x1:.1} {y1:.1}L{x2:.1} {y2:.1}\"/>");
}

/// Formats a number with thousands separators, as in the documentation.
pub(crate) fn format_number(value: f64) -> String {
    if value < 1.0 {
        return format!("{value:.1}");
    }
    let digits = format!("{value:.0}");
    let comma = |(index, digit): (usize, char)| {
        let remaining = digits.len() - index;
        let comma = (index > 0 && remaining.is_multiple_of(3)).then_some(',');
        comma.into_iter().chain([digit])
    };
    digits.chars().enumerate().flat_map(comma).collect()
}

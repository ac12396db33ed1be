//! The lines that `init` prints for a pipeline, also if a repository needs another tool to be rendered.

use std::collections::BTreeSet;
use std::io::{self, Write};
use std::path::Path;

use crate::base::advice::shell_quote;
use crate::base::source::normalize;
use crate::cli::inputs::files::read_file;
use crate::cli::inputs::repository::git;
use crate::cli::inputs::repository::other_tools::Tool;
use crate::cli::inputs::repository::walk::PathFilter;

const RENDER_WITH_ARGO: &str = r#"argocd app manifests NAME --revision "$(git rev-parse HEAD)""#;

/// Finds the bundles of each side anew, because a repository gains and loses them all the time.
const RENDER_WITH_FLEET: &str = r#"git ls-files ':(glob)**/fleet.y*ml' | while read -r file; do echo ---; fleet test "$(dirname "$file")"; done"#;

/// What keeps firebreak from seeing all of a repository by itself.
#[derive(Default)]
struct Needs {
    /// The tools that it does not imitate, each with a command that prints manifests.
    renderers: BTreeSet<(&'static str, String)>,
    /// Patterns of the files from which those commands start.
    rendered_inputs: BTreeSet<String>,
    /// The directories of the charts that have dependencies.
    wrapper_charts: BTreeSet<String>,
    has_flux_charts: bool,
    has_argo_charts: bool,
}

fn quoted(path: &Path) -> String {
    let path = normalize(path).display().to_string();
    shell_quote(if path.is_empty() { "." } else { &path }).clone()
}

fn render_command(tool: Tool, file: &Path) -> Option<String> {
    let dir = file.parent()?;
    match tool {
        Tool::Helmfile if dir.ends_with("helmfile.d") => {
            Some(format!("helmfile --file {} template", quoted(dir)))
        }
        Tool::Helmfile => Some(format!("helmfile --file {} template", quoted(file))),
        Tool::Fleet => Some(RENDER_WITH_FLEET.to_owned()),
        Tool::Jsonnet if file.ends_with("jsonnetfile.json") => None,
        Tool::Jsonnet if dir.join("spec.json").is_file() => {
            Some(format!("tk show --dangerous-allow-redirect {}", quoted(dir)))
        }
        Tool::Jsonnet => Some(format!("jsonnet --yaml-stream --jpath vendor {}", quoted(file))),
    }
}

/// Returns the pattern that leaves out what the command for this file renders, and nothing that it does not.
fn input_pattern(tool: Tool, file: &Path) -> String {
    match (tool, file.parent()) {
        (Tool::Fleet, _) => "fleet.y*ml".to_owned(),
        (Tool::Helmfile, Some(dir)) if dir.ends_with("helmfile.d") => anchored(dir),
        (Tool::Helmfile | Tool::Jsonnet, _) => anchored(file),
    }
}

fn anchored(path: &Path) -> String {
    Path::new(".").join(normalize(path)).display().to_string()
}

impl Needs {
    fn of(dir: &Path) -> Self {
        let mut needs = Self::default();
        for file in PathFilter::without_excludes().walk(dir).files {
            let text = read_file(&file).unwrap_or_default();
            let has_line = |wanted: &str| text.lines().any(|line| line.trim_end() == wanted);

            if let Some(tool) = Tool::of_file(&file, &text) {
                needs
                    .renderers
                    .extend(render_command(tool, &file).map(|command| (tool.name(), command)));
                needs.rendered_inputs.insert(input_pattern(tool, &file));
            } else if file.ends_with("Chart.yaml") && has_line("dependencies:") {
                needs.wrapper_charts.extend(file.parent().map(quoted));
            }

            let is_of_argo = has_line("kind: Application") || has_line("kind: ApplicationSet");
            if is_of_argo && text.lines().any(|line| line.trim() == "plugin:") {
                needs.renderers.insert(("the plugins of Argo CD", RENDER_WITH_ARGO.to_owned()));
                needs.rendered_inputs.insert(anchored(&file));
            }
            needs.has_flux_charts |= has_line("kind: HelmRelease");
            needs.has_argo_charts |= has_line("kind: ApplicationSet")
                || has_line("kind: Application") && text.contains("chart:");
        }
        needs
    }
}

/// Writes the commands that gate a pull request of the project in `dir`.
pub(super) fn write(dir: &Path, out: &mut dyn Write) -> io::Result<()> {
    let needs = Needs::of(dir);
    let branch = main_branch();
    let branch = shell_quote(&branch);
    writeln!(
        out,
        "\nCommit that, and run this in CI for each pull request. It fails only on what the change makes worse:\n"
    )?;

    if !needs.renderers.is_empty() {
        let commands: Vec<&str> =
            needs.renderers.iter().map(|(_, command)| command.as_str()).collect();
        write_rendering(&commands, &branch, out)?;

        // An input that is added later is not among these, so the gate refuses it until it is rendered too.
        write!(out, "  firebreak check --base {branch}")?;
        for pattern in &needs.rendered_inputs {
            write!(out, " --exclude {}", shell_quote(pattern))?;
        }
        writeln!(out)?;

        let tools: BTreeSet<&str> = needs.renderers.iter().map(|(tool, _)| *tool).collect();
        return writeln!(
            out,
            "\nfirebreak does not render {}, so it compares the output. Make `render` print all that one cluster gets, with the options \
             that you deploy with, and repeat the comparison for each cluster. The last line gates the policies and all other files.\n\n\
             To see what is wrong today, give that output to `firebreak risks`.",
            Vec::from_iter(tools).join(" or ")
        );
    }

    if needs.wrapper_charts.is_empty() {
        writeln!(out, "  firebreak check --base {branch}")?;
    } else {
        write_dependencies(&needs.wrapper_charts, &branch, out)?;
    }

    let remote = [
        (
            needs.has_flux_charts,
            "HelmReleases",
            "flux-local build all --enable-helm .",
            "`pip install flux-local` installs that renderer.",
        ),
        (
            needs.has_argo_charts,
            "Applications and ApplicationSets",
            RENDER_WITH_ARGO,
            "Repeat the `argocd` line with the NAME of each Application. It needs a login to Argo CD.",
        ),
    ];
    for (_, kinds, command, hint) in remote.iter().filter(|(is_used, ..)| *is_used) {
        writeln!(
            out,
            "\nOf the remote charts of {kinds}, that sees only the values. To compare their templates too, add:\n"
        )?;
        write_rendering(&[command], &branch, out)?;
        writeln!(out, "\n{hint}")?;
    }
    writeln!(
        out,
        "\nTo see what is wrong today, run `firebreak check` and `firebreak risks {}`.",
        quoted(dir)
    )
}

fn write_checkout(branch: &str, out: &mut dyn Write) -> io::Result<()> {
    writeln!(out, "  set -e\n  out=$(mktemp -d)")?;
    writeln!(out, r#"  git worktree add --detach "$out/base" "$(git merge-base {branch} HEAD)""#)
}

fn write_rendering(commands: &[&str], branch: &str, out: &mut dyn Write) -> io::Result<()> {
    write_checkout(branch, out)?;
    writeln!(out, "  render() {{")?;
    for command in commands {
        writeln!(out, "    echo ---; {command}")?;
    }
    writeln!(out, "  }}")?;
    writeln!(out, r#"  (cd "$out/base"; render) > "$out/before.yaml""#)?;
    writeln!(out, r#"  render > "$out/after.yaml""#)?;
    writeln!(out, r#"  firebreak check "$out/after.yaml" --base "$out/before.yaml""#)
}

fn write_dependencies(
    charts: &BTreeSet<String>,
    branch: &str,
    out: &mut dyn Write,
) -> io::Result<()> {
    let charts: Vec<&str> = charts.iter().map(String::as_str).collect();

    write_checkout(branch, out)?;
    writeln!(out, "  for chart in {}; do", charts.join(" "))?;
    writeln!(out, r#"    for side in . "$out/base"; do"#)?;
    writeln!(out, r#"      helm dependency update "$side/$chart" || echo "skipped $side/$chart""#)?;
    writeln!(out, "    done\n  done")?;
    writeln!(out, r#"  firebreak check --base "$out/base""#)?;
    writeln!(
        out,
        "\nfirebreak downloads nothing, so Helm fetches the dependencies of both sides. The gate reports a chart for which that fails."
    )
}

/// Returns the branch into which pull requests are most likely merged.
fn main_branch() -> String {
    let exists = |name: &&str| git::resolve_commit(name).is_ok();
    let usual = ["origin/main", "origin/master", "main", "master"].into_iter().find(exists);
    git::output_of(&["symbolic-ref", "--short", "refs/remotes/origin/HEAD"])
        .unwrap_or_else(|_| usual.unwrap_or("origin/main").to_owned())
}

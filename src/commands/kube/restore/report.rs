//! The messages of `kube restore`: what the manifest lacks, and the commands that create its objects.

use std::path::Path;

use crate::base::{Reporter, counted, printable, shell_word};
use crate::kubernetes::conflicts::{Conflicts, Planned, arguments, new_definitions};
use crate::kubernetes::deletion::Part;
use crate::kubernetes::plan::{Plan, is_definition};
use crate::kubernetes::wording::APPLY;

/// Prints the revisions that differ from the requested one.
pub(super) fn name_revisions(parts: &[Part], asked: i64, reporter: &Reporter) {
    for Part { selected, revision } in parts.iter().filter(|it| it.revision != asked) {
        let named = selected.named.as_ref().filter(|_| parts.len() > 1);
        let named = named.map(|it| format!(" of the {it}")).unwrap_or_default();
        let message = format!("reading revision {revision}, before the deletion{named}");
        reporter.status(&printable(message.as_bytes()));
    }
}

pub(super) struct Report<'a> {
    pub(super) plan: &'a Plan,
    pub(super) conflicts: &'a Conflicts,
    pub(super) with_resources: bool,
    pub(super) reporter: &'a Reporter,
}

impl Report<'_> {
    /// A line break in a name could look like a further command.
    fn status(&self, message: &str) {
        self.reporter.status(&printable(message.as_bytes()));
    }

    fn labelled(&self, label: &str, text: &str) {
        self.reporter.labelled(label, &printable(text.as_bytes()));
    }

    /// Precedes the manifest, and so the errors of a kubectl that reads it from a pipe.
    pub(super) fn warn(&self) {
        let warn = |message: &str| self.reporter.warn_always(&printable(message.as_bytes()));
        for warning in self.plan.warnings.iter().chain(&self.conflicts.warnings) {
            warn(warning);
        }
        for key in &self.plan.elsewhere {
            warn(&format!("{key} is left out: it is below another prefix"));
        }
        for (object, item) in self.refused_by_apply() {
            let name = arguments(&object.manifest.name());
            warn(&format!(
                "{name} has {item} twice: kubectl apply refuses the object, unlike create and replace"
            ));
            if is_applied(object) {
                warn(&format!(
                    "after create or replace, the next kubectl apply can delete fields of {name}: run `kubectl apply set-last-applied` with its original file first"
                ));
            }
        }
        let has_data = |it: &Planned| {
            it.manifest.name().kind == "secret" && it.manifest.json().get("data").is_some()
        };
        if self.plan.objects.iter().any(has_data) && is_output_shared() {
            let file = output_file().unwrap_or_else(|| "FILE".to_owned());
            warn(&format!(
                "the manifest has secrets, and other users can read it: run `chmod 600 {file}`"
            ));
        }
    }

    pub(super) fn summarize(&self) {
        self.list_left_out();
        for object in &self.plan.objects {
            self.describe(object);
        }
        for note in &self.conflicts.notes {
            self.status(note);
        }
        let objects = counted(self.plan.objects.len() as u64, "object", "objects");
        match self.plan.left_out.len() + self.plan.elsewhere.len() {
            0 => self.status(&objects),
            left_out => self.status(&format!("{objects}, {left_out} left out")),
        }
        self.advise();
    }

    fn list_left_out(&self) {
        let (events, others): (Vec<_>, Vec<_>) = self
            .plan
            .left_out
            .values()
            .partition(|(name, _)| name.kind == "event");
        for (name, reason) in others {
            self.labelled("left out", &format!("{}: {reason}", arguments(name)));
        }
        if !events.is_empty() {
            self.labelled("left out", &counted(events.len() as u64, "event", "events"));
        }
    }

    fn describe(&self, object: &Planned) {
        let name = object.manifest.name();
        if is_definition(&name) && !self.with_resources {
            self.labelled(
                "left out",
                &format!("the resources of {}: --with-resources adds them", name.name),
            );
        }
        if !object.owners.is_empty() && !object.exists {
            let owners = object.owners.join(", ");
            self.labelled("owner dropped", &format!("{}: {owners}", arguments(&name)));
        }
        let dropped = object.manifest.dropped();
        if !dropped.is_empty() && !object.exists {
            let fields = dropped.join(", ");
            self.labelled("dropped", &format!("{}: {fields}", arguments(&name)));
        }
        let finalizers = object.manifest.finalizers();
        if !finalizers.is_empty() {
            self.status(&format!(
                "{name} has the finalizer {}",
                finalizers.join(", ")
            ));
        }
    }

    /// Whether the advised command is a server-side apply.
    fn needs_apply(&self) -> bool {
        let (objects, conflicts) = (&self.plan.objects, self.conflicts);
        if objects.iter().all(|it| it.exists) {
            let needs_merge = conflicts.needs_merge || objects.iter().any(is_applied);
            return needs_merge && !conflicts.is_immutable;
        }
        // The cluster makes this account at once, so that `kubectl create` would come too late.
        let is_missing_account = |it: &Planned| {
            !it.exists && it.key.starts_with("/serviceaccounts/") && it.key.ends_with("/default")
        };
        conflicts.has_new_account
            || !conflicts.volumes.is_empty()
            || objects.iter().any(is_missing_account)
            || objects.iter().any(|it| !it.exists && is_applied(it))
            || !new_definitions(objects).is_empty()
    }

    /// The objects that the advised command refuses, each with its duplicate item.
    fn refused_by_apply(&self) -> impl Iterator<Item = (&Planned, String)> {
        let needs_apply = self.needs_apply();
        let objects = self.plan.objects.iter().filter(move |_| needs_apply);
        objects.filter_map(|it| Some((it, it.manifest.duplicate()?)))
    }

    fn advise(&self) {
        let (objects, conflicts) = (&self.plan.objects, self.conflicts);
        let file = output_file().unwrap_or_else(|| "-".to_owned());
        let kubectl = |verb: &str| format!("kubectl {verb} -f {file}");
        // A manager replaces and removes its own fields without a conflict, so that each restore needs a new one.
        let apply = format!("{APPLY}-{:08x}", fastrand::u32(..));
        let overwrite = format!("{apply} --force-conflicts");
        let existing = objects.iter().filter(|it| it.exists).count();
        if existing == objects.len() {
            if !conflicts.is_immutable {
                self.status("the cluster's objects can be newer: the next command overwrites their later changes");
            }
            let message = if conflicts.is_immutable {
                "all of them exist".to_owned()
            } else if self.needs_apply() {
                format!(
                    "all of them exist, and keep the fields that were added; next: {}",
                    kubectl(&overwrite)
                )
            } else {
                format!("all of them exist; next: {}", kubectl("replace"))
            };
            return self
                .reporter
                .status_verbatim(&printable(message.as_bytes()));
        }
        let definitions = new_definitions(objects);
        let (verb, effect) = if !conflicts.volumes.is_empty() {
            (overwrite.as_str(), "kubectl overwrites their fields")
        } else if self.needs_apply() {
            (
                apply.as_str(),
                "get only the fields that they lack; if a field differs, kubectl reports a conflict and leaves the object unchanged",
            )
        } else {
            ("create", "kubectl leaves these unchanged")
        };
        for object in objects.iter().filter(|it| it.exists) {
            self.labelled("exists", &arguments(&object.manifest.name()));
        }
        if existing > 0 {
            self.status(&format!("{existing} of them exist already, and {effect}"));
        }
        for command in &conflicts.commands {
            self.labelled("first", command);
        }
        if !definitions.is_empty() {
            self.status("kubectl finds a custom kind only once its definition exists: the first attempt reports errors");
            let names: Vec<_> = definitions.iter().map(|name| shell_word(name)).collect();
            let wait = format!(
                "kubectl wait --for condition=established crd {}",
                names.join(" ")
            );
            self.labelled("first", &format!("{} || {wait}", kubectl(&apply)));
        }
        self.labelled("next", &kubectl(verb));
        if self.refused_by_apply().any(|(object, _)| !object.exists) {
            self.status("kubectl create adds the objects that apply refuses, and reports errors for the others");
            self.labelled("then", &kubectl("create"));
        }
    }
}

/// Whether the object has the annotation of `kubectl apply`, which only [`APPLY`] keeps.
fn is_applied(object: &Planned) -> bool {
    let annotation = "/metadata/annotations/kubectl.kubernetes.io~1last-applied-configuration";
    object.manifest.json().pointer(annotation).is_some()
}

/// The file to which standard output is redirected, as a word for a shell.
fn output_file() -> Option<String> {
    let target = Path::new("/proc/self/fd/1").read_link().ok();
    let file = target.filter(|target| target.is_file())?;
    let folder = std::env::current_dir().unwrap_or_default();
    let file = file.strip_prefix(folder).unwrap_or(&file);
    Some(shell_word(&file.to_string_lossy()).to_string())
}

/// Whether standard output is a file that its group or all users can read.
#[cfg(unix)]
fn is_output_shared() -> bool {
    use std::os::unix::fs::MetadataExt;
    let file = Path::new("/dev/stdout").metadata();
    file.is_ok_and(|file| file.is_file() && file.mode() & 0o044 != 0)
}

#[cfg(not(unix))]
fn is_output_shared() -> bool {
    false
}

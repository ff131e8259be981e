//! The messages of `kube restore`: what the manifest lacks, and the commands that create its
//! objects.

use std::collections::BTreeSet;
use std::path::Path;

use etcdtool_client::base::{Reporter, Suggestion, counted, message, printable, shell_word};
use etcdtool_kubernetes::conflicts::{Conflicts, Planned, arguments};
use etcdtool_kubernetes::deletion::Part;
use etcdtool_kubernetes::handover::Handover;
use etcdtool_kubernetes::helm::release_warning;
use etcdtool_kubernetes::kubectl::{KubectlPlan, Verb};
use etcdtool_kubernetes::plan::{KubeRestorePlan, is_definition};
use etcdtool_kubernetes::wording::{APPLY, naming, shown};

/// Prints the revisions that differ from the requested one.
pub(super) fn name_revisions(parts: &[Part], asked: i64, reporter: &Reporter) {
    for Part { selected, revision } in parts.iter().filter(|part| part.revision != asked) {
        let named = match &selected.named {
            Some(name) if parts.len() > 1 => format!(" of the {name}"),
            _ => String::new(),
        };
        let message = format!("reading revision {revision}, before the deletion{named}");
        reporter.status(&printable(message.as_bytes()));
    }
}

pub(super) struct Report<'a> {
    pub(super) plan: &'a KubeRestorePlan,
    pub(super) conflicts: &'a Conflicts,
    pub(super) kubectl: KubectlPlan,
    pub(super) handovers: Vec<Handover>,
    pub(super) with_resources: bool,
    /// The suggested `kube undelete` command, with this run's prefix and encryption flags.
    pub(super) undelete: Suggestion,
    pub(super) reporter: &'a Reporter,
}

impl Report<'_> {
    /// Prints an escaped status line, because a line break in a name could make the rest look like
    /// another command.
    fn status(&self, message: &str) {
        self.reporter.status(&printable(message.as_bytes()));
    }

    fn labelled(&self, label: &str, text: &str) {
        self.reporter.labelled(label, &printable(text.as_bytes()));
    }

    /// Prints the warnings. They come before the manifest, and therefore before any errors from a
    /// kubectl that reads it from a pipe.
    pub(super) fn warn(&self) {
        let warn = |message: &str| self.reporter.warn_always(&printable(message.as_bytes()));
        for warning in self.plan.warnings.iter().chain(&self.conflicts.warnings) {
            warn(warning);
        }
        if let Some(warning) = release_warning(&self.plan.objects) {
            warn(&warning);
        }
        for object in &self.conflicts.cancellable {
            let name = shown(&arguments(object));
            let command = naming(self.undelete.clone(), object);
            self.reporter
                .warn_always(&message!("{name} still exists: `{}` cancels its deletion", command));
        }
        for key in &self.plan.elsewhere {
            warn(&format!("{key} is left out: it is under another prefix"));
        }

        for object in &self.kubectl.refused {
            let name = arguments(&object.name);
            let item = &object.duplicate;
            warn(&format!(
                "{name} has {item} twice: kubectl apply rejects the object, but create and replace do not"
            ));
            if object.is_applied {
                warn(&format!(
                    "after create or replace, the next kubectl apply can delete fields of {name}: run `kubectl apply set-last-applied` with its original file first"
                ));
            }
        }

        let has_data = |Planned { manifest, .. }: &Planned| {
            manifest.name().kind == "secret" && manifest.json().get("data").is_some()
        };
        if self.plan.objects.iter().any(has_data) && is_output_shared() {
            let file = output_file().unwrap_or_else(|| "FILE".to_owned());
            warn(&format!(
                "the manifest contains secrets, and other users can read it: run `chmod 600 {file}`"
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
        self.advise_handovers();
    }

    fn list_left_out(&self) {
        let (events, others): (Vec<_>, Vec<_>) =
            self.plan.left_out.values().partition(|(name, _)| name.kind == "event");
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
            self.status(&format!("{name} has the finalizer {}", finalizers.join(", ")));
        }
    }

    fn advise(&self) {
        let plan = &self.kubectl;
        let print_first = || {
            for command in &self.conflicts.commands {
                self.labelled("first", command);
            }
        };
        let Some(verb) = plan.verb else {
            print_first();
            return self.reporter.status_verbatim("all of them already exist");
        };

        let file = output_file().unwrap_or_else(|| "-".to_owned());
        // Use a new field manager for each restore, because a manager can replace and remove its
        // own fields without a conflict.
        let apply = format!("{APPLY}-{:08x}", fastrand::u32(..));
        let command = |verb| match verb {
            Verb::Create if plan.has_unchecked_fields => {
                format!("kubectl create --validate=warn -f {file}")
            }
            Verb::Create => format!("kubectl create -f {file}"),
            Verb::Apply => format!("kubectl {apply} -f {file}"),
            Verb::Overwrite => format!("kubectl {apply} --force-conflicts -f {file}"),
            Verb::Replace => format!("kubectl replace -f {file}"),
        };

        if verb == Verb::Overwrite {
            self.list_added_fields();
        }
        if plan.all_exist {
            print_first();
            self.status("the cluster's objects may be newer: the next command will overwrite their later changes");
            let effect = match verb {
                Verb::Overwrite => ", and will keep any fields that were added later",
                _ => "",
            };
            let message = format!("all of them already exist{effect}; next: {}", command(verb));
            return self.reporter.status_verbatim(&printable(message.as_bytes()));
        }

        self.list_existing(verb);
        if plan.has_unchecked_fields && verb == Verb::Apply {
            self.status("if kubectl reports a field that is not declared in the schema, its CRD has dropped it: remove it from the manifest");
        }

        print_first();
        if !plan.new_definitions.is_empty() {
            self.status("kubectl only recognizes a custom kind once its CRD exists, so the first attempt will report errors");
            let names: Vec<_> = plan.new_definitions.iter().map(|name| shell_word(name)).collect();
            let wait = format!("kubectl wait --for condition=established crd {}", names.join(" "));
            self.labelled("first", &format!("{} || {wait}", command(Verb::Apply)));
        }
        self.labelled("next", &command(verb));
        if plan.needs_create_afterwards() {
            self.status("kubectl create adds the objects that apply rejects, and reports errors for the others");
            self.labelled("then", &command(Verb::Create));
        }
    }

    fn advise_handovers(&self) {
        if self.handovers.is_empty() {
            return;
        }

        let managers = managers(&self.handovers);
        self.status(&format!(
            "kubectl will take over fields that belong to {managers}: without the following commands, the next server-side apply cannot change or remove them"
        ));
        self.status("run them before that apply, and suspend automatic syncs until then; they skip objects that kubectl did not restore");
        for handover in &self.handovers {
            self.labelled("then", &handover.command);
        }
        for handover in self.handovers.iter().filter(|it| !it.is_complete) {
            self.warn_of_unowned_fields(handover);
        }
    }

    fn warn_of_unowned_fields(&self, handover: &Handover) {
        let name = arguments(&handover.name);
        let managers = managers([handover]);
        let warning = format!(
            "{name} has too many fields to hand back to {managers} in one command, so its patch leaves them without an owner: let {managers} apply the unchanged configuration once; otherwise, fields that an upgrade removes will be left behind"
        );
        self.reporter.warn_always(&printable(warning.as_bytes()));
    }

    /// Lists the fields that were added later. They stay, because an apply does not remove other
    /// managers' fields.
    fn list_added_fields(&self) {
        for (name, fields) in &self.conflicts.added_fields {
            self.labelled("kept", &format!("{}: {}", arguments(name), fields.join(", ")));
        }
        if !self.conflicts.added_fields.is_empty() {
            self.status(
                "these fields were added later and will be kept: use `kubectl edit` to remove them",
            );
        }
    }

    fn list_existing(&self, verb: Verb) {
        for name in &self.kubectl.existing {
            self.labelled("exists", &arguments(name));
        }
        let effect = match verb {
            Verb::Create => "kubectl leaves existing objects unchanged",
            Verb::Apply => {
                "kubectl only adds missing fields to existing objects; if a field differs, kubectl reports a conflict and leaves the object unchanged"
            }
            Verb::Overwrite | Verb::Replace => "kubectl overwrites the fields of existing objects",
        };
        if let existing @ 1.. = self.kubectl.existing.len() {
            let objects = counted(existing, "object already exists", "objects already exist");
            self.status(&format!("{objects}: {effect}"));
        }
    }
}

/// The names of the managers, for a sentence.
fn managers<'a>(handovers: impl IntoIterator<Item = &'a Handover>) -> String {
    let names: BTreeSet<_> =
        handovers.into_iter().flat_map(|it| &it.managers).map(String::as_str).collect();
    Vec::from_iter(names).join(" and ")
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

package org.quorate.export.pcs;

import static org.quorate.export.pcs.command.ScriptText.INDENTATION;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.cib.XmlElement;
import org.quorate.cib.XmlText;
import org.quorate.export.ExportOptions;
import org.quorate.export.ExportResult;
import org.quorate.export.InitialDefaults;
import org.quorate.export.TaskNotice;
import org.quorate.export.cib.SettingConflicts;
import org.quorate.export.pcs.command.PcsPlan;
import org.quorate.export.pcs.command.PcsPlan.Part;
import org.quorate.export.pcs.command.PcsPlan.Setup;
import org.quorate.export.pcs.command.PcsVersion;
import org.quorate.export.pcs.command.Roles;
import org.quorate.export.pcs.command.ScriptText;
import org.quorate.export.pcs.command.ShellQuoting;
import org.quorate.export.pcs.command.Spelling;
import org.quorate.export.pcs.command.Step;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Info;

/// A plan as the commands that an administrator would type: `setup`, `build` and `push`.
final class PlainScript {
    private final PcsPlan plan;
    private final PcsVersion version;
    private final Info info;
    private final boolean replacesDefaults;
    private final ExportOptions options;
    private final List<String> refusals;
    private final StoredPasswords stored;
    private final Spelling spelling;
    private final ScriptText text = new ScriptText();

    PlainScript(PcsPlan plan, PcsVersion version, Design design, ExportOptions options, List<String> refusals, StoredPasswords stored) {
        this.plan = plan;
        this.version = version;
        info = design.info();
        replacesDefaults = InitialDefaults.areReplaced(design, options);
        this.options = options;
        this.refusals = refusals;
        this.stored = stored;
        spelling = Spelling.spelledOut(version);
    }

    /// @param cib of the design
    ExportResult render(List<String> watchdogNotice, XmlElement cib) {
        List<String> conflicts = SettingConflicts.ofMerge(cib);
        head(watchdogNotice);
        plan.setup().ifPresent(this::setup);
        new BuildText(parts(false), spelling, plan.secrets(), portChecks("require_port", false), conflicts, replacesDefaults).write(text);
        if (!conflicts.isEmpty()) {
            ScriptSnippet.functions(text, "checks/operator-setting.bash");
        }
        checkFunctions();
        offlineFunctions();
        text.line("");
        text.line("[[ ${1-} != setup && ${1-} != build || $(pcs --version 2>/dev/null) == %s.* ]] ||".formatted(version.number()));
        text.line(INDENTATION + "echo 'Warning: this script is for pcs %s. Export it again for the pcs of this computer.' >&2"
                .formatted(version.number()));
        text.lines("""

                case ${1-} in
                    %s) "$@" ;;
                    *) grep '^#  ' "$0"; exit 2 ;;
                esac""".formatted(plan.setup().isPresent() ? "setup | build | push" : "build | push"));
        return text.result(plan.leftOut());
    }

    /// A call of a shared check for each remote node that `setup` adds, or for each that `push` adds.
    private List<String> portChecks(String function, boolean inSetup) {
        Set<ElementId> early = parts(true).stream().flatMap(part -> part.steps().stream()).flatMap(step -> step.from().stream())
                .collect(Collectors.toSet());
        return plan.remotes().stream().filter(remote -> early.contains(remote.element()) == inSetup)
                .flatMap(remote -> spelling.command(function, List.of(remote.name(), remote.address(), remote.port())).stream()).toList();
    }

    private void checkFunctions() {
        if (!portChecks("require_unblocked_port", true).isEmpty()) {
            ScriptSnippet.functions(text, "checks/remote-firewall.bash");
        }
        if (!portChecks("require_port", false).isEmpty()) {
            ScriptSnippet.functions(text, "checks/remote-port.bash");
        }
        if (!plan.secrets().names().isEmpty()) {
            ScriptSnippet.functions(text, "checks/secrets.bash");
            ScriptSnippet.functions(text, "pcs/fill-secrets.bash");
            text.line("");
            stored.write(text, plan.secrets());
            text.lines(String.join("\n",
                    spelling.command("[[ ${1-} != setup && ${1-} != build ]] || require_secrets", plan.secrets().names())));
        }
    }

    /// pcs refuses attributes and fencing levels of nodes that the CIB lacks.
    private void offlineFunctions() {
        List<XmlElement> nodes = plan.nodes().stream()
                .map(node -> new XmlElement("node", new TreeMap<>(Map.of("id", node.id(), "uname", node.name())), List.of())).toList();
        String xml = ShellQuoting.block(XmlText.of(new XmlElement("nodes", Map.of(), nodes)).strip());
        text.lines("""

                # prepare_offline: lets build use a CIB file on any computer. An empty CIB gets what a new cluster has after setup.
                prepare_offline() {
                    allow_missing_agents
                    if ! grep -q '<node ' before.xml; then
                        CIB_file=before.xml cibadmin --replace -o nodes --xml-text %s""".formatted(xml));
        Spelling onTheCopy = Spelling.onFile("before.xml", version);
        parts(true).forEach(part -> text.steps(part.steps(), onTheCopy, INDENTATION.repeat(2)));
        text.line(INDENTATION + "fi");
        if (parts(true).stream().anyMatch(Part::addsRemoteNodes)) {
            text.line(INDENTATION + "grep -q 'type=\"remote\"' before.xml ||");
            text.line(INDENTATION.repeat(2)
                    + "echo 'new.xml will lack the remote nodes, because setup adds them to a running cluster.' >&2");
        }
        text.line("}");
        ScriptSnippet.functions(text, "pcs/missing-agents.bash");
    }

    private void head(List<String> watchdogNotice) {
        String variables = stored.toSupply(plan.secrets()).stream().map(name -> name + "=... ").collect(Collectors.joining());
        text.title(info, "Builds the " + plan.cluster() + " with pcs " + version.number() + ". Run as root on "
                + plan.nodes().stream().map(PcsPlan.Member::name).findFirst().orElse("a cluster node") + ":");
        text.line("#");
        text.line("#   " + variables + "bash THIS-FILE " + (plan.setup().isPresent() ? "setup | " : "") + "build [CIB] | push");
        text.line("#");
        if (plan.setup().isPresent()) {
            text.line("#   setup   creates the cluster on new hosts; run it once. " + FormingText.DEFAULT_CLUSTER_NOTICE
                    + (plan.guests().isEmpty() ? ""
                            : " After setup, copy /etc/pacemaker/authkey into the guest images, and enable pacemaker_remote there"));
        }
        text.line("#   build   builds new.xml from the current configuration or from a file; changes nothing in the cluster");
        text.line("#   push    applies new.xml in one step. Review it first:  pcs -f new.xml config");
        if (plan.setup().isPresent()) {
            text.comment("Before setup, prepare each machine with the script of 'quorate export --format hosts'.");
        }
        text.paragraph(TaskNotice.of(info));
        text.paragraph(watchdogNotice);
        text.list("Goals (simulated):", options.goals());
        text.shortcomings(options.findings(), plan.leftOut());
        text.refusals(refusals);
        text.lines("""

                # shellcheck disable=SC2016,SC2034,SC2088,SC2317    # values of the design are not meant to expand
                set -euo pipefail
                umask 077""");
        if (version.hasRoleVariables() && plan.hasRoles()) {
            Roles.VARIABLES.forEach(text::line);
        }
    }

    private void setup(Setup setup) {
        FormingText forming = new FormingText(setup, spelling);
        text.lines("\nsetup() {");
        text.inside(portChecks("require_unblocked_port", true));
        text.line(INDENTATION + "# Membership");
        text.inside(forming.auth(plan.remotes().stream().flatMap(remote -> Stream.of(remote.name(), "addr=" + remote.address())).toList()),
                plan.nodes());
        text.inside(forming.cluster(), plan.nodes());
        forming.watchdogTimeout().ifPresent(command -> text.inside(List.of(command)));
        text.parts(parts(true).stream().filter(Part::addsRemoteNodes).toList(),
                Spelling.live(version), INDENTATION);
        text.line("}");
    }

    private List<Part> parts(boolean early) {
        return plan.parts().stream()
                .map(part -> part.withSteps(part.steps().stream().filter(step -> isEarly(part, step) == early).toList()))
                .filter(part -> !part.steps().isEmpty()).toList();
    }

    /// Remote nodes are made while nothing runs yet, so that no service starts elsewhere in the meantime.
    private boolean isEarly(Part part, Step step) {
        return plan.setup().isPresent() && part.addsRemoteNodes() && !(step instanceof Step.Insert)
                || step instanceof Step.Insert insert && insert.needsSbd()
                        && plan.setup().flatMap(Setup::sbd).isPresent();
    }
}

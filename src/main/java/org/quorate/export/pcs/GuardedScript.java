package org.quorate.export.pcs;

import static org.quorate.export.pcs.command.ScriptText.INDENTATION;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.agents.AttributeWriterTable;
import org.quorate.export.DeploymentStages;
import org.quorate.export.ExportOptions;
import org.quorate.export.ExportResult;
import org.quorate.export.TaskNotice;
import org.quorate.export.pcs.command.PcsPlan;
import org.quorate.export.pcs.command.PcsPlan.Device;
import org.quorate.export.pcs.command.PcsPlan.Setup;
import org.quorate.export.pcs.command.PcsVersion;
import org.quorate.export.pcs.command.Roles;
import org.quorate.export.pcs.command.ScriptText;
import org.quorate.export.pcs.command.ShellQuoting;
import org.quorate.export.pcs.command.Spelling;
import org.quorate.model.Design;
import org.quorate.model.Info;

/// Writes the guarded script: the variables and commands of one design, followed by the [Runner] or by the lines that load it.
final class GuardedScript {
    private final PcsPlan plan;
    private final PcsVersion version;
    private final Info info;
    private final List<String> laterStages;
    private final List<String> ownWriters;
    private final ExportOptions options;
    private final List<String> refusals;
    private final Optional<EmbeddedCib> embedded;
    private final StoredPasswords stored;
    private final Spelling spelling;
    private final ScriptText text = new ScriptText();
    private final RunnerCall runner;

    /// @param refusals see [PcsRefusals]
    /// @param embedded empty: the script builds the configuration with pcs commands
    GuardedScript(PcsPlan plan, PcsVersion version, Design design, ExportOptions options, List<String> refusals,
            Optional<EmbeddedCib> embedded, StoredPasswords stored) {
        this.stored = stored;
        this.plan = plan;
        this.version = version;
        info = design.info();
        laterStages = DeploymentStages.firstResources(design);
        ownWriters = AttributeWriterTable.own(List.of(design.topology()));
        this.options = options;
        this.refusals = refusals;
        this.embedded = embedded;
        spelling = Spelling.guarded(plan.secrets(), version);
        runner = new RunnerCall(text, options.runner());
    }

    ExportResult render(List<String> watchdogNotice) {
        header(watchdogNotice);
        runner.begin();
        variables();
        plan.setup().ifPresent(this::forming);
        text.function("configuration", this::configuration);
        runner.end();
        return text.result(plan.leftOut());
    }

    private void header(List<String> watchdogNotice) {
        text.title(info, "The " + plan.cluster() + ", for pcs " + version.number() + ". See --help; --plan changes nothing.");
        text.comment("Without a terminal, a first build and a plan that only adds are applied without asking.");
        text.line("#");
        runner.describe();
        text.comment(embedded.isPresent() ? "The configuration is one embedded CIB. pcs does not check parameters in this mode."
                : "In configuration, 'new' runs pcs on a copy of the CIB. The runner plans and applies the differences.");
        text.paragraph(prerequisites());
        text.paragraph(TaskNotice.of(info));
        text.paragraph(watchdogNotice);
        text.list("Goals (simulated):", options.goals());
        text.shortcomings(options.findings(), plan.leftOut());
        text.refusals(refusals);
    }

    private List<String> prerequisites() {
        List<String> sentences = new ArrayList<>();
        if (plan.setup().isPresent() || hasNodesToJoin()) {
            sentences.add("First prepare the machines with the host script, from 'quorate export --format hosts'.");
        }
        if (!stored.toSupply(plan.secrets()).isEmpty()) {
            sentences.add("The script reads these secrets from the environment, or asks for them: "
                    + String.join(", ", stored.toSupply(plan.secrets())) + ".");
        }
        return sentences;
    }

    private boolean hasNodesToJoin() {
        return !plan.remotes().isEmpty() || !plan.guests().isEmpty();
    }

    private void variables() {
        Optional<Setup> setup = plan.setup();
        List<String> phases = new ArrayList<>(setup.isPresent() ? List.of("auth", "setup") : List.of());
        if (hasNodesToJoin()) {
            phases.add("keys");
        }
        phases.addAll(List.of("configure", "verify"));
        runner.variable("CLUSTER", plan.clusterName());
        runner.variable("PCS", version.number());
        runner.variable("BUILD", embedded.isPresent() ? "cib" : "pcs");
        runner.array("PHASES", phases.stream());
        runner.array("NODES", plan.nodes().stream().flatMap(node -> Stream.of(node.id(), node.name())));
        setup.ifPresent(made -> {
            runner.array("HOSTS", Stream.concat(plan.nodes().stream().map(PcsPlan.Member::name), made.device().map(Device::host).stream()));
            runner.array("ADDRESSES", made.addresses().stream());
            runner.variable("QNETD_HOST", made.device().map(Device::host).orElse(""));
            runner.array("MANUAL_OPTIONS", made.byHand().stream());
        });
        runner.array("SECRETS", plan.secrets().names().stream());
        stored.write(text, plan.secrets());
        runner.harmlessNames(stored.harmlessNames());
        sentences("FORCED", plan.forced());
        if (!laterStages.isEmpty()) {
            runner.array("LATER_STAGES", laterStages.stream());
        }
        runner.ownWriters(ownWriters);
        if (embedded.isEmpty() && plan.hasRoles() && version.hasRoleVariables()) {
            Roles.VARIABLES.forEach(text::line);
        }
    }

    /// An array with one element on each line.
    private void sentences(String name, List<String> sentences) {
        text.lines(sentences.stream().map(sentence -> INDENTATION + ShellQuoting.word(ShellQuoting.comment(sentence)) + "\n")
                .collect(Collectors.joining("", name + (sentences.isEmpty() ? "=(" : "=(\n"), ")")));
    }

    private void forming(Setup setup) {
        FormingText forming = new FormingText(setup, spelling);
        text.function("auth", () -> text.inside(forming.auth(List.of()), plan.nodes()));
        text.function("form", () -> text.inside(forming.cluster(), plan.nodes()));
    }

    private void configuration() {
        if (embedded.isPresent()) {
            embedded.get().write(text, plan.secrets());
        } else if (plan.parts().isEmpty()) {
            text.line(INDENTATION + ":");
        } else {
            text.parts(plan.parts(), spelling, INDENTATION);
        }
    }
}

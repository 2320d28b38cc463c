package org.quorate.export.pcs;

import static org.quorate.export.pcs.ScriptText.INDENTATION;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.export.ExportResult;
import org.quorate.export.pcs.PcsPlan.Device;
import org.quorate.export.pcs.PcsPlan.Setup;
import org.quorate.model.Info;

/// A plan as a script for every run after the first: it shows what would change, asks, and changes it in one step. What is the same in
/// such scripts is the [CommonPart].
final class GuardedScript {
    private final PcsPlan plan;
    private final PcsVersion version;
    private final Info info;
    private final List<String> findings;
    private final Spelling spelling;
    private final ScriptText text = new ScriptText();

    GuardedScript(PcsPlan plan, PcsVersion version, Info info, List<String> findings) {
        this.plan = plan;
        this.version = version;
        this.info = info;
        this.findings = findings;
        spelling = Spelling.guarded(plan.secrets(), version);
    }

    ExportResult render() {
        CommonPart common = CommonPart.of(plan);
        head(common);
        data(common);
        plan.setup().ifPresent(this::forming);
        text.lines("\nconfiguration() {");
        if (plan.parts().isEmpty()) {
            text.line(INDENTATION + ":");
        }
        text.parts(plan.parts(), spelling, INDENTATION);
        text.lines("}\n\n" + common.text());
        return text.result(plan.leftOut());
    }

    private void head(CommonPart common) {
        text.title(info,
                "The " + plan.cluster() + ", for pcs " + version.number() + ". --help explains; --plan changes nothing.");
        long length = common.text().lines().count();
        text.line("#");
        text.comment("A review ends at the line of dashes. The last %d lines are the same in all scripts with these parts: %s."
                .formatted(length, common.parts()));
        text.comment("Read them once, and know them again by their checksum:  tail -n %d THIS-FILE | sha256sum    (%s...)"
                .formatted(length, common.checksum()));
        text.list("Besides the software and files of their services, the machines need before the setup:", plan.needs());
        plan.setup().flatMap(Setup::device).ifPresent(
                device -> text.comment("Run this on " + device.host() + " before:  pcs qdevice setup model net --enable --start"));
        plan.remoteWatchdogs().ifPresent(text::comment);
        text.shortcomings(findings, plan.leftOut());
        text.lines("""

                # shellcheck disable=SC1003,SC2016,SC2034,SC2088,SC2317    # values of the design are not meant to expand
                set -euo pipefail
                umask 077
                """);
    }

    private void data(CommonPart common) {
        Optional<Setup> setup = plan.setup();
        List<String> phases = new ArrayList<>(setup.isPresent() ? List.of("auth", "setup") : List.of());
        if (common.needs().contains(CommonPart.Need.JOINING)) {
            phases.add("keys");
        }
        phases.addAll(List.of("configure", "verify"));
        text.line("");
        text.line("CLUSTER=" + ShellQuoting.word(plan.clusterName()));
        text.line("PCS=" + version.number());
        array("PHASES", phases.stream());
        array("NODES", plan.nodes().stream().flatMap(node -> Stream.of(node.id(), node.name())));
        setup.ifPresent(made -> {
            array("HOSTS", Stream.concat(plan.nodes().stream().map(PcsPlan.Member::name), made.device().map(Device::host).stream()));
            array("ADDRESSES", made.addresses().stream());
            text.line("ARBITER=" + ShellQuoting.word(made.device().map(Device::host).orElse("")));
        });
        setup.map(Setup::byHand).filter(values -> !values.isEmpty()).ifPresent(values -> array("BY_HAND", values.stream()));
        array("SECRETS", plan.secrets().names().stream());
        if (plan.hasRoles() && version.hasRoleVariables()) {
            Roles.VARIABLES.forEach(text::line);
        }
    }

    private void array(String name, Stream<String> values) {
        text.line(name + "=(" + values.map(ShellQuoting::word).collect(Collectors.joining(" ")) + ")");
    }

    private void forming(Setup setup) {
        FormingText forming = new FormingText(setup, spelling);
        text.lines("\nauth() {");
        text.inside(forming.auth(List.of()), plan.nodes());
        text.lines("}\n\nform() {");
        text.inside(forming.cluster(), plan.nodes());
        text.line("}");
    }
}

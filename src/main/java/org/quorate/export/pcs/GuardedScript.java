package org.quorate.export.pcs;

import static org.quorate.export.pcs.ScriptText.INDENTATION;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.export.ExportResult;
import org.quorate.export.pcs.PcsPlan.Device;
import org.quorate.export.pcs.PcsPlan.Setup;
import org.quorate.model.Info;

/// A plan as a script for every run after the first: it shows what would change, asks, and changes it in one step. What is the same in
/// all such scripts stands in resources, bash and the Python helper.
final class GuardedScript {
    private static final String JOINING = "joining";
    private static final List<String> COMMON = List.of("options", "build", "plan", "hosts", JOINING, "run");
    private static final List<String> HELPER = List.of("configuration", "plan", "build", JOINING, "leaving", "corosync", "main");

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
        String common = common();
        head(common);
        data();
        plan.setup().ifPresent(this::forming);
        text.lines("\nconfiguration() {");
        if (plan.parts().isEmpty()) {
            text.line(INDENTATION + ":");
        }
        text.parts(plan.parts(), spelling, INDENTATION);
        text.lines("}\n\n" + common);
        return text.result(plan.leftOut());
    }

    private String common() {
        return """
                # %s
                # The rest is the same for all such clusters; it begins at main. Nothing but %s changes hosts or the cluster.

                %s

                helper() {
                    cat <<'PYTHON'
                %s
                PYTHON
                }

                main "$@"
                """.formatted("-".repeat(118), isAlone() ? "form_cluster and push" : "form_cluster, join and push",
                resources(COMMON, ".bash"), resources(HELPER, ".py").replace("\n\n\n", "\n\n"));
    }

    private void head(String common) {
        text.title(info,
                "The " + plan.cluster() + ", for pcs " + version.number() + ". --help explains; --plan changes nothing.");
        long length = common.lines().count();
        text.line("#");
        text.comment("A review ends at the line of dashes. The last %d lines are the same for every cluster %s remote or guest nodes."
                .formatted(length, isAlone() ? "without" : "with"));
        text.comment("Read them once, and know them again by their checksum:  tail -n %d THIS-FILE | sha256sum    (%s...)"
                .formatted(length, checksum(common)));
        text.list("Before the setup, the machines need:", plan.needs());
        plan.remoteWatchdogs().ifPresent(text::comment);
        text.shortcomings(findings, plan.leftOut());
        text.lines("""

                # shellcheck disable=SC1003,SC2016,SC2034,SC2088,SC2317    # values of the design are not meant to expand
                set -euo pipefail
                umask 077
                """);
    }

    private void data() {
        Optional<Setup> setup = plan.setup();
        List<String> phases = new ArrayList<>(setup.isPresent() ? List.of("auth", "setup") : List.of());
        if (!isAlone()) {
            phases.add("keys");
        }
        phases.addAll(List.of("configure", "verify"));
        text.line("");
        text.line("CLUSTER=" + ShellQuoting.word(plan.clusterName()));
        text.line("PCS=" + version.number());
        array("PHASES", phases.stream());
        array("NODES", plan.nodes().stream().flatMap(node -> Stream.of(node.id(), node.name())));
        array("ADDRESSES", setup.stream().flatMap(made -> made.addresses().stream()));
        text.line("ARBITER=" + ShellQuoting.word(setup.flatMap(Setup::device).map(Device::host).orElse("")));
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
        text.inside(forming.auth(List.of()));
        text.lines("}\n\nform() {");
        text.inside(forming.cluster());
        text.line("}");
    }

    private static String checksum(String text) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8)), 0, 8);
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /// Nothing joins a cluster that has neither remote nor guest nodes.
    private boolean isAlone() {
        return plan.remotes().isEmpty() && plan.guests().isEmpty();
    }

    private String resources(List<String> names, String extension) {
        return names.stream().filter(name -> !isAlone() || !name.equals(JOINING)).map(name -> resource(name + extension))
                .collect(Collectors.joining("\n\n"));
    }

    private static String resource(String name) {
        String file = "/export/pcs/" + name;
        try (InputStream stream = Objects.requireNonNull(GuardedScript.class.getResourceAsStream(file), file)) {
            return new String(stream.readAllBytes(), StandardCharsets.UTF_8).stripTrailing();
        } catch (IOException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}

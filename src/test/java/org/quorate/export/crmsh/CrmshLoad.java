package org.quorate.export.crmsh;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.quorate.RealTool;
import org.quorate.RealTool.Outcome;
import org.quorate.cib.XmlElement;
import org.quorate.cib.XmlText;
import org.quorate.export.ExportOptions;
import org.quorate.export.ExportResult;
import org.quorate.export.change.ConfigurationValues;
import org.quorate.export.change.ObjectKey;
import org.quorate.export.change.ValueKey;
import org.quorate.export.cib.CibExporter;
import org.quorate.finding.LeftOut;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.ClusterNode;
import org.quorate.model.Design;
import org.quorate.model.Sbd;

/// Loads the crmsh export of a design into a CIB file with the real crmsh.
public final class CrmshLoad {

    private CrmshLoad() {
    }

    /// Writes `cib.xml` into the folder, and fails unless it has the values of the CIB export.
    ///
    /// @return the messages of crmsh
    public static String assertLoads(Design design, Path folder) throws IOException, UnusableFileException {
        RealTool.requireAsRoot("crm");
        String nodes = design.topology().all(ClusterNode.class)
                .map(node -> "<node id=\"%s\" uname=\"%s\"/>".formatted(node.nodeId().orElseThrow(), node.name()))
                .collect(Collectors.joining());
        Files.writeString(folder.resolve("cib.xml"), """
                <cib crm_feature_set="3.16.1" validate-with="pacemaker-3.7" epoch="0" num_updates="0" admin_epoch="0">\
                <configuration><crm_config/><nodes>%s</nodes><resources/><constraints/></configuration><status/></cib>
                """.formatted(nodes));
        ExportResult export = new CrmshExporter().export(design, ExportOptions.DEFAULT);
        Files.writeString(folder.resolve("design.crm"), export.text());
        writeSbdSettings(design, folder);

        Outcome outcome = RealTool.require("bash").run(folder, "-c",
                "export HOME=$PWD LC_ALL=C.UTF-8 CIB_file=$PWD/cib.xml; " + command(export.text(), "design.crm"));

        assertThat(outcome.exit()).as(export.text() + outcome.said()).isZero();
        for (LeftOut left : export.leftOut()) {
            String[] parts = left.message().split("After loading, run: ");
            if (parts.length == 2) {
                assertThat(RealTool.require("bash").run(folder, "-c", "CIB_file=cib.xml " + parts[1]).exit()).as(parts[1]).isZero();
            }
        }
        String loaded = Files.readString(folder.resolve("cib.xml"));
        String exported = new CibExporter().export(design, ExportOptions.DEFAULT).text();
        String inWholeSeconds = exported.replaceAll("(-watchdog-timeout\" value=\"\\d+)s", "$1");
        assertThat(values(loaded)).as(export.text() + outcome.said()).isEqualTo(values(inWholeSeconds));
        return outcome.said();
    }

    /// Returns the command in the last line of an export, with the placeholders as passwords and without crmsh's questions.
    public static String command(String export, String file) {
        return export.lines().toList().getLast().substring("# ".length()).replace("grep -q 'QUORATE-SECRET[(]' THIS-FILE", "false")
                .replace("crm configure", "crm -F configure").replace("THIS-FILE", file);
    }

    /// Current crmsh asks for a running sbd. The stand-in of `.ci/releases` runs if the folder has this file.
    private static void writeSbdSettings(Design design, Path folder) throws IOException {
        Optional<Sbd> sbd = design.topology().cluster().sbd();
        if (sbd.isPresent()) {
            String timeout = sbd.get().options().getOrDefault("SBD_WATCHDOG_TIMEOUT", "5");
            Files.writeString(folder.resolve("sbd"), "SBD_WATCHDOG_TIMEOUT=" + timeout + "\n");
        }
    }

    private static Map<ObjectKey, Map<ValueKey, String>> values(String cib) throws UnusableFileException {
        XmlElement configuration =
                XmlText.parse(cib).children().stream().filter(child -> child.name().equals("configuration")).findFirst().orElseThrow();
        Map<ObjectKey, Map<ValueKey, String>> objects = new HashMap<>(ConfigurationValues.of(configuration));
        objects.values().removeIf(values -> values.isEmpty() || values.equals(Map.of(ValueKey.of("type"), "remote")));
        return objects;
    }
}

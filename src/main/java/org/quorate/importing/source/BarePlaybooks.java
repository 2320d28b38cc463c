package org.quorate.importing.source;

import java.util.ArrayList;
import java.util.List;
import org.quorate.finding.FileProblem;
import org.quorate.finding.Severity;
import org.quorate.importing.Form;
import org.quorate.importing.NamedText;
import org.quorate.importing.ansible.HaClusterVariables;
import org.quorate.importing.ansible.InventoryText;

/// Handles playbooks for which no file has the role's variables. They give the commands of their tasks, or yield to other files.
final class BarePlaybooks {

    private BarePlaybooks() {
    }

    static List<Source> resolved(List<Source> sources) {
        List<NamedText> files = sources.stream().flatMap(source -> source.files().stream()).toList();
        List<NamedText> bare = files.stream().filter(file -> HaClusterVariables.isBarePlaybook(file.text())).toList();
        if (bare.isEmpty()) {
            return sources;
        }
        List<NamedText> others = files.stream().filter(file -> !bare.contains(file)).toList();
        if (others.stream().anyMatch(BarePlaybooks::hasVariables)) {
            return sources;
        }
        boolean hasOtherInput = others.stream().anyMatch(BarePlaybooks::describesCluster);
        List<Source> resolved = new ArrayList<>();
        List<FileProblem> ofUnused = new ArrayList<>();
        for (Source source : sources) {
            Source rest = withoutPlaybooks(source, bare, hasOtherInput);
            if (rest.files().isEmpty()) {
                ofUnused.addAll(rest.told());
            } else {
                resolved.add(rest);
            }
        }
        ofUnused.addAll(resolved.getFirst().told());
        resolved.set(0, new Source(resolved.getFirst().files(), ofUnused));
        return resolved;
    }

    /// A playbook stays if there is nothing else to read, so that its reader asks for the variables.
    private static Source withoutPlaybooks(Source source, List<NamedText> bare, boolean hasOtherInput) {
        List<NamedText> files = new ArrayList<>();
        List<FileProblem> told = new ArrayList<>(source.told());
        for (NamedText file : source.files()) {
            if (!bare.contains(file)) {
                files.add(file);
                continue;
            }
            Source tasks = PastedTextExtractor.of(new NamedText(file.name(), HaClusterVariables.withoutRole(file.text())));
            boolean hasCommands = tasks.files().stream().anyMatch(BarePlaybooks::describesCluster);
            if (hasCommands || hasOtherInput) {
                told.add(new FileProblem(Severity.WARNING, 0, 0,
                        "The role ha_cluster is not imported, because no file has its variables. Add the file that defines them.",
                        file.name()));
            } else {
                files.add(file);
            }
            if (hasCommands) {
                files.addAll(tasks.files());
                told.addAll(tasks.told());
            }
        }
        return new Source(files, told);
    }

    private static boolean hasVariables(NamedText file) {
        Form form = Form.of(file.text());
        return form == Form.HA_CLUSTER || (form == Form.INVENTORY && HaClusterVariables.is(InventoryText.asYaml(file.text())));
    }

    private static boolean describesCluster(NamedText file) {
        Form form = Form.of(file.text());
        return form.isOfCluster() && !form.isSupplement();
    }
}

package org.quorate.export.cib;

import java.util.ArrayList;
import java.util.List;
import org.quorate.cib.XmlText;
import org.quorate.export.ExportOptions;
import org.quorate.export.ExportResult;
import org.quorate.export.InitialDefaults;
import org.quorate.export.Prerequisites;
import org.quorate.model.Design;

/// Surrounds a CIB or a part of it with comments: what must be in place, and the command that applies it.
/// For cibadmin, -M merges, -c creates a missing section, and -R replaces one.
final class Instructions {

    private static final String ALTERNATIVE = "Use the change script of 'quorate diff CIB DESIGN' instead.";

    private Instructions() {
    }

    static ExportResult forFragment(ExportResult part, CibElements cib, Design design, ExportOptions options) {
        String command = options.section().isEmpty() ? "cibadmin -M -x THIS-FILE" : "cibadmin -M -c -o configuration -x THIS-FILE";
        List<String> conflicts = new ArrayList<>(SettingConflicts.ofMerge(cib.root()));
        if (InitialDefaults.areReplaced(design, options)) {
            command += " && cibadmin -R -o rsc_defaults -x THIS-FILE";
            conflicts.addAll(SettingConflicts.unstated(SettingConflicts.Holder.DEFAULTS, "", cib.root()));
        } else {
            conflicts.addAll(MergeConflicts.of(cib.root()));
        }
        List<String> footer = new ArrayList<>();
        footer.add("Apply this file on a cluster node with the command in its last line. Objects that already exist get these values.");
        if (!conflicts.isEmpty()) {
            footer.add("cibadmin alone can duplicate a value, misplace a member of a group, or change a setting of an operator.");
        }
        footer.addAll(new ApplyCommand(command, conflicts, ALTERNATIVE).lines(part.text()));
        List<String> header = Prerequisites.of(design.topology(), cib.objects(), part.text());
        return part.withHeader(comments(header)).withFooter(comments(footer));
    }

    static ExportResult forWholeCib(ExportResult whole, CibElements cib) {
        List<String> conflicts = new ArrayList<>(List.of("resources/*"));
        conflicts.addAll(SettingConflicts.ofReplacedConfiguration(cib.root()));
        List<String> footer = new ArrayList<>();
        footer.add("To replace the configuration of a new cluster, run the command in the last line on one of its nodes.");
        footer.addAll(new ApplyCommand("cibadmin -R -o configuration -x THIS-FILE", conflicts, ALTERNATIVE).lines(whole.text()));
        return whole.withFooter(comments(footer));
    }

    private static List<String> comments(List<String> lines) {
        return lines.stream().map(XmlText::comment).toList();
    }
}

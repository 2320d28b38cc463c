package org.quorate.export.cib;

import java.util.ArrayList;
import java.util.List;
import org.quorate.cib.XmlText;
import org.quorate.export.ExportOptions;
import org.quorate.export.ExportResult;
import org.quorate.export.InitialDefaults;
import org.quorate.export.Prerequisites;
import org.quorate.model.Design;

/// Surrounds a part of a CIB with comments: what must be in place, and the command that applies it.
final class Fragment {

    private Fragment() {
    }

    static ExportResult withInstructions(ExportResult part, CibElements cib, Design design, ExportOptions options) {
        List<String> header = Prerequisites.of(design.topology(), cib.objects(), part.text());
        return part.withHeader(comments(header)).withFooter(comments(footer(cib, design, options)));
    }

    /// An XML comment cannot hold long options. -M merges, -c creates a missing section, and -R replaces one.
    private static List<String> footer(CibElements cib, Design design, ExportOptions options) {
        String merge = options.section().isEmpty() ? "cibadmin -M -x THIS-FILE" : "cibadmin -M -c -o configuration -x THIS-FILE";
        List<String> conflicts = MergeConflicts.of(cib.root());
        List<String> lines = new ArrayList<>();
        lines.add("Apply this file on a cluster node with the command in its last line. Objects that already exist get these values.");
        if (InitialDefaults.areReplaced(design, options)) {
            lines.add(merge + " && cibadmin -R -o rsc_defaults -x THIS-FILE");
        } else if (conflicts.isEmpty()) {
            lines.add(merge);
        } else {
            lines.add("cibadmin alone would duplicate a value that has another id, and put a new member at the end of its group.");
            lines.add("So the command stops at each of these conflicts. Then use the change script of 'quorate diff CIB DESIGN'.");
            conflicts.forEach(path -> lines.add("  Conflict: //" + path.replaceAll("\\p{Cntrl}", "?")));
            lines.add(unlessConflict(merge));
        }
        return lines;
    }

    /// Runs a merge unless the XPath in a conflict line of the file finds something. It prints only ids, so no secret.
    private static String unlessConflict(String merge) {
        return """
                ids=$(sed -n 's/.* Conflict[:] \\(.*\\) ..>.*/\\1/p' THIS-FILE | xargs -d '\\n' -n 1 cibadmin -Q -A 2>/dev/null \
                | grep -o ' id="[^"]*"' || :); if [ -z "$ids" ]; then %s; else echo "Not applied. Conflicts with:$ids" >&2; false; fi"""
                .formatted(merge);
    }

    private static List<String> comments(List<String> lines) {
        return lines.stream().map(XmlText::comment).toList();
    }
}

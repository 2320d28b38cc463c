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
        List<String> footer = new ArrayList<>(List.of("Apply this file on a cluster node. Objects that already exist get these values.",
                "If the cluster has a value or operation under another id, it gets a duplicate, and the old value can stay in effect."));
        if (cib.root().all().anyMatch(element -> element.name().equals("group"))) {
            footer.add("An existing group gets new members at its end, even if they come earlier here.");
        }
        footer.add(command(design, options));
        return part.withHeader(header.stream().map(XmlText::comment).toList()).withFooter(footer.stream().map(XmlText::comment).toList());
    }

    /// An XML comment cannot hold long options. -M merges, -c creates a missing section, and -R replaces one.
    private static String command(Design design, ExportOptions options) {
        if (options.section().isEmpty()) {
            return "cibadmin -M -x THIS-FILE";
        }
        String merge = "cibadmin -M -c -o configuration -x THIS-FILE";
        return InitialDefaults.areReplaced(design, options) ? merge + " && cibadmin -R -o rsc_defaults -x THIS-FILE" : merge;
    }
}

package org.quorate.export.crmsh;

import java.util.List;
import java.util.Set;
import org.quorate.cib.XmlElement;
import org.quorate.export.pcs.command.ShellQuoting;
import org.quorate.finding.LeftOut;

/// Lists the scores of property sets and default sets, which crmsh drops even from XML, each with the command that sets it.
///
/// Sorting the sets is no substitute: among sets with equal scores, Pacemaker 2.1.5 applies the last, not the first.
///
/// Source: crmsh/cibconfig.py (`set_property_cli`)
final class SetScores {
    private static final Set<String> SECTIONS = Set.of("crm_config", "rsc_defaults", "op_defaults");

    private SetScores() {
    }

    static List<LeftOut> leftOut(XmlElement section) {
        return section.children().stream().filter(set -> SECTIONS.contains(section.name()) && !score(set).equals("0"))
                .map(set -> leftOut(section, set)).toList();
    }

    private static String score(XmlElement set) {
        return set.attribute("score").orElse("0");
    }

    private static LeftOut leftOut(XmlElement section, XmlElement set) {
        String id = set.attribute("id").orElse("");
        String xml = "<%s id=\"%s\" score=\"%s\"/>".formatted(set.name(), id, score(set));
        return LeftOut.of("The score %s of the set %s: crmsh drops it, so another set's values may apply. ".formatted(score(set), id)
                + "After loading, run: cibadmin --modify -o %s --xml-text %s".formatted(section.name(), ShellQuoting.word(xml)));
    }
}

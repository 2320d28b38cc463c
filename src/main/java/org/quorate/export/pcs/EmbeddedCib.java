package org.quorate.export.pcs;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import org.quorate.cib.XmlElement;
import org.quorate.cib.XmlText;
import org.quorate.export.ExportResult.Origin;
import org.quorate.export.cib.CibElements;
import org.quorate.export.pcs.command.ScriptText;
import org.quorate.export.pcs.command.Secrets;
import org.quorate.export.pcs.command.ShellQuoting;

/// Writes the whole configuration into a guarded script as one piece of XML, in place of the pcs commands.
record EmbeddedCib(CibElements cib) {

    void write(ScriptText text, Secrets secrets) {
        XmlElement configuration =
                cib.root().children().stream().filter(child -> child.name().equals("configuration")).findFirst().orElseThrow();
        List<Origin> origins = new ArrayList<>();
        String xml = XmlText.of(configuration,
                (element, first, last) -> cib.origin().apply(element).ifPresent(id -> origins.add(new Origin(first, last, List.of(id)))));
        origins.sort(Comparator.comparingInt(Origin::firstLine).thenComparingInt(origin -> -origin.lastLine()));
        text.block(ScriptText.INDENTATION + "new_cib " + secrets.xml(withVisibleCharacters(xml.stripTrailing())), origins);
    }

    /// Writes invisible characters as character references. Shell escapes would put all the XML on one line.
    private static String withVisibleCharacters(String xml) {
        return xml.codePoints().mapToObj(c -> c != '\n' && ShellQuoting.isUnseen(c) ? "&#" + c + ";" : Character.toString(c))
                .collect(Collectors.joining());
    }
}

package org.quorate.export.crmsh;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.quorate.cib.XmlElement;

/// Knows the texts on which crmsh fails. It prints each object in its own syntax and parses that again, even if it was given as XML.
/// So no escape helps, and such a text in the CIB would break each later `crm configure`.
///
/// Source: crmsh 4.4 cibconfig.py (`cli_use_validate`), cliformat.py
final class ReadableText {

    private static final String DESCRIPTION = "description";
    private static final Pattern LAST_BACKSLASH = Pattern.compile("\\\\(?=\"|\\z)");
    /// What a shell can split into words.
    private static final Pattern CLOSED_QUOTES = Pattern.compile("(?:[^'\"\\\\]++|\\\\.|'[^']*+'|\"(?:[^\"\\\\]++|\\\\.)*+\")*+");
    /// The attributes that crmsh prints in quotes, except the value of an expression.
    private static final Set<String> QUOTED = Set.of(DESCRIPTION, "value", "path", "xpath");

    private ReadableText() {
    }

    /// Returns the element with spaces in its descriptions where crmsh would fail. A description has no effect on the cluster.
    static XmlElement withReadableDescriptions(XmlElement element) {
        Map<String, String> attributes = new LinkedHashMap<>(element.attributes());
        attributes.computeIfPresent(DESCRIPTION, (_, text) -> LAST_BACKSLASH.matcher(text.replaceAll("\r?\n", " ")).replaceAll("$0 "));
        List<XmlElement> children = element.children().stream().map(ReadableText::withReadableDescriptions).toList();
        return new XmlElement(element.name(), attributes, children);
    }

    /// Says why crmsh cannot read an object; empty if it can.
    static Optional<String> obstacle(XmlElement object) {
        for (XmlElement part : object.all().toList()) {
            for (Map.Entry<String, String> attribute : part.attributes().entrySet()) {
                String text = attribute.getValue();
                if (LAST_BACKSLASH.matcher(text).find()) {
                    return Optional.of("crmsh 4.4 cannot read a backslash before a quote or at the end of a value");
                }
                if (text.contains("\n")) {
                    return Optional.of("crmsh cannot read a line break in a value");
                }
                boolean isQuoted = QUOTED.contains(attribute.getKey()) && !part.name().equals("expression");
                if (!isQuoted && !CLOSED_QUOTES.matcher(text).matches()) {
                    return Optional.of("crmsh cannot read an unpaired quote in the %s of %s".formatted(attribute.getKey(),
                            part.attribute("id").orElse(part.name())));
                }
            }
        }
        return Optional.empty();
    }
}

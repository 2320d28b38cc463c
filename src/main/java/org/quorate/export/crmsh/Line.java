package org.quorate.export.crmsh;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.cib.XmlElement;
import org.quorate.cib.XmlText;

/// One statement of crmsh as it grows. It has no words as soon as one of its parts has none.
///
/// Source: tried with crmsh 4.4.1; crmsh/parse.py
final class Line {

    private static final Pattern BARE = Pattern.compile("[A-Za-z0-9_@%+:,./-]+");
    private static final Pattern PLAIN = Pattern.compile("[ -~&&[^\\\\]]+");
    private static final Pattern NAME = Pattern.compile("[A-Za-z_#][A-Za-z0-9_.-]*");

    private final StringBuilder text = new StringBuilder();
    private boolean said = true;

    static Line of(String... words) {
        Line line = new Line();
        Stream.of(words).forEach(line::word);
        return line;
    }

    /// An element as XML. crmsh splits the statement into words, which would reduce a run of spaces in a value to one.
    static String xml(XmlElement element) {
        return "xml " + XmlText.of(element).strip().replaceAll("\n *", "").replaceAll("(?<= ) ", "&#32;");
    }

    /// What can stand without quotes.
    Line word(String word) {
        said &= BARE.matcher(word).matches();
        return raw(word);
    }

    Line words(List<String> words) {
        words.forEach(this::word);
        return this;
    }

    /// Letters and signs that the caller knows to be right.
    Line raw(String word) {
        text.append(text.isEmpty() ? "" : " ").append(word);
        return this;
    }

    /// A value in other letters than ASCII's, or with a backslash, would come out changed.
    Line pair(String name, String value) {
        return pair("", name, value);
    }

    private Line pair(String prefix, String name, String value) {
        said &= NAME.matcher(name).matches() && PLAIN.matcher(value).matches();
        return raw(prefix + name + "=" + (BARE.matcher(value).matches() ? value : "\"" + value.replace("\"", "\\\"") + "\""));
    }

    Line pair(String name, Optional<String> value) {
        value.ifPresent(present -> pair(name, present));
        return this;
    }

    /// What crmsh has no words for.
    Line unless(boolean unsaid) {
        said &= !unsaid;
        return this;
    }

    /// Only these attributes are expected.
    Line expecting(XmlElement element, String... attributes) {
        return unless(!List.of(attributes).containsAll(element.attributes().keySet()));
    }

    /// Sets of names and values, each behind its keyword: one without condition of each kind.
    Line sets(XmlElement owner, Map<String, String> keywords) {
        keywords.forEach((tag, keyword) -> {
            List<XmlElement> sets = owner.children().stream().filter(child -> child.name().equals(tag)).toList();
            unless(sets.size() > 1);
            sets.forEach(set -> {
                raw(keyword);
                pairs(set);
            });
        });
        return this;
    }

    Line pairs(XmlElement set) {
        expecting(set, "id").unless(set.children().isEmpty());
        set.children().forEach(pair -> {
            expecting(pair, "id", "name", "value").unless(!pair.name().equals("nvpair") || pair.attribute("value").isEmpty());
            String name = pair.attribute("name").orElse("");
            String id = pair.attribute("id").orElse("");
            // crmsh before 5.0 copies the name into the id that it generates, where # is invalid
            boolean needsId = name.startsWith("#");
            unless(needsId && !NAME.matcher(id).matches());
            pair(needsId ? "$" + id + ":" : "", name, pair.attribute("value").orElse(""));
        });
        return this;
    }

    Optional<String> text() {
        return said ? Optional.of(text.toString()) : Optional.empty();
    }

    static List<XmlElement> others(XmlElement element, String... known) {
        return element.children().stream().filter(child -> !List.of(known).contains(child.name())).collect(Collectors.toList());
    }
}

package org.quorate.report;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.quorate.model.Ordered;

/// Markup that is well-formed both as HTML and as XML. Texts are escaped here and nowhere else.
sealed interface Html {

    void write(StringBuilder out);

    /// Estimates the number of printed lines, if each holds this many letters.
    default int lines(int letters) {
        return plain(this).lines().filter(line -> !line.isBlank()).mapToInt(line -> wrapped(line, letters)).sum();
    }

    /// Returns the elements of a name, at any depth.
    default List<Html> all(String name) {
        if (!(this instanceof Element element)) {
            return List.of();
        }
        return element.name().equals(name) ? List.of(this) : element.children().stream().flatMap(child -> child.all(name).stream())
                .toList();
    }

    private static int wrapped(String paragraph, int letters) {
        int lines = 1;
        int used = 0;
        for (String word : paragraph.strip().split(" +", -1)) {
            if (used > 0 && used + word.length() > letters) {
                lines++;
                used = 0;
            }
            lines += (word.length() - 1) / letters;
            used += (word.length() - 1) % letters + 2;
        }
        return lines;
    }

    private static String plain(Html html) {
        return switch (html) {
            case Text(String text) -> text;
            case Made _ -> "___";
            case Element element -> (Set.of("span", "b", "code").contains(element.name()) ? "" : "\n")
                    + element.children().stream().map(Html::plain).collect(Collectors.joining());
        };
    }

    record Element(String name, Map<String, String> attributes, List<Html> children) implements Html {

        private static final Set<String> EMPTY = Set.of("meta", "col", "br");

        public Element {

            attributes = Ordered.copyOf(attributes);
            children = List.copyOf(children);
        }

        Element with(String attribute, String value) {
            Map<String, String> more = new LinkedHashMap<>(attributes);
            more.put(attribute, value);
            return new Element(name, more, children);
        }

        Element styled(String classes) {
            return with("class", classes);
        }

        @Override
        public void write(StringBuilder out) {
            out.append('<').append(name);
            attributes.forEach((attribute, value) -> out.append(' ').append(attribute).append("=\"").append(escaped(value)).append('"'));
            if (EMPTY.contains(name)) {
                out.append("/>");
                return;
            }
            out.append('>');
            children.forEach(child -> child.write(out));
            out.append("</").append(name).append('>');
            if (BLOCKS.contains(name)) {
                out.append('\n');
            }
        }
    }

    /// What a program made that escapes texts itself: a drawing, a style sheet.
    record Made(String markup) implements Html {

        @Override
        public void write(StringBuilder out) {
            out.append(markup);
        }
    }

    record Text(String text) implements Html {

        @Override
        public void write(StringBuilder out) {
            out.append(escaped(text));
        }
    }

    Set<String> BLOCKS = Set.of("html", "head", "body", "main", "header", "section", "h1", "h2", "p", "table", "thead", "tbody", "tr",
            "figure", "ul", "li", "title", "style");

    /// `node-a1` and `qnetd.example.com`, which must not break at a hyphen or a dot, nor leave the punctuation around them
    Pattern HYPHENATED =
            Pattern.compile(
                    "\\(?(?:--\\w[\\w-]*|[^\\s(),;]*[^\\s(),;-]-[^\\s(),;]+|"
                            + "\\b\\w{1,20}(?:(?:\\.\\w{1,20}){2,3}|\\.conf)\\b(?!-))[),;.:]*");

    /// @param content texts, markup, or collections of them
    static Element of(String name, Object... content) {
        return new Element(name, Map.of(), Arrays.stream(content).flatMap(each -> parts(each).stream()).toList());
    }

    private static List<Html> parts(Object content) {
        return switch (content) {
            case Html html -> List.of(html);
            case Collection<?> several -> several.stream().flatMap(each -> parts(each).stream()).toList();
            default -> text(content.toString());
        };
    }

    /// A text in which names stay in one piece.
    static List<Html> text(String text) {
        List<Html> parts = new ArrayList<>();
        Matcher name = HYPHENATED.matcher(text);
        int at = 0;
        while (name.find()) {
            parts.add(new Text(text.substring(at, name.start())));
            parts.add(new Element("span", Map.of("class", "nb"), List.of(new Text(name.group()))));
            at = name.end();
        }
        parts.add(new Text(text.substring(at)));
        return parts;
    }

    static String escaped(String text) {
        StringBuilder out = new StringBuilder();
        text.codePoints().forEach(point -> {
            switch (point) {
                case '&' -> out.append("&amp;");
                case '<' -> out.append("&lt;");
                case '>' -> out.append("&gt;");
                case '"' -> out.append("&quot;");
                default -> out.appendCodePoint(isAllowed(point) ? point : '\uFFFD');
            }
        });
        return out.toString();
    }

    /// what XML 1.0 may have
    private static boolean isAllowed(int point) {
        return point == '\t' || point == '\n' || point >= ' ' && point < 0x7f || point >= 0xa0 && point < 0xd800
                || point >= 0xe000 && point < 0xfffe || point >= 0x10000;
    }
}

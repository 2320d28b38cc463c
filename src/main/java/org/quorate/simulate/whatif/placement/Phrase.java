package org.quorate.simulate.whatif.placement;

import java.util.List;
import java.util.stream.Stream;

/// A clause that can also begin a line. A name at its beginning keeps its spelling, because only the template is capitalised.
public record Phrase(String template, List<String> names) {

    public static Phrase of(String template, String... names) {
        return new Phrase(template, List.of(names));
    }

    /// Appends another clause after a semicolon.
    public Phrase and(Phrase next) {
        return new Phrase(template + "; " + next.template, Stream.concat(names.stream(), next.names.stream()).toList());
    }

    public String clause() {
        return template.formatted(names.toArray());
    }

    public String capitalised() {
        return new Phrase(Character.toUpperCase(template.charAt(0)) + template.substring(1), names).clause();
    }
}

package org.quorate.simulate.whatif.placement;

import java.util.List;

/// A clause that can also begin a line. A name at its beginning keeps its spelling, because only the template is capitalised.
public record Phrase(String template, List<String> names) {

    public static Phrase of(String template, String... names) {
        return new Phrase(template, List.of(names));
    }

    public String clause() {
        return template.formatted(names.toArray());
    }

    public String capitalised() {
        return new Phrase(Character.toUpperCase(template.charAt(0)) + template.substring(1), names).clause();
    }
}

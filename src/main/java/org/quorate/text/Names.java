package org.quorate.text;

import java.util.List;
import java.util.Map;

/// Several names in a sentence.
public final class Names {

    private Names() {
    }

    /// `a`, `a and b`, `a, b and c`
    public static String listed(List<String> names) {
        return names.size() < 2 ? String.join("", names)
                : String.join(", ", names.subList(0, names.size() - 1)) + " and " + names.getLast();
    }

    /// The same for long lists: `a, b, c and 7 more`. A single name too many is written out, since `1 more` is no shorter.
    public static String listed(List<String> names, int most) {
        return names.size() > most + 1 ? first(names, most) : listed(names);
    }

    /// `a, b and c`, and past the given number `5 nodes`, where a picture or the details have the names
    public static String orCounted(List<String> names, int most, String noun) {
        return names.size() <= most ? listed(names) : Count.of(names.size(), noun);
    }

    /// `a, b, c`, and past the given number `a, b, c and 2 more`
    public static String first(List<String> names, int most) {
        return names.size() <= most ? String.join(", ", names)
                : "%s and %d more".formatted(String.join(", ", names.subList(0, most)), names.size() - most);
    }

    /// `a=1, b=2 and c=3`
    public static String withValues(Map<String, ?> values) {
        return listed(values.entrySet().stream().map(each -> each.getKey() + "=" + each.getValue()).toList());
    }
}

package org.quorate.text;

import java.util.regex.Pattern;

/// What objects are called in lists and sentences.
public final class Titles {

    private static final Pattern AFTER_KIND = Pattern.compile("[-_\\d]");

    private Titles() {
    }

    /// A kind and a name, either of which can be empty.
    public static String full(String kind, String name) {
        return (kind + " " + name).strip();
    }

    /// The same, but the name alone where it begins with the kind: `host node1`, but `rack-b`.
    public static String brief(String kind, String name) {
        boolean beginsWithKind = name.regionMatches(true, 0, kind, 0, kind.length());
        return beginsWithKind && AFTER_KIND.matcher(name.substring(kind.length())).lookingAt() ? name : full(kind, name);
    }
}

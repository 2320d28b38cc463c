package org.quorate.text;

import java.util.regex.Pattern;

/// What objects are called in lists and sentences.
public final class Titles {

    private static final Pattern TWICE = Pattern.compile("^(\\p{L}+) (?=\\1[-_\\d])", Pattern.CASE_INSENSITIVE);

    private Titles() {
    }

    /// A kind and a name; the name alone where it begins with the kind: `host node1`, but `rack-b`.
    public static String brief(String title) {
        return TWICE.matcher(title).replaceFirst("");
    }
}

package org.quorate.text;

import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// Converts the inline Markdown of rule pages and lessons to plain text.
public final class Markdown {

    /// The groups are code, bold text, emphasised text and the text of a link.
    private static final Pattern MARKUP =
            Pattern.compile("`([^`]+)`|\\*\\*([^*]+)\\*\\*|(?<![\\w*])\\*(\\w[^*]*)\\*(?![\\w*])|\\[([^]]*)]\\([^)]*\\)");
    private static final Pattern SOFT_BREAK = Pattern.compile("(?<!\n)\n(?![\n-])");

    private Markdown() {
    }

    /// Removes the markup, and joins the lines of each paragraph or list item.
    public static String plain(String markdown) {
        return MARKUP.matcher(SOFT_BREAK.matcher(markdown).replaceAll(" ")).replaceAll(Markdown::replacement);
    }

    /// Code of several words gets quotes, so that the reader sees where a command ends.
    private static String replacement(MatchResult found) {
        return found.group(1) != null && found.group(1).contains(" ") ? "'$1'" : "$1$2$3$4";
    }
}

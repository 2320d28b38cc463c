package org.quorate.text;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/// Breaks a paragraph into lines.
public final class WordWrap {

    private static final Pattern SECONDS = Pattern.compile("\\d s\\b");

    private WordWrap() {
    }

    /// Breaks only at spaces, so a long name or path stays whole. A number of seconds stays with its unit.
    public static List<String> lines(String text, int width) {
        List<String> lines = new ArrayList<>();
        int start = 0;
        while (text.length() - start > width) {
            int end = text.lastIndexOf(' ', start + width);
            if (end > start && SECONDS.matcher(text).region(end - 1, text.length()).lookingAt()) {
                end = text.lastIndexOf(' ', end - 1);
            }
            end = end > start ? end : text.indexOf(' ', start + width);
            if (end < 0) {
                break;
            }
            lines.add(text.substring(start, end));
            start = end + 1;
        }
        lines.add(text.substring(start));
        return lines;
    }
}

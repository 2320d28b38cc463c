package org.quorate.text;

import java.util.ArrayList;
import java.util.List;

/// Breaks a paragraph into lines.
public final class WordWrap {

    private WordWrap() {
    }

    /// Breaks only at spaces, so a long name or path stays whole.
    public static List<String> lines(String text, int width) {
        List<String> lines = new ArrayList<>();
        int start = 0;
        while (text.length() - start > width) {
            int end = text.lastIndexOf(' ', start + width);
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

package org.quorate.app.dialog.finder;

import java.util.List;
import org.quorate.text.Search;

/// Something that can be found.
///
/// @param text   its name
/// @param detail what it is, or its key
/// @param called the words by which it is found before others
/// @param icon   literal of its icon; empty: none
/// @param run    goes to it, or does it
/// @param more   what it does with Shift: selects it as well, or puts in several
public record Entry(String text, String detail, List<String> called, String icon, Runnable run, Runnable more) {

    private static final int MOST = 60;

    /// Those that have all the words of a question in them, the ones that begin with it first.
    static List<Entry> matching(List<Entry> entries, String question) {
        return Search.in(entries, Entry::text, Entry::called, Entry::detail, question).limit(MOST).toList();
    }
}

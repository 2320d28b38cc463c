package org.quorate.designfile.yaml;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/// Changes of a text that are gathered first and made at once. Of those at one place the first one comes first, and what is put in comes
/// before what is taken out.
final class Edits {

    private record Edit(int start, int end, String text) {

        boolean isInsertion() {
            return start == end;
        }
    }

    private final List<Edit> all = new ArrayList<>();

    void replace(int start, int end, String text) {
        all.add(new Edit(start, end, text));
    }

    void insert(int at, String text) {
        replace(at, at, text);
    }

    boolean hasInserted(int at, String text) {
        return all.contains(new Edit(at, at, text));
    }

    boolean removes(int at) {
        return all.stream().anyMatch(edit -> edit.start() <= at && at < edit.end());
    }

    void remove(int start, int end) {
        replace(start, end, "");
    }

    /// A moment to go back to.
    int mark() {
        return all.size();
    }

    void backTo(int mark) {
        all.subList(mark, all.size()).clear();
    }

    /// All that has been put in since then.
    String insertedSince(int mark) {
        return all.subList(mark, all.size()).stream().map(Edit::text).collect(Collectors.joining("\n"));
    }

    /// By how many characters the text grows since then.
    int growthSince(int mark) {
        return all.subList(mark, all.size()).stream().mapToInt(edit -> edit.text().length() - edit.end() + edit.start()).sum();
    }

    String appliedTo(String text) {
        List<Edit> sorted = new ArrayList<>(all);
        sorted.sort(Comparator.comparingInt(Edit::start).thenComparing(edit -> !edit.isInsertion()));
        StringBuilder out = new StringBuilder();
        int at = 0;
        for (Edit edit : sorted) {
            if (edit.start() > at) {
                out.append(text, at, edit.start());
            }
            out.append(edit.text());
            at = Math.max(at, edit.end());
        }
        return out.append(text, at, text.length()).toString();
    }

    /// A tab may stand behind a text without quotes only.
    void replace(String text, Piece value, String what) {
        int behind = value.end();
        while (text.charAt(behind) == ' ' || text.charAt(behind) == '\t') {
            behind++;
        }
        boolean hasTab = text.substring(value.end(), behind).indexOf('\t') >= 0;
        replace(value.start(), hasTab ? behind : value.end(), hasTab ? what + " " : what);
    }
}

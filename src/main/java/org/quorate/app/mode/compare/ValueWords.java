package org.quorate.app.mode.compare;

import java.util.Optional;
import java.util.stream.Collectors;
import org.quorate.export.change.ObjectChange;
import org.quorate.export.change.ValueChange;

/// A value that differs, as one would say it, and with spaces at which its line can break.
final class ValueWords {

    private static final int LONGEST = 300;

    private ValueWords() {
    }

    /// Of a list, each changed item has a line.
    static String of(ObjectChange change, ValueChange value) {
        return value.items().isEmpty() ? whole(change, value)
                : value.items().stream().map(item -> item(change, item)).collect(Collectors.joining("\n"));
    }

    private static String item(ObjectChange change, ValueChange item) {
        return item.after().isEmpty() ? "− " + item.before().orElseThrow() : (item.before().isEmpty() ? "+ " : "") + whole(change, item);
    }

    private static String whole(ObjectChange change, ValueChange value) {
        Optional<String> old = value.before().map(text -> words(change.part(), text));
        Optional<String> now = value.after().map(text -> words(change.part(), text));
        // they differ in nothing but what the words leave out
        boolean alike = old.equals(now);
        String before = shortened((alike ? value.before() : old).orElse(""));
        String after = shortened((alike ? value.after() : now).orElse("none"));
        return old.isEmpty() ? after : change.kind() == ObjectChange.Kind.REMOVED ? before : before + " → " + after;
    }

    private static String words(ObjectChange.Part part, String text) {
        return switch (part) {
            case CIB, COROSYNC -> text.contains(" ") ? text : text.replace(",", ", ");
            case MACHINE_ROOM, DESIGN -> text;
        };
    }

    private static String shortened(String text) {
        return text.length() > LONGEST ? text.substring(0, LONGEST) + "…" : text;
    }
}

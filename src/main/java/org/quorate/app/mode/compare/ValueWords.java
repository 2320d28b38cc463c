package org.quorate.app.mode.compare;

import java.util.Optional;
import org.quorate.export.change.ObjectChange;
import org.quorate.export.change.ValueChange;

/// A value that differs, as one would say it, and with spaces at which its line can break.
final class ValueWords {

    private static final int LONGEST = 300;

    private ValueWords() {
    }

    static String of(ObjectChange change, ValueChange whole) {
        ValueChange value = whole.abridged();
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

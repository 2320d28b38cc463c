package org.quorate.app.mode.compare;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.export.change.ObjectChange;
import org.quorate.export.change.ObjectChange.Part;
import org.quorate.export.change.ObjectKey;
import org.quorate.export.change.ValueChange;
import org.quorate.export.change.ValueKey;
import org.quorate.text.Titles;

class ValueWordsTest {

    private static String words(Part part, String before, String now) {
        ValueChange value = new ValueChange(ValueKey.of("value"), Optional.of(before), Optional.of(now));
        return ValueWords.of(
                new ObjectChange(part, ObjectChange.Kind.CHANGED, ObjectKey.Type.OTHER.key("it"), "", "it", Optional.empty(), List.of(
                        value)),
                value);
    }

    @Test
    void aListCanBreakAtItsCommas() {
        assertThat(words(Part.CIB, "a,b", "a,c")).isEqualTo("a, b → a, c");
    }

    @Test
    void aListShowsOnlyItsChangedItems() {
        ValueChange luns = new ValueChange(ValueKey.of("luns"), Optional.of("a, b"), Optional.of("a, c, d"))
                .ofList(List.of("a", "b"), List.of("a", "c", "d"));
        ObjectChange array = new ObjectChange(Part.MACHINE_ROOM, ObjectChange.Kind.CHANGED, ObjectKey.Type.HARDWARE.key("san"), "storage",
                "san",
                Optional.empty(), List.of(luns));

        assertThat(ValueWords.of(array, luns)).isEqualTo("− b\n+ c\n+ d");
    }

    @Test
    void noDifferenceIsLostInTheWords() {
        assertThat(words(Part.CIB, "a,b", "a, b")).isEqualTo("a,b → a, b");
        assertThat(words(Part.DESIGN, "{to: do}", "1,5")).isEqualTo("{to: do} → 1,5");
    }

    @Test
    void sentencesAboveTheScriptAreWholeOrCounted() {
        assertThat(ScriptPane.said(List.of("One goes.", "Another one goes.", "Third."), 20)).isEqualTo("One goes; and 2 more");
        assertThat(ScriptPane.said(List.of("One goes."), 3)).isEqualTo("One goes");
    }

    @Test
    void aKindIsNotSaidTwice() {
        assertThat(List.of(Titles.brief("rack", "rack-b"), Titles.brief("PDU", "pdu1"), Titles.brief("host", "node1"),
                Titles.brief("host", "hostel"))).containsExactly("rack-b", "pdu1", "host node1", "host hostel");
    }
}

package org.quorate.designfile;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.designfile.yaml.TreeMerge.Side;
import org.quorate.finding.UnusableFileException;

/// Taking one side of every conflict keeps that side's order. Each item is one line, and its `%d` is its number.
class MergeOrderLawTest {

    private static final String TASKS = "design:\n  outside:\n    - Step%d step%<d %s";
    private static final String RISKS = "settings:\n  waivers:\n    - {rule: NET-%02d, object: host%<d, reason: %s}";
    private static final String PROPERTIES = "cluster:\n  properties:\n    option%d: %s";

    @ParameterizedTest
    @ValueSource(strings = {TASKS, RISKS, PROPERTIES})
    void holdsForRandomEdits(String form) throws UnusableFileException {
        int conflicts = 0;
        for (int seed = 0; seed < 80; seed++) {
            Random random = new Random(seed);
            List<String> base = List.of(item(form, 1, "old"), item(form, 2, "old"), item(form, 3, "old"), item(form, 4, "old"));
            List<String> ours = edited(form, base, "ours", random);
            List<String> theirs = edited(form, base, "theirs", random);
            conflicts += assertLaw(form, base, ours, theirs) ? 1 : 0;
        }
        assertThat(conflicts).isGreaterThan(40);
    }

    @Test
    void holdsForAnAdditionWithinConflictingMoves() throws UnusableFileException {
        List<String> base = List.of(item(RISKS, 1, "old"), item(RISKS, 2, "old"), item(RISKS, 3, "old"));
        List<String> ours = new ArrayList<>(base);
        List<String> theirs = new ArrayList<>(base);
        Collections.swap(ours, 0, 1);
        Collections.swap(theirs, 1, 2);
        theirs.add(1, item(RISKS, 4, "theirs"));

        assertThat(assertLaw(RISKS, base, ours, theirs)).isTrue();
    }

    /// Returns whether the sides conflict.
    private static boolean assertLaw(String form, List<String> base, List<String> ours, List<String> theirs) throws UnusableFileException {
        DesignMerge merge = new DesignMerge(parsed(form, base), parsed(form, ours), parsed(form, theirs));
        if (merge.conflicts().isEmpty()) {
            return false;
        }
        for (Side side : List.of(Side.OURS, Side.THEIRS)) {
            List<String> own = side == Side.OURS ? ours : theirs;
            List<String> merged = merge.text(side).lines().filter(own::contains).toList();
            assertThat(merged).as("%s of %s and %s", side, ours, theirs).isEqualTo(own.stream().filter(merged::contains).toList());
        }
        return true;
    }

    /// Changes, removes and adds items, but moves none. In a list, both sides can add the same item at different positions.
    private static List<String> edited(String form, List<String> base, String word, Random random) {
        List<String> items = new ArrayList<>();
        for (String item : base) {
            int choice = random.nextInt(4);
            if (choice > 0) {
                items.add(choice == 1 ? item : item.replace("old", word));
            }
        }
        items.add(random.nextInt(items.size() + 1), item(form, word.equals("ours") ? 5 : 6, word));
        if (!form.equals(PROPERTIES) && random.nextBoolean()) {
            items.add(random.nextInt(items.size() + 1), item(form, 7, word));
        }
        return items;
    }

    private static String item(String form, int number, String word) {
        return form.lines().toList().getLast().formatted(number, word);
    }

    private static DesignText.Parsed parsed(String form, List<String> items) throws UnusableFileException {
        String heading = form.lines().limit(2).collect(Collectors.joining("\n"));
        return DesignText.parse("design.yaml", "quorate: 4\n" + heading + "\n" + String.join("\n", items) + "\n");
    }
}

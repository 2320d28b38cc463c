package org.quorate.designfile;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.quorate.designfile.yaml.TreeMerge.Side;
import org.quorate.finding.UnusableFileException;

/// A merge without conflicts keeps each relative order that a side has established, and each one that both sides have.
class MergeRelativeOrderLawTest {

    private static final List<String> BASE = List.of("fs", "ip", "db", "web");
    private static final List<String> ADDED = List.of("app", "mail", "cron");
    private static final String RESOURCES = "quorate: 4\ncluster:\n  resources:\n" + Stream.concat(BASE.stream(), ADDED.stream())
            .map("    - {primitive: %s, agent: \"systemd:unit\"}\n"::formatted).collect(Collectors.joining());

    /// The lists whose order has a meaning. Each is the end of its design.
    enum OrderedList {
        MEMBERS("    - group: shop\n      members:\n", "        - %s\n"),
        SETS("  constraints:\n    - orderSet: sequence\n      sets:\n", "        - {resources: [%s]}\n"),
        PERMISSIONS("  acls:\n    - aclRole: operator\n      permissions:\n", "        - {kind: read, reference: %s}\n");

        private final String heading;
        private final String item;

        OrderedList(String heading, String item) {
            this.heading = heading;
            this.item = item;
        }

        DesignText.Parsed of(List<String> names) throws UnusableFileException {
            return DesignText.parse("design.yaml", RESOURCES + heading + names.stream().map(item::formatted).collect(Collectors.joining()));
        }

        List<String> namesIn(String text) {
            List<String> names = new ArrayList<>();
            for (String line : text.lines().toList()) {
                Stream.concat(BASE.stream(), ADDED.stream()).filter(name -> item.formatted(name).equals(line + "\n")).forEach(names::add);
            }
            return names;
        }
    }

    @ParameterizedTest
    @EnumSource
    void holdsForRandomEdits(OrderedList list) throws UnusableFileException {
        int clean = 0;
        for (int seed = 0; seed < 200; seed++) {
            Random random = new Random(seed);
            List<String> ours = edited(random);
            List<String> theirs = edited(random);
            DesignMerge merge = new DesignMerge(list.of(BASE), list.of(ours), list.of(theirs));
            if (merge.conflicts().isEmpty()) {
                clean++;
                List<String> merged = list.namesIn(merge.text(Side.OURS));
                assertThat(reversedPairs(merged, ours, theirs)).as("%s and %s became %s", ours, theirs, merged).isEmpty();
                assertThat(merged).containsExactlyInAnyOrderElementsOf(remaining(ours, theirs));
            }
        }
        assertThat(clean).isGreaterThan(50);
    }

    @Test
    void anAdditionBetweenSwappedMembersConflicts() throws UnusableFileException {
        DesignMerge merge = members(List.of("fs", "db", "ip", "web"), List.of("fs", "ip", "app", "db", "web"));

        assertThat(merge.conflicts()).singleElement().asString().contains("shop", "members");
    }

    @Test
    void anAdditionBesideSwappedMembersMerges() throws UnusableFileException {
        DesignMerge merge = members(List.of("fs", "db", "ip", "web"), List.of("fs", "ip", "db", "app", "web"));

        assertThat(merge.conflicts()).isEmpty();
        assertThat(OrderedList.MEMBERS.namesIn(merge.text(Side.OURS))).containsExactly("fs", "db", "ip", "app", "web");
    }

    @ParameterizedTest
    @EnumSource
    void oneItemInThePlaceOfTwoDifferentOnesConflicts(OrderedList list) throws UnusableFileException {
        DesignText.Parsed ours = list.of(List.of("app", "ip", "db", "web"));
        DesignText.Parsed theirs = list.of(List.of("fs", "ip", "app", "web"));

        assertThat(new DesignMerge(list.of(BASE), ours, theirs).conflicts()).isNotEmpty();
    }

    @Test
    void anObjectBetweenSwappedObjectsMerges() throws UnusableFileException {
        DesignMerge merge = new DesignMerge(hosts("ash", "elm"), hosts("elm", "ash"), hosts("ash", "oak", "elm"));

        assertThat(merge.conflicts()).isEmpty();
        assertThat(merge.text(Side.OURS)).contains("ash", "elm", "oak");
    }

    private static DesignText.Parsed hosts(String... names) throws UnusableFileException {
        return DesignText.parse("design.yaml",
                "quorate: 4\ntopology:\n  hosts:\n" + Stream.of(names).map("    - {name: %s}\n"::formatted).collect(Collectors.joining()));
    }

    private static DesignMerge members(List<String> ours, List<String> theirs) throws UnusableFileException {
        return new DesignMerge(OrderedList.MEMBERS.of(BASE), OrderedList.MEMBERS.of(ours), OrderedList.MEMBERS.of(theirs));
    }

    /// Moves, adds or removes up to two items. Both sides can add the same item.
    private static List<String> edited(Random random) {
        List<String> names = new ArrayList<>(BASE);
        for (int edits = 1 + random.nextInt(2); edits > 0; edits--) {
            int choice = random.nextInt(5);
            String name = choice < 2 ? ADDED.get(random.nextInt(ADDED.size())) : names.get(random.nextInt(names.size()));
            names.remove(name);
            if (choice < 4) {
                names.add(random.nextInt(names.size() + 1), name);
            }
        }
        return names;
    }

    private static List<String> remaining(List<String> ours, List<String> theirs) {
        return Stream.concat(ours.stream(), theirs.stream()).distinct()
                .filter(name -> !BASE.contains(name) || (ours.contains(name) && theirs.contains(name))).toList();
    }

    private static List<String> reversedPairs(List<String> merged, List<String> ours, List<String> theirs) {
        List<String> reversed = new ArrayList<>();
        for (String first : merged) {
            for (String second : merged.subList(0, merged.indexOf(first))) {
                boolean isOurs = precedes(ours, first, second);
                boolean isTheirs = precedes(theirs, first, second);
                if (precedes(BASE, first, second) ? isOurs && isTheirs : isOurs || isTheirs) {
                    reversed.add(first + " before " + second);
                }
            }
        }
        return reversed;
    }

    private static boolean precedes(List<String> names, String first, String second) {
        return names.contains(first) && names.indexOf(first) < names.indexOf(second);
    }
}

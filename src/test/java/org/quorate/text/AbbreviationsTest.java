package org.quorate.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class AbbreviationsTest {

    private static Optional<String> first(int letters, String... names) {
        return new Abbreviations(List.of(names)).of(names[0], text -> text.length() <= letters);
    }

    @Test
    void theEndOfANameIsKeptFirst() {
        assertThat(first(11, "fence-node1", "fence-node2")).contains("fence-node1");
        assertThat(first(9, "fence-node1", "fence-node2")).contains("fen…node1");
        assertThat(first(7, "fence-node1", "fence-node2")).contains("…node1");
        assertThat(first(16, "openstack-nova-conductor", "openstack-nova-consoleauth")).contains("…nova-conductor");
        assertThat(first(4, "guest12", "guest02")).contains("…12");
    }

    @Test
    void namesWithOneEndKeepTheirBeginningOrTheirMiddle() {
        assertThat(first(9, "nova-server", "glance-server")).contains("no…server");
        assertThat(first(8, "openstack-nova-api-server", "openstack-heat-api-server")).contains("…nova-a…");
    }

    @Test
    void aFirstWordThatDiffersStaysWhole() {
        assertThat(first(20, "f13-x64-devel.example", "c5-x64-devel.example")).contains("f13-x6…devel.example");
    }

    @Test
    void aNameThatDiffersInTwoPlacesKeepsBoth() {
        assertThat(first(7, "openstack-east-database-server-1", "openstack-west-database-server-1", "openstack-east-database-server-2"))
                .contains("…east…1");
    }

    @Test
    void anAbbreviationFitsAndMatchesOnlyItsOwnName() {
        Random random = new Random(32);
        List<String> words = List.of("fence", "node", "nova", "api", "1", "12", "a", "server");
        for (int round = 0; round < 300; round++) {
            List<String> names = Stream.generate(() -> random.ints(1 + random.nextInt(4), 0, words.size()).mapToObj(words::get)
                    .collect(Collectors.joining("-"))).limit(12).distinct().toList();
            int letters = 3 + random.nextInt(12);
            Abbreviations abbreviations = new Abbreviations(names);
            for (String name : names) {
                abbreviations.of(name, text -> text.length() <= letters).ifPresent(text -> {
                    String pattern = Arrays.stream(text.split("…", -1)).map(Pattern::quote).collect(Collectors.joining(".+"));
                    assertThat(text).hasSizeLessThanOrEqualTo(letters);
                    assertThat(names).as(text).filteredOn(other -> other.matches(pattern)).containsExactly(name);
                });
            }
        }
    }
}

package org.quorate.rules;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.Listings;
import org.quorate.model.Design;

/// Wording test of consequences that depend on fencing. They have no case id, because enabling fencing must not create a new finding.
@Tag("wording")
class ConsequenceWordingTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            QUO-22 | property no-quorum-policy=ignore                                        | fences its peer      | both nodes can run
            QUO-23 | primitive d ocf:pacemaker:controld                                      | its node is fenced   | stays blocked
            RES-19 | primitive r ocf:pacemaker:remote;primitive d pgsql;location l d -inf: r | the node is fenced   | is blocked
            RES-23 | primitive d pgsql                                                       | fences the node      | is blocked
            RES-70 | primitive d exportfs params wait_for_leasetime_on_stop=true             | fences the node      | is blocked
            """)
    void theConsequenceDependsOnFencing(String rule, String lines, String withFencing, String withoutFencing) {
        assertThat(because(rule, lines, true)).contains(withFencing).doesNotContain(withoutFencing);
        assertThat(because(rule, lines, false)).contains(withoutFencing).doesNotContain(withFencing);
    }

    @Test
    void nothingIsFencedWithoutADevice() {
        assertThat(RuleVerdict.of("RES-23", Listings.text("node 1: n1\nnode 2: n2\nprimitive d pgsql")).first().because()).singleElement()
                .asString().contains("is blocked");
    }

    private static String because(String rule, String lines, boolean isFencingEnabled) {
        Design design = Listings.text("""
                node 1: n1
                node 2: n2
                primitive fence stonith:external/sbd
                %s
                property stonith-enabled=%s
                """.formatted(lines.replace(';', '\n'), isFencingEnabled));
        return String.join(" ", RuleVerdict.of(rule, design).first().because());
    }
}

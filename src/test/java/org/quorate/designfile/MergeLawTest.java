package org.quorate.designfile;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import org.quorate.designfile.yaml.TreeMerge.Side;
import org.quorate.finding.UnusableFileException;

/// What two people write by hand at different things stands in the merged text as each has written it.
class MergeLawTest {

    private static final String BASE =
            """
                    # the shop
                    quorate: 9

                    topology:
                      racks:
                        - {name: r1..r3}
                      networks:
                        - {name: lan, purpose: cluster}
                      hosts:
                        - defaults: {cores: 8}
                        - {name: n1, place: r1, ports: [{network: lan, address: 10.0.0.1}], controller: {address: 10.1.0.1}}
                        - {name: n2, place: r2, ports: [{network: lan, address: 10.0.0.2}], controller: {address: 10.1.0.2}}
                        # the guests
                        - name: g1..g4
                          memory: 4096
                          ports: [{network: lan, address: "10.0.1.{n}"}]

                    cluster:
                      name: shop
                      nodes:
                        - {node: n1}
                        - {node: n2}
                      fencing: {by: [controller], secret: bmc} # all of them
                      resources:
                        - {primitive: a, agent: "systemd:a"}
                        - {primitive: b, agent: "systemd:b"}
                        - primitive: c
                          agent: "systemd:c"
                          operations:
                            - {name: monitor, interval: 10s}
                            - {name: stop, timeout: 60s}
                        - {group: shop, members: [a, b]}
                    """;

    /// each at a thing of its own: what stands there, and what is written in its place
    private static final List<List<String>> EDITS = List.of(
            List.of("# the shop\n", "# the shop\n# ask Bob\n"),
            List.of("cores: 8}", "cores: 16} # new ones"),
            List.of("place: r1,", "place: r1, memory: 65536,"),
            List.of("    - {name: n2, place: r2,", "    # lent\n    - {name: n2, place: r3,"),
            List.of("g1..g4\n", "g1..g6 # two more\n"),
            List.of("memory: 4096\n", "memory: 8192\n"),
            List.of("  name: shop\n", "  name: shop # as in DNS\n"),
            List.of("    - {node: n1}\n", "    - node: n1 # by hand\n      attributes: {site: a}\n"),
            List.of("[controller], secret: bmc} #", "[controller], secret: ipmi} # really"),
            List.of("    - {primitive: a, agent: \"systemd:a\"}\n",
                    "    # 5, or payroll starves\n    - {primitive: a, agent: \"systemd:a\", meta: {priority: 5}} # ticket 4711\n"),
            List.of("    - {primitive: b, agent: \"systemd:b\"}\n",
                    "    - {primitive: b, agent: \"systemd:b\"}\n\n    # new\n    - {primitive: www, agent: \"ocf:heartbeat:apache\"}\n"),
            List.of("interval: 10s}\n", "interval: 20s} # slow disk\n"),
            List.of("timeout: 60s}\n", "timeout: 120s}\n"),
            List.of("members: [a, b]", "members: [b, a]"));

    @Property(tries = 60, seed = "13", shrinking = ShrinkingMode.OFF)
    void bothAreThereAsTheyAreWritten(@ForAll long seed) throws UnusableFileException {
        Random random = new Random(seed);
        List<List<String>> edits = new ArrayList<>(EDITS);
        Collections.shuffle(edits, random);
        int ours = 1 + random.nextInt(4);
        int both = ours + 1 + random.nextInt(4);
        DesignMerge merge = new DesignMerge(parsed(BASE), parsed(with(edits.subList(0, ours))), parsed(with(edits.subList(ours, both))));
        assertThat(merge.conflicts()).isEmpty();
        assertThat(merge.text(Side.OURS)).isEqualTo(with(edits.subList(0, both)));
    }

    private static String with(List<List<String>> edits) {
        String text = BASE;
        for (List<String> edit : edits) {
            assertThat(text).contains(edit.getFirst());
            text = text.replace(edit.getFirst(), edit.getLast());
        }
        return text;
    }

    private static DesignText.Parsed parsed(String text) throws UnusableFileException {
        return DesignText.parse("shop.yaml", text);
    }
}

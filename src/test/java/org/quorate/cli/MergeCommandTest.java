package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.designfile.DesignText;
import org.quorate.finding.UnusableFileException;

/// Two people have worked on one design.
class MergeCommandTest {

    private static final String BASE =
            """
                    # the shop
                    quorate: 9

                    topology:
                      hosts:
                        - {name: alpha, cores: 8}
                        - {name: beta, cores: 8} # lent

                    cluster:
                      resources:
                        - {primitive: address, agent: "ocf:heartbeat:IPaddr2"}
                        - {primitive: web, agent: "systemd:nginx"}
                        - {primitive: db, agent: "systemd:postgresql"}
                        - {group: shop, members: [address]}
                    """;

    @TempDir
    private Path folder;

    private Path ours;

    @BeforeEach
    void base() throws IOException {
        ours = folder.resolve("ours");
        Files.writeString(folder.resolve("base"), BASE);
    }

    private CommandsTest.Outcome merge(String our, String their) throws IOException {
        Files.writeString(ours, our);
        Files.writeString(folder.resolve("theirs"), their);
        return CommandsTest.run("merge", folder.resolve("base").toString(), ours.toString(), folder.resolve("theirs").toString());
    }

    @Test
    void bothHaveAddedAMemberToOneGroup() throws IOException {
        assertThat(merge(BASE.replace("[address]", "[address, web]"), BASE.replace("[address]", "[address, db]")).code()).isZero();
        assertThat(ours).hasContent(BASE.replace("[address]", "[address, web, db]"));
        assertThat(folder).as("git has what was there").isDirectoryNotContaining(file -> file.toString().endsWith(".bak"));
    }

    @Test
    void theMergeOfFormattedVersionsIsFormatted() throws Exception {
        String first = "w".repeat(45);
        String second = "d".repeat(45);
        String base = BASE.replace("primitive: web", "primitive: " + first).replace("primitive: db", "primitive: " + second);
        Files.writeString(folder.resolve("base"), formatted(base));

        assertThat(merge(formatted(base.replace("[address]", "[address, " + first + "]")),
                formatted(base.replace("[address]", "[address, " + second + "]"))).code()).isZero();
        assertThat(CommandsTest.run("format", "--check", ours.toString()).code()).isZero();
    }

    private static String formatted(String text) throws UnusableFileException {
        return DesignText.format(DesignText.parse("design.yaml", text));
    }

    @Test
    void whatOneAddsStaysBehindWhatTheOtherRenames() throws IOException {
        String base = BASE.replace("[address]", "[address, web]");
        Files.writeString(folder.resolve("base"), base);
        String theirs = base.replace("[address, web]", "[ip, web]").replace("primitive: address,", "primitive: ip, id: resource.address,");
        assertThat(merge(base.replace("[address, web]", "[address, db, web]"), theirs).code()).isZero();
        assertThat(ours).content().contains("members: [ip, db, web]");
    }

    @Test
    void whatOneAppendsStartsLastInTheOrderOfTheOther() throws IOException {
        String base = BASE.replace("[address]", "[address, web]");
        Files.writeString(folder.resolve("base"), base);
        assertThat(merge(base.replace("[address, web]", "[web, address]"), base.replace("[address, web]", "[address, web, db]")).code())
                .isZero();
        assertThat(ours).hasContent(base.replace("[address, web]", "[web, address, db]"));
    }

    @Test
    void whatOneWritesInLinesStaysInThemWithWhatTheOtherAdds() throws IOException {
        String lines = "    - group: shop # all\n      members:\n        - address # first\n";
        String our = BASE.replace("    - {group: shop, members: [address]}\n", lines);
        String their = BASE.replace("[address]", "[address, web]");
        assertThat(merge(our, their).code()).isZero();
        assertThat(ours).hasContent(our.replace("# first\n", "# first\n        - web\n"));
        assertThat(merge(their, our).code()).isZero();
        assertThat(ours).hasContent(our.replace("# first\n", "# first\n        - web\n"));
    }

    @Test
    void whatTheOtherSideAddsKeepsItsCommentAndTheDefaults() throws IOException {
        String base =
                BASE.replace("- {name: alpha, cores: 8}", "- defaults: {cores: 8}\n    - {name: alpha}")
                        .replace("[address]}", "[address]}\n    - group: more\n      members:\n        - web # first\n");
        Files.writeString(folder.resolve("base"), base);
        String our = base.replace("- web # first\n", "- web # first\n        - mail\n")
                + "    - {primitive: mail, agent: \"systemd:postfix\"}\n";
        String their = base.replace("- web # first\n", "- web # first\n        - db # last\n")
                .replace("{name: alpha}\n", "{name: alpha}\n    - {name: gamma} # lent, too\n");
        assertThat(merge(our, their).code()).isZero();
        assertThat(ours).content().contains("- db # last\n", "- {name: gamma} # lent, too\n");
    }

    @Test
    void bothHaveChangedOneLineOfAHost() throws IOException {
        String our = BASE.replace("beta, cores: 8}", "beta, cores: 16}");
        String their = BASE.replace("beta, cores: 8}", "beta, cores: 8, memory: 65536}")
                .replace("    - {name: alpha", "    # from the old hall\n    - {name: gamma}\n    - {name: alpha");
        assertThat(merge(our, their).code()).isZero();
        assertThat(ours).hasContent(BASE.replace("beta, cores: 8}", "beta, cores: 16, memory: 65536}")
                .replace("    - {name: alpha", "    # from the old hall\n    - {name: gamma}\n    - {name: alpha"));
    }

    @Test
    void whatBothHaveChangedIsMarked() throws IOException {
        CommandsTest.Outcome outcome =
                merge(BASE.replace("alpha, cores: 8", "alpha, cores: 16"),
                        BASE.replace("alpha, cores: 8", "alpha, cores: 32").replace("nginx", "httpd"));
        assertThat(outcome.code()).isEqualTo(1);
        assertThat(outcome.err()).contains("Conflict: both versions changed topology › hosts › alpha › cores");
        assertThat(ours).content()
                .contains("<<<<<<< ours\n    - {name: alpha, cores: 16}\n=======\n    - {name: alpha, cores: 32}\n>>>>>>> theirs\n",
                        "systemd:httpd");
    }

    @Test
    void aGoalAndAWithdrawnRiskAreMarked() throws IOException {
        String base = Files.readString(Path.of("src/test/resources/cases/merge-base.yaml"));
        Files.writeString(folder.resolve("base"), base);

        CommandsTest.Outcome outcome = merge(base.replace("180", "300").replaceFirst(".*GOAL-01.*\n", ""),
                base.replace("180", "60").replace("A spare is on order", "See ticket 41"));

        assertThat(outcome.code()).isEqualTo(1);
        assertThat(outcome.err()).contains("goals › shop › within", "settings › waivers › GOAL-01, shop, birch").hasLineCount(2);
        assertThat(ours).content().contains("<<<<<<< ours\n=======\n    - {rule: GOAL-01", "within: 300} # agreed with sales\n=======\n")
                .containsOnlyOnce("# nightly only");
    }

    @Test
    void aConflictInTheOrderIsMarked() throws IOException {
        String base = BASE.replace("- {group: shop, members: [address]}", "- group: shop\n      members:\n      - address\n      - web");
        Files.writeString(folder.resolve("base"), base);

        assertThat(merge(base.replace("members:\n", "members:\n      - db\n"), base + "      - db\n").code()).isEqualTo(1);
        assertThat(ours).content().contains("<<<<<<< ours");
    }

    @Test
    void aConflictBetweenDifferentKeysIsMarked() throws IOException {
        String base = "quorate: 9\ndesign:\n  outside:\n    - {task: Create the database., when: after}\n";
        Files.writeString(folder.resolve("base"), base);

        assertThat(merge(base.replace("after", "before"), base.replace("after", "after, blocks: [db]")).code()).isEqualTo(1);
        assertThat(ours).content().contains("<<<<<<< ours");
    }

    @Test
    void aSideThatCannotBeReadIsMergedByLines() throws IOException {
        CommandsTest.Outcome outcome =
                merge(BASE.replace("alpha, cores: 8}", "alpha, cores: 8"), BASE.replace("alpha, cores: 8", "alpha, cores: 16"));
        assertThat(outcome.code()).isEqualTo(1);
        assertThat(ours).content().contains("<<<<<<< ours", "cores: 16");
    }

    @Test
    void aNameThatALaterVersionTakesForARangeStaysOneName() throws IOException {
        String base = BASE.replace("quorate: 9", "quorate: 1");
        Files.writeString(folder.resolve("base"), base);
        String their = BASE.replace("hosts:", "networks: [{name: ring0, purpose: cluster, openPorts: [22]}]\n  hosts:");
        assertThat(merge(base.replace("# lent\n", "# lent\n    - {name: db..old, cores: 4} # ours\n"), their).code()).isZero();
        assertThat(ours).content().contains("quorate: 9", "openPorts: [22]", "{name: db..old, id: db..old, cores: 4} # ours");
    }

    @Test
    void bothHaveAddedTheFile() throws IOException {
        Files.writeString(folder.resolve("base"), "");
        assertThat(merge(BASE, BASE.replace("# the shop\n", "").replace("[address]", "[address, db]")).code()).isEqualTo(0);
        assertThat(ours).content().contains("# the shop", "members: [address, db]");
    }

    @Test
    void oneHasRemovedWhatTheOtherNeeds() throws IOException {
        String node = "\ncluster:\n  nodes: [{node: beta, machine: beta}]";
        CommandsTest.Outcome outcome =
                merge(BASE.replace("    - {name: beta, cores: 8} # lent\n", ""), BASE.replace("\ncluster:", node));
        assertThat(outcome.code()).isEqualTo(1);
        assertThat(outcome.err()).contains("machine refers to beta");
    }

    @Test
    void whatOneAddsSpeaksOfThingsAsTheOtherCallsThemNow() throws IOException {
        String our = BASE.replace("[address]", "[ip]").replace("primitive: address,", "primitive: ip, id: resource.address,");
        String constraint = "  constraints:\n    - {order: address-first, first: address, then: db}\n";
        assertThat(merge(our, BASE + constraint).code()).isZero();
        assertThat(ours).hasContent(our + constraint.replace("first: address", "first: ip"));
        assertThat(merge(BASE + constraint, our).code()).isZero();
        assertThat(ours).content().contains("first: ip,", "members: [ip]");
    }

    @Test
    void aNameThatIsGoneOnOneSideIsSaid() throws IOException {
        String our = BASE.replace("[address]", "[ip]").replace("primitive: address,", "primitive: ip,");
        CommandsTest.Outcome outcome = merge(our, BASE + "  constraints:\n    - {order: address-first, first: address, then: db}\n");
        assertThat(outcome.code()).isEqualTo(1);
        assertThat(outcome.err()).contains("The merge introduces an error that neither version has: RES-04").contains("address-first");
    }

    @Test
    void twoNewNodesHaveTwoNumbersOrItIsSaid() throws IOException {
        String base = "quorate: 9\ncluster:\n  nodes:\n    - {node: alpha}\n    - {node: beta}\n";
        Files.writeString(folder.resolve("base"), base);
        assertThat(merge(base + "    - {node: gamma}\n", base + "    - {node: delta}\n").code()).isZero();
        assertThat(ours).hasContent(base + "    - {node: gamma}\n    - {node: delta, nodeId: 4}\n");

        CommandsTest.Outcome chosen = merge(base + "    - {node: gamma, nodeId: 7}\n", base + "    - {node: delta, nodeId: 7}\n");
        assertThat(chosen.code()).isEqualTo(1);
        assertThat(chosen.err()).contains("NOD-02", "delta", "7");
    }

    @Test
    void whatOneChangesForARangeCountsForWhatTheOtherAddsToIt() throws IOException {
        String base = """
                quorate: 9
                topology:
                  hosts:
                    - name: node1..node2
                      memory: 65536
                      # old
                      watchdog: a
                      cores: 8
                """;
        Files.writeString(folder.resolve("base"), base);
        assertThat(merge(base.replace("node2", "node3"), base.replace("cores: 8", "cores: 16")).code()).isZero();
        assertThat(ours).hasContent(base.replace("node2", "node3").replace("cores: 8", "cores: 16"));
    }

    @Test
    void commentsOfBothStayAtWhatBothHaveChanged() throws IOException {
        String our = BASE.replace("cores: 8} # lent", "cores: 16} # lent\n      # until May");
        String their =
                BASE.replace("    - {name: beta, cores: 8} # lent", "    # never on Fridays\n    - {name: beta, cores: 8} # lent by Bob")
                        .replace("nginx\"}", "nginx\"} # theirs");
        assertThat(merge(our.replace("nginx\"}", "nginx\"} # ours"), their).code()).isZero();
        assertThat(ours).content().contains("    # never on Fridays\n    - {name: beta, cores: 16} # lent by Bob\n      # until May\n",
                "nginx\"} # ours # theirs\n");
    }

    @Test
    void bothTogetherHaveRemovedAll() throws IOException {
        String base = "quorate: 9\ncluster:\n  name: x\n  resources:\n    - {primitive: a, agent: \"systemd:a\"}\n";
        String more = "    - {primitive: b, agent: \"systemd:b\"}\n";
        Files.writeString(folder.resolve("base"), base + more);
        assertThat(merge(base, base.replace("systemd:a", "systemd:b").replace("primitive: a", "primitive: b")).code()).isZero();
        assertThat(ours).content().startsWith("quorate: 9\ncluster:\n  name: x\n").doesNotContain("primitive");
    }

    private static final String FENCED =
            """
                    quorate: 9
                    topology:
                      hosts:
                        - {name: n1, controller: {address: 10.1.0.1}}
                        - {name: n2, controller: {address: 10.1.0.2}}
                    cluster:
                      nodes:
                        - {node: n1}
                        - {node: n2}
                      fencing: {by: [controller]}
                    """;

    private static String withNode(int number) {
        return FENCED.replace("cluster:", "    - {name: n%d, controller: {address: 10.1.0.%d}}\ncluster:".formatted(number, number))
                .replace("  fencing", "    - {node: n%d}\n  fencing".formatted(number));
    }

    @Test
    void devicesOfNodesThatBothHaveAddedFollow() throws IOException {
        Files.writeString(folder.resolve("base"), FENCED);
        assertThat(merge(withNode(3), withNode(4)).code()).isZero();
        assertThat(ours).content().contains("    - {node: n3}\n    - {node: n4", "  fencing: {by: [controller]}\n")
                .doesNotContain("fence-");
    }

    @Test
    void devicesOfARenamedNodeFollow() throws IOException {
        Files.writeString(folder.resolve("base"), FENCED);
        String renamed = FENCED.replace("{name: n2,", "{name: m2, id: n2,").replace("{node: n2}", "{node: m2, id: node.n2}");
        assertThat(merge(renamed, FENCED.replace("cluster:", "cluster:\n  name: shop")).code()).isZero();
        assertThat(ours).hasContent(renamed.replace("cluster:", "cluster:\n  name: shop"));
    }
}

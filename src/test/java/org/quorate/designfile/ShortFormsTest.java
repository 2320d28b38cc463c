package org.quorate.designfile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.designfile.yaml.Comments;
import org.quorate.finding.FileProblem;
import org.quorate.finding.Finding;
import org.quorate.finding.Severity;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.ClusterNode;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.FencingLevel;
import org.quorate.model.Foreign;
import org.quorate.model.Host;
import org.quorate.model.Info;
import org.quorate.model.ManagementController;
import org.quorate.model.Nv;
import org.quorate.model.NvSet;
import org.quorate.model.Primitive;
import org.quorate.model.Rack;
import org.quorate.model.edit.Edit;

/// What a text of version 2 says once for several elements.
class ShortFormsTest {

    private static final String TEXT =
            """
                    quorate: 9

                    topology:
                      networks: [{name: ring0, purpose: cluster}]
                      hosts:
                        - defaults: {cores: 16, watchdog: /dev/watchdog}
                        - name: node1..node3 # bought together
                          controller: {address: "10.0.9.{n+10}"}
                          ports: [{network: ring0, address: "10.0.0.{n}"}]
                        - {name: spare, cores: 4}

                    cluster:
                      nodes: [{node: node1..node3}]
                      fencing: {by: [controller], secret: bmc}
                      resources:
                        - {primitive: web, agent: "systemd:nginx"} # not yet
                    """;

    private static Design design(String text) throws UnusableFileException {
        return DesignText.parse("x.yaml", text).design();
    }

    private static String after(Edit edit) throws UnusableFileException {
        DesignText.Parsed parsed = DesignText.parse("x.yaml", TEXT);
        Design next = edit.apply(parsed.design());
        String text = DesignText.write(next, parsed.comments());
        assertThat(design(text).topology().elements()).containsExactlyInAnyOrderElementsOf(next.topology().elements());
        return text;
    }

    private static Host host(String name) throws UnusableFileException {
        return design(TEXT).topology().find(ElementId.of(name), Host.class).orElseThrow();
    }

    @Test
    void aRangeStandsForAllAndDefaultsForWhatIsNotSaid() throws UnusableFileException {
        assertThat(design(TEXT).topology().all(Host.class)).extracting(Host::name).containsExactly("node1", "node2", "node3", "spare");
        assertThat(host("node2").controller().orElseThrow().address()).contains("10.0.9.12");
        assertThat(host("node2").cores()).contains(16);
        assertThat(host("spare").cores()).contains(4);
        assertThat(host("spare").watchdog()).contains("/dev/watchdog");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = {
            "{name: n1, place:rack2} | place has no space after its colon.",
            "{name: n1...n3} | n1...n3 is not a valid name range. Use the form node1..node2",
            "{name: node1..tiger} | node1..tiger is not a valid name range",
            "{name: n1, controller: {address: \"10.0.0.{n}\"}} | 10.0.0.{n} cannot be expanded",
            "{name: n1..n2, controller: {address: \"10.0.0.{n*10}\"}} | 10.0.0.{n*10} cannot be expanded",
            "{name: n1..n2, watchdog: w{n}} | needs quotes"})
    void whatIsNoRangeIsSaidWhereItStands(String host, String message) {
        assertThatThrownBy(() -> design("quorate: 9\ntopology:\n  hosts:\n    - " + host + "\n"))
                .hasMessageContaining("Line 4").hasMessageContaining(message);
    }

    @Test
    void aFindingOnADeviceThatFollowsStandsAtFencing() throws UnusableFileException {
        Finding finding =
                new Finding("FEN-10", Severity.ERROR, "fence-node1 is wrong.", List.of(ElementId.of("resource.fence-node1")), List.of(),
                        List.of());
        int line = (int) TEXT.substring(0, TEXT.indexOf("fencing:")).lines().count();
        assertThat(DesignText.parse("x.yaml", TEXT).places().of(finding).line()).isEqualTo(line);
    }

    @Test
    void aNodeHasWhatTheHostOfItsNameSays() throws UnusableFileException {
        ClusterNode node = design(TEXT).topology().named(ClusterNode.class, "node3").orElseThrow();
        assertThat(node.machine()).contains(ElementId.of("node3"));
        assertThat(node.addresses()).containsExactly("10.0.0.3");
        assertThat(node.nodeId()).contains("3");
        assertThat(design(TEXT).topology().cluster().corosync().links()).hasSize(1);
    }

    @Test
    void aResourceHasTheOperationsThatItsAgentAdvises() throws UnusableFileException {
        String text =
                """
                        quorate: 9
                        cluster:
                          resources:
                            - {primitive: db, agent: ocf:heartbeat:pgsql}
                            - {primitive: web, agent: systemd:nginx, operations: []}
                        """;
        Design design = design(text);
        assertThat(operations(design, "db")).contains("start 0s", "stop 0s", "monitor 30s");
        assertThat(operations(design, "web")).isEmpty();
        Design promotable = design(text + "    - {clone: dbs, of: db, meta: {promotable: true}}\n");
        assertThat(operations(promotable, "db")).contains("promote 0s", "demote 0s");
        assertThat(promotable.topology().named(Primitive.class, "db").orElseThrow().operations())
                .filteredOn(each -> each.name().equals("monitor"))
                .extracting(each -> each.options().getOrDefault("role", "")).doesNotHaveDuplicates().contains("Promoted");
        DesignText.Parsed parsed = DesignText.parse("x.yaml", text);
        assertThat(DesignText.format(parsed)).contains("operations: []").doesNotContain("monitor");
    }

    @Test
    void whatIsMigratedHasTheTimesForThat() throws UnusableFileException {
        String text = "quorate: 9\ncluster: {resources: [{primitive: vm, agent: \"ocf:heartbeat:VirtualDomain\"%s}]}";
        assertThat(operations(design(text.formatted("")), "vm")).containsExactly("start 0s", "stop 0s", "monitor 10s");
        assertThat(operations(design(text.formatted(", meta: {allow-migrate: \"true\"}")), "vm")).containsExactly("start 0s", "stop 0s",
                "monitor 10s", "migrate_to 0s", "migrate_from 0s");
    }

    private static List<String> operations(Design design, String resource) {
        return design.topology().named(Primitive.class, resource).orElseThrow().operations().stream()
                .map(each -> each.name() + " " + each.interval()).toList();
    }

    @Test
    void inVersion1NothingFollows() throws UnusableFileException {
        Design old = design("quorate: 1\ntopology: {hosts: [{name: a1..a2}]}\ncluster: {nodes: [{node: a1..a2}]}");
        assertThat(old.topology().all(Host.class)).extracting(Host::name).containsExactly("a1..a2");
        assertThat(old.topology().all(ClusterNode.class)).allSatisfy(node -> {
            assertThat(node.machine()).isEmpty();
            assertThat(node.nodeId()).isEmpty();
        });
        assertThatThrownBy(() -> design("quorate: 1\ntopology: {hosts: [{defaults: {cores: 4}}, {name: a}]}"))
                .hasMessageContaining("Set 'quorate: 2'");
    }

    @Test
    void aTextThatFencesInOneLineIsWrittenInTheVersionThatHasTheLine() throws UnusableFileException {
        DesignText.Parsed old = DesignText.parse("x.yaml", """
                quorate: 1
                topology:
                  hosts:
                    - {id: h1, name: node1, watchdog: /dev/watchdog}
                cluster:
                  nodes:
                    - {node: node1, nodeId: 1, machine: h1}
                  resources:
                    - {primitive: web, agent: "ocf:heartbeat:apache"}
                  fencing: {by: [watchdog]}
                """);
        String saved =
                DesignText.write(old.design().withInfo(new Info("shop", "", "", "", List.of(), Optional.empty(), Optional.empty())),
                        old.comments());
        for (String text : List.of(DesignText.format(old), saved)) {
            assertThat(text).startsWith("quorate: 9").contains("fencing:").doesNotContain("fence_watchdog");
            assertThat(design(text).topology()).isEqualTo(old.design().topology());
        }
    }

    @Test
    void devicesAndLevelsFollowFromTheHosts() throws UnusableFileException {
        assertThat(design(TEXT).topology().fenceDevices()).extracting(Primitive::name).containsExactly("fence-node1", "fence-node2",
                "fence-node3");
        String twoWays = """
                quorate: 9
                topology:
                  pdus: [{name: pdu1, address: 10.0.9.1}, {name: pdu2, address: 10.0.9.2}]
                  hosts:
                    - name: a1..a3
                      controller: {address: "10.0.8.{n}"}
                      supplies: [{source: pdu1, outlet: "{n}"}, {source: pdu2, outlet: "{n}"}]
                cluster:
                  nodes: [{node: a1..a3}]
                  fencing: {by: [controller, pdus], secret: s}
                  resources: [{primitive: fence-a2, agent: "stonith:fence_idrac", parameters: {ip: 10.0.7.2}}]
                """;
        Design design = design(twoWays);
        assertThat(design.topology().named(Primitive.class, "fence-a2").orElseThrow().agent().type()).isEqualTo("fence_idrac");
        assertThat(design.topology().named(Primitive.class, "fence-pdu1").orElseThrow().parameter("pcmk_host_map"))
                .contains("a1:1;a2:2;a3:3");
        assertThat(design.topology().all(FencingLevel.class).filter(level -> level.target().equals(new FencingLevel.NodeTarget("a2"))))
                .extracting(FencingLevel::devices)
                .containsExactly(List.of("fence-a2"), List.of("fence-pdu1", "fence-pdu2"));
    }

    @Test
    void anEditElsewhereLeavesTheShortForms() throws UnusableFileException {
        assertThat(after(Edit.put("", host("spare").withWatchdog(Optional.of("softdog")))))
                .isEqualTo(TEXT.replace("cores: 4}", "cores: 4, watchdog: softdog}"));
    }

    @Test
    void whatARangeGetsAlikeChangesItsLine() throws UnusableFileException {
        assertThat(after(Edit.of("", design -> onAll(design, host -> host.withWatchdog(Optional.of("softdog"))))))
                .isEqualTo(TEXT.replace("# bought together\n", "# bought together\n      watchdog: softdog\n"));
        UnaryOperator<ManagementController> moved =
                controller -> controller.withAddress(controller.address().map(address -> address.replace("10.0.9.", "10.0.8.1")));
        assertThat(after(Edit.of("", design -> onAll(design, host -> host.withController(host.controller().map(moved))))))
                .contains("controller: {address: \"10.0.8.{n+110}\"}", "ip: 10.0.9.11");
    }

    @Test
    void aRangeThatLosesItsLastIsShorter() throws UnusableFileException {
        DesignText.Parsed four = DesignText.parse("x.yaml", TEXT.replace("node1..node3", "node1..node4"));
        Design three =
                Edit.remove("", Stream.of("node4", "node.node4", "resource.fence-node4").map(ElementId::of).toList()).apply(four.design());
        assertThat(DesignText.write(three, four.comments())).isEqualTo(TEXT);
    }

    @Test
    void aRenamedHostWritesOutNothingElse() throws UnusableFileException {
        DesignText.Parsed parsed = DesignText.parse("x.yaml", TEXT.replace("- defaults: {", "# old ones\n    - defaults: {"));
        String text = DesignText.write(Edit.rename(ElementId.of("node2"), "beta").apply(parsed.design()), parsed.comments());
        assertThat(text).containsOnlyOnce("# old ones").containsOnlyOnce("# bought together")
                .contains("- name: beta\n", "- {name: spare, cores: 4}", "fencing: {by", "- {node: node1}\n",
                        "- {node: node2, machine: node2, addresses: [10.0.0.2]}\n");
    }

    @Test
    void whatFollowsBesideAChangeStaysUnwritten() throws UnusableFileException {
        Edit token = Edit.of("", design -> design.withTopology(design.topology().withCluster(design.topology().cluster()
                .withCorosync(design.topology().cluster().corosync().withTotem(Map.of("token", "5000"))))));
        assertThat(after(token)).isEqualTo(TEXT.replace("cluster:\n  nodes", "cluster:\n  corosync:\n    totem: {token: 5000}\n  nodes"));
    }

    @Test
    void whatIsWrongInARangeIsSaidOnce() {
        assertThatThrownBy(() -> design("quorate: 9\ntopology: {hosts: [{name: node1..node3, rack: r1, memory: 64G}]}"))
                .isInstanceOfSatisfying(UnusableFileException.class,
                        refused -> assertThat(refused.problems()).extracting(FileProblem::message)
                                .containsExactly("rack is not a valid key for the host node1. Did you mean place?",
                                        "memory is \"64G\"; expected a whole number of MiB (65536)."));
    }

    private static Design onAll(Design design, UnaryOperator<Host> change) {
        List<Host> hosts = design.topology().all(Host.class).filter(host -> host.name().startsWith("node")).map(change).toList();
        return design.withTopology(design.topology().withElements(design.topology().elements().with(hosts)));
    }

    @Test
    void aRangeKeepsItsCommentWhenItsMembersChangePlaces() throws UnusableFileException {
        DesignText.Parsed parsed = DesignText.parse("x.yaml", """
                quorate: 9
                topology:
                  hosts: [{name: n1..n2, # bought together
                    cores: 4}, {name: spare}]
                """);
        Design swapped = design("quorate: 9\ntopology: {hosts: [{name: n2, cores: 4}, {name: n1, cores: 4}, {name: spare}]}");

        String text = DesignText.write(swapped, parsed.comments());

        assertThat(design(text)).isEqualTo(swapped);
        assertThat(text).contains("# bought together");
    }

    @Test
    void anEditedMemberOfARangeIsWrittenOutWithTheOthers() throws UnusableFileException {
        String text = after(Edit.put("", host("node2").withController(Optional.empty())));
        assertThat(text).contains("- defaults: {cores: 16", "- name: node2\n", "# not yet", "nodes: [{node: node1..node3}]")
                .doesNotContain("name: node1..node3");
    }

    @Test
    void theDefaultsEndBeforeWhatHasLostOne() throws UnusableFileException {
        assertThat(after(Edit.put("", host("spare").withWatchdog(Optional.empty()))))
                .containsSubsequence("- defaults: {cores: 16", "node1..node3 # bought together", "- defaults: {}", "spare", "fencing: {by");
        assertThat(after(Edit.put("", host("node2").withWatchdog(Optional.empty()))))
                .containsSubsequence("- defaults: {cores: 16", "node1", "- defaults: {}", "node2", "- defaults: {cores: 16", "node3",
                        "spare");
    }

    @Test
    void anEditedDeviceIsWrittenAndTheOthersFollow() throws UnusableFileException {
        DesignText.Parsed parsed = DesignText.parse("x.yaml", TEXT);
        Primitive device = parsed.design().topology().named(Primitive.class, "fence-node2").orElseThrow();
        Design next = Edit.put("", device.withMetaAttributes(List.of()).withInstanceAttributes(List.of())).apply(parsed.design());
        String text = DesignText.write(next, parsed.comments());
        assertThat(text).contains("fencing: {by: [controller], secret: bmc}\n", "fence-node2", "name: node1..node3 # bought together")
                .doesNotContain("fence-node1", "fence-node3");
        assertThat(design(text).topology().fenceDevices()).containsExactlyInAnyOrderElementsOf(next.topology().fenceDevices().toList());
        assertThat(after(Edit.remove("", List.of(device.id())))).doesNotContain("fencing: {by", "fence-node2").contains("fence-node3");
    }

    private static final String THREE = """
            quorate: 9
            topology:
              racks: [{name: r1}]
              networks: [{name: ring0, purpose: cluster}]
              pdus: [{name: pdu, rack: r1, address: 10.0.9.1}]
              hosts:
                - {name: alpha, controller: {address: 10.0.9.11}, supplies: [{source: pdu, outlet: 1}]}
                - {name: beta, controller: {address: 10.0.9.12}, supplies: [{source: pdu, outlet: 2}]}
                - {name: gamma, controller: {address: 10.0.9.13}, supplies: [{source: pdu, outlet: 3}]}
            cluster:
              nodes: [{node: alpha}, {node: beta}]
              fencing: {by: [controller, pdus], secret: bmc} # every BMC
            """;

    private static String edited(Edit... edits) throws UnusableFileException {
        DesignText.Parsed parsed = DesignText.parse("x.yaml", THREE);
        Design next = parsed.design();
        for (Edit edit : edits) {
            next = parsed.followingDevices().with(edit).apply(next);
        }
        String text = DesignText.write(next, parsed.comments());
        assertThat(text).contains("  fencing: {by: [controller, pdus], secret: bmc} # every BMC\n");
        assertThat(design(text).topology().elements()).containsExactlyInAnyOrderElementsOf(next.topology().elements());
        return text;
    }

    @Test
    void devicesGoOnFollowingWhileNodesAreEdited() throws UnusableFileException {
        Edit renamed = Edit.rename(ElementId.of("node.beta"), "lion");
        assertThat(edited(renamed)).doesNotContain("fence-").contains("id: node.beta");
        ClusterNode gamma = new ClusterNode(ElementId.of("node.gamma"), "gamma", Optional.of("3"), Optional.of(ElementId.of("gamma")),
                List.of(), Optional.empty(), List.of(), List.of(), Foreign.NONE);
        assertThat(edited(renamed, Edit.put("", gamma))).doesNotContain("fence-");
        assertThat(edited(Edit.put("", gamma), Edit.remove("", List.of(ElementId.of("node.alpha"))))).doesNotContain("fence-");
        assertThat(edited(Edit.of("", design -> onHost(design, "beta", host -> host.withController(Optional.empty())))))
                .doesNotContain("fence-");
    }

    @Test
    void aDeviceThatSomebodyHasChangedStaysAsItIs() throws UnusableFileException {
        Edit slower = Edit.of("", design -> {
            Primitive device = design.topology().named(Primitive.class, "fence-beta").orElseThrow();
            return Edit.put("", device.withMetaAttributes(List.of(NvSet.of(List.of(Nv.of("priority", "5"))))))
                    .apply(design);
        });
        assertThat(edited(slower, Edit.rename(ElementId.of("node.alpha"), "lion"))).contains("primitive: fence-beta", "priority: 5")
                .doesNotContain("fence-alpha", "fence-lion", "fence-pdu");
    }

    private static Design onHost(Design design, String name, UnaryOperator<Host> change) {
        return Edit.put("", change.apply(design.topology().named(Host.class, name).orElseThrow())).apply(design);
    }

    @Test
    void theNumbersOfNodesStayWhenAnotherGoes() throws UnusableFileException {
        String text = "quorate: 9\ncluster:\n  nodes:\n    - {node: alpha}\n    - {node: beta}\n    - {node: gamma}\n";
        DesignText.Parsed parsed = DesignText.parse("x.yaml", text);
        Design next = Edit.remove("", List.of(ElementId.of("node.alpha"))).apply(parsed.design());
        assertThat(DesignText.write(next, parsed.comments()))
                .isEqualTo("quorate: 9\ncluster:\n  nodes:\n    - {node: beta, nodeId: 2}\n    - {node: gamma, nodeId: 3}\n");
    }

    @Test
    void theProgramsOwnFormKeepsThemOrWritesThemOut() throws UnusableFileException {
        DesignText.Parsed parsed = DesignText.parse("x.yaml", TEXT);
        String formatted = DesignText.format(parsed);
        assertThat(formatted).contains("node1..node3 # bought together", "- defaults: {", "fencing: {by").doesNotContain("machine",
                "links");
        assertThat(DesignText.format(DesignText.parse("x.yaml", formatted))).isEqualTo(formatted);
        assertThat(DesignText.tree(design(formatted))).isEqualTo(DesignText.tree(parsed.design()));
        String full = DesignText.print(parsed.design(), Comments.NONE);
        assertThat(full).startsWith("quorate: 9").contains("fence-node3").doesNotContain("..", "defaults");
        assertThat(design(full)).isEqualTo(parsed.design());
    }

    @Test
    void aCommentWithinDefaultsStaysInTheProgramsOwnForm() throws UnusableFileException {
        String text = TEXT.replace("- defaults: {cores: 16, watchdog: /dev/watchdog}",
                "- defaults:\n        cores: 16 # each\n        memory: 65536");
        DesignText.Parsed parsed = DesignText.parse("x.yaml", text);
        assertThat(DesignText.format(parsed)).contains("cores: 16 # each");
        assertThat(DesignText.movedByFormat(parsed)).isEmpty();
    }

    @Test
    void aRangeOfOneStaysOne() throws UnusableFileException {
        String text = TEXT.replace("node1..node3", "node3..node3");
        String formatted = DesignText.format(DesignText.parse("x.yaml", text));
        assertThat(formatted).contains("name: node3..node3 # bought together", "10.0.9.{n+10}");
        assertThat(DesignText.tree(design(formatted))).isEqualTo(DesignText.tree(design(text)));
    }

    @Test
    void ofTwoHostsWithOneNameNoneIsTaken() throws UnusableFileException {
        String text = "quorate: 9\ntopology: {hosts: [{name: a, id: a1}, {name: a, id: a2}]}\ncluster: {nodes: [{node: a}%s]}";
        assertThat(design(text.formatted("")).topology().all(ClusterNode.class)).extracting(ClusterNode::machine)
                .containsExactly(Optional.empty());
        assertThat(design(text.formatted(", {node: b, machine: a1}")).topology().all(ClusterNode.class)).extracting(ClusterNode::machine)
                .containsExactly(Optional.of(ElementId.of("a2")), Optional.of(ElementId.of("a1")));
    }

    @Test
    void aNodeMoreChangesNoOthersNumber() throws UnusableFileException {
        Design design = design("quorate: 9\ncluster: {nodes: [{node: alpha}, {node: beta}, {node: node1}]}");
        assertThat(design.topology().all(ClusterNode.class)).extracting(node -> node.nodeId().orElseThrow()).containsExactly("1", "2", "3");
    }

    @Test
    void emptyLinesStayAroundARangeThatIsWrittenOut() throws UnusableFileException {
        String text = """
                quorate: 9
                topology:
                  sites: [{name: s}]
                  racks:
                    - {name: r}

                    # the guests
                    - {name: a1..a2}

                    - {name: b}
                """;
        DesignText.Parsed parsed = DesignText.parse("x.yaml", text);
        assertThat(DesignText.write(Edit.put("", new Rack(ElementId.of("a1"), "a1", Optional.of(ElementId.of("s")))).apply(parsed.design()),
                parsed.comments()))
                .isEqualTo(text.replace("- {name: a1..a2}", "- {name: a1, site: s}\n    - {name: a2}"));
    }

    @Test
    void commentsStayAtTheirElementsWhenAllIsWrittenOut() throws UnusableFileException {
        DesignText.Parsed parsed = DesignText.parse("x.yaml", TEXT);
        assertThat(DesignText.print(parsed.design(), parsed.comments())).contains("- name: node1 # bought together",
                "    # not yet\n    - primitive: web\n");
    }

    @ParameterizedTest
    @CsvSource({
            "node3..node1, counts down",
            "node1..node5000, limit of 1000 objects",
    })
    void aRangeThatCannotBeMeantIsRefused(String name, String why) {
        assertThatThrownBy(() -> design("quorate: 9\ntopology: {hosts: [{name: " + name + "}]}")).hasMessageContaining(why);
    }

    @ParameterizedTest
    @CsvSource({"n01..n03, n02", "n8..10, n9", "r1-n1..r1-n3, r1-n2", "web1-on-g01..web3-on-g03, web2-on-g02", "1..3, 2",
            "pc2024001..pc2024003, pc2024002"})
    void namesKeepTheirForm(String range, String second) throws UnusableFileException {
        assertThat(design("quorate: 9\ntopology: {hosts: [{name: " + range + "}]}").topology().all(Host.class)).extracting(Host::name)
                .element(1).isEqualTo(second);
    }

    @Test
    void anEditedElementIsCutOutOfItsRange() throws UnusableFileException {
        String text = "quorate: 9\r\ntopology:\r\n  hosts:\r\n    - {cores: 8, name: n01..16} # all";
        DesignText.Parsed parsed = DesignText.parse("x.yaml", text);
        assertThat(DesignText.write(onHost(parsed.design(), "n05", host -> host.withWatchdog(Optional.of("w"))), parsed.comments()))
                .isEqualTo(text.replace("16", "04") + "\r\n    - {cores: 8, watchdog: w, name: n05}\r\n    - {cores: 8, name: n06..16}");
    }

    @Test
    void defaultsCountForOneElementByTheNumberInItsIdOrName() throws UnusableFileException {
        String text = """
                quorate: 9
                topology:
                  hosts:
                    - defaults: {controller: {address: "10.0.9.{n+10}"}, watchdog: "w{n}"}
                    - {name: r1-node03}
                    - {name: lion9, id: node4}
                """;
        assertThat(design(text).topology().all(Host.class)).extracting(host -> host.controller().orElseThrow().address().orElseThrow())
                .containsExactly("10.0.9.13", "10.0.9.14");
        assertThatThrownBy(() -> design(text + "    - {name: spare}\n")).hasMessageContaining("Line 7").hasMessageContaining(
                "spare has no number in its name to replace {n} in the defaults on line 4. Specify controller and watchdog for this item.");
    }

    @Test
    void remoteAndGuestNodesAreOnTheMachinesOfTheirNames() throws UnusableFileException {
        String text = """
                quorate: 9
                topology: {hosts: [{name: far, controller: {address: 10.0.9.9}}], virtualMachines: [{name: guest}]}
                cluster:
                  fencing: {by: [controller]}
                  resources:
                    - {primitive: far, agent: "ocf:pacemaker:remote"}
                    - {primitive: vm, agent: "ocf:heartbeat:VirtualDomain", meta: {remote-node: guest}}
                """;
        DesignText.Parsed parsed = DesignText.parse("x.yaml", text);
        assertThat(parsed.design().topology().fenceDevices()).extracting(Primitive::name).containsExactly("fence-far");
        Primitive vm = parsed.design().topology().named(Primitive.class, "vm").orElseThrow();
        assertThat(vm.machine()).contains(ElementId.of("guest"));
        Design without = Edit.put("", vm.withMachine(Optional.empty())).apply(parsed.design());
        assertThat(design(DesignText.write(without, parsed.comments()))).isEqualTo(without);
        assertThat(design(text.replace("quorate: 9", "quorate: 1")).topology().all(Primitive.class))
                .allMatch(each -> each.machine().isEmpty());
    }

    @Test
    void thePasswordOfTheControllersIsNotTheCommunityOfThePdus() throws UnusableFileException {
        assertThat(DesignText.print(design(THREE), Comments.NONE)).contains("password: {secret: bmc}",
                "community: {secret: pdu-community}");
        assertThat(DesignText.print(design(THREE.replace("bmc}", "bmc, community: snmp}")), Comments.NONE))
                .contains("community: {secret: snmp}");
    }

    @ParameterizedTest
    @CsvSource({"IPaddr2, Did you mean ocf:heartbeat:IPaddr2?", "fence_ipmlan, Did you mean stonith:fence_ipmilan?",
            "systemd:web@{n}.service, \"systemd:web@{n}.service\""})
    void aMessageShowsWhatToWrite(String agent, String meant) {
        assertThatThrownBy(() -> design("quorate: 9\ncluster:\n  resources:\n    - {primitive: a1..a2, agent: " + agent + "}\n"))
                .hasMessageContaining(meant);
    }

    @Test
    void defaultsEndBeforeANewElementThatLacksThem() throws UnusableFileException {
        Host bare = design("quorate: 9\ntopology: {hosts: [{name: bare, cores: 16}]}").topology().all(Host.class).findFirst().orElseThrow();
        assertThat(after(Edit.put("", bare)))
                .isEqualTo(TEXT.replace("cores: 4}\n", "cores: 4}\n    - defaults: {}\n    - name: bare\n      cores: 16\n"));
    }

    @Test
    void theCommentsOfARangeStayWhenItsFirstGoes() throws UnusableFileException {
        String text = "quorate: 9\ntopology:\n  hosts:\n    # above\n    - {name: n1..n2, watchdog: \"w{n}\"} # beside\n";
        DesignText.Parsed parsed = DesignText.parse("x.yaml", text);
        assertThat(DesignText.write(Edit.remove("", List.of(ElementId.of("n1"))).apply(parsed.design()), parsed.comments()))
                .isEqualTo(text.replace("n1..", "").replace("\"w{n}\"", "w2"));
    }

    @Test
    void whatOutgrowsItsLineGoesOnLeavingOutWhatFollows() throws UnusableFileException {
        assertThat(after(Edit.rename(ElementId.of("resource.web"), "w".repeat(70)))).contains("- primitive: www")
                .doesNotContain("operations");
    }

    @Test
    void aMisspeltKeyInDefaultsIsSaid() throws UnusableFileException {
        assertThatThrownBy(() -> design(TEXT.replace("watchdog:", "watchdgo:")))
                .hasMessageContaining("watchdgo is not a valid key for an item of hosts. Did you mean watchdog?");
        assertThat(design(TEXT + "  constraints: [{defaults: {score: 5, discovery: never, kind: Optional}}]\n")).isEqualTo(design(TEXT));
    }

    @ParameterizedTest
    @CsvSource({"node: node1..node3, node: node1..node4, Host node4 does not exist",
            "[controller], [watchdog], stonith-watchdog-timeout: 70s"})
    void whatFencingLacksIsSaidOnce(String right, String wrong, String message) throws UnusableFileException {
        assertThat(DesignText.parse("x.yaml", TEXT).unmet()).isEmpty();
        assertThat(DesignText.parse("x.yaml", TEXT.replace(right, wrong)).unmet()).singleElement().asString().contains(message);
    }
}

package org.quorate.designfile;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.designfile.yaml.TreeMerge.Side;
import org.quorate.finding.UnusableFileException;

/// Examples of edits that conflict and edits that merge. An edit is written as `old => new`; `&&` joins edits.
class MergeIdentityTest {

    private static final String RISK =
            "    - {rule: GOAL-01, object: shop, failure: birch, reason: A spare is on order., until: 2030-01-31}\n";
    private static final String SETTINGS = "settings:\n  waivers:\n" + RISK;
    private static final String BASE = """
            quorate: 9
            design:
              outside:
                - Open the firewall. # ask Bob
                - {task: Create the database., when: after}
            goals:
              - {services: [shop], survive: [crash, host], within: 180} # agreed with sales
              - services: [report] # nightly only
                survive: [host]
              # disaster
              - {services: [shop], survive: [site], within: 900}
            topology:
              hosts:
                - defaults: {watchdog: softdog}
                - {name: birch, watchdog: a, controller: {address: 10.20.39.11}}
                - {name: cedar, watchdog: b, controller: {address: 10.20.39.12}}
            cluster:
              nodes:
                - {node: birch, nodeId: 1, addresses: [10.20.30.11]}
                - {node: cedar, nodeId: 2, addresses: [10.20.30.12]}
              resources:
                - {primitive: shop, agent: "systemd:shop", meta: {priority: 1}}
                - {primitive: report, agent: "systemd:report"}
                - {group: all, members: [a, b, c, d]}
              fencing: {by: [controller], community: one}
            diagram:
              birch: {locked: true}
            scenarios:
              - {scenario: outage, steps: [[birch], [cedar]]}
            """ + SETTINGS;

    static Stream<Arguments> conflicts() {
        return Stream.of(
                Arguments.of("180 => 300", "180 => 60", "goals › shop › within"),
                Arguments.of("[report] => [report, a]", "[report] => [report, b]", "goals › report"),
                Arguments.of("[report] => [a] && [host]\n => [rack]\n", "[host]\n => [host]\n    within: 5\n", "goals › report"),
                Arguments.of("900}\n => 900}\n  - {survive: [host]}\n", "900}\n => 900}\n  - {survive: [crash]}\n", "goals › item 4"),
                Arguments.of(SETTINGS + " => ", "on order => ordered", "settings › waivers › GOAL-01, shop, birch"),
                Arguments.of("2030 => 2031", "2030 => 2032", "settings › waivers › GOAL-01, shop, birch › until"),
                Arguments.of("object: shop => object: report", "failure: birch => failure: cedar",
                        "settings › waivers › GOAL-01, shop, birch"),
                Arguments.of("object: shop => object: report", "on order => ordered", "settings › waivers › GOAL-01, shop, birch"),
                Arguments.of("GOAL-01 => NET-05", "2030 => 2031", "settings › waivers › GOAL-01, shop, birch"),
                Arguments.of("failure: birch => failure: cedar", "2030 => 2031", "settings › waivers › GOAL-01, shop, birch"),
                Arguments.of(RISK + " =>     - {rule: NET-05, until: 2030-01-31}\n", "2030 => 2031",
                        "settings › waivers › GOAL-01, shop, birch"),
                Arguments.of("Open the => Close the", "the firewall => port 22", "design › outside › Open the firewall."),
                Arguments.of("    - Open the firewall. # ask Bob\n => ", "the firewall => port 22",
                        "design › outside › Open the firewall."),
                Arguments.of("[10.20.30.11] => [10.20.30.11, 10.1.1.1]", "[10.20.30.11] => [10.20.30.11, 10.1.1.2]",
                        "cluster › nodes › node.birch › addresses › 10.1.1.1"),
                Arguments.of("[a, b, c, d] => [b, a, c, d]", "[a, b, c, d] => [a, c, b, d]",
                        "cluster › resources › resource.all › members"),
                Arguments.of("[a, b, c, d] => [x, a, b, c, d]", "c, d] => c, d, x]", "cluster › resources › resource.all › members"),
                Arguments.of("primitive: report => primitive: one", "primitive: report => primitive: two",
                        "cluster › resources › resource.report"),
                Arguments.of("softdog => one", "softdog => two", "topology › hosts › defaults › defaults › watchdog"),
                Arguments.of("community: one => community: two", "community: one => community: six", "cluster › fencing › community"),
                Arguments.of("true} => true, at: [1, 2]}", "true} => true, at: [1, 3]}", "diagram › birch › at › 2"),
                Arguments.of("[cedar]] => [cedar], [a]]", "[cedar]] => [cedar], [b]]", "scenarios › outage › steps › a"));
    }

    @ParameterizedTest(name = "{2}")
    @MethodSource
    void conflicts(String ours, String theirs, String path) throws UnusableFileException {
        DesignMerge merge = merge(ours, theirs);

        assertThat(merge.conflicts()).containsExactly(path);
        assertThat(parsed(merge.text(Side.OURS)).design()).isEqualTo(parsed(edited(ours)).design());
        assertThat(parsed(merge.text(Side.THEIRS)).design()).isEqualTo(parsed(edited(theirs)).design());
        assertThat(merge(theirs, ours).conflicts()).hasSize(1);
    }

    static Stream<Arguments> merges() {
        String other = "    - {rule: NET-05} # new\n";
        return Stream.of(
                Arguments.of("[crash, host] => [crash]", "180 => 60", ""),
                Arguments.of("[report] => [report, a]", "[host]\n => [host, rack]\n", ""),
                Arguments.of("180 => 60 && 900 => 600", "[site] => [site, rack] && with sales => with Ann", ""),
                Arguments.of("  - {services: [shop], survive: [crash, host], within: 180} # agreed with sales\n => ", "900 => 600", ""),
                Arguments.of("on order => ordered", "2030 => 2031", ""),
                Arguments.of("failure: birch => failure: cedar", "ask Bob => ask Ann", ""),
                Arguments.of("the firewall => port 22", "ask Bob => ask Ann", ""),
                Arguments.of("the database => the tables", "when: after => blocks: [shop]", ""),
                Arguments.of("the firewall => port 22", "Open the firewall. => {task: Open the firewall., when: after}",
                        "Open the firewall. => {task: Open port 22., when: after}"),
                Arguments.of(SETTINGS + " => ", RISK + " => " + RISK + other, RISK + " => " + other),
                Arguments.of(SETTINGS + " => settings:\n  waivers: []\n", RISK + " => " + RISK + other, RISK + " => " + other),
                Arguments.of(", meta: {priority: 1} => ", "priority: 1 => priority: 1, a: b", "priority: 1 => a: b"),
                Arguments.of("[a, b, => [b, a,", "c, d] => d, c]", ""),
                Arguments.of("c, d] => c, x]", "c, d] => c, d, x]", "c, d] => c, x]"),
                Arguments.of("c, d] => c, x]", "c, d] => c, x, y]", "c, d] => c, x, y]"),
                Arguments.of("scenario: outage => scenario: storm", "[cedar]] => [cedar, a]]", ""));
    }

    /// @param both the result, if it differs from one edit after the other
    @ParameterizedTest(name = "{0}")
    @MethodSource
    void merges(String ours, String theirs, String both) throws UnusableFileException {
        for (DesignMerge merge : List.of(merge(ours, theirs), merge(theirs, ours))) {
            assertThat(merge.conflicts()).isEmpty();
            assertThat(merge.text(Side.OURS)).isEqualTo(edited(both.isEmpty() ? ours + " && " + theirs : both));
        }
    }

    private static DesignMerge merge(String ours, String theirs) throws UnusableFileException {
        return new DesignMerge(parsed(BASE), parsed(edited(ours)), parsed(edited(theirs)));
    }

    private static String edited(String edits) {
        String text = BASE;
        for (String edit : edits.split(" && ", -1)) {
            String[] oldAndNew = edit.split(" => ", -1);
            assertThat(text).containsOnlyOnce(oldAndNew[0]);
            text = text.replace(oldAndNew[0], oldAndNew[1]);
        }
        return text;
    }

    private static DesignText.Parsed parsed(String text) throws UnusableFileException {
        return DesignText.parse("shop.yaml", text);
    }
}

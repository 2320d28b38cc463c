package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.advice.Advice;
import org.quorate.advice.Advise;
import org.quorate.model.Design;
import org.quorate.model.Primitive;
import org.quorate.simulate.goal.GoalVerdict;
import tools.jackson.databind.JsonNode;

/// Mirrors inside hosts, volume groups and replication parameters decide verdicts as they decide where the data is.
class DataCasesTest {

    private static final String MIRROR = "local-mirror-without-drbd";
    private static final String FENCING = "  fencing: {by: [controller], secret: bmc}\n";
    private static final String TIED = """
            {order: o1..o2, first: disks, firstAction: promote, then: "vm-box{n}", thenAction: start}, \
            {colocation: c1..c2, resource: "vm-box{n}", with: disks, withRole: Promoted, score: INFINITY}""";
    private static final String REPLICAS = "{node: oak2}, {node: oak3}";
    private static final List<String> MODES = List.of("", ", mode: synchronous", ", mode: asynchronous");

    private static String drbd(String name, String constraints) {
        return """
                    - {primitive: drbd, agent: "ocf:linbit:drbd", parameters: {drbd_resource: %s}}
                    - {clone: disks, of: drbd, meta: {promotable: "true", notify: "true", promoted-max: 2}}
                  constraints: [%s]
                """.formatted(name, constraints);
    }

    /// @param edits pairs of an old and a new text
    private static String text(String name, String... edits) throws IOException {
        return RecoveryConditionsTest.text("data/" + name, edits);
    }

    /// Returns `object fact` for each open condition, and the verdict of each cell that has none.
    private static List<String> result(String design) {
        List<String> results = new ArrayList<>();
        for (JsonNode goal : CheckAnswer.typing(design).json().path("goals")) {
            String verdict = goal.path("verdict").asString();
            if (verdict.equals("unknown") && !goal.path("conditions").isEmpty()) {
                goal.path("conditions").forEach(each -> results.add(each.path("object").asString() + " " + each.path("fact").asString()));
            } else {
                results.add(verdict);
            }
        }
        return results.stream().distinct().toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            [host]                  | 100                         | disk1 replication
            [storage]               | 100                         | disk1 replication
            [host], loseData: false | 100                         | disk1 replication
            [crash]                 | 100, migration-threshold: 1 | disk1 replication
            [crash]                 | 100                         | met
            """)
    void aMirrorInsideHostsIsAConditionWhereARecoveryNeedsIt(String goal, String defaults, String expected) throws IOException {
        assertThat(result(text(MIRROR, "[host]", goal, "stickiness: 100", "stickiness: " + defaults))).containsExactly(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            vm-disks | ''                                                           | met
            other    | ''                                                           | disk1 replication
            other    | TIED                                                         | met
            vm-disks | '{location: l, resource: disks, node: n2, score: -INFINITY}' | disk1 replication
            """)
    void onlyDrbdForTheseDisksOnAllTheirHostsReplicatesThem(String name, String constraint, String expected) throws IOException {
        String design = text(MIRROR, FENCING, drbd(name, constraint.replace("TIED", TIED)) + FENCING, "- {survive",
                "- {services: [vm-box1, vm-box2], survive");
        assertThat(result(design)).containsExactly(expected);
    }

    @ParameterizedTest
    @CsvSource({"'object: disk1, failure: \"assumed:replication\"'", "'object: vm-box1, reason: r}, {rule: GOAL-01, object: vm-box2'"})
    void theOwnerCanConfirmTheReplicationOrAcceptTheRisk(String scope) throws IOException {
        assertThat(result(text(MIRROR) + "settings: {waivers: [{rule: GOAL-01, %s, reason: r}]}\n".formatted(scope)))
                .containsExactly("accepted");
    }

    @Test
    void arraysMirrorThemselves() throws IOException {
        assertThat(result(text(MIRROR, "place: n1", "protocol: FC", "place: n2", "protocol: FC"))).containsExactly("met");
    }

    @Test
    void theDisksOfNodesNeedTheirMirrorToo() {
        assertThat(result("""
                quorate: 6
                goals: [{survive: [storage]}]
                topology:
                  hosts: [{name: h1..h3, hypervisor: KVM}, {name: filer1..filer2}]
                  storage: [{name: disk1, place: filer1, luns: [{name: images, mirrors: [disk2]}]}, {name: disk2, place: filer2}]
                  virtualMachines: [{name: n1..n3, host: "h{n}", storage: [disk1]}]
                cluster:
                  nodes: [{node: n1..n3, addresses: ["192.0.2.{n}"]}]
                  properties: {stonith-enabled: "false"}
                  resources: [{primitive: web, agent: "systemd:nginx"}]
                """)).containsExactly("disk1 replication");
    }

    @Test
    void theReportNamesTheMissingReplication() {
        String file = "src/test/resources/cases/data/" + MIRROR + ".yaml";
        assertThat(Answer.to("export", "--format", "report", file).out()).contains("no DRBD resource");
    }

    @ParameterizedTest
    @CsvSource({"'name: vgmail, device: /dev/vgmail/spool'", "name: vgmail", "'name: lun7, device: /dev/vgmail/spool'"})
    void aVolumeGroupIsOnTheVolumeWithItsNameOrItsFileSystem(String volume) throws IOException {
        String design = text("volume-group-condition", "name: vgmail, device: /dev/vgmail/spool", volume);

        assertThat(result(design)).containsExactly("met");
        assertThat(result(design.replace("[host, network]", "[storage]"))).containsExactly("not-met");
    }

    @Test
    void theParameterDecidesWhateverTheReplicasSpecify() throws IOException {
        List<String> violations = new ArrayList<>();
        for (String parameter : List.of("async", "sync")) {
            for (int i = 0; i < MODES.size() * MODES.size(); i++) {
                List<String> modes = List.of(MODES.get(i / MODES.size()), MODES.get(i % MODES.size()));
                String replicas = "{node: oak2%s}, {node: oak3%s}".formatted(modes.getFirst(), modes.getLast());
                CheckAnswer answer = CheckAnswer.typing(text("pgsql", "rep_mode: async", "rep_mode: " + parameter, REPLICAS, replicas));
                boolean isAsync = parameter.equals("async");
                boolean contradicts = isAsync ? modes.contains(MODES.get(1)) : modes.stream().allMatch(MODES.get(2)::equals);
                boolean losesData = answer.of("GOAL-01").stream().anyMatch(each -> each.json().toString().contains("lose committed data"));
                boolean isMissed = GoalCases.verdicts(answer).contains("pgs host not-met");
                if (losesData != isAsync || (contradicts && isMissed != isAsync) || answer.of("RES-68").size() != (contradicts ? 1 : 0)) {
                    violations.add(parameter + " " + replicas);
                }
            }
        }
        assertThat(violations).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"replicas:", "'# replicas:'"})
    void theCureSetsTheParameter(String key) throws IOException {
        Design design = GoalCases.parsed(text("pgsql", "replicas:", key));
        Advice advice = Advise.first(design);
        Design cured = advice.edit().apply(design);

        assertThat(advice.text()).contains("rep_mode=sync");
        assertThat(cured.topology().named(Primitive.class, "pg").orElseThrow().parameter("rep_mode")).contains("sync");
        assertThat(advice.after().goals().required()).isNotEmpty().allMatch(cell -> cell.is(GoalVerdict.MET));
        assertThat(Advise.CHECKER.check(cured).findings()).noneMatch(finding -> finding.rule().equals("RES-68"));
    }
}

package org.quorate.simulate.goal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.model.FailureKind.COLD_START;
import static org.quorate.model.FailureKind.HOST;
import static org.quorate.model.FailureKind.RETURN;
import static org.quorate.model.FailureKind.STORAGE;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.Designs;
import org.quorate.advice.Advice;
import org.quorate.advice.Advise;
import org.quorate.advice.NoAdvice;
import org.quorate.analysis.Facts;
import org.quorate.cli.GoalCases;
import org.quorate.model.Design;
import org.quorate.model.FailureKind;
import org.quorate.model.Host;
import org.quorate.model.ServiceGoal;
import org.quorate.model.Settings;
import org.quorate.model.edit.Edit;
import org.quorate.simulate.goal.cause.CauseChain;
import org.quorate.simulate.goal.search.GoalSearch;
import org.quorate.simulate.goal.search.SearchLimits;
import org.quorate.simulate.goal.search.StepGoals;
import org.quorate.simulate.goal.search.StepGoalsTest;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.Play;

/// Tests the goals `return`, `cold-start` and `loseData: false`.
public class RestartGoalsTest {

    private static final LocalDate TODAY = LocalDate.of(2030, 1, 1);

    private static final String WEB = """
              resources: [{primitive: web, agent: "systemd:web"}]
            """;

    private static final String PREFERRING = WEB + """
              constraints: [{location: home, resource: web, node: n1, score: 200}]
            """;

    private static final String DRBD = """
              resourceDefaults: {resource-stickiness: 100}
              resources:
                - {primitive: drbd, agent: "ocf:linbit:drbd", parameters: {drbd_resource: r0}}
                - {clone: drbds, of: drbd, meta: {promotable: "true", notify: "true"}%s}
                - {primitive: web, agent: "ocf:heartbeat:Filesystem", parameters: {device: /dev/drbd0, directory: /srv, fstype: xfs}}
              constraints:
                - {order: after, first: drbds, firstAction: promote, then: web, thenAction: start}
                - {colocation: beside, resource: web, with: drbds, withRole: Promoted, score: INFINITY}
            """;

    private static final String OWN_VM = """
              resources:
                - {primitive: web, agent: "systemd:web"}
                - {primitive: vm, agent: "ocf:heartbeat:VirtualDomain", machine: server, parameters: {config: /server.xml}}
            """;

    private static String text(String goal, int nodes, String hardware, String cluster) {
        return """
                quorate: 5
                design: {pacemaker: 2.1.8}
                goals: [%s]
                topology:
                  networks: [{name: lan, purpose: cluster, subnet: 10.0.0.0/24}]
                  hosts: [{name: n1..n%d, controller: {address: "10.0.9.{n}"}, ports: [{network: lan, address: "10.0.0.{n}"}]}]
                  %s
                cluster:
                  name: demo
                  nodes: [{node: n1..n%2$d}]
                  fencing: {by: [controller]}
                %s""".formatted(goal, nodes, hardware, cluster);
    }

    /// Returns a design whose service `web` fails back to n1, and whose fenced nodes stay off.
    public static String failingBack(String goals) {
        return text(goals, 3, "", PREFERRING + "  properties: {stonith-action: \"off\"}\n");
    }

    private static Design design(String goal, int nodes, String cluster) {
        return GoalCases.parsed(text(goal, nodes, "", cluster));
    }

    private static GoalSearch search(Design design) {
        return GoalSearch.of(Facts.of(design.topology()));
    }

    /// Also checks that `simulate` gives the verdict of each counterexample.
    private static GoalCell cell(Design design, String service, FailureKind kind) {
        GoalSearch search = search(design);
        GoalCell cell = search.required(design, TODAY).cell(service, kind).orElseThrow();
        for (GoalMiss miss : cell.misses()) {
            List<Outcome> steps = miss.trial().outcomes(search.whatIf());
            assertThat(new StepGoals(search.whatIf(), design, TODAY).results(steps.subList(0, steps.size() - 1), steps.getLast()))
                    .as("%s", miss.trial().replay()).filteredOn(each -> each.kind() == kind && each.service().name().equals(service))
                    .extracting(StepGoals.Result::verdict).containsExactly(miss.isOpen() ? GoalVerdict.NOT_MET : GoalVerdict.ACCEPTED);
        }
        return cell;
    }

    private static CauseChain.Kind cause(Design design, String service, FailureKind kind) {
        return CauseChain.of(search(design).whatIf(), cell(design, service, kind).misses().getFirst()).root().kind();
    }

    private static long seconds(Design design, FailureKind kind) {
        return cell(design, "web", kind).worst().orElseThrow().effect().downtime().orElseThrow().seconds();
    }

    private static Design withFailoverAsLimit(String cluster) {
        long failover = seconds(design("{survive: [host]}", 3, cluster), HOST);
        return design("{survive: [host, return], within: %d}".formatted(failover), 3, cluster);
    }

    @Test
    void aFailbackCountsTogetherWithTheFailover() {
        Design design = withFailoverAsLimit(PREFERRING);

        assertThat(cell(design, "web", HOST).verdict()).contains(GoalVerdict.MET);
        assertThat(cell(design, "web", RETURN).misses()).singleElement().extracting(miss -> miss.trial().replay())
                .isEqualTo(List.of("--fail", "host:n1", "--then", "return:host:n1"));
        assertThat(cause(design, "web", RETURN)).isEqualTo(CauseChain.Kind.FAILBACK);
        assertThat(cause(design("{survive: [return], within: 1}", 3, PREFERRING), "web", RETURN)).isEqualTo(CauseChain.Kind.TIME);
    }

    @Test
    void stickinessIsOfferedUnlessThePreferenceIsInfinite() {
        Design design = withFailoverAsLimit(PREFERRING);
        Advice found = Advise.first(design);

        assertThat(found.changes()).singleElement().asString().contains("resource-stickiness=400");
        assertThat(cell(found.edit().apply(design), "web", RETURN).verdict()).contains(GoalVerdict.MET);
        assertThat(Advise.goals(withFailoverAsLimit(PREFERRING.replace("200", "INFINITY"))).proposals()).singleElement()
                .isInstanceOf(NoAdvice.class);
    }

    @Test
    void aLiveMigrationIsNoOutage() {
        Design design = design("{survive: [host, return]}", 3, PREFERRING.replace("\"systemd:web\"",
                "\"ocf:heartbeat:VirtualDomain\", parameters: {config: /web.xml}, meta: {allow-migrate: \"true\"}"));

        assertThat(seconds(design, RETURN)).isEqualTo(seconds(design, HOST));
    }

    @Test
    void aNodeThatStaysAwayIsARemark() {
        GoalCell off = cell(GoalCases.parsed(failingBack("{survive: [return]}")), "web", RETURN);
        Design clean = Designs.cluster().hosts(3).sbd("/dev/disk/by-id/sbd").sbdOption("SBD_STARTMODE", "clean").fence("sbd", "fence_sbd")
                .param("sbd", "devices", "/dev/disk/by-id/sbd").resource("web").design().withGoals(goals(RETURN));

        assertThat(off.verdict()).contains(GoalVerdict.MET);
        assertThat(off.manualSteps()).singleElement().asString().contains("n1", "stonith-action");
        assertThat(cell(clean, "web", RETURN).manualSteps()).isNotEmpty().allMatch(step -> step.contains("SBD_STARTMODE"));
        assertThat(cell(design("{survive: [return]}", 3, WEB), "web", RETURN).manualSteps()).isEmpty();
    }

    @Test
    void aRemoteNodeComesBackByItselfOnlyWithAnInterval() {
        Designs designs = Designs.cluster().hosts(3).remote("remote1").fenceEach().resource("web").location("web", "remote1", "100");
        Design without = designs.design().withGoals(goals(RETURN));
        Design with = designs.param("remote1", "reconnect_interval", "300s").design().withGoals(goals(RETURN));

        assertThat(cell(without, "web", RETURN).manualSteps()).singleElement().asString().contains("cleanup remote1");
        assertThat(cell(with, "web", RETURN).manualSteps()).isEmpty();
        assertThat(seconds(with, RETURN)).as("it fails back").isGreaterThan(seconds(without, RETURN));
    }

    @Test
    void aFailCountThatStaysIsAManualStep() {
        Design design = Designs.cluster().hosts(3).fenceEach().resource("web").operation("web", "monitor", "10s")
                .location("web", "node1", "100").design();
        Play play = Play.on(design);
        play.then("crash:web");
        List<Outcome> steps = List.of(play.then("host2"), play.then("return:host2"));

        assertThat(new ManualSteps(Play.engine(design), List.of(), steps.getLast()).of("web")).singleElement().asString()
                .contains("fail count of web");
    }

    private static List<ServiceGoal> goals(FailureKind kind) {
        return List.of(new ServiceGoal(List.of(), List.of(kind), Optional.empty()));
    }

    @Test
    void aFormerPrimaryConcernsOnlyItsOwnService() {
        Design design = design("{survive: [return, cold-start]}", 3, """
                  resources:
                    - {primitive: web, agent: "systemd:web"}
                    - {primitive: pg, agent: "ocf:heartbeat:pgsql", parameters: {rep_mode: async, node_list: n1 n2 n3, master_ip: vip}}
                    - {clone: db, of: pg, meta: {promotable: "true", notify: "true"}}
                """);

        for (FailureKind kind : FailureKind.RESTARTS) {
            assertThat(cell(design, "db", kind).manualSteps()).isNotEmpty().allMatch(step -> step.contains("PGSQL.lock"));
            assertThat(cell(design, "web", kind).manualSteps()).isEmpty();
        }
    }

    @Test
    void theNodesOnAHypervisorReturnWithIt() {
        Design design = Designs.cluster().hosts(2).host("hypervisor").vm("vm3", "hypervisor").node("node3").on("node3", "vm3").fenceEach()
                .resource("web").location("web", "node3", "100").design().withGoals(goals(RETURN));

        assertThat(cell(design, "web", RETURN).trials()).filteredOn(trial -> trial.failure().name().equals("return:hypervisor"))
                .singleElement().matches(trial -> trial.effect().comeback().secondOutage().isPresent());
    }

    @Test
    void twoNodesNeedAQuorumDeviceForAColdStart() {
        Design pair = design("{survive: [cold-start]}", 2, WEB);

        assertThat(cell(pair, "web", COLD_START).misses()).extracting(miss -> miss.trial().failure().name())
                .containsExactlyInAnyOrder("cold-start-without:host:n1", "cold-start-without:host:n2");
        assertThat(cause(pair, "web", COLD_START)).isEqualTo(CauseChain.Kind.WAIT_FOR_ALL);
        assertThat(Advise.first(pair).changes()).singleElement().asString()
                .contains("quorum device");
        assertThat(cell(design("{survive: [cold-start]}", 3, WEB), "web", COLD_START).verdict()).contains(GoalVerdict.MET);
    }

    private static Design withOwnVm(int nodes, String storage, String cluster) {
        String hardware = "virtualMachines: [{name: server, ports: [{network: lan, address: 10.0.0.50}]}]\n  " + storage;
        return GoalCases.parsed(text("{survive: [cold-start]}", nodes, hardware, cluster));
    }

    @Test
    void aQnetdThatTheClusterRunsGivesNoVoteAtTheStart() {
        String device = OWN_VM + "  quorumDevices: [{name: qnetd, net: {host: %s, algorithm: ffsplit}, options: {votes: 1}}]\n";
        Design own = withOwnVm(2, "", device.formatted("10.0.0.50"));
        GoalCell unplaced = cell(withOwnVm(2, "", device.formatted("qnetd")), "web", COLD_START);

        assertThat(cell(own, "web", COLD_START).misses()).hasSize(2);
        assertThat(cause(own, "web", COLD_START)).isEqualTo(CauseChain.Kind.START_CIRCLE);
        assertThat(unplaced.isConditional()).isTrue();
        assertThat(unplaced.conditions()).extracting(Assumption::name).containsOnly("qnetd");
    }

    @Test
    void storageThatTheClusterServesCannotBeNeededToStartItsServer() {
        String storage = "storage: [{name: target, place: server, luns: [{name: lun, device: /dev/mapper/lun}]}]";
        String mounting = OWN_VM.replace("\"systemd:web\"",
                "\"ocf:heartbeat:Filesystem\", parameters: {device: /dev/mapper/lun, directory: /srv, fstype: xfs}");
        Design circle = withOwnVm(3, storage, mounting + "  constraints: [{order: after, first: web, then: vm}]\n");
        Design sbd = withOwnVm(3, storage, OWN_VM + "  sbd: {disks: [/dev/mapper/lun]}\n");
        Design inOrder = withOwnVm(3, storage, mounting + "  constraints: [{order: after, first: vm, then: web}]\n");

        assertThat(cause(circle, "vm", COLD_START)).isEqualTo(CauseChain.Kind.START_CIRCLE);
        assertThat(cause(sbd, "web", COLD_START)).isEqualTo(CauseChain.Kind.START_CIRCLE);
        assertThat(cell(inOrder, "web", COLD_START).misses()).isEmpty();
    }

    private static Design replicating(String mode) {
        return GoalCases.parsed(replicatingText(mode));
    }

    /// Returns a design whose service `web` has its data on DRBD, and must not lose any.
    public static String replicatingText(String mode) {
        String replicas = ", replicas: [{node: n1, mode: %1$s}, {node: n2, mode: %1$s}, {node: n3, mode: %1$s}]".formatted(mode);
        return text("{survive: [host, cold-start], loseData: false}", 3, "", DRBD.formatted(mode.isEmpty() ? "" : replicas));
    }

    @ParameterizedTest
    @CsvSource({"drbds, HOST", "web, HOST"})
    void onlyKnownSynchronousReplicationLosesNoData(String service, FailureKind kind) {
        GoalCell unspecified = cell(replicating(""), service, kind);

        assertThat(cause(replicating("asynchronous"), service, kind)).isEqualTo(CauseChain.Kind.DATA_LOSS);
        assertThat(cell(replicating("synchronous"), service, kind).verdict()).contains(GoalVerdict.MET);
        assertThat(unspecified.isConditional()).isTrue();
        assertThat(unspecified.conditions()).extracting(Assumption::fact).containsExactly(MissingFact.REPLICATION);
    }

    @Test
    void anUnknownAgentOrAMirrorMakesTheDataConditional() {
        Design unknown = design("{survive: [host], loseData: false}", 3, DRBD.formatted("").replace("ocf:linbit:drbd", "ocf:acme:db"));
        String mirrored = GoalCases.text("mirrored-rooms", "{survive: [storage], loseData: false}");

        assertThat(cell(unknown, "drbds", HOST).isConditional()).isTrue();
        assertThat(cell(GoalCases.parsed(mirrored), "shop", STORAGE).conditions()).extracting(Assumption::fact)
                .contains(MissingFact.REPLICATION);
        assertThat(cell(GoalCases.parsed(mirrored.replace("false}", "true}")), "shop", STORAGE).conditions()).extracting(Assumption::fact)
                .doesNotContain(MissingFact.REPLICATION);
    }

    @Test
    void aRiskIsAcceptedForOneFailureAndFollowsItsHost() {
        Design pair = design("{survive: [cold-start]}", 2, WEB);
        List<Settings.Waiver> waivers =
                cell(pair, "web", COLD_START).misses().stream().map(miss -> miss.acceptance("Runbook", "", Optional.empty())).toList();
        Design accepted = pair.withSettings(pair.settings().withWaivers(waivers));
        Design renamed = Edit.rename(pair.topology().named(Host.class, "n1").orElseThrow().id(), "alpha").apply(accepted);

        assertThat(cell(renamed, "web", COLD_START).verdict()).contains(GoalVerdict.ACCEPTED);
        assertThat(cell(pair.withSettings(pair.settings().withWaivers(waivers.subList(0, 1))), "web", COLD_START).verdict())
                .contains(GoalVerdict.NOT_MET);
    }

    @Test
    void theFailoverIntentionRequiresNeitherKind() {
        Design design = Designs.cluster().hosts(3).fenceEach().resource("web").failOver(1).design();

        assertThat(search(design).including(design, TODAY, FailureKind.SINGLE).columns()).extracting(GoalColumn::kind).isEqualTo(
                FailureKind.SINGLE);
        assertThat(search(design).including(design, TODAY, FailureKind.RESTARTS).required()).extracting(GoalCell::kind)
                .doesNotContainAnyElementsOf(FailureKind.RESTARTS);
        assertThat(StepGoalsTest.lines(design, "cold-start")).isEmpty();
    }

    @Test
    void returnsThatExceedTheLimitLeaveTheVerdictUnknown() {
        Design design = design("{survive: [return]}", 3, WEB);
        GoalSearch search = GoalSearch.of(Facts.of(design.topology()), new SearchLimits(0, 1));

        assertThat(search.required(design, TODAY).cells()).singleElement().matches(GoalCell::isCutShort);
    }
}

package org.quorate.cases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.cases.UpstreamCases.cell;
import static org.quorate.cases.UpstreamCases.design;
import static org.quorate.model.FailureKind.HOST;
import static org.quorate.rules.ExpectedProblem.on;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.availability.FencingTimes;
import org.quorate.analysis.firewall.FirewallSheet;
import org.quorate.analysis.operations.OperationTimes;
import org.quorate.analysis.paths.Flow;
import org.quorate.finding.Severity;
import org.quorate.finding.UnusableFileException;
import org.quorate.importing.Importer;
import org.quorate.importing.NamedText;
import org.quorate.model.Design;
import org.quorate.model.Primitive;
import org.quorate.rules.RuleVerdict;
import org.quorate.simulate.goal.GoalVerdict;
import org.quorate.simulate.whatif.Play;
import org.quorate.simulate.whatif.fencing.FencingOutcome;

/// Waits, timeouts and ports follow the agents' metadata and sources.
class AgentDefaultsTest {

    @Test
    void aFenceAgentWaitsAfterEachOutlet() {
        assertThat(cell(design("two-outlets"), "vip", HOST).verdict()).contains(GoalVerdict.NOT_MET);
        RuleVerdict.of("FEN-58", design("two-outlets")).finds(on("resource.pdu").ofCase("long-wait").at("power_wait"));

        Design mixed = design("two-outlets", "n2:3,4", "n2:3");
        assertThat(Play.on(mixed).then("n1").fenced()).extracting(FencingOutcome::possible).containsExactly(false);
        assertThat(Play.on(mixed).then("n2").fenced()).extracting(FencingOutcome::possible).containsExactly(true);
    }

    @ParameterizedTest
    @CsvSource({"fence_ilo5_ssh, 5", "fence_ilo_ssh, 5", "fence_ilo_mp, 5", "fence_bladecenter, 10", "fence_ibm_powervs, 15",
            "fence_eaton_snmp, 2", "fence_vmware_rest, 1", "fence_emerson, 5", "fence_ipmilanplus, 2", "fence_ilo3, 4", "fence_redfish, 0"})
    void theDefaultOfPowerWaitCountsLikeAStatedValue(String agent, int seconds) {
        long byDefault = fencingTime(design("ilo-default-wait", "fence_ilo5_ssh", agent));

        assertThat(fencingTime(design("ilo-default-wait", "fence_ilo5_ssh", agent, "username", "power_wait: " + seconds + ", username")))
                .isEqualTo(byDefault);
        assertThat(fencingTime(design("ilo-default-wait", "fence_ilo5_ssh", agent, "username", "power_wait: 0, username")))
                .isEqualTo(byDefault - 2000L * seconds);
    }

    private static long fencingTime(Design design) {
        return new FencingTimes(Facts.of(design.topology())).typically("fence-n1");
    }

    @Test
    void theDefaultWaitOfAnIloMissesTheGoal() {
        assertThat(cell(design("ilo-default-wait"), "vip", HOST).verdict()).contains(GoalVerdict.NOT_MET);
    }

    @Test
    void nfsdArgsWorksOnlyOnRhel() {
        Design debian = design("nfs-grace-debian");
        Design rhel = design("nfs-grace-debian", "Debian 13", "Rocky Linux 9");
        Design unknown = design("nfs-grace-debian", ", platform: Debian 13", "");

        assertThat(cell(debian, "files", HOST).verdict()).contains(GoalVerdict.NOT_MET);
        assertThat(cell(unknown, "files", HOST).verdict()).contains(GoalVerdict.NOT_MET);
        assertThat(cell(rhel, "files", HOST).verdict()).contains(GoalVerdict.MET);
        RuleVerdict.of("RES-20", debian).finds(on("resource.nfsd").ofCase("distribution").at("nfsd_args"));
        RuleVerdict.of("RES-20", unknown).findsNothing();
        RuleVerdict.of("RES-20", rhel).findsNothing();
    }

    @Test
    void anExportWaitsForTheLeaseTimeOfItsServer() {
        Design rhel = design("nfs-lease-rhel");
        Facts facts = Facts.of(rhel.topology());

        assertThat(OperationTimes.needed(facts, facts.topology().named(Primitive.class, "share").orElseThrow(), "stop")).isEqualTo(12_000);
        RuleVerdict.of("RES-70", rhel).findsNothing();
        RuleVerdict.of("RES-70", design("nfs-lease-rhel", "RHEL 9", "Debian 13")).finds(on("resource.share").ofCase("stop").at("op"));
    }

    @Test
    void aFiniteHealthScoreOnlyLowersTheScoreOfANode() {
        RuleVerdict.of("RES-72", design("health-progressive")).finds(on("node.n1").at("#health-disk").ofCase("lowered").as(Severity.INFO));
        assertThat(RuleVerdict.of("RES-72", design("health-progressive", "score: 100", "score: 5")).first().severity()).isEmpty();
    }

    @Test
    void theTimeoutsOfAMigrationCountIfItCanRun() throws Exception {
        RuleVerdict.of("RES-23", report("migration-timeout.crm", "", ""))
                .finds(on("resource.ledger").at("op").stating("migrate_to", "migrate_from", "120s"))
                .everyFixRemoves();
        RuleVerdict.of("RES-23", report("migration-timeout.crm", "meta allow-migrate=true", "")).findsNothing();
    }

    @Test
    void monitorsAndNotificationsHaveRecommendedTimeoutsToo() throws Exception {
        RuleVerdict.of("RES-23", report("migration-timeout.crm", "meta allow-migrate=true (.*) timeout=60s", "$1"))
                .finds(on("resource.ledger").at("op").stating("monitor", "30s").as(Severity.INFO)).everyFixRemoves();
        String[] start = {"{drbd_resource: r0}", "{drbd_resource: r0}, operations: [{name: start, timeout: 240s}]"};
        RuleVerdict.of("RES-23", design("cold-start-drbd", start)).finds(on("resource.disk").at("op").stating("notify")).everyFixRemoves();
        RuleVerdict.of("RES-23", design("cold-start-drbd", start[0], start[1], "notify: \"true\", ", ""))
                .finds(on("resource.disk").at("op").omitting("notify"));
    }

    @Test
    void eachClusterNodeConnectsToTheControlPortOfABundle() throws Exception {
        assertThat(connections(report("bundle-port.sh", "", ""))).singleElement().satisfies(entry -> {
            assertThat(entry.ports()).containsExactly("3130");
            assertThat(entry.sources()).extracting(FirewallSheet.Party::name).containsExactly("alder", "birch");
            assertThat(entry.destinations()).extracting(FirewallSheet.Party::name).containsExactly("alder", "birch");
        });
        assertThat(connections(report("bundle-port.sh", "network=host network control-port=3130", "network ip-range-start=192.0.2.50")))
                .allSatisfy(entry -> assertThat(entry.ports()).containsExactly("3121")).flatExtracting(FirewallSheet.Entry::destinations)
                .extracting(party -> party.address().orElseThrow()).containsOnly("192.0.2.50", "192.0.2.51");
        assertThat(connections(report("bundle-port.sh", "pcs resource create cache-server.*", ""))).isEmpty();
    }

    private static List<FirewallSheet.Entry> connections(Design design) {
        return FirewallSheet.of(Facts.of(design.topology())).stream().filter(entry -> entry.purpose() == Flow.Purpose.REMOTE_CONNECTION)
                .toList();
    }

    private static Design report(String name, String pattern, String replacement) throws IOException, UnusableFileException {
        String text = Files.readString(Path.of("src/test/resources/cases/reports", name)).replaceFirst(pattern, replacement);
        return Importer.read(List.of(new NamedText(name, text)), false).design();
    }
}

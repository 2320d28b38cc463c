package org.quorate.rules.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.quorate.rules.ExpectedProblem.on;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.Designs;
import org.quorate.Stated;
import org.quorate.finding.Severity;
import org.quorate.model.Design;
import org.quorate.model.QuorumDevice;
import org.quorate.model.Settings;
import org.quorate.rules.Checker;
import org.quorate.rules.RuleVerdict;
import org.quorate.rules.catalogue.RuleCatalogue;

class Ops11KnownWordsTest {

    private final Ops11KnownWords rule = new Ops11KnownWords();

    @Test
    void anAgentWithTwoLettersSwapped() {
        RuleVerdict.of(rule, Designs.cluster().resource("db", "ocf:heartbeat:pqsql"))
                .finds(on("db").ofCase("agent").at("type").stating("ocf:heartbeat:pqsql", "pgsql")).everyFixRemoves();
    }

    @Test
    void anAgentWithoutItsLastLetter() {
        RuleVerdict.of(rule, Designs.cluster().resource("db", "ocf:heartbeat:pgsq"))
                .finds(on("db").ofCase("agent").at("type").stating("ocf:heartbeat:pgsq", "pgsql")).everyFixRemoves();
    }

    /// They exist, and the catalogue lacks them.
    @ParameterizedTest
    @ValueSource(strings = {"stonith:fence_rsa", "stonith:external/sbd", "ocf:pacemaker:pingd", "ocf:heartbeat:dummypy", "ocf:shop:pqsql",
            "systemd:pqsql"})
    void agentsOfOthersAreNotJudged(String agent) {
        RuleVerdict.of(rule, Designs.cluster().resource("db", agent)).findsNothing();
    }

    @Test
    void aMetaAttribute() {
        RuleVerdict.of(rule, Designs.cluster().resource("vm").meta("vm", "remote-nod", "guest1").meta("vm", "department", "sales"))
                .finds(on("vm").ofCase("meta-attribute").at("remote-nod")).everyFixRemoves();
    }

    @Test
    void aResourceDefault() {
        RuleVerdict.of(rule, Designs.cluster().resourceDefault("resource-stickyness", "100").resourceDefault("department", "sales"))
                .finds(on().ofCase("meta-attribute").at("resource-stickyness"));
    }

    @Test
    void anAlgorithm() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).qdevice("last"))
                .finds(on("qdevice").ofCase("quorum-device").at("algorithm"));
        RuleVerdict.of(rule, Designs.cluster().nodes(2).qdevice("lms")).findsNothing();
    }

    @Test
    void theHostOfTheQuorumDevice() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).qdevice("lms")
                .change(QuorumDevice.class, "qdevice", each -> each.withNet(Map.of("address", "qnetd", "algorithm", "lms"))))
                .finds(on("qdevice").ofCase("quorum-device").at("address").as(Severity.ERROR))
                .everyFixRemoves();
    }

    @Test
    void settingsForRulesAndWordsThatThereAreNot() {
        Settings settings = new Settings(List.of(new Settings.Waiver("NET-5", Optional.empty(), "seen"),
                new Settings.Waiver("NET-05", Optional.empty(), "seen")), Map.of("NET-05", "none", "NET-6", "off", "NET-07", "off"));
        Design design = Designs.cluster().nodes(2).design().withSettings(settings);

        assertThat(new Checker(RuleCatalogue.standard()).check(design).findings()).filteredOn(finding -> finding.rule().equals("OPS-11"))
                .allMatch(finding -> finding.caseId().equals(Optional.of("settings")))
                .extracting(finding -> finding.target()
                        .option(), finding -> Stated.in(finding.message(), List.of("NET-5", "NET-05", "NET-6", "NET-06", "none")))
                .containsExactlyInAnyOrder(tuple(Optional.empty(), List.of("NET-5", "NET-05")),
                        tuple(Optional.of("NET-6"), List.of("NET-6", "NET-06")), tuple(Optional.of("NET-05"), List.of("NET-05", "none")));
    }

    @Test
    void anOperation() {
        RuleVerdict.of(rule, Designs.cluster().resource("a").operation("a", "moniter", "10s").operation("a", "backup", "1h"))
                .finds(on("a").ofCase("operation").at("op").stating("moniter"));
    }

    @Test
    void anOptionOfQuorum() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).quorum("two_nodes", "1"))
                .finds(on().ofCase("corosync-option").at("two_nodes").stating("two_node"))
                .everyFixRemoves();
    }

    @Test
    void anOptionOfTotem() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).totem("token_coeficient", "0").totem("link_mode", "active").totem("x", "1"))
                .finds(on().ofCase("corosync-option").at("token_coeficient").stating("token_coefficient"))
                .everyFixRemoves();
    }

    @Test
    void anAgentInOtherCapitals() {
        RuleVerdict.of(rule, Designs.cluster().resource("vip", "ocf:heartbeat:IPAddr2"))
                .finds(on("vip").ofCase("agent").at("type").stating("ocf:heartbeat:IPAddr2", "IPaddr2")).everyFixRemoves();
    }

    @ParameterizedTest
    @ValueSource(strings = {"ocf:IPaddr2", "ocf:hearbeat:IPaddr2"})
    void anAgentWithoutItsProvider(String agent) {
        RuleVerdict.of(rule, Designs.cluster().resource("vip", agent).resource("own", "ocf:acme:IPaddr2"))
                .finds(on("vip").ofCase("agent").at("type").as(Severity.ERROR).stating(agent, "ocf:heartbeat:IPaddr2"))
                .everyFixRemoves();
    }

    @Test
    void anOptionOfAnOperation() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).resource("r").operation("r", "stop", "0s", "on_fail", "fence"))
                .finds(on("r").ofCase("misspelt-option").at("on_fail"));
    }

    @Test
    void theProviderOfAnAgentThatTheCatalogueLacks() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).resource("r", "ocf:precona:prm"))
                .finds(on("r").ofCase("agent").at("type").stating("ocf:precona:prm", "ocf:percona:prm"));
        RuleVerdict.of(rule, Designs.cluster().nodes(2).resource("r", "ocf:percona:prm")).findsNothing();
    }

    @Test
    void aParameterThatHasSlippedIntoAnOperation() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).resource("r").operation("r", "monitor", "30s", "nic", "eth0"))
                .finds(on("r").ofCase("operation-option").at("nic"));
    }

    @Test
    void theOtherProviderHasIt() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).resource("gw", "ocf:heartbeat:ping"))
                .finds(
                        on("gw").ofCase("agent").at("type").as(Severity.ERROR).stating("ocf:heartbeat:ping", "ocf:pacemaker:ping"))
                .everyFixRemoves();
    }

    @Test
    void bothProvidersHaveAStatefulAgent() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).resource("r", "ocf:heartbeat:Stateful")).findsNothing();
    }
}

package org.quorate.profile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.analysis.Facts;
import org.quorate.designfile.DesignText;
import org.quorate.finding.FileProblem;
import org.quorate.finding.Finding;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;
import org.quorate.model.Elements;
import org.quorate.rules.CheckResult;
import org.quorate.rules.Rules;
import org.quorate.rules.catalogue.RuleCatalogue;

/// The profile that docs/custom-rules.md shows does what the page says.
class HouseRulesTest {

    private static final Rules STANDARD = RuleCatalogue.standard();

    @TempDir
    private static Path folder;

    private static Path profile;

    @BeforeAll
    static void takeItFromThePage() throws IOException {
        String page = Files.readString(Path.of("docs/custom-rules.md"));
        int begin = page.indexOf('\n', page.indexOf("```yaml")) + 1;
        profile = Files.writeString(folder.resolve("team.yaml"), page.substring(begin, page.indexOf("```", begin)));
    }

    private static Design design(String text) throws UnusableFileException {
        return DesignText.parse("design.yaml", "quorate: 2\n" + text).design();
    }

    private static CheckResult check(String text) throws UnusableFileException, IOException {
        return new Profiles(STANDARD, Optional.of(profile), folder.resolve("none")).checker(design(text), Optional.empty())
                .check(design(text));
    }

    /// Returns the name, or the address, of each object that breaks the rule.
    private static List<String> found(String rule, String text) throws UnusableFileException, IOException {
        Elements elements = design(text).topology().elements();
        return check(text).findings().stream().filter(finding -> finding.rule().equals(rule)).map(Finding::target)
                .map(target -> target.value().orElseGet(() -> target.object().flatMap(elements::find).orElseThrow().name())).toList();
    }

    @Test
    void aFindingQuotesNoWithheldValue() throws UnusableFileException, IOException {
        Path own = Files.writeString(folder.resolve("own.yaml"), """
                rules: [{rule: OWN-1, says: Use the shared login., for: resources, require: {parameters.dsn: shared}}]""");
        Design design = design("cluster: {resources: [{primitive: db, agent: 'ocf:site:db', parameters: {dsn: hunter2}}]}");

        assertThat(new Profiles(STANDARD, Optional.of(own), own).checker(design, Optional.empty()).check(design).findings())
                .flatExtracting(Finding::because).contains("parameters.dsn is (withheld); expected: shared.");
    }

    @Test
    void harmlessParametersNeedFormatNine() throws UnusableFileException {
        String agents = "\nagents: {ledger: is server; harmless flavour}\n";

        assertThat(ProfileText.parse("p", "quorate: 9" + agents, STANDARD).agents()).containsKey("ledger");
        assertThatThrownBy(() -> ProfileText.parse("p", "quorate: 8" + agents, STANDARD)).hasMessageContaining("Set 'quorate: 9'");
    }

    @Test
    void everyVirtualDomainHasAllowMigrate() throws UnusableFileException, IOException {
        assertThat(found("SHOP-1", """
                cluster:
                  resources:
                    - {primitive: still, agent: "ocf:heartbeat:VirtualDomain"}
                    - {primitive: moving, agent: "ocf:heartbeat:VirtualDomain", meta: {allow-migrate: "yes"}}
                    - {primitive: other, agent: "ocf:heartbeat:Dummy"}
                """)).containsExactly("still");
    }

    @Test
    void aResourceDefaultCountsForEveryResource() throws UnusableFileException, IOException {
        assertThat(found("SHOP-1", """
                cluster:
                  resourceDefaults: {allow-migrate: "true"}
                  resources:
                    - {primitive: still, agent: "ocf:heartbeat:VirtualDomain"}
                """)).isEmpty();
    }

    @Test
    void noAddressIsOutsideOfTheNetwork() throws UnusableFileException, IOException {
        assertThat(found("SHOP-2", """
                topology:
                  networks: [{name: lan, purpose: service}]
                  hosts: [{name: a, controller: {address: 192.0.2.7}, ports: [{network: lan, address: 10.1.2.3}]}]
                cluster:
                  nodes: [{node: a, machine: a, addresses: [11.0.0.1]}, {node: b, addresses: [b.example.com]}]
                  resources:
                    - {primitive: ip, agent: "ocf:heartbeat:IPaddr2", parameters: {ip: 203.0.113.5, netmask: 255.255.255.0}}
                """)).containsExactly("192.0.2.7", "11.0.0.1", "203.0.113.5");
    }

    private static final String RACKS = """
            topology:
              racks: [{name: r1}, {name: r2}, {name: r3}]
              hosts: [{name: a, place: r1}, {name: b, place: r2}, {name: c, place: %s}]
            cluster:
              nodes: [{node: a, machine: a}, {node: b, machine: b}, {node: c, machine: c}]
            """;

    @Test
    void eachRackHasAtMostOneVoteOfThree() throws UnusableFileException, IOException {
        assertThat(found("SHOP-3", RACKS.formatted("r3"))).isEmpty();
        assertThat(found("SHOP-3", RACKS.formatted("r2")))
                .containsExactly("r2");
    }

    @Test
    void whereNoRackIsKnownNobodyIsJudged() throws UnusableFileException, IOException {
        assertThat(check("cluster: {nodes: [{node: a}]}").unjudged()).filteredOn(each -> each.rule().equals("SHOP-3"))
                .singleElement().satisfies(skipped -> assertThat(skipped.reason()).contains("racks"));
    }

    @Test
    void namesOfDatabasesBeginAlike() throws UnusableFileException, IOException {
        assertThat(found("SHOP-4", """
                cluster:
                  resources:
                    - {primitive: db-shop, agent: "ocf:heartbeat:pgsql"}
                    - {primitive: shop, agent: "ocf:heartbeat:mariadb"}
                """)).containsExactly("shop");
    }

    @Test
    void whatIsKnownIsJudgedThoughAnotherFactIsNot() throws IOException, UnusableFileException {
        Path rules = Files.writeString(folder.resolve("partly.yaml"), """
                rules:
                  - {rule: SHOP-1, says: Nodes are in order., for: nodes, require: {name: "n*", rack: "r*", attributes.owner: "*"}}
                """);
        Design design = design("cluster: {nodes: [{node: n1}, {node: x2, attributes: {owner: me}}]}");
        CheckResult result =
                new Profiles(STANDARD, Optional.of(rules), folder.resolve("none")).checker(design, Optional.empty()).check(design);

        assertThat(result.findings()).filteredOn(finding -> finding.rule().equals("SHOP-1")).extracting(Finding::because).satisfiesExactly(
                facts -> assertThat(facts).singleElement().asString().contains("attributes.owner"),
                facts -> assertThat(facts).singleElement().asString().contains("x2", "n*"));
    }

    @Test
    void aMistakeIsNamedWithItsPlaceAndKey() throws IOException {
        Path wrong = Files.writeString(folder.resolve("wrong.yaml"), """
                severities: {NET-077: off}
                rules:
                  - {rule: SHOP-1, says: A., for: resources, require: {metta.x: 1}}
                  - {rule: FEN-99, says: B., for: rack, require: {votes: {atmost: 1}}}
                """);
        Profiles profiles = new Profiles(STANDARD, Optional.of(wrong), folder.resolve("none"));
        UnusableFileException unusable =
                catchThrowableOfType(UnusableFileException.class, () -> profiles.checker(Design.EMPTY, Optional.empty()));

        assertThat(unusable.file()).isEqualTo(wrong.toString());
        assertThat(unusable.problems()).extracting(FileProblem::toString).containsExactly(
                "Line 1, column 14: Rule NET-077 does not exist. Did you mean NET-07?",
                "Line 3, column 56: Unknown key metta.x for resources."
                        + " Valid keys: name, kind, agent, meta.NAME, parameters.NAME, operations.NAME."
                        + " Did you mean meta.x?",
                "Line 4, column 12: The prefix of FEN-99 is reserved for built-in rules. Use a different prefix.",
                "Line 4, column 35: for is \"rack\"; expected one of resources, nodes, hosts, racks, sites, addresses, cluster.",
                "Line 4, column 59: atmost is not a valid key for a condition. Did you mean atMost?");
    }

    @Test
    void theGivenProfileCountsBeforeThatOfTheDesignAndThatBeforeTheUsersOwn() throws IOException, UnusableFileException {
        Path own = Files.writeString(folder.resolve("own.yaml"), "severities: {NOD-10: info}\n");
        Files.writeString(folder.resolve("named.yaml"), "severities: {NOD-10: error}\n");
        Design naming = design("settings: {profile: named.yaml}\ncluster: {nodes: [{node: a}]}\n");
        Design silent = design("cluster: {nodes: [{node: a}]}\n");
        Optional<Path> file = Optional.of(folder.resolve("design.yaml"));

        assertThat(severity(new Profiles(STANDARD, Optional.of(own), own), naming, file)).isEqualTo("info");
        assertThat(severity(new Profiles(STANDARD, Optional.empty(), own), naming, file)).isEqualTo("error");
        assertThat(severity(new Profiles(STANDARD, Optional.empty(), own), silent, file)).isEqualTo("info");
        assertThat(severity(new Profiles(STANDARD, Optional.empty(), folder.resolve("none")), silent, file)).isEqualTo("warning");
    }

    @Test
    void theWindowSaysThatAProfileCannotBeUsedAndJudgesWithoutIt() throws UnusableFileException {
        Design naming = design("settings: {profile: gone.yaml}\ncluster: {nodes: [{node: a}]}\n");
        CheckResult result = new Profiles(STANDARD, Optional.empty(), folder.resolve("none"))
                .check(naming, Facts.of(naming.topology()), Optional.of(folder.resolve("design.yaml")));

        assertThat(result.findings().getFirst().message()).startsWith("The profile cannot be used. ").contains("gone.yaml");
        assertThat(result.findings()).extracting(Finding::rule).contains("NOD-10");
    }

    private static String severity(Profiles profiles, Design design, Optional<Path> file) throws IOException, UnusableFileException {
        return profiles.checker(design, file).check(design).findings().stream().filter(finding -> finding.rule().equals("NOD-10"))
                .map(finding -> finding.severity().word()).findFirst().orElseThrow();
    }
}

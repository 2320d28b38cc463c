package org.quorate.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.quorate.cli.Answer;
import org.quorate.designfile.DesignText;
import org.quorate.finding.Finding;
import org.quorate.finding.Severity;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.rules.catalogue.RuleCatalogue;

/// Checks merged findings with a design in which release 697840f accepted each of their parts.
class MergedFindingsTest {

    private static final Checker CHECKER = new Checker(RuleCatalogue.standard());
    private static final String MORE = """
                - {location: fifth-guest, resource: web-clone, node: guest5, score: INFINITY}
                - {order: third-dependent, first: core, then: portal}

            settings:
            """;

    private String saved = "";

    @BeforeEach
    void read() throws IOException {
        saved = Files.readString(Path.of("src/test/resources/rules/accepted-by-697840f.yaml"));
    }

    private static Design parse(String text) throws UnusableFileException {
        return DesignText.parse("design.yaml", text).design();
    }

    private Design unaccepted() throws UnusableFileException {
        return parse(saved.substring(0, saved.indexOf("settings:")));
    }

    private static List<Finding> open(Design design, String rule) {
        return CHECKER.check(design).findings().stream().filter(finding -> finding.rule().equals(rule)).toList();
    }

    private static List<String> subjects(Design design, String rule) {
        List<Finding> open = open(design, rule);
        assertThat(open).hasSize(1);
        return open.getFirst().subjects().stream().map(ElementId::value).map(id -> id.replace("resource.", "")).toList();
    }

    @Test
    void fourGuestsOfOneCloneAreOneFindingWithOneFix() throws UnusableFileException {
        Design design = unaccepted();

        assertThat(subjects(design, "DOM-05")).containsExactly("vm1", "vm2", "vm3", "vm4");
        Design fixed = open(design, "DOM-05").getFirst().fixes().getFirst().edit().apply(design);
        assertThat(open(fixed, "DOM-05")).isEmpty();
        assertThat(subjects(fixed, "RES-22")).as("all machines still run").containsExactly("core", "api", "worker");
    }

    @Test
    void aDisabledResourceListsItsDependents() throws UnusableFileException {
        assertThat(subjects(unaccepted(), "RES-22")).containsExactly("core", "api", "worker");
        assertThat(open(unaccepted(), "RES-22").getFirst().severity()).isEqualTo(Severity.WARNING);
    }

    @Test
    void acceptedPartsStayAccepted() throws UnusableFileException {
        assertThat(open(parse(saved), "DOM-05")).isEmpty();
        assertThat(open(parse(saved), "RES-22")).isEmpty();
    }

    @Test
    void anAcceptanceCoversNoFurtherObject() throws UnusableFileException {
        Design grown = parse(saved.replace("\nsettings:\n", MORE));

        assertThat(subjects(grown, "DOM-05")).containsExactly("vm4", "vm5");
        assertThat(subjects(grown, "RES-22")).startsWith("portal");
    }

    @Test
    void acceptingMergedFindingsWritesTheWaiversOfTheRelease() throws UnusableFileException {
        Design design = unaccepted();

        assertThat(List.of("DOM-05", "RES-22").stream().flatMap(rule -> open(design, rule).stream())
                .flatMap(finding -> Waiving.waivers(finding, "Known.", "", Optional.empty()).stream()))
                .containsExactlyInAnyOrderElementsOf(parse(saved).settings().waivers());
    }

    @Test
    void dependentsOfAnAcceptedResourceStayOpen() throws UnusableFileException {
        Design design = parse(saved.replaceAll("(?m)^.*object: resource.(api|worker),.*\n", ""));

        assertThat(subjects(design, "RES-22")).containsExactly("core", "api", "worker");
    }

    @Test
    void aSiteAndItsOnlyRackAreOneFinding() throws UnusableFileException {
        Design design = parse("""
                quorate: 2
                topology:
                  sites: [{name: east}, {name: west}]
                  racks: [{name: one, site: east}, {name: two, site: west}]
                  hosts: [{name: n1, place: one}, {name: n2, place: one}, {name: n3, place: two}]
                cluster:
                  nodes: [{node: n1..n3}]
                """);

        assertThat(open(design, "DOM-01")).singleElement().satisfies(finding -> {
            assertThat(finding.severity()).isEqualTo(Severity.ERROR);
            assertThat(finding.parts()).extracting(Finding::severity).containsExactlyInAnyOrder(Severity.WARNING, Severity.ERROR);
        });
    }

    @Test
    @Tag("wording")
    void aLostBundleReplicaIsOneLine() {
        assertThat(Answer.to("simulate", "src/test/resources/cib-examples/04-bundles.xml", "--fail", "node1").out().lines()
                .filter(line -> line.contains("indefinite"))).singleElement().asString().contains("b-http", "httpd:2");
    }

    @Test
    void generalAdviceComesLast() {
        String out = Answer.typing(saved, "check", "-", "--format", "json").out();

        assertThat(out.indexOf("\"NET-05\"")).isGreaterThan(out.indexOf("\"REM-28\"")).isGreaterThan(out.indexOf("\"RES-19\""));
        assertThat(out).contains("\"REM-28\"");
    }
}

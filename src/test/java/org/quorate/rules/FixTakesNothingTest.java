package org.quorate.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.Designs;
import org.quorate.export.ExportOptions;
import org.quorate.export.cib.CibExporter;
import org.quorate.finding.Finding;
import org.quorate.finding.Fix;
import org.quorate.finding.Severity;
import org.quorate.finding.UnusableFileException;
import org.quorate.importing.Importer;
import org.quorate.importing.NamedText;
import org.quorate.model.Design;
import org.quorate.model.OrderConstraint;
import org.quorate.model.edit.Edit;
import org.quorate.simulate.safety.Price;

/// Tests the automatic fixes of designs without goals. [FixCorpusTest] applies the same law to Pacemaker's test CIBs.
class FixTakesNothingTest {

    @TempDir
    private Path folder;

    private static Design saved(String name) throws IOException, UnusableFileException {
        String text = Files.readString(Path.of("src/test/resources/cases/fixes", name));
        return Importer.read(List.of(new NamedText(name, text)), true).design();
    }

    private List<String> violations(Design design, List<Correction> fixes) {
        return new NothingTakenLaw(folder, new CibExporter().export(design, ExportOptions.DEFAULT).text(), design, fixes).violations();
    }

    private static Correction unguarded(String rule, Edit edit) {
        Finding finding = new Finding(rule, Severity.INFO, "", List.of(), List.of(), List.of());
        return new Correction(finding, new Fix("", edit, false), List.of(), List.of(), List.of());
    }

    @Test
    void theOrderThatKeepsAFileSystemInItsGuestStays() throws IOException, UnusableFileException {
        Design design = saved("guest-order.crm");
        OrderConstraint order = design.topology().named(OrderConstraint.class, "books-first").orElseThrow();

        assertThat(Fixes.apply(design, List.of()).design().topology().find(order.id())).isPresent();
        assertThat(violations(design, List.of(unguarded("REM-18", Remedy.remove(order))))).singleElement().asString()
                .startsWith("REM-18 lets ledger run on ").endsWith("books lost");
    }

    @Test
    void aBanOnARetiredNodeDoesNotMoveToALiveOne() throws IOException, UnusableFileException {
        Design design = saved("retired-node.crm");
        Fixer.Fixed fixed = Fixes.apply(design, List.of("RES-05"));
        List<Fix> choices = fixed.open().getFirst().fixes();

        assertThat(fixed.applied()).isEmpty();
        assertThat(choices).hasSize(3).allMatch(Fix::choice);
        assertThat(violations(design, List.of(unguarded("RES-05", choices.getFirst().edit()))))
                .containsExactly("RES-05 stops shop-ip, web-b lost");
    }

    @Test
    void aCertainNameIsNotCorrectedIfThatEndsAFailover() {
        Design design = Designs.cluster().nodes(2).fenceEach().resource("web").location("web", "nod1", "-INFINITY").design();
        Fixer.Fixed fixed = Fixes.apply(design, List.of());

        assertThat(fixed.applied()).extracting(each -> each.finding().rule()).doesNotContain("RES-05").contains("RES-24");
        assertThat(fixed.unsafe().values()).singleElement()
                .satisfies(prices -> assertThat(prices).extracting(Price::kind).containsExactly(Price.Kind.WORSE_FAILURE));
    }

    @Test
    void anExemptFixStaysAutomaticAndCoversNoOther() {
        Designs design = Designs.cluster().nodes(2).fenceEach().resource("web").resource("db").location("db", "nod1", "-INFINITY")
                .location("web", "node2", "-INFINITY");
        Design moved = Edit.rename(Designs.id("loc-web-node2"), "cli-ban-web-on-node2").apply(design.design());

        assertThat(Fixes.apply(moved, List.of("OPS-03", "RES-05")).applied()).extracting(each -> each.finding().rule())
                .containsExactly("OPS-03");
    }

    @Test
    void interleavingMustNotVoidAnAsymmetricOrder() throws IOException, UnusableFileException {
        Design design = saved("asymmetric-clones.crm");
        Fixer.Fixed fixed = Fixes.apply(design, List.of());
        Finding open = fixed.open().stream().filter(finding -> finding.rule().equals("RES-09")).findFirst().orElseThrow();

        assertThat(violations(design, List.of(unguarded("RES-09", open.fixes().getFirst().edit())))).singleElement().asString()
                .startsWith("RES-09 lets app run on ");
    }

    @Test
    void aMandatoryAntiColocationIsWeakenedOnlyOnRequest() {
        Design design = Designs.cluster().nodes(2).fenceEach().resource("web").resource("db").colocation("web", "db", "-INFINITY").design();

        assertThat(Fixes.apply(design, List.of()).open()).extracting(Finding::rule).contains("RES-10");
        assertThat(Fixes.apply(design, List.of("RES-10")).applied()).hasSize(1);
    }

    static Stream<Arguments> ambiguousNames() {
        return Stream.of(
                Arguments.of("RES-05", Designs.cluster().node("weba").node("webb").node("db").resource("ip").location("ip", "webc", "50")),
                Arguments.of("RES-05", Designs.cluster().node("web-a").node("db").resource("ip").location("ip", "web-c", "50")),
                Arguments.of("RES-04", Designs.cluster().nodes(2).resource("shopa").resource("shopb").location("shopc", "node1", "50")),
                Arguments.of("RES-40", Designs.cluster().nodes(2).resource("shopa").resource("shopb").group("all", "shopc")),
                Arguments.of("FEN-09", Designs.cluster().node("weba").node("webb").fence("one", "fence_xvm", "webc")),
                Arguments.of("FEN-09", Designs.cluster().node("weba").node("webb").fence("one", "fence_xvm", "webc")
                        .fence("two", "fence_xvm", "webb")),
                Arguments.of("FEN-21", Designs.cluster().nodes(2).fence("virta", "fence_xvm", "node1").fence("virtb", "fence_xvm", "node1")
                        .level("node1", 1, "virtc")));
    }

    @ParameterizedTest
    @MethodSource("ambiguousNames")
    void aGuessBetweenLiveNamesIsAChoice(String rule, Designs design) {
        Fixer.Fixed fixed = Fixes.apply(design.design(), List.of(rule));

        assertThat(fixed.applied()).isEmpty();
        assertThat(fixed.open()).singleElement().matches(finding -> finding.fixes().getFirst().choice());
    }
}

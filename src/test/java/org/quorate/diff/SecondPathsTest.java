package org.quorate.diff;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.quorate.analysis.paths.CabledDesigns;
import org.quorate.export.change.Differences;
import org.quorate.finding.Severity;
import org.quorate.model.Design;
import org.quorate.rules.Checker;
import org.quorate.rules.catalogue.RuleCatalogue;
import org.quorate.simulate.goal.search.WeakDesigns;

class SecondPathsTest {

    private static final String SECOND_PORT = ", {network: iscsi, through: sw-san2}";

    @Test
    void aLostSecondPathIsARegressionAndItsReturnAGain() {
        Design two = CabledDesigns.design("mounted-twice");
        Design one = CabledDesigns.design("mounted-twice", SECOND_PORT, "");
        assertThat(paths(two, one)).singleElement().satisfies(lost -> {
            assertThat(lost.severity()).contains(Severity.WARNING);
            assertThat(lost.now()).contains("sw-san", "n1/port3");
        });
        assertThat(paths(one, two)).singleElement().matches(Consequence::isGain);
    }

    @Test
    void aSingleLinkToTheQnetdHostIsExplained() {
        Design moved = WeakDesigns.read("two-buildings", "place: site1", "place: qnetd-site");

        assertThat(paths(WeakDesigns.read("two-buildings"), moved)).singleElement()
                .satisfies(lost -> assertThat(lost.now()).contains("Suedbau-qnetd-site", "kelp3", "cannot reach the qnetd host"));
    }

    @Test
    void twoCablesToOneSwitchAreNoSecondPath() {
        assertThat(
                paths(CabledDesigns.design("mounted-twice"), CabledDesigns.design("mounted-twice", "through: sw-san2", "through: sw-san")))
                .singleElement().satisfies(lost -> assertThat(lost.now()).endsWith("around sw-san"));
    }

    @Test
    void movingOrDrawingASingleCableChangesNothing() {
        Design one = CabledDesigns.design("mounted-twice", SECOND_PORT, "");
        assertThat(paths(one, CabledDesigns.design("mounted-twice", SECOND_PORT, "", "through: sw-san", "through: sw-san2"))).isEmpty();
        assertThat(paths(CabledDesigns.design("mounted-twice", SECOND_PORT, "", ", through: sw-san", ""), one)).isEmpty();
    }

    @Test
    void aLostMirrorIsShownWithoutTheOtherVolumes() {
        String others = IntStream.range(0, 50).mapToObj("{name: volume%d}, "::formatted).collect(Collectors.joining());
        Design mirrored = CabledDesigns.design("mirrored-arrays", "{name: lun,", others + "{name: lun, mirrors: [array-b],");
        Design single = CabledDesigns.design("mirrored-arrays", "{name: lun,", others + "{name: lun,");
        assertThat(Differences.between(mirrored, single).getFirst().values().getFirst().abridged().after())
                .contains("..., lun device /dev/mapper/data");
    }

    private static List<Consequence> paths(Design before, Design after) {
        return Comparison.of(before, after, Optional.empty(), new Checker(RuleCatalogue.standard())).consequences().stream()
                .filter(each -> each.key().startsWith(SecondPaths.KEY)).toList();
    }
}

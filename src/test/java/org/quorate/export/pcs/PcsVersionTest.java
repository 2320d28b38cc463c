package org.quorate.export.pcs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.Designs;
import org.quorate.export.ExportOptions;
import org.quorate.export.ExportResult;
import org.quorate.export.pcs.command.Adapted;
import org.quorate.finding.LeftOut;
import org.quorate.model.Bundle;
import org.quorate.model.CibRule;
import org.quorate.model.CibRule.NodeExpression;
import org.quorate.model.Design;
import org.quorate.model.FencingLevel;
import org.quorate.model.Foreign;
import org.quorate.model.Info;
import org.quorate.model.LocationConstraint;
import org.quorate.model.TargetVersions;

/// The words of each pcs where they differ.
class PcsVersionTest {
    private static Design design() {
        CibRule rule = new CibRule(Optional.empty(), Optional.of("5"), Optional.empty(), Optional.of("and"), Optional.of("Promoted"),
                List.of(NodeExpression.of("rack", "eq", "a"), NodeExpression.of("#kind", "ne", "remote")));
        return Designs.cluster().nodes(2).property("remove-after-stop", "true").fence("f", "fence_virsh").resource("web").location("web", "node1", "-5")
                .with(new LocationConstraint(Designs.id("r"), "r", new LocationConstraint.Named("web"), Optional.empty(), new LocationConstraint.ByRules(List.of(rule)),
                        Optional.empty(), Foreign.NONE))
                .with(new FencingLevel(Designs.id("first"), "first", new FencingLevel.NodeTarget("node1"), "1", List.of("f"), Foreign.NONE))
                .with(new Bundle(Designs.id("b"), "b", Optional.empty(), new Bundle.Container("rkt", Map.of("image", "i")), Optional.empty(), Optional.empty(),
                        Optional.empty(), List.of(), List.of(), Foreign.NONE)).design();
    }

    private static String script(String version) {
        String text = new PcsExporter().export(design(), ExportOptions.DEFAULT.withTarget("pcs-" + version)).text();
        return text.substring(0, text.indexOf("# ---"));
    }

    @Test
    void rolesAreNamedAsTheReleaseOfPcs010WantsThem() {
        assertThat(script("0.10")).contains("PCS=0.10", "PROMOTED=Master", "rule constraint-id=r role=\"$PROMOTED\" score=5 rack eq a and '#kind' ne remote", "constraint location add loc-web-node1 web node1 -5",
                "new property set remove-after-stop=true", "pcs does not support the id of a fencing level", "bundle create b container rkt");
    }

    @Test
    void eachPartOfAConditionIsAWordBefore012() {
        assertThat(script("0.11")).contains("PCS=0.11", "rule constraint-id=r role=Promoted score=5 rack eq a and '#kind' ne remote",
                "constraint location add loc-web-node1 web node1 -5", "pcs does not support the id of a fencing level", "bundle create b container rkt");
    }

    @Test
    void sinceThenAConditionIsOneWord() {
        assertThat(script("0.12")).contains("PCS=0.12", "rule constraint-id=r role=Promoted score=5 'rack eq a and #kind ne remote'",
                "constraint location add loc-web-node1 web node1 score=-5", "stonith level add 1 node1 f id=first");
    }

    /// pcs 0.12 comes with Pacemaker 3.0: the script is adapted as the CIB for it is, and says so.
    @Test
    void whatPacemaker3LacksIsNamedInTheHead() {
        ExportResult result = new PcsExporter().export(design(), ExportOptions.DEFAULT.withTarget("pcs-0.12"));

        assertThat(result.leftOut()).extracting(LeftOut::message).contains("remove-after-stop is omitted: Pacemaker 3.0 does not support it.");
        assertThat(result.text()).contains("#   - remove-after-stop is omitted", "#   - b is omitted: Pacemaker 3.0 does not support rkt").doesNotContain("remove-after-stop=true", "container rkt");
        assertThat(result.origins()).anySatisfy(origin -> assertThat(origin.elements()).contains(Designs.id("web")));
    }

    @Test
    void isTheDesignsUnlessAnotherIsWanted() {
        Design design = Designs.cluster().nodes(1).design()
                .withInfo(new Info("", "", "", "", List.of(), Optional.empty(), Optional.of("0.12")));
        PcsExporter exporter = new PcsExporter();

        assertThat(exporter.export(design, ExportOptions.DEFAULT).text()).contains("for pcs 0.12.", "PCS=0.12");
        assertThat(exporter.export(design, ExportOptions.DEFAULT.withTarget("pcs-0.10")).text()).contains("for pcs 0.10.", "PCS=0.10");
        assertThatIllegalArgumentException().isThrownBy(() -> exporter.export(design, ExportOptions.DEFAULT.withTarget("pcs-0.13")))
                .withMessageContainingAll("pcs-0.13", "pcs-0.10, pcs-0.11, pcs-0.12");
    }

    @ParameterizedTest
    @CsvSource({"pcs-0.10.8, 0.10", "0.11.5, 0.11", "pcs 0.12.1-2, 0.12", "3.0.1, 0.12", "pacemaker-2.0, 0.10", "2.1.7, 0.11"})
    void aTargetIsWrittenAsPeopleNameIt(String text, String version) {
        assertThat(Adapted.of(design(), Optional.of(text)).version().number()).isEqualTo(version);
        Design named = design().withTarget(new TargetVersions(Optional.empty(), Optional.of(text)));
        assertThat(Adapted.of(named, Optional.empty()).version().number()).isEqualTo(version);
    }

    @Test
    void delaysPerNodeMayNotBeReadBeside010() {
        Design delayed = Designs.cluster().nodes(2).fence("f", "fence_virsh").param("f", "pcmk_delay_base", "node1:0s;node2:9s").design();
        assertThat(new PcsExporter().export(delayed, ExportOptions.DEFAULT.withTarget("pcs-0.10")).leftOut()).extracting(LeftOut::message)
                .contains("The delays of f: Pacemaker before 2.1.2 reads pcmk_delay_base=node1:0s;node2:9s as no delay.");
        assertThat(new PcsExporter().export(delayed, ExportOptions.DEFAULT.withTarget("pcs-0.11")).leftOut()).extracting(LeftOut::message)
                .noneMatch(message -> message.contains("pcmk_delay_base"));
    }
}

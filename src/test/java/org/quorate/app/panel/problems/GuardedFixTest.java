package org.quorate.app.panel.problems;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.app.document.DesignSession;
import org.quorate.app.task.Newest;
import org.quorate.app.task.Tasks;
import org.quorate.finding.Finding;
import org.quorate.finding.Fix;
import org.quorate.model.Design;
import org.quorate.model.edit.Edit;
import org.quorate.rules.Checker;
import org.quorate.rules.Remedy;
import org.quorate.rules.catalogue.RuleCatalogue;

class GuardedFixTest {

    private final Design design = Designs.cluster().nodes(2).fenceEach().resource("web").location("web", "nod1", "-INFINITY").design();
    private final Checker checker = new Checker(RuleCatalogue.standard());
    private final Finding finding =
            checker.check(design).findings().stream().filter(each -> each.rule().equals("RES-05")).findFirst().orElseThrow();
    private final List<Fix> applied = new ArrayList<>();
    private final List<String> prices = new ArrayList<>();
    private final GuardedFix guarded = new GuardedFix(new DesignSession(design, InstantSource.system()),
            new Newest(new Tasks(Runnable::run, Runnable::run)), _ -> checker, applied::add, (_, remarks) -> prices.addAll(remarks));

    @Test
    void aFixThatEndsAFailoverIsPreviewedWhateverItsLabel() {
        guarded.ofFinding(finding, new Fix("Another label", finding.fixes().getFirst().edit(), false));

        assertThat(applied).isEmpty();
        assertThat(prices).isNotEmpty();
    }

    @Test
    void theGuardJudgesWhatFollowsFromAFix() {
        Edit stop = Remedy.setProperty("stop-all-resources", "true");
        Checker stopping = checker.withEditPath((edit, _) -> edit.then(stop));
        List<Design> previewed = new ArrayList<>();

        new GuardedFix(guarded.session(), guarded.work(), _ -> stopping, applied::add, (edit, _) -> previewed.add(edit.apply(design)))
                .ofAdvice(finding.fixes().getFirst());

        assertThat(applied).isEmpty();
        assertThat(previewed).containsExactly(finding.fixes().getFirst().edit().then(stop).apply(design));
    }

    @Test
    void adviceWithTheLabelOfAFixMayChangePlacement() {
        guarded.ofAdvice(finding.fixes().getFirst());

        assertThat(applied).hasSize(1);
        assertThat(prices).isEmpty();
    }
}

package org.quorate.analysis.work;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.quorate.analysis.Facts;
import org.quorate.analysis.paths.CabledDesigns;
import org.quorate.model.Design;
import org.quorate.rules.Checker;
import org.quorate.rules.catalogue.RuleCatalogue;

class LongWorkTest {

    @Test
    void onlyTheOuterPhaseReportsProgress() {
        List<String> reports = new ArrayList<>();
        LongWork.monitored(new LongWork.Monitor() {
            @Override
            public boolean isCancelled() {
                return false;
            }

            @Override
            public void progress(String phase, int done, int total) {
                reports.add(phase + done);
            }
        }, () -> LongWork.map("outer", List.of(1, 2), _ -> LongWork.map("inner", List.of(1), each -> each)));
        assertThat(reports).containsExactly("outer0", "outer1", "outer2");
    }

    @Test
    void aCancelledCheckLeavesItsFactsUsable() {
        Design design = CabledDesigns.design("fence-over-cut-link");
        Checker checker = new Checker(RuleCatalogue.standard());
        Facts facts = Facts.of(design.topology());
        for (int checkpoints = 1; checkpoints < 200; checkpoints += 7) {
            AtomicInteger left = new AtomicInteger(checkpoints);
            assertThatThrownBy(() -> LongWork.monitored(() -> left.decrementAndGet() < 0, () -> checker.checkInParallel(design, facts)))
                    .isInstanceOf(CancellationException.class);
        }
        assertThat(checker.check(design, facts).errors()).isNotEmpty().isEqualTo(checker.check(design).errors());
    }
}

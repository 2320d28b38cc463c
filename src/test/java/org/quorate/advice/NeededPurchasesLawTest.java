package org.quorate.advice;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.quorate.ProofSize;
import org.quorate.advice.cure.DraftCase;
import org.quorate.finding.Severity;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.FencingLevel;
import org.quorate.model.Host;
import org.quorate.model.SharedStorage;
import org.quorate.model.Topology;
import org.quorate.simulate.goal.Assumption;
import org.quorate.simulate.safety.CheckedDesign;

/// Without any one purchase of a finished plan, a goal is missed or becomes conditional, or a new error or warning appears.
/// If the plan misses a time limit, a purchase is also needed if the service stays down without it.
class NeededPurchasesLawTest {

    @Test
    void holdsForSomeDrafts() {
        assertLaw(3);
    }

    @Test
    @Tag("full")
    void holdsForManyDrafts() {
        assertLaw(2 * ProofSize.CURRENT.of(6));
    }

    @Test
    void twoRoomsGetNoServer() throws IOException {
        Plan plan = Advise.goals(DraftCase.read("two-plus-one"));

        assertThat(needless(plan)).isEmpty();
        assertThat(plan.advice().getLast().after().goals().misses()).isEmpty();
        assertThat(String.join(" ", plan.remarks())).contains("1 qnetd host", "Assumed qnetd host").doesNotContain("2 servers", "n4", "n5",
                "10.1.9.4", "time limit");
        FirstDraftLawTest.assertAppliesProvedDesign(plan, plan.advice().getFirst().before().design());
        assertSbdGoesWithItsTarget(plan.advice().getFirst().before().design(), plan.advice().getLast().after().design());
    }

    private static void assertSbdGoesWithItsTarget(Design draft, Design finished) {
        ElementId target = finished.topology().named(SharedStorage.class, "sbd-target").orElseThrow().id();

        Topology lean = new Purchase(List.of(target), draft.topology(), Optional.empty()).removedFrom(finished).orElseThrow().topology();

        assertThat(lean.cluster().sbd()).isEmpty();
        assertThat(lean.cluster().properties()).isEqualTo(draft.topology().cluster().properties());
        assertThat(lean.fenceDevices()).hasSameSizeAs(draft.topology().fenceDevices().toList());
        assertThat(lean.all(FencingLevel.class)).hasSameSizeAs(draft.topology().all(FencingLevel.class).toList());
        assertThat(lean.all(Host.class)).allMatch(host -> host.watchdog().isEmpty());
        assertThat(lean.all(SharedStorage.class).flatMap(storage -> storage.luns().stream())).hasSize(1);
    }

    @Test
    void aFarmGetsNoRackAndNoSbd() throws IOException {
        Plan plan = Advise.goals(DraftCase.read("render-farm"));

        assertThat(needless(plan)).isEmpty();
        assertThat(plan.advice().getLast().after().goals().misses()).isEmpty();
        assertThat(plan.isUnsafe()).isFalse();
        assertThat(plan.summary().orElse("") + plan.remarks()).contains("1 server", "1 power feed")
                .doesNotContain("1 rack", "SBD", "iSCSI", "watchdog");
    }

    @Test
    void aPurchaseThatServesOnlyATimeLimitSaysSo() throws IOException {
        Plan plan = Advise.goals(DraftCase.read("slow-without-second-feed"));

        assertThat(String.join(" ", plan.remarks())).containsOnlyOnce("Only the time limit requires feed-b")
                .containsPattern("the longest outage is 1\\d\\d s without this purchase, and 0 s with it");
    }

    private static void assertLaw(int seeds) {
        List<String> needless = new ArrayList<>();
        for (int seed = 0; seed < seeds; seed++) {
            for (Design draft : List.of(FirstDraft.of(seed).design(), FirstDraft.inTwoRooms(seed))) {
                for (String purchase : needless(Advise.goals(draft))) {
                    needless.add("seed %d: %s".formatted(seed, purchase));
                }
            }
        }
        assertThat(needless).isEmpty();
    }

    private static List<String> needless(Plan plan) {
        if (plan.advice().isEmpty()) {
            return List.of();
        }
        CheckedDesign finished = plan.advice().getLast().after();
        Topology bought = finished.design().topology();
        List<String> needless = new ArrayList<>();
        for (Purchase purchase : Purchase.between(plan.advice().getFirst().before().design().topology(), bought)) {
            if (purchase.removedFrom(finished.design()).filter(lean -> faults(finished).containsAll(faults(finished.after(lean))))
                    .isPresent()) {
                List<Element> objects = purchase.ids().stream().flatMap(id -> bought.find(id).stream()).toList();
                needless.add(objects.getFirst().getClass().getSimpleName() + objects.stream().map(Element::name).toList());
            }
        }
        return needless;
    }

    private static Set<Object> faults(CheckedDesign design) {
        Stream<Object> findings = design.findings().stream().filter(each -> each.severity() != Severity.INFO).map(each -> each.id());
        Stream<Object> misses = design.goals().misses().stream().map(miss -> new GoalSymptom(miss).key());
        Stream<Object> outages = design.goals().misses().stream().filter(miss -> miss.trial().effect().isDown())
                .map(miss -> List.of("stays down", new GoalSymptom(miss).key()));
        Stream<Object> doubts = design.goals().cells().stream().filter(cell -> cell.verdict().isPresent() && !cell.isPromised())
                .map(cell -> List.of(cell.service().name(), cell.kind()));
        Stream<Object> conditions = design.goals().cells().stream().flatMap(cell -> cell.conditions().stream()).filter(Assumption::isOpen)
                .map(each -> List.of(each.fact(), each.part()));
        return Stream.of(findings, misses, outages, doubts, conditions).flatMap(each -> each).collect(Collectors.toSet());
    }
}

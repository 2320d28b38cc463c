package org.quorate.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.RealTool;
import org.quorate.analysis.Facts;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.nodes.Node;
import org.quorate.finding.Finding;
import org.quorate.finding.Severity;
import org.quorate.model.Constraint;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.LocationConstraint;
import org.quorate.model.Settings;
import org.quorate.model.edit.Edit;
import org.quorate.rules.catalogue.RuleCatalogue;
import org.quorate.simulate.goal.GoalVerdict;
import org.quorate.simulate.goal.search.StepGoals;
import org.quorate.simulate.goal.search.StepGoalsTest;
import org.quorate.simulate.schedule.ClusterState;
import org.quorate.simulate.schedule.CrmSimulate;
import org.quorate.simulate.schedule.SchedulingProblem;
import org.quorate.simulate.schedule.StatusWriting;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.impact.ServiceImpact;
import org.quorate.template.Edition;
import org.quorate.template.Templates;

/// Checks findings, fixes and predictions with the designs that a new user drew for two server rooms.
class TwoRoomsFindingsTest {

    private static final Checker CHECKER = new Checker(RuleCatalogue.standard());

    private static Design saved(String name) throws IOException {
        return RemedyLawTest.read(Path.of("src/test/resources/cases/window", name + ".yaml")).orElseThrow();
    }

    private static Design read(String name) throws IOException {
        return saved(name).withSettings(Settings.DEFAULT);
    }

    private static List<Finding> findings(Design design, String rule) {
        return CHECKER.check(design, Facts.of(design.topology()), id -> id.matches(rule)).findings();
    }

    private static Design fixed(Design design, String rule) {
        assertThat(findings(design, rule)).hasSize(1);
        return findings(design, rule).getFirst().fixes().getFirst().edit().apply(design);
    }

    private static Design withoutHomes(Design design) {
        return Edit.remove("", design.topology().all(LocationConstraint.class)
                .filter(each -> each.name().matches("location-vm-guest[3-6]-node.*")).map(LocationConstraint::id).toList()).apply(design);
    }

    private static Design without(Design design, String constraint) {
        return Remedy.remove(design.topology().named(Constraint.class, constraint).orElseThrow()).apply(design);
    }

    private static Outcome failing(WhatIf whatIf, String id) {
        return whatIf.next(whatIf.running(), List.of(new Event.Fail(Part.of(new ElementId(id)))));
    }

    private static ServiceImpact impact(Design design, String id) {
        WhatIf whatIf = WhatIf.of(Facts.of(design.topology()));
        return ServiceImpact.of(whatIf, failing(whatIf, id));
    }

    /// Asks crm_simulate where the address runs when only guest2 can be promoted.
    private static Optional<String> addressAfterFailover(Design design) throws CrmSimulate.Failure {
        SchedulingProblem problem = SchedulingProblem.of(Facts.of(ResourceRemedy.ban("pg", "guest1").apply(design).topology()));
        return CrmSimulate.find(60).orElseThrow().assign(StatusWriting.cib(ClusterState.settled(problem))).places().get("ip1").runsOn();
    }

    @Test
    void theFixesLetAPinnedAddressFollowThePromotedRole() throws IOException, CrmSimulate.Failure {
        RealTool.require("crm_simulate");
        Design pinned = read("rooms-final");
        assertThat(addressAfterFailover(pinned)).isEmpty();
        for (Design design : List.of(fixed(pinned, "RES-65"), fixed(without(pinned, "colocation-ip1-pg"), "RES-44"))) {
            assertThat(addressAfterFailover(design)).contains("guest2");
            assertThat(findings(design, "RES-(22|26|44|52|55|65)|REM-2.")).extracting(Finding::rule).containsOnly("REM-28");
        }
    }

    @Test
    void aFileSystemThatCanReachGuestNodesIsReportedAndNotPairedWithAService() throws IOException {
        Design design = read("rooms-window-only");
        assertThat(findings(design, "RES-(55|67)|REM-22")).extracting(Finding::rule).containsExactly("RES-67");
        Facts facts = Facts.of(fixed(design, "RES-67").topology());
        assertThat(facts.locations().allowed(facts.resources().find("filesystem1").orElseThrow())).extracting(Node::kind)
                .containsOnly(Node.Kind.CLUSTER, Node.Kind.REMOTE);
    }

    @Test
    void aFileSystemOnOneNodeGetsAPartnerInTheOtherRoom() throws IOException {
        Design design = fixed(without(read("rooms-final"), "filesystem1-on-remote2"), "RES-28");
        Facts facts = Facts.of(design.topology());
        assertThat(facts.locations().allowed(facts.resources().find("filesystem1").orElseThrow())).extracting(Node::name)
                .containsExactly("remote1", "remote2");
    }

    @Test
    void checkAndSimulateAgreeOnAPduWithoutAHostMap() throws IOException {
        for (Design design : List.of(read("r-no-map"), read("r-with-map"))) {
            Facts facts = Facts.of(design.topology());
            List<ElementId> unfenced = failing(WhatIf.of(facts), "room-a2").fenced().stream().filter(each -> !each.possible())
                    .map(each -> facts.nodes().find(each.node()).orElseThrow().element()).toList();
            assertThat(unfenced).hasSize(3);
            assertThat(findings(design, "DOM-02")).as("one for each room").hasSize(2).last()
                    .satisfies(finding -> assertThat(finding.subjects()).containsAll(unfenced).contains(new ElementId("room-a2")));
        }
    }

    @Test
    void theImpactOfTheStorageIsUnknownUntilTheFixesLinkIt() throws IOException {
        Design design = read("rooms-final");
        assertThat(impact(design, "san-1")).matches(ServiceImpact::needsAttention).matches(impact -> !impact.isHarmless());
        assertThat(findings(design, "DOM-12")).extracting(Finding::caseId).containsExactly(Optional.of("file-system"), Optional.of("vm"));
        Design linked =
                findings(design, "DOM-12").stream().map(finding -> finding.fixes().getFirst().edit()).reduce(Edit::then).orElseThrow()
                        .apply(design);
        assertThat(findings(linked, "DOM-12")).isEmpty();
        ServiceImpact withoutStorage = impact(linked, "san-1");
        assertThat(withoutStorage.down()).flatMap(withoutStorage.results()::downMembers).contains("filesystem1", "filesystem4", "vm1");
    }

    @Test
    void anOverfullHostIsAFinding() throws IOException {
        assertThat(findings(read("rooms-overfull"), "CAP-11")).extracting(Finding::subjects)
                .containsExactly(List.of(new ElementId("node1")));
    }

    @Test
    void aRackFailureCanRecoverAndMissTheFailoverGoal() {
        Design sample = Templates.named("scale-out-16-64-64").orElseThrow()
                .create(Map.of("guests", 16), Edition.LESSON);
        assertThat(impact(sample, "rack-b")).matches(ServiceImpact::isRecovered);
        assertThat(StepGoalsTest.lines(sample, "rack-b")).map(StepGoals.Line::verdict).contains(GoalVerdict.NOT_MET);
    }

    @Test
    void theFixForFourGuestsOnThreeHostsBringsNoWarning() throws IOException {
        Design preferring = read("rooms-final");
        for (Design spread : List.of(preferring, fixed(withoutHomes(preferring), "DOM-05"))) {
            assertThat(findings(spread, "DOM-0[56]|RES-22")).isEmpty();
        }
    }

    @Test
    void eachCauseIsOneGroup() throws IOException {
        Design design = read("r-with-map");
        assertThat(FindingEntry.of(Cause.of(CHECKER, design, CHECKER.check(design)), Facts.of(design.topology()), CHECKER.rules()))
                .map(FindingEntry::finding)
                .filteredOn(each -> each.severity() != Severity.INFO)
                .extracting(Finding::rule).containsExactlyInAnyOrder("FEN-24", "DOM-02", "FEN-56", "RES-67");
        assertThat(findings(fixed(design, "FEN-56"), "FEN-56")).isEmpty();
        assertThat(findings(fixed(design, "FEN-56"), "FEN-24")).as("the missing order is a separate cause").hasSize(1);
        assertThat(findings(read("rooms-window-only"), "DOM-10")).singleElement()
                .satisfies(finding -> assertThat(finding.parts()).hasSize(7));
    }

    @Test
    void anAcceptanceOfOneNodeLeavesTheOthersOpen() throws IOException {
        Design design = read("r-with-map");
        Design accepted =
                Waiving.of(List.of(new Settings.Waiver("FEN-24", Optional.of(new ElementId("node1")), "Known.", "", Optional.empty(),
                        Optional.empty())))
                        .apply(design);
        assertThat(findings(accepted, "FEN-24")).singleElement().satisfies(finding -> assertThat(finding.subjects()).hasSize(3));
    }

    @Test
    void theSavedAcceptancesAreOneRowThatReopensAsAWhole() throws IOException {
        Design design = withoutHomes(saved("rooms-final"));
        CheckResult result = CHECKER.check(design);
        assertThat(result.findings()).filteredOn(each -> each.severity() != Severity.INFO).extracting(Finding::rule)
                .containsExactlyInAnyOrder("FEN-55", "RES-23", "RES-24", "RES-65", "REM-33");
        assertThat(result.muted()).singleElement().satisfies(muted -> assertThat(muted.finding().parts()).hasSize(6));
        assertThat(Waiving.back(result.muted().getFirst(), design.settings()).orElseThrow().apply(design).settings().waivers()).isEmpty();
    }

    @Test
    void noFixMakesTheDesignWorse() throws IOException {
        assertThat(RemedyLaw.broken(read("rooms-final"), Optional.empty())).isEmpty();
    }
}

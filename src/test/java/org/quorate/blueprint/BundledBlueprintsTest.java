package org.quorate.blueprint;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.Designs;
import org.quorate.ProofSize;
import org.quorate.agents.AgentCatalogue;
import org.quorate.analysis.Facts;
import org.quorate.compose.fencing.Setups;
import org.quorate.designfile.DesignText;
import org.quorate.designfile.yaml.Comments;
import org.quorate.finding.Severity;
import org.quorate.model.Components;
import org.quorate.model.Design;
import org.quorate.model.Primitive;
import org.quorate.model.Scenario;
import org.quorate.rules.Checker;
import org.quorate.rules.catalogue.RuleCatalogue;
import org.quorate.simulate.whatif.ScenarioRun;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.UnclearEventException;
import org.quorate.simulate.whatif.placement.Engine;
import org.quorate.template.ShippedGoalsTest;

class BundledBlueprintsTest {

    static final Blueprints ALL = Blueprints.load(List.of());
    private static final Checker CHECKER = new Checker(RuleCatalogue.standard());

    static Stream<Named<Combination>> combinations() {
        return ALL.all(Blueprint.Kind.WORKLOAD).stream().flatMap(workload -> ALL.platforms(workload).stream()
                .map(platform -> Named.of(workload.name() + " on " + platform.name(), combination(workload.name(), platform.name()))));
    }

    static List<Named<Combination>> combinationsToProve() {
        return ProofSize.CURRENT.sample(combinations().toList());
    }

    static Combination combination(String workload, String platform) {
        return ALL.combine(ALL.named(Blueprint.Kind.WORKLOAD, workload), Optional.of(platform));
    }

    @Test
    void fourOfNineWorkloadsSupportTheClouds() {
        assertThat(ALL.all(Blueprint.Kind.WORKLOAD)).hasSize(9).filteredOn(workload -> ALL.platforms(workload).size() == 4)
                .extracting(Blueprint::name).containsExactly("postgresql-paf", "hana-scale-up", "hana-scale-out", "ensa2");
    }

    @ParameterizedTest
    @MethodSource("combinations")
    void theDefaultsPassTheCheckAndTheScenarios(Combination combination) throws Exception {
        Addition created = combination.create(Map.of());
        assertThat(created.warnings()).isEmpty();
        Design design = created.design();
        assertSound(design);
        assertThat(CHECKER.check(design).muted().stream().flatMap(muted -> muted.waiver().stream()))
                .containsAll(design.settings().waivers())
                .noneMatch(waiver -> waiver.reason().isBlank());
        assertThat(design.topology().all(Primitive.class)).allMatch(each -> AgentCatalogue.bundled().find(each.agent()).isPresent());
        assertThat(List.of(design.scenarios(), design.info().outside(), combination.sources())).noneMatch(List::isEmpty);
        assertThat(DesignText.parse("saved", DesignText.print(design, Comments.NONE)).design()).isEqualTo(design);
    }

    @ParameterizedTest
    @CsvSource({"postgresql-paf, azure, nodes, a b", "postgresql-paf, aws, nodes, a b", "postgresql-paf, bare-metal, nodes, a b",
            "postgresql-paf, gcp, distribution, debian-13", "hana-scale-up, azure, distribution, rhel-9",
            "ensa2, aws, distribution, sles-16",
            "ensa2, bare-metal, nodes, a b c", "nfs-drbd, bare-metal, fencing, redfish", "sqlserver-ag, bare-metal, third, synchronous",
            "lustre-remotes, bare-metal, distribution, rhel-8", "openstack-compute, bare-metal, distribution, rhel-10",
            "gfs2-kvm-guests, bare-metal, guests, a", "gfs2-kvm-guests, bare-metal, distribution, rhel-9"})
    void otherValuesPassToo(String workload, String platform, String parameter, String value) throws Exception {
        assertSound(combination(workload, platform).create(Map.of(parameter, value)).design());
    }

    @Test
    void theFirstLevelsOfAComputeNodeKeepItsWatchdog() throws Exception {
        Design existing = Designs.cluster().hosts(3).links(1).remote("compute1").remote("compute2").remote("compute3").fenceEach().sbd()
                .property("stonith-watchdog-timeout", "10s").design();
        assertThat(Setups.levels(combination("openstack-compute", "bare-metal").addTo(ExistingCluster.of(existing), Map.of()).design(),
                "compute1"))
                .containsExactly("1 fence-compute1,fence-nova", "2 watchdog,fence-nova");
    }

    @ParameterizedTest
    @CsvSource({"postgresql-paf, hana-scale-out, aws", "ensa2, hana-scale-up, azure", "hana-scale-up, postgresql-paf, gcp",
            "nfs-drbd, lustre-remotes, bare-metal", "sqlserver-ag, gfs2-kvm-guests, bare-metal",
            "gfs2-kvm-guests, hana-scale-out, bare-metal",
            "openstack-compute, lustre-remotes, bare-metal"})
    void aWorkloadCanJoinAnother(String added, String first, String platform) throws Exception {
        ExistingCluster existing = ExistingCluster.of(combination(first, platform).create(Map.of()).design().withScenarios(List.of()));
        assertThat(ALL.platformOf(existing.facts()).map(Blueprint::name)).contains(platform);
        assertSound(combination(added, platform).addTo(existing, Map.of()).design());
    }

    @ParameterizedTest
    @CsvSource({"hana, hana2, true", "hana-clone, any, true", "hana, hana1, false", "hana, none, false", "topology, none, true",
            "topology, any, false", "misspelt, none, false"})
    void aScenarioCanExpectAPromotion(String resource, String node, boolean met) throws Exception {
        WhatIf whatIf = WhatIf.of(Facts.of(combination("hana-scale-up", "bare-metal").create(Map.of()).design().topology()));
        Scenario scenario = new Scenario("", "", List.of(List.of("hana1")),
                Components.with(Scenario.Expectation.NONE, "promoted", Map.of(resource, node)));
        assertThat(ScenarioRun.of(whatIf, scenario).checks()).extracting(ScenarioRun.Check::isMet).containsExactly(met);
    }

    private static void assertSound(Design design) throws UnclearEventException {
        List<String> faults = new ArrayList<>();
        CHECKER.check(design).findings().stream().filter(finding -> finding.severity() != Severity.INFO)
                .forEach(finding -> faults.add(finding.rule() + " " + finding.subjects() + " " + finding.message()));
        WhatIf whatIf = WhatIf.of(Facts.of(design.topology()), Engine.BUILT_IN);
        for (Scenario scenario : design.scenarios()) {
            ScenarioRun.of(whatIf, scenario).checks().stream().filter(check -> !check.isMet())
                    .forEach(check -> faults.add(scenario.name() + ": " + check));
        }
        assertThat(faults).isEmpty();
        ShippedGoalsTest.assertGoalsHold(design);
    }
}

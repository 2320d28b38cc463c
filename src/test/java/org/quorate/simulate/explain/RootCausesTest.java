package org.quorate.simulate.explain;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.analysis.Facts;
import org.quorate.model.Design;
import org.quorate.model.Resource;
import org.quorate.simulate.Placement;
import org.quorate.simulate.whatif.ScenarioRun;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.UnclearEventException;

class RootCausesTest {

    private static Designs chain() {
        return Designs.cluster().hosts(3).fenceEach().resource("lv").resource("fs").resource("db").resource("app").resource("other")
                .group("reports", "db", "app").colocation("fs", "lv", "INFINITY").order("fs", "reports");
    }

    private static RootCauses of(Design design) {
        Facts facts = Facts.of(design.topology());
        return RootCauses.of(facts, Placement.estimate(facts));
    }

    private static RootCauses after(Designs design, String... events) throws UnclearEventException {
        Facts facts = design.facts();
        return RootCauses.after(facts, ScenarioRun.play(WhatIf.of(facts), List.of(List.of(events))).getLast());
    }

    private static List<String> listed(RootCauses causes) {
        return causes.all().stream().filter(cause -> !cause.resource().name().startsWith("fence")).map(cause -> "%s %s %s"
                .formatted(cause.resource().name(), cause.reason().word(), cause.dependents().stream().map(Resource::name).toList()))
                .toList();
    }

    @Test
    void indirectDependentsBelongToTheRootCause() {
        RootCauses causes = of(chain().meta("lv", "target-role", "Stopped").design());

        assertThat(listed(causes)).containsExactly("lv to-be-stopped [fs, reports]");
        assertThat(causes.behind("app")).contains(causes.all().getFirst());
        assertThat(causes.behind("other")).isEmpty();
    }

    @Test
    void aDisabledDependentIsARootCauseItself() {
        assertThat(listed(of(chain().meta("lv", "target-role", "Stopped").meta("fs", "target-role", "Stopped").design())))
                .containsExactly("lv to-be-stopped []", "fs to-be-stopped [reports]");
    }

    @Test
    void aGroupIsStoppedByItsDisabledFirstMember() {
        RootCause cause = of(chain().meta("db", "target-role", "Stopped").design()).all().getFirst();

        assertThat(cause.resource().name()).isEqualTo("reports");
        assertThat(cause.disabled()).map(Resource::name).contains("db");
    }

    @Test
    void enablingRemovesTheTargetRoleFromAGroupAndItsMembers() {
        Design disabled = chain().meta("reports", "target-role", "Stopped").meta("app", "target-role", "Stopped").design();

        assertThat(of(disabled).all().getFirst().enable().orElseThrow().apply(disabled).topology()).isEqualTo(chain().design().topology());
    }

    @Test
    void enablingOverridesADefault() {
        Design disabled = chain().resourceDefault("target-role", "Stopped").design();

        Design enabled = of(disabled).behind("lv").flatMap(RootCause::enable).orElseThrow().apply(disabled);

        assertThat(of(enabled).behind("lv")).isEmpty();
        assertThat(of(enabled).behind("other")).isPresent();
    }

    @Test
    void aFailureStopsTheDependentsOfAConfinedResource() throws UnclearEventException {
        assertThat(listed(after(chain().confine("lv", "node1"), "fail:node1"))).containsExactly("lv no-node [fs, reports]");
    }

    @Test
    void theServicesOfAGuestDependOnItsVm() throws UnclearEventException {
        Designs design =
                chain().guest("vm1", "guest1").confine("vm1", "node1").confine("lv", "guest1").location("other", "guest1", "-INFINITY");

        assertThat(listed(after(design, "fail:node1"))).containsExactly("vm1 no-node [lv, fs, reports]");
    }

    @Test
    void withoutQuorumOnlyResourcesWithoutPrerequisitesAreRootCauses() throws UnclearEventException {
        assertThat(listed(after(chain(), "shutdown:node1", "shutdown:node2"))).containsExactlyInAnyOrder("lv no-quorum [fs, reports]",
                "other no-quorum []");
    }
}

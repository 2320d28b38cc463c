package org.quorate.compose.consequences;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.advice.Advisor;
import org.quorate.analysis.Facts;
import org.quorate.app.document.DesignSession;
import org.quorate.designfile.DesignText;
import org.quorate.finding.Fix;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;
import org.quorate.model.Host;
import org.quorate.model.edit.Assumed;
import org.quorate.model.edit.Edit;
import org.quorate.model.edit.EditPath;
import org.quorate.rules.Checker;
import org.quorate.rules.DesignCheck;
import org.quorate.rules.Fixer;
import org.quorate.rules.Remedy;
import org.quorate.rules.catalogue.RuleCatalogue;

/// The window, the fixer and a plan give an edit the same consequences, once.
class OnePathTest {

    private static final Checker CHECKER = new Checker(RuleCatalogue.standard());
    private static final String HALF_A_RING = """
            quorate: 8
            topology:
              networks: [{name: ring0, purpose: cluster}, {name: ring1, purpose: cluster}]
              switches: [{name: sw-1, networks: [ring0]}, {name: sw-2, networks: [ring1]}]
              hosts:
                - {name: a, ports: [{network: ring0, through: sw-1}, {network: ring1, through: sw-2}]}
                - {name: b, ports: [{network: ring0, through: sw-1}]}
            cluster:
              name: c
              properties: {no-quorum-policy: ignore}
              corosync: {links: [{number: 0, network: ring0}]}
              nodes: [{node: a, addresses: [10.0.0.11]}, {node: b, addresses: [10.0.0.12]}]
            """;

    private static Design halfARing() throws UnusableFileException {
        return DesignText.parse("design.yaml", HALF_A_RING).design();
    }

    private static Edit secondCable(Design design) {
        Host cabled = design.topology().named(Host.class, "a").orElseThrow();
        return Edit.put("Connect b", design.topology().named(Host.class, "b").orElseThrow().withPorts(cabled.ports()));
    }

    private static Design committed(Design design, Edit edit) {
        DesignSession session = new DesignSession(design, InstantSource.system());
        session.commit(edit);
        return session.design();
    }

    @Test
    void theFixerAppliesAndReportsWhatTheWindowWould() throws UnusableFileException {
        Design design = halfARing();
        Fix fix = new Fix("Connect b", secondCable(design), false);

        Fixer.Fixed fixed = new Fixer(CHECKER).fix(DesignCheck.of(CHECKER, design), List.of("QUO-22"), (_, _) -> Optional.of(fix));

        assertThat(fixed.design().topology().cluster().corosync().links()).hasSize(2);
        assertThat(fixed.design()).isEqualTo(committed(design, fix.edit()));
        assertThat(fixed.applied().getFirst().fix().edit().assumed()).extracting(Assumed::what).contains("Corosync link 1");
    }

    @Test
    void aFixWithAnUnsafeConsequenceIsWithheld() {
        Design design = Designs.cluster().nodes(3).fenceEach().resource("web").property("no-quorum-policy", "ignore").design();
        Checker stopping = CHECKER.withEditPath((edit, _) -> edit.then(Remedy.setProperty("stop-all-resources", "true")));

        assertThat(new Fixer(CHECKER).fix(DesignCheck.of(CHECKER, design), List.of("QUO-22")).applied()).hasSize(1);
        assertThat(new Fixer(stopping).fix(DesignCheck.of(stopping, design), List.of("QUO-22")).applied()).isEmpty();
    }

    @Test
    void theWindowAddsNothingToAWholeEdit() throws UnusableFileException {
        Design design = halfARing();

        assertThat(committed(design, EditPath.whole(secondCable(design)))).isEqualTo(secondCable(design).apply(design));
    }

    @Test
    void aPlanIsProvedOnThePathOfItsDesignAndGainsNothingLater() {
        Design design = Designs.cluster().nodes(3).fenceEach().resource("web").confine("web", "node1").location("web", "node2", "-INFINITY")
                .location("web", "node3", "-INFINITY").survive(1).design();
        Edit mark = Remedy.setProperty("cluster-delay", "61s");
        Checker marking = CHECKER.withEditPath((edit, _) -> edit.then(mark));

        Edit plan = new Advisor(marking, design, Facts.of(design.topology())).forGoals().edit().orElseThrow();

        assertThat(mark.apply(plan.apply(design))).isEqualTo(plan.apply(design));
        assertThat(Consequences.PLAIN.completed(plan, design)).isSameAs(plan);
    }
}

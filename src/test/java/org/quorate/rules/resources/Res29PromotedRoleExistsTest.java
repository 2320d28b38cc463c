package org.quorate.rules.resources;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.rules.ExpectedProblem.on;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.model.Bundle;
import org.quorate.model.ColocationConstraint;
import org.quorate.model.Components;
import org.quorate.model.Foreign;
import org.quorate.model.Nv;
import org.quorate.model.NvSet;
import org.quorate.model.OrderConstraint;
import org.quorate.rules.Checker;
import org.quorate.rules.RuleVerdict;
import org.quorate.rules.catalogue.RuleCatalogue;

class Res29PromotedRoleExistsTest {

    private final Res29PromotedRoleExists rule = new Res29PromotedRoleExists();

    @Test
    void aMonitorNeverRuns() {
        RuleVerdict.of(rule, drbd()).finds(on("drbds").ofCase("not-promotable").stating("drbd"))
                .everyFixRemoves();
    }

    @Test
    void aConstraintNeverHolds() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).resource("web").resource("fs").colocation("fs", "web", "INFINITY")
                .change(ColocationConstraint.class, "col-fs-web", each -> Components.with(each, "withRole", Optional.of("Promoted"))))
                .finds(on("web").ofCase("not-promotable").stating("col-fs-web")).offersNothing();
    }

    @Test
    void anUnknownAgentIsNotMadePromotableAutomatically() {
        Designs design = Designs.cluster().nodes(2).resource("sweep", "ocf:shop:sweep").clone("sweeps", "sweep").resource("fs")
                .colocation("fs", "sweeps", "INFINITY")
                .change(ColocationConstraint.class, "col-fs-sweeps", each -> Components.with(each, "withRole", Optional.of("Promoted")));
        assertThat(new Checker(RuleCatalogue.standard()).check(design.design()).findings()).filteredOn(finding -> finding.rule().equals(
                "RES-29"))
                .singleElement().satisfies(finding -> assertThat(finding.fixes()).singleElement().matches(fix -> fix.choice()));
    }

    @Test
    void anAddressDoesNotFollowByARoleOfItsOwn() {
        RuleVerdict.of(rule, drbd().meta("drbds", "promotable", "true").resource("ip").colocation("ip", "drbds", "INFINITY")
                .change(ColocationConstraint.class, "col-ip-drbds",
                        each -> each.withDependentRole(Optional.of("Master")).withWithRole(Optional.of("Master"))))
                .finds(on("ip").ofCase("not-promotable").stating("col-ip-drbds"))
                .cites("col-ip-drbds", "drbds").everyFixRemoves();
    }

    @Test
    void theCloneIsPromotable() {
        RuleVerdict.of(rule, drbd().meta("drbds", "promotable", "true")).findsNothing();
    }

    @Test
    void ordinaryMonitors() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).resource("web").operation("web", "monitor", "10s")).findsNothing();
    }

    /// crm_simulate: without then-action the promotion of fs would wait, and fs is never promoted
    @Test
    void anOrderWithoutTheSecondAction() {
        Designs designs = drbd().meta("drbds", "promotable", "true").resource("fs").order("drbds", "fs");
        RuleVerdict.of(rule, designs.change(OrderConstraint.class, "ord-drbds-fs",
                order -> Components.with(order, "firstAction", Optional.of("promote"))))
                .finds(on("ord-drbds-fs", "fs").ofCase("no-then-action").stating("drbds")).everyFixRemoves();
        RuleVerdict.of(rule, designs.change(OrderConstraint.class, "ord-drbds-fs", order -> order.withActions("promote", "start")))
                .findsNothing();
    }

    /// crm_simulate promotes a replica of such a bundle, too
    @Test
    void aBundleThatIsPromotableByItsMetaAttribute() {
        Designs designs =
                Designs.cluster().nodes(2).resource("db", "ocf:pacemaker:Stateful").operation("db", "monitor", "15s", "role", "Promoted");
        RuleVerdict.of(rule, designs.with(bundle(List.of())))
                .finds(on("dbs").ofCase("not-promotable").stating("db"));
        RuleVerdict.of(rule, designs.with(bundle(List.of(NvSet.of(List.of(Nv.of("promotable", "true"))))))).findsNothing();
    }

    @Test
    void anAgentThatIsOfUseOnlyWhenPromoted() {
        RuleVerdict.of(rule, bare().clone("drbds", "drbd")).finds(on("drbds", "drbd").ofCase("never-promoted")).everyFixRemoves();
        RuleVerdict.of(rule, bare().clone("drbds", "drbd").meta("drbds", "promotable", "true")).findsNothing();
        RuleVerdict.of(rule, Designs.cluster().nodes(2).resource("db", "ocf:heartbeat:galera"))
                .finds(on("db").ofCase("never-promoted"));
        RuleVerdict.of(rule, Designs.cluster().nodes(2).resource("drbd", "systemd:drbd")).findsNothing();
    }

    private static Bundle bundle(List<NvSet> meta) {
        return new Bundle(Designs.id("dbs"), "dbs", Optional.empty(), new Bundle.Container("podman", Map.of("image", "db")),
                Optional.empty(),
                Optional.empty(), Optional.of("db"), List.of(), meta, Foreign.NONE);
    }

    private static Designs bare() {
        return Designs.cluster().nodes(2).resource("drbd", "ocf:linbit:drbd");
    }

    private static Designs drbd() {
        return bare().clone("drbds", "drbd")
                .operation("drbd", "monitor", "29s", "role", "Master").operation("drbd", "monitor", "31s", "role", "Slave");
    }
}

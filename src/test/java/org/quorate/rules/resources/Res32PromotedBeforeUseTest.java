package org.quorate.rules.resources;

import static org.quorate.rules.ExpectedProblem.on;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.analysis.Facts;
import org.quorate.finding.Severity;
import org.quorate.model.ColocationConstraint;
import org.quorate.model.Components;
import org.quorate.model.Design;
import org.quorate.model.OrderConstraint;
import org.quorate.rules.ExpectedProblem;
import org.quorate.rules.Problem;
import org.quorate.rules.RuleVerdict;

class Res32PromotedBeforeUseTest {

    private static final ExpectedProblem EARLY = on("fs", "r0-clone");

    private final Res32PromotedBeforeUse rule = new Res32PromotedBeforeUse();

    private static Designs drbd(Designs designs, String name) {
        return designs.resource(name, "ocf:linbit:drbd").param(name, "drbd_resource", name).clone(name + "-clone", name)
                .meta(name + "-clone", "promotable", "true").meta(name + "-clone", "notify", "true");
    }

    private static Designs mounted(String device) {
        return mount(drbd(Designs.cluster().nodes(2), "r0"), "fs", device);
    }

    private static Designs mount(Designs designs, String name, String device) {
        return designs.resource(name, "ocf:heartbeat:Filesystem").param(name, "device", device);
    }

    private static Designs order(Designs designs, String first, String firstAction, String then, Optional<String> thenAction) {
        return designs.order(first, then).change(OrderConstraint.class, "ord-" + first + "-" + then,
                order -> Components.with(Components.with(order, "firstAction", Optional.of(firstAction)), "thenAction", thenAction));
    }

    private static Designs promoted(Designs designs, String then) {
        return order(designs, "r0-clone", "promote", then, Optional.of("start"));
    }

    @Test
    void withoutConstraints() {
        RuleVerdict.of(rule, mounted("/dev/drbd0")).finds(EARLY).about("fs", "r0-clone").everyFixRemoves();
    }

    @Test
    void anOrderAfterTheStartIsNotEnough() {
        Designs designs = mounted("/dev/drbd0").colocation("fs", "r0-clone", "INFINITY").order("r0-clone", "fs");
        RuleVerdict.of(rule, designs).finds(EARLY).everyFixRemoves();
    }

    @Test
    void theRemedyBringsTheColocationToo() {
        Design design = mounted("/dev/drbd0").colocation("fs", "r0-clone", "INFINITY").design();
        Problem problem = rule.check(Facts.of(design.topology())).findFirst().orElseThrow();
        RuleVerdict.of(new Res26BesidePromoted(), problem.fixes().getFirst().edit().apply(design)).findsNothing();
    }

    /// crm_simulate: then-action is promote as well then, and a file system is never promoted
    @Test
    void anOrderThatDoesNotSayStart() {
        RuleVerdict.of(rule, order(mounted("/dev/drbd0"), "r0-clone", "promote", "fs", Optional.empty())).finds(EARLY).everyFixRemoves();
    }

    @Test
    void afterThePromotion() {
        RuleVerdict.of(rule, promoted(mounted("/dev/drbd0"), "fs")).findsNothing();
        RuleVerdict.of(rule, order(mounted("/dev/drbd0"), "fs", "stop", "r0-clone", Optional.of("demote"))).findsNothing();
    }

    @Test
    void throughGroupsAndOtherResources() {
        RuleVerdict.of(rule, promoted(mounted("/dev/drbd0").resource("app").group("g", "fs", "app"), "g")).findsNothing();
        RuleVerdict.of(rule, promoted(mounted("/dev/drbd0").resource("lvm").order("lvm", "fs"), "lvm")).findsNothing();
        RuleVerdict.of(rule, promoted(mounted("/dev/drbd0").resource("app").group("g", "fs", "app"), "app")).finds(EARLY).everyFixRemoves();
    }

    @Test
    void twoPrimaries() {
        Designs designs = mounted("/dev/drbd0").meta("r0-clone", "promoted-max", "2").clone("fs-clone", "fs");
        RuleVerdict.of(rule, designs).finds(EARLY).offersNothing();
        RuleVerdict.of(rule, promoted(designs, "fs-clone")).findsNothing();
    }

    @Test
    void theResourceInThePathCounts() {
        RuleVerdict.of(rule, mounted("/dev/drbd/by-res/r0/0")).finds(EARLY);
        RuleVerdict.of(rule, mounted("/dev/drbd/by-res/other/0")).findsNothing();
        RuleVerdict.of(rule, drbd(mounted("/dev/drbd/by-res/r0/0"), "r1")).finds(EARLY);
    }

    @Test
    void anyOfSeveralDevices() {
        RuleVerdict.of(rule, drbd(mounted("/dev/drbd0"), "r1")).finds(on("fs")).offersNothing();
        RuleVerdict.of(rule, promoted(drbd(mounted("/dev/drbd0"), "r1"), "fs")).findsNothing();
    }

    @Test
    void devicesThatTheClusterDoesNotPromote() {
        RuleVerdict.of(rule, mount(Designs.cluster().nodes(2), "fs", "/dev/drbd0")).findsNothing();
        RuleVerdict.of(rule, mounted("/dev/vg/lv")).findsNothing();
        RuleVerdict.of(rule, promoted(mount(mounted("/dev/drbd0"), "local", "/dev/drbd7"), "fs")).findsNothing();
    }

    private static Designs beside(Designs designs, String resource) {
        return designs.colocation(resource, "r0-clone", "INFINITY").change(ColocationConstraint.class, "col-" + resource + "-r0-clone",
                colocation -> colocation.withWithRole(Optional.of("Promoted")));
    }

    private static Designs service(String agent) {
        return drbd(Designs.cluster().nodes(2), "r0").resource("db", agent);
    }

    @Test
    void aServiceBesideTheDevice() {
        RuleVerdict.of(rule, beside(service("ocf:heartbeat:mysql"), "db"))
                .finds(on("db", "r0-clone").as(Severity.WARNING)).everyFixRemoves();
        RuleVerdict.of(rule, service("systemd:mariadb").order("r0-clone", "db")).finds(on("db", "r0-clone").as(Severity.WARNING))
                .everyFixRemoves();
        RuleVerdict.of(rule, promoted(beside(service("ocf:heartbeat:mysql"), "db"), "db")).findsNothing();
    }

    @Test
    void aServiceThatWaitsForTheFileSystem() {
        Designs designs = promoted(mount(beside(service("ocf:heartbeat:mysql"), "db"), "fs", "/dev/drbd0"), "fs");
        RuleVerdict.of(rule, designs.order("fs", "db")).findsNothing();
    }

    @Test
    void whatNeedsNoDevice() {
        RuleVerdict.of(rule, beside(service("ocf:heartbeat:IPaddr2"), "db")).findsNothing();
        RuleVerdict.of(rule, service("ocf:heartbeat:mysql")).findsNothing();
    }

    @Test
    void theSecondDeviceOfAGroupIsForgotten() {
        Designs two = promoted(mount(drbd(mounted("/dev/drbd0"), "r1"), "logs", "/dev/drbd1").group("g", "fs", "logs"), "g");

        RuleVerdict.of(rule, two)
                .finds(on("r1-clone").as(Severity.WARNING));
        RuleVerdict.of(rule, order(two, "r1-clone", "promote", "g", Optional.of("start"))).findsNothing();
    }
}

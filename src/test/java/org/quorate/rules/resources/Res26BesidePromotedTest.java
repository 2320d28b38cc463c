package org.quorate.rules.resources;

import static org.quorate.rules.ExpectedProblem.on;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.finding.Severity;
import org.quorate.model.ColocationConstraint;
import org.quorate.model.Components;
import org.quorate.model.OrderConstraint;
import org.quorate.rules.RuleVerdict;

class Res26BesidePromotedTest {

    private final Res26BesidePromoted rule = new Res26BesidePromoted();

    private static Designs after(String agent, String service) {
        return Designs.cluster().nodes(2).resource("data", agent).clone("data-clone", "data").meta("data-clone", "promotable", "true")
                .resource("app", service).order("data-clone", "app").change(OrderConstraint.class, "ord-data-clone-app",
                        order -> order.withActions("promote", "start"));
    }

    private static Designs beside(Designs designs, String resource, String role) {
        return designs.colocation(resource, "data-clone", "INFINITY").change(ColocationConstraint.class, "col-" + resource + "-data-clone",
                colocation -> Components.with(colocation, "withRole", Optional.of(role)));
    }

    @Test
    void aFileSystemMayMissItsDevice() {
        RuleVerdict.of(rule, after("ocf:linbit:drbd", "ocf:heartbeat:Filesystem"))
                .finds(on("app", "ord-data-clone-app").ofCase("not-colocated").as(Severity.ERROR).stating("data-clone"));
    }

    @Test
    void colocatedWithTheCloneIsNotEnough() {
        RuleVerdict.of(rule, after("ocf:linbit:drbd", "ocf:heartbeat:Filesystem").colocation("app", "data-clone", "INFINITY"))
                .finds(on("app", "ord-data-clone-app").ofCase("not-colocated").as(Severity.ERROR).stating("data-clone")).everyFixRemoves();
    }

    @Test
    void colocatedWithThePromotedRole() {
        RuleVerdict.of(rule, beside(after("ocf:linbit:drbd", "ocf:heartbeat:Filesystem"), "app", "Master")).findsNothing();
    }

    @Test
    void tiedToWhatIsColocated() {
        RuleVerdict.of(rule, beside(after("ocf:linbit:drbd", "ocf:heartbeat:apache").resource("fs").colocation("app", "fs", "INFINITY"),
                "fs", "Promoted")).findsNothing();
    }

    @Test
    void reachedByAnAddressThatFollows() {
        Designs database = after("ocf:heartbeat:pgsql", "ocf:heartbeat:apache").resource("vip", "ocf:heartbeat:IPaddr2");
        RuleVerdict.of(rule, database).finds(on("app", "ord-data-clone-app").ofCase("not-colocated").stating("data-clone"));
        RuleVerdict.of(rule, beside(database, "vip", "Promoted")).findsNothing();
    }

    @Test
    void anOrderAfterTheStart() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).resource("data").clone("data-clone", "data").resource("app")
                .order("data-clone", "app")).findsNothing();
    }

    /// crm_simulate: without then-action the promotion of app would wait, and app is never promoted
    @Test
    void anOrderThatDoesNotSayStart() {
        RuleVerdict.of(rule, after("ocf:linbit:drbd", "ocf:heartbeat:apache").change(OrderConstraint.class, "ord-data-clone-app",
                order -> Components.with(order, "thenAction", Optional.empty()))).findsNothing();
    }

    @Test
    void anAddressBesideAnyInstance() {
        Designs designs = Designs.cluster().nodes(2).resource("data", "ocf:linbit:drbd").clone("data-clone", "data")
                .meta("data-clone", "promotable", "true").resource("vip", "ocf:heartbeat:IPaddr2");
        RuleVerdict.of(rule, designs.colocation("vip", "data-clone", "INFINITY"))
                .finds(on("vip", "col-vip-data-clone").ofCase("any-instance").stating("data-clone")).about("vip", "col-vip-data-clone")
                .everyFixRemoves();
        RuleVerdict.of(rule, designs.colocation("vip", "data-clone", "INFINITY").meta("data-clone", "promoted-max", "2")).findsNothing();
        RuleVerdict.of(rule, beside(designs, "vip", "Promoted")).findsNothing();
    }

    @Test
    void thePromotionFollowsWhatWaitsForIt() {
        RuleVerdict.of(rule, after("ocf:linbit:drbd", "ocf:heartbeat:Filesystem").colocation("data-clone", "app", "INFINITY")
                .change(ColocationConstraint.class, "col-data-clone-app", each -> each.withDependentRole(Optional.of("Promoted"))))
                .finds(on("col-data-clone-app", "ord-data-clone-app").ofCase("reversed").stating("data-clone", "app"));
    }
}

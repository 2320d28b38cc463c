package org.quorate.rules.resources;

import static org.quorate.rules.ExpectedProblem.on;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.model.Foreign;
import org.quorate.model.OrderConstraint;
import org.quorate.rules.RuleVerdict;

class Res31HypervisorOutlivesGuestTest {

    private final Res31HypervisorOutlivesGuest rule = new Res31HypervisorOutlivesGuest();

    private static Designs machine() {
        return Designs.cluster().nodes(3).resource("libvirtd", "systemd:libvirtd").clone("libvirtd-clone", "libvirtd")
                .resource("vm", "ocf:heartbeat:VirtualDomain").meta("vm", "allow-migrate", "true");
    }

    private static OrderConstraint optional() {
        return new OrderConstraint(Designs.id("order.o1"), "o1", "libvirtd-clone", Optional.empty(), "vm", Optional.empty(),
                Optional.of("Optional"), Optional.empty(), Foreign.NONE);
    }

    @Test
    void anOptionalOrderDoesNotHoldItBack() {
        RuleVerdict.of(rule, machine().with(optional())).finds(on("vm", "libvirtd-clone"))
                .everyFixRemoves();
    }

    @Test
    void noOrderAtAll() {
        RuleVerdict.of(rule, machine()).finds(on("vm", "libvirtd-clone"))
                .about("vm", "libvirtd-clone");
    }

    @Test
    void aMandatoryOrder() {
        RuleVerdict.of(rule, machine().order("libvirtd-clone", "vm")).findsNothing();
    }

    @Test
    void anOrderOfTheStopsAlone() {
        OrderConstraint stops = new OrderConstraint(Designs.id("order.o2"), "o2", "vm", Optional.of("stop"), "libvirtd-clone",
                Optional.of("stop"), Optional.empty(), Optional.empty(), Foreign.NONE);
        RuleVerdict.of(rule, machine().with(optional()).with(stops)).findsNothing();
    }

    @Test
    void aMachineThatIsStoppedAndStarted() {
        RuleVerdict.of(rule, machine().meta("vm", "allow-migrate", "false")).findsNothing();
    }
}

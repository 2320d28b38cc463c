package org.quorate.rules.resources;

import static org.quorate.rules.ExpectedProblem.on;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.model.Components;
import org.quorate.model.Host;
import org.quorate.rules.RuleVerdict;

class Res73VmsNeedHypervisorsTest {

    private final Res73VmsNeedHypervisors rule = new Res73VmsNeedHypervisors();

    @Test
    void aVmThatMayRunOnTheHostWithout() {
        RuleVerdict.of(rule, withHypervisors("host1", "host2")).finds(on("host3").stating("vm", "node3"));
    }

    @Test
    void aVmThatIsKeptAway() {
        RuleVerdict.of(rule, withHypervisors("host1", "host2").location("vm", "node3", "-INFINITY")).findsNothing();
        RuleVerdict.of(rule, withHypervisors("host1").resource("disk").confine("disk", "node1").colocation("vm", "disk", "INFINITY"))
                .findsNothing();
    }

    @Test
    void allHostsOrNoneHaveOne() {
        RuleVerdict.of(rule, withHypervisors()).findsNothing();
        RuleVerdict.of(rule, withHypervisors("host1", "host2", "host3")).findsNothing();
    }

    @Test
    void anImportedHostHasOnlyAName() {
        RuleVerdict.of(rule, withHypervisors("host1", "host2").change(Host.class, "host3", host -> Host.named(host.id(), host.name())))
                .findsNothing();
    }

    @Test
    void aContainerNeedsNone() {
        RuleVerdict.of(rule, withHypervisors("host1").param("vm", "hypervisor", "lxc:///")).findsNothing();
    }

    private static Designs withHypervisors(String... hosts) {
        Designs designs = Designs.cluster().hosts(3).fenceEach().resource("vm", "ocf:heartbeat:VirtualDomain");
        for (String name : List.of("host1", "host2", "host3")) {
            Optional<String> hypervisor = Optional.of("KVM").filter(_ -> List.of(hosts).contains(name));
            designs.change(Host.class, name, host -> Components.with(host, "hypervisor", hypervisor))
                    .change(Host.class, name, host -> Components.with(host, "cores", Optional.of(8)));
        }
        return designs;
    }
}

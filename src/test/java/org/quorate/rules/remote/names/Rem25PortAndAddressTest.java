package org.quorate.rules.remote.names;

import static org.quorate.rules.ExpectedProblem.on;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.finding.Severity;
import org.quorate.model.Host;
import org.quorate.model.Network;
import org.quorate.model.Port;
import org.quorate.model.VirtualMachine;
import org.quorate.rules.RuleVerdict;

class Rem25PortAndAddressTest {

    private final Rem25PortAndAddress rule = new Rem25PortAndAddress();

    @Test
    void noAddress() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).guest("vm1", "g1"))
                .finds(on("vm1").ofCase("no-address").as(Severity.INFO).stating("g1")).about("vm1");
    }

    @Test
    void theDrawnAddressIsOffered() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).network("n", Network.Purpose.SERVICE).guest("vm1", "g1")
                .change(VirtualMachine.class, "vm1",
                vm -> vm.withPorts(List.of(new Port(Designs.id("n"), Optional.empty(), Optional.of("10.5.0.1"))))))
                .finds(on("vm1").ofCase("no-address").stating("g1")).everyFixRemoves();
    }

    @Test
    void anotherAddressThanThatOfItsMachine() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).network("n", Network.Purpose.SERVICE).remote("r1").param("r1", "server", "10.5.0.10")
                .change(Host.class, "r1-host", host -> host.withPorts(List.of(new Port(Designs.id("n"), Optional.empty(), Optional.of("10.5.0.1"))))))
                .finds(on("r1").ofCase("other-address").at("server").stating("10.5.0.10", "10.5.0.1")).everyFixRemoves();
    }

    @Test
    void aPortWhoseAddressIsNotKnown() {
        Port known = new Port(Designs.id("n"), Optional.empty(), Optional.of("10.5.0.1"));
        Port open = new Port(Designs.id("n"), Optional.empty(), Optional.empty());
        RuleVerdict.of(rule, Designs.cluster().nodes(2).network("n", Network.Purpose.SERVICE).remote("r1").param("r1", "server", "10.5.0.10")
                .change(Host.class, "r1-host", host -> host.withPorts(List.of(known, open)))).findsNothing();
    }

    @Test
    void anotherPort() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).remote("r1").remote("r2").remote("r3").param("r3", "port", "3122"))
                .finds(on("r3").ofCase("other-port").at("port").stating("3122", "3121")).everyFixRemoves();
    }

    @Test
    void addressesAndOnePort() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).remote("r1").guest("vm1", "g1")
                .meta("vm1", "remote-addr", "10.5.0.1")).findsNothing();
    }
}

package org.quorate.advice;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.advice.cure.Candidate;
import org.quorate.analysis.paths.Links;
import org.quorate.designfile.DesignText;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Port;
import org.quorate.model.Rack;
import org.quorate.model.edit.Assumed;
import org.quorate.model.edit.Edit;
import org.quorate.rules.DesignCheck;

class ChangedDesignTest {

    private static final String SPARE_RING = """
            quorate: 6
            topology:
              networks: [{name: ring0, purpose: cluster, subnet: 10.0.0.0/24}, {name: ring1, purpose: cluster, subnet: 10.0.1.0/24}]
              hosts:
                - {name: a, ports: [{network: ring0, address: 10.0.0.1}, {network: ring1, address: 10.0.1.1}]}
                - {name: b, ports: [{network: ring0, address: 10.0.0.2}]}
            cluster:
              name: c
              corosync: {links: [{number: 0, network: ring0}]}
              nodes: [{node: a, addresses: [10.0.0.1]}, {node: b, addresses: [10.0.0.2]}]
            """;

    @Test
    void theEditOfAnyCureHasTheConsequencesThatItHasInTheWindow() throws UnusableFileException {
        Design design = DesignText.parse("ring.yaml", SPARE_RING).design();
        Host host = design.topology().named(Host.class, "b").orElseThrow();
        Port port = new Port(ElementId.of("ring1"), Optional.empty(), Optional.of("10.0.1.2"));
        Edit cabling = Edit.put("Connect b to ring1", host.withPorts(List.of(host.ports().getFirst(), port)));
        Candidate candidate = new Candidate(cabling, Optional.empty(), Candidate.Effort.EQUIPMENT, List.of(), false);

        ChangedDesign changed = ChangedDesign.of(DesignCheck.of(Advise.CHECKER, design))
                .with(new ChangedDesign.Change(_ -> List.of(candidate), false, List.of(candidate))).orElseThrow();

        assertThat(Links.of(changed.facts()).network(1)).contains(port.network());
        assertThat(changed.edit().apply(design).topology().cluster().corosync().links()).hasSize(2);
        assertThat(changed.edit().assumed()).containsExactly(new Assumed("Corosync link 1", "ring1"));
    }

    @Test
    void anObjectIsMovedOnlyOnce() {
        Design design = Designs.cluster().rack("r1").rack("r2").rack("r3").hosts(2).place("host1", "r1").place("host2", "r1").design();

        ChangedDesign once = ChangedDesign.of(DesignCheck.of(Advise.CHECKER, design)).with(move(design, "host1", "r2")).orElseThrow();
        ChangedDesign both = once.with(move(design, "host2", "r3")).orElseThrow();

        assertThat(once.with(move(design, "host1", "r1"))).isEmpty();
        assertThat(both.with(move(design, "host1", "r3"))).isEmpty();
    }

    private static ChangedDesign.Change move(Design design, String host, String rack) {
        Optional<ElementId> place = design.topology().named(Rack.class, rack).map(Rack::id);
        Edit edit = Edit.put("Move " + host, design.topology().named(Host.class, host).orElseThrow().withPlace(place));
        Candidate candidate = new Candidate(edit, Optional.empty(), Candidate.Effort.MACHINE, List.of(), false);
        return new ChangedDesign.Change(_ -> List.of(candidate), false, List.of(candidate));
    }
}

package org.quorate.designfile;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.PhysicalElement;
import org.quorate.model.Topology;

class ElementEntriesTest {

    private static final String TEXT = """
            quorate: 2
            topology:
              racks: [{name: left, id: r1}]
              pdus: [{name: upper, id: A}]
              networks: [{name: lan, id: n1, purpose: management}]
              hosts:
                - name: lion
                  id: h1
                  place: r1
                  hypervisor: r1
                  controller: {address: h1, port: {network: n1}}
                  supplies: [{source: A, outlet: A}, {outlet: "1, 2"}, {}]
              storage: [{name: san, luns: [{name: r1, users: [h1]}]}]
            """;

    private static Map<String, String> named(String name) throws UnusableFileException {
        Topology topology = DesignText.parse("room.yaml", TEXT).design().topology();
        return ElementEntries.named(topology.named(PhysicalElement.class, name).orElseThrow(), topology);
    }

    @Test
    void onlyReferencesGetNames() throws UnusableFileException {
        assertThat(named("lion")).containsEntry("id", "h1").containsEntry("place", "left").containsEntry("hypervisor", "r1");
    }

    @Test
    void partsAreSaidInWordsAndTextsStay() throws UnusableFileException {
        assertThat(named("lion")).containsEntry("controller", "address h1 port network lan")
                .containsEntry("supplies", "upper outlet A, outlet 1, 2, not described");
        assertThat(named("san")).containsEntry("luns", "r1 users [lion]");
    }
}

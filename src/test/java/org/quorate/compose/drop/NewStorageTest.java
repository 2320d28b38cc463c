package org.quorate.compose.drop;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.analysis.Facts;
import org.quorate.compose.Offer;
import org.quorate.designfile.DesignText;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Port;
import org.quorate.model.SharedStorage;
import org.quorate.model.edit.Assumed;

/// New storage is cabled if the design has a suitable network.
class NewStorageTest {

    private static Design design(String purpose, String storage) throws Exception {
        return DesignText.parse("shop.yaml", """
                quorate: 2
                topology:
                  networks: [{name: net, purpose: %s, subnet: 10.0.3.0/24}]
                  switches: [{name: sw1..sw2, networks: [net]}]
                  hosts: [{name: node1..node2, ports: [{network: net, through: sw1}, {network: net, through: sw2}]}]
                  storage: [%s]
                cluster:
                  nodes: [{node: node1..node2}]
                """.formatted(purpose, storage)).design();
    }

    private static Offer offer(Design design) {
        return PaletteDrop.of(design, Facts.of(design.topology()), PaletteItem.STORAGE, Optional.empty()).choices().getFirst();
    }

    private static SharedStorage added(Design design) {
        Offer offer = offer(design);
        Design after = offer.edit().apply(design);
        assertThat(after.topology().elements().size()).as("nothing else is added").isEqualTo(design.topology().elements().size() + 1);
        return after.topology().find(offer.shows().getFirst(), SharedStorage.class).orElseThrow();
    }

    @Test
    void itGetsTheCablesOfTheHostsAndSaysSo() throws Exception {
        Design design = design("storage", "");

        assertThat(added(design).ports()).extracting(Port::through)
                .containsExactly(Optional.of(ElementId.of("sw1")), Optional.of(ElementId.of("sw2")));
        assertThat(offer(design).edit().assumed()).containsExactly(new Assumed("storage protocol", "iSCSI", List.of("san-1")),
                new Assumed("storage network", "net"));
    }

    @Test
    void itAvoidsRingsAndFibreChannel() throws Exception {
        assertThat(added(design("cluster", "")).ports()).isEmpty();
        assertThat(added(design("storage", "{name: array, protocol: FC, ports: [{network: net, through: sw1}]}")).ports()).isEmpty();
    }
}

package org.quorate.app.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.app.document.DesignSession;
import org.quorate.compose.Verdict;
import org.quorate.compose.drop.PaletteDrop;
import org.quorate.compose.drop.PaletteItem;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.edit.Edit;

/// Nodes that are added and renamed in the window, where the file leaves out what follows for them.
class ShortFormsInTheWindowTest {

    private static final String TEXT = """
            quorate: 9
            topology:
              racks: [{name: r1}]
              networks: [{name: ring0, purpose: cluster}]
              hosts:
                - {name: alpha, place: r1, controller: {address: 10.0.9.11}, ports: [{network: ring0, address: 10.0.0.11}]}
                - {name: beta, place: r1, controller: {address: 10.0.9.12}, ports: [{network: ring0, address: 10.0.0.12}]}
                - {name: gamma, place: r1, controller: {address: 10.0.9.13}, ports: [{network: ring0, address: 10.0.0.13}]}
            cluster:
              name: c
              nodes: [{node: alpha}, {node: beta}, {node: gamma}] # three
              fencing: {by: [controller], secret: bmc} # every BMC
            """;

    private final DesignSession session = new DesignSession(Design.EMPTY, InstantSource.system());
    private final DesignStore store = new DesignStore(session);

    @BeforeEach
    void open(@TempDir Path folder) throws Exception {
        store.open(Opened.read(Files.writeString(folder.resolve("shop.yaml"), TEXT)));
    }

    @Test
    void aNewNodeIsFencedLikeTheOthersAndChangesNoLineOfTheirs() {
        Verdict drop = PaletteDrop.of(session.design(), session.facts(), PaletteItem.CLUSTER_NODE, Optional.of(ElementId.of("r1")));
        session.commit(((Verdict.Offers) drop).best().edit());
        assertThat(session.design().topology().fenceDevices()).as("until the BMC has an address").hasSize(3);
        Host host = session.design().topology().named(Host.class, "node1").orElseThrow();
        session.commit(Edit.put("Set address",
                host.withController(host.controller().map(bmc -> bmc.withAddress(Optional.of("10.0.9.14"))))));
        assertThat(session.design().topology().fenceDevices()).hasSize(4);
        assertThat(store.text()).isEqualTo(TEXT.replace("cluster:\n  name", """
                    - name: node1
                      place: r1
                      controller: {address: 10.0.9.14}
                      ports: [{network: ring0, address: 10.0.0.14}]
                cluster:
                  name""").replace("{node: gamma}]", "{node: gamma}, {node: node1}]"));
    }

    @Test
    void aRenamedNodeHasItsDeviceByItsNewName() {
        session.commit(Edit.rename(ElementId.of("beta"), "lion").then(Edit.rename(ElementId.of("node.beta"), "lion")));
        assertThat(session.design().topology().fenceDevices()).extracting("name").contains("fence-lion").doesNotContain("fence-beta");
        assertThat(store.text()).isEqualTo(TEXT.replace("""
                    - {name: beta, place: r1, controller: {address: 10.0.9.12}, ports: [{network: ring0, address: 10.0.0.12}]}
                """, """
                    - name: lion
                      id: beta
                      place: r1
                      controller: {address: 10.0.9.12}
                      ports: [{network: ring0, address: 10.0.0.12}]
                """).replace("{node: beta}", "{node: lion, id: node.beta}"));
        session.undo();
        assertThat(store.text()).isEqualTo(TEXT);
    }
}

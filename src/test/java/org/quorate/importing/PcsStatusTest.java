package org.quorate.importing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.model.ClusterNode;
import org.quorate.model.ClusterPart;
import org.quorate.model.Design;
import org.quorate.model.Resource;

class PcsStatusTest {

    private static final String OLD = """
            Cluster name: shop
            Stack: corosync
            Current DC: a (4) (version 1.1.23) - partition with quorum

            Online: [ a (4) b (7) ]
            GuestOnline: [ guest@a ]

            Full list of resources:

             Master/Slave Set: ms [db]
                 db\t(ocf::heartbeat:pgsql):\tMaster a
                 db\t(ocf::heartbeat:pgsql):\tSlave b
             guest\t(ocf::pacemaker:remote):\tStarted a
             gone\t(ocf::heartbeat:Dummy):\t ORPHANED Started a
            """;

    /// pcs 0.11.5 printed them; a status sorts by priority
    @ParameterizedTest
    @ValueSource(strings = {"03-groups-clones", "04-bundles"})
    void itHasTheResourcesOfItsCib(String name) throws Exception {
        Imported whole = Partial.read(Partial.cib(name));
        Imported status = Partial.read(Files.readString(Path.of("src/test/resources/forms/status", name + ".txt"))
                .replace("name: shop", "name: " + whole.design().topology().cluster().name()));

        assertThat(status.design().topology().all(Resource.class).map(Resource::name))
                .containsExactlyInAnyOrderElementsOf(whole.design().topology().all(Resource.class).map(Resource::name).toList());
        Partial.agrees(status, whole);
    }

    @Test
    void anOldOneThatIsCutOffGivesWhatItHas() throws Exception {
        Design design = Partial.read(OLD).design();

        assertThat(design.topology().cluster().name()).isEqualTo("shop");
        assertThat(design.topology().all(ClusterNode.class).map(node -> node.nodeId().orElse(""))).containsExactly("4", "7");
        assertThat(design.topology().all(Resource.class).map(Resource::name)).containsExactlyInAnyOrder("ms", "db");
        assertThat(design.topology().cluster().unknown()).contains(ClusterPart.RESOURCES);
        assertThat(Partial.findings(design)).isEmpty();
        assertThatThrownBy(() -> Partial.read(OLD + " odd\n")).hasMessage("text: Line 15: Cannot parse this text: odd.");
    }

    @Test
    void itGivesWayToAConfiguration() throws Exception {
        List<NamedText> files = List.of(new NamedText("status", OLD), new NamedText("crm", "node a\nprimitive p Dummy\n"));

        assertThat(Clusters.of(files)).hasSize(1);
        assertThat(Importer.read(files, false).form()).contains(Form.CRMSH);
    }
}

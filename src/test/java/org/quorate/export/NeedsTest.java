package org.quorate.export;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.Designs;
import org.quorate.RandomShop;
import org.quorate.RealTool;
import org.quorate.RealTool.Outcome;
import org.quorate.export.cib.CibExporter;
import org.quorate.finding.UnusableFileException;
import org.quorate.importing.Importer;
import org.quorate.importing.NamedText;
import org.quorate.model.ClusterElement;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Resource;

/// What an object takes along, so that a cluster accepts it.
class NeedsTest {

    private static final String EMPTY = """
            <cib crm_feature_set="3.16.1" validate-with="pacemaker-3.7" epoch="0" num_updates="0" admin_epoch="0">
            <configuration><crm_config/><nodes/><resources/><constraints/></configuration><status/></cib>""";

    @TempDir
    private Path folder;

    private static List<String> needs(Designs designs, String name) {
        Design design = designs.design();
        ElementId id = design.topology().named(Resource.class, name).orElseThrow().id();
        return Needs.of(design.topology(), List.of(id)).stream().map(each -> design.topology().find(each).orElseThrow().name()).toList();
    }

    @Test
    void areWhatComesBeforeAndNotWhatFollows() {
        Designs shop = Designs.cluster().nodes(2).resource("db").resource("web").resource("mail").order("db", "web").order("web", "mail")
                .location("db", "node1", "50");

        assertThat(needs(shop, "web")).containsExactly("db", "web", "ord-db-web", "loc-db-node1");
        assertThat(needs(shop, "db")).containsExactly("db", "loc-db-node1");
    }

    @Test
    void areTheMachineThatAServiceIsMeantFor() {
        Designs guests = Designs.cluster().nodes(2).guest("vm1", "g1").guest("vm2", "g2").resource("web").confine("web", "g1");

        assertThat(needs(guests, "web")).contains("web", "vm1").doesNotContain("vm2");
    }

    private static Design example(String name) throws IOException, UnusableFileException {
        return Importer
                .read(List.of(new NamedText(name, Files.readString(Path.of("src/test/resources/cib-examples", name + ".xml")))), true)
                .design();
    }

    @Test
    void makeEveryObjectOneThatAClusterTakes() throws IOException, UnusableFileException {
        RealTool.require("cibadmin");
        for (Design design : List.of(RandomShop.of(1), RandomShop.of(2), example("05-constraints"), example("07-tags-acls-alerts"),
                example("09-crmsh-lab"))) {
            for (ClusterElement element : design.topology().all(ClusterElement.class)
                    .filter(each -> !(each instanceof org.quorate.model.Unmodelled)).toList()) {
                ExportOptions options = ExportOptions.DEFAULT.withSelect(Needs.of(design.topology(), List.of(element.id())));
                Files.writeString(folder.resolve("part.xml"), new CibExporter().export(design, options).text());
                Files.writeString(folder.resolve("cib.xml"), EMPTY);

                Outcome outcome =
                        RealTool.require("bash").run(folder, "-c", "CIB_file=cib.xml cibadmin --modify --allow-create --xml-file part.xml");

                assertThat(outcome.exit()).as(element + "\n" + outcome.error()).isZero();
                assertThat(Files.readString(folder.resolve("cib.xml"))).contains("\"" + element.name() + "\"");
            }
        }
    }
}

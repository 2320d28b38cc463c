package org.quorate.export.pcs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.export.ExportOptions;
import org.quorate.finding.UnusableFileException;
import org.quorate.importing.Importer;
import org.quorate.importing.NamedText;
import org.quorate.model.Design;

/// Runs the real pcs on resources that it could not have created.
@NullMarked
class RegroupingTest {

    private static final String EMPTY_SET =
            "<primitive id='app' class='ocf' provider='pacemaker' type='Dummy'><meta_attributes id='app-meta'/></primitive>";
    private static final String DESCRIBED = "<primitive id='db' class='ocf' provider='pacemaker' type='Dummy' description='orders'/>";

    @Test
    void resourcesAreClonedAndGroupedInPlace(@TempDir Path folder) throws IOException, UnusableFileException {
        Design single = design(EMPTY_SET + DESCRIBED);
        Design wrapped = design("<clone id='app-clone'>" + EMPTY_SET + "</clone><group id='shop'>" + DESCRIBED + "</group>");

        assertThat(script(single, wrapped)).contains("resource clone app app-clone", "resource group add shop db")
                .doesNotContain("<primitive");
        assertThat(script(wrapped, single)).contains("resource unclone app", "resource ungroup shop").doesNotContain("<primitive");
        ChangeScriptTest.assertLeadsFromOneToTheOther(folder, single, wrapped, ExportOptions.DEFAULT, ExportOptions.DEFAULT);
    }

    @Test
    void aValueThatPcsCannotSetStillNeedsXml() throws UnusableFileException {
        Design changed = design("<clone id='db-clone'>" + DESCRIBED.replace("orders", "stock") + "</clone>");

        assertThat(script(design(DESCRIBED), changed)).contains("stock").doesNotContain("resource clone db");
    }

    private static String script(Design before, Design after) {
        return ChangeScriptTest.ownPart(before, after);
    }

    private static Design design(String resources) throws UnusableFileException {
        return Importer.read(List.of(new NamedText("cib.xml", """
                <cib crm_feature_set="3.16.1" validate-with="pacemaker-3.7" epoch="1" num_updates="0" admin_epoch="0"><configuration>
                <crm_config/><nodes><node id="1" uname="n1"/></nodes><resources>%s</resources><constraints/>
                </configuration><status/></cib>
                """.formatted(resources))), false).design();
    }
}

package org.quorate.cases;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.compose.RemotePlatforms;
import org.quorate.compose.copying.Copying;
import org.quorate.designfile.DesignFile;
import org.quorate.designfile.DesignText;
import org.quorate.export.ExportOptions;
import org.quorate.export.formats.Exporters;
import org.quorate.finding.UnusableFileException;
import org.quorate.importing.Importer;
import org.quorate.importing.NamedText;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.RemoteNodeEntry;
import org.quorate.model.edit.Edit;

/// Only the design has the platforms of remote node dune and guest node elm.
class RemotePlatformTest {

    private static final Path LIBRARY = Path.of("src/test/resources/cases/changes/library.yaml");
    private static final Map<String, String> PLATFORMS = Map.of("dune", "Debian 13", "elm", "RHEL 9");

    private static Design library() throws IOException, UnusableFileException {
        return DesignFile.read(LIBRARY).design();
    }

    private static Design withPlatforms(Design design) {
        return RemotePlatforms.set("dune", Optional.of("Debian 13")).then(RemotePlatforms.set("elm", Optional.of("RHEL 9"))).apply(design);
    }

    private static Map<String, String> platforms(Design design) {
        return design.topology().all(RemoteNodeEntry.class)
                .collect(Collectors.toMap(RemoteNodeEntry::name, entry -> entry.platform().orElse("")));
    }

    private static String exported(Design design, String format) {
        return Exporters.named(format).orElseThrow().export(design, ExportOptions.DEFAULT).text();
    }

    private static Design reimported(String cib) throws IOException, UnusableFileException {
        return Importer.into(withPlatforms(library()), Importer.read(List.of(new NamedText("cib.xml", cib)), false)).design();
    }

    @Test
    void aPlatformIsSavedAndRemoved(@TempDir Path folder) throws IOException, UnusableFileException {
        Path file = Files.copy(LIBRARY, folder.resolve("library.yaml"));
        DesignText.Parsed old = DesignFile.read(file);
        DesignFile.write(file, withPlatforms(old.design()), old.comments());

        assertThat(file).content().startsWith("quorate: 9\n").contains("{entry: dune, platform: Debian 13}");
        assertThat(folder.resolve("library.yaml.v4.bak")).hasSameTextualContentAs(LIBRARY);
        DesignText.Parsed raised = DesignFile.read(file);
        assertThat(platforms(raised.design())).isEqualTo(PLATFORMS);

        Design without =
                RemotePlatforms.set("dune", Optional.empty()).then(RemotePlatforms.set("elm", Optional.empty())).apply(raised.design());
        assertThat(without.topology()).isEqualTo(old.design().topology());
    }

    @ParameterizedTest
    @ValueSource(strings = {"cib", "pcs", "crmsh", "ansible"})
    void noExportChanges(String format) throws IOException, UnusableFileException {
        assertThat(exported(withPlatforms(library()), format)).isEqualTo(exported(library(), format));
    }

    @Test
    void anImportKeepsThePlatformsAndTheirOrder() throws IOException, UnusableFileException {
        String cib = exported(library(), "cib");
        assertThat(reimported(cib).topology().all(RemoteNodeEntry.class))
                .containsExactlyElementsOf(withPlatforms(library()).topology().all(RemoteNodeEntry.class).toList());

        Design standby = reimported(cib.replace("</nodes>", """
                <node id="elm" uname="elm" type="remote"><instance_attributes id="a"><nvpair id="s" name="standby" value="on"/>
                </instance_attributes></node></nodes>"""));
        assertThat(platforms(standby)).isEqualTo(PLATFORMS);
        assertThat(exported(standby, "cib")).contains("name=\"standby\"").doesNotContain("RHEL");
    }

    @Test
    void anImportDropsThePlatformOfARemovedNode() throws IOException, UnusableFileException {
        String cib = exported(Edit.remove("", List.of(ElementId.of("resource.dune"))).apply(library()), "cib");

        assertThat(platforms(reimported(cib))).containsOnlyKeys("elm");
    }

    @Test
    void aCopyAndANewNameKeepThePlatform() throws IOException, UnusableFileException {
        Design design = withPlatforms(library());
        Design copied = Copying.duplicate(design, List.of(ElementId.of("dune"), ElementId.of("elm")), Design.EMPTY).orElseThrow().edit()
                .apply(design);

        assertThat(platforms(copied).values()).containsExactlyInAnyOrder("Debian 13", "Debian 13", "RHEL 9", "RHEL 9");
        assertThat(platforms(Edit.rename(ElementId.of("resource.dune"), "fir").apply(design))).containsEntry("fir", "Debian 13");
    }
}

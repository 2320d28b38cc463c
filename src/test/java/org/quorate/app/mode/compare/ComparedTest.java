package org.quorate.app.mode.compare;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.RuntimeCases;
import org.quorate.agents.RuntimeValues;
import org.quorate.app.files.FileReading;
import org.quorate.app.files.Opened;
import org.quorate.export.change.ObjectChange;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;
import org.quorate.model.Primitive;
import org.quorate.rules.Checker;
import org.quorate.rules.catalogue.RuleCatalogue;

class ComparedTest {

    private static Opened opened(String name) throws IOException, UnusableFileException {
        return FileReading.read(List.of(Path.of(RuntimeCases.path(name))));
    }

    @ParameterizedTest
    @CsvSource({"paf-running.xml, paf-copied.yaml", "drbd-fenced.xml, drbd-copied.yaml"})
    void whatAgentsWriteIsNoDifference(String cib, String copied) throws IOException, UnusableFileException {
        Design design = opened(copied).design();
        Opened clean = Opened.fresh(design.withTopology(RuntimeValues.initial(design.topology())), List.of());
        Checker checker = new Checker(RuleCatalogue.standard());

        assertThat(Compared.of(opened(cib), clean, checker).comparison().changes()).isEmpty();
        assertThat(Compared.of(clean, opened(cib), checker).comparison().changes()).isEmpty();
    }

    @Test
    void theScriptFromAClusterKeepsTheSettingsOfOperators() throws IOException, UnusableFileException {
        Opened cluster = FileReading.read(List.of(Path.of("src/test/resources/cases/changes/operator.xml")));
        Opened design = FileReading.read(List.of(Path.of("src/test/resources/cases/changes/library.yaml")));

        Compared compared = Compared.of(cluster, design, new Checker(RuleCatalogue.standard()));

        assertThat(compared.comparison().keptSettings()).hasSize(4);
        assertThat(ComparedScript.of(compared.comparison()).written().text()).doesNotContain("birch standby=\n",
                "new constraint remove cli-ban");
    }

    @Test
    void aRemoteNodeThatIsOnlyInTheStatusIsRemoved(@TempDir Path folder) throws IOException, UnusableFileException {
        Path cib = Files.writeString(folder.resolve("cib.xml"), RuntimeCases.text("paf-running.xml").replace("</status>",
                "<node_state id=\"gone\" uname=\"gone\" remote_node=\"true\" in_ccm=\"false\"/></status>"));
        Design design = opened("paf-copied.yaml").design();
        Opened clean = Opened.fresh(design.withTopology(RuntimeValues.initial(design.topology())), List.of());

        Compared compared = Compared.of(FileReading.read(List.of(cib)), clean, new Checker(RuleCatalogue.standard()));

        assertThat(compared.comparison().changes()).map(ObjectChange::title).containsExactly("node gone");
    }

    @Test
    void revertingToTheClusterCopiesNoState() throws IOException, UnusableFileException {
        var comparison = Compared.of(opened("paf-running.xml"), Opened.fresh(Design.EMPTY, List.of()),
                new Checker(RuleCatalogue.standard()))
                .comparison();

        Design reverted = comparison.takingBack(comparison.changes()).apply(Design.EMPTY);

        assertThat(reverted.topology().named(Primitive.class, "pgsqld")).isPresent();
        assertThat(RuntimeValues.copies(reverted.topology())).isEmpty();
    }
}

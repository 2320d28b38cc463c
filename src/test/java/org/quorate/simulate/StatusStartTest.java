package org.quorate.simulate;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.quorate.analysis.Facts;
import org.quorate.finding.UnusableFileException;
import org.quorate.importing.Importer;
import org.quorate.importing.NamedText;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.placement.Engine;

/// A fresh start puts web on n2; the status has it on n3.
class StatusStartTest {

    private static Facts seen(UnaryOperator<String> change) throws IOException, UnusableFileException {
        List<NamedText> files =
                List.of(new NamedText("cib.xml", change.apply(Files.readString(Path.of("src/test/resources/cases/status-calm.xml")))));
        return Facts.of(Importer.read(files, false).design().topology(), Status.ifHealthy(Status.of(Importer.status(files))));
    }

    @Test
    void drawingAndPredictionsBeginWhereAHealthyClusterHasItsServices() throws IOException, UnusableFileException {
        Facts facts = seen(UnaryOperator.identity());

        assertThat(Placement.estimate(facts).node("web")).contains("n3");
        assertThat(WhatIf.of(facts, Engine.BUILT_IN).running().placement()).containsEntry("web", "n3");
        assertThat(Placement.estimate(Facts.of(facts.topology())).node("web")).contains("n2");
    }

    @Test
    void aChangeMovesWhatItMust() throws IOException, UnusableFileException {
        Facts facts = seen(cib -> cib.replace("<constraints/>",
                "<constraints><rsc_location id='no' rsc='web' node='n3' score='-INFINITY'/></constraints>"));

        assertThat(Placement.estimate(facts).node("web")).contains("n2");
    }

    @Test
    void troubleOfTheMomentIsNoBeginning() throws IOException, UnusableFileException {
        String up = "uname=\"n1\" in_ccm=\"true\" crmd=\"online\" join=\"member\" expected=\"member\"";
        assertThat(StartState.of(seen(cib -> cib.replace(up, "uname='n1' in_ccm='false' crmd='offline' join='down' expected='down'")))
                .imported()).isEmpty();
        assertThat(StartState.of(seen(cib -> cib.replace("<lrm id=\"3\">", """
                <transient_attributes id="3"><instance_attributes id="s3">
                <nvpair id="f" name="fail-count-web#monitor_10000" value="1"/></instance_attributes></transient_attributes><lrm id="3">
                """))).imported()).isEmpty();
    }
}

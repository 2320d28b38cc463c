package org.quorate.blueprint;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.OnlineCib;
import org.quorate.RealTool;
import org.quorate.export.ExportOptions;
import org.quorate.export.pcs.OfflineBuild;
import org.quorate.export.pcs.PcsExporter;
import org.quorate.model.Design;

/// Builds blueprints with their script and the real pcs, and has crm_verify check the result.
class BlueprintsOfflineTest {

    @TempDir
    Path folder;

    @Test
    void oneIsBuiltAndVerified() throws IOException {
        eachIsBuiltAndVerified(BundledBlueprintsTest.combination("postgresql-paf", "aws"));
    }

    @Tag("full")
    @ParameterizedTest
    @MethodSource("org.quorate.blueprint.BundledBlueprintsTest#combinationsToProve")
    void eachIsBuiltAndVerified(Combination combination) throws IOException {
        Design design = combination.create(Map.of("distribution", "debian-12")).design();
        OfflineBuild.assertBuilds(design, new PcsExporter().export(design, ExportOptions.DEFAULT).text(), folder);
        Files.writeString(folder.resolve("online.xml"), OnlineCib.of(Files.readString(folder.resolve("cib.xml"))));
        RealTool.Outcome verified = RealTool.require("crm_verify").run(folder, "-V", "-x", "online.xml");
        assertThat(verified.exit()).as(verified.said()).isZero();
    }
}

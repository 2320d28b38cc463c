package org.quorate.app.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.designfile.DesignText;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;
import org.quorate.model.Primitive;

class FoundTest {

    @Test
    void anImportKeepsTheValuesThatTheProfileCallsHarmless(@TempDir Path folder) throws IOException, UnusableFileException {
        Files.writeString(folder.resolve("team.yaml"), "agents: {ledger: harmless flavour}");
        Design design = DesignText.parse("design", "quorate: 9\nsettings: {profile: team.yaml}").design();
        Path listing = Files.writeString(folder.resolve("shop.crm"), "primitive p ocf:shop:ledger params flavour=mild dsn=hot\n");

        Design merged = FileReading.cluster(List.of(listing)).into(design, Optional.of(folder.resolve("design.yaml"))).design();

        Primitive imported = merged.topology().named(Primitive.class, "p").orElseThrow();
        assertThat(imported.parameter("flavour")).contains("mild");
        assertThat(imported.parameter("dsn")).isNotEqualTo(Optional.of("hot"));
    }
}

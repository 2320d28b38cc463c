package org.quorate.blueprint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.quorate.analysis.Facts;
import org.quorate.model.Design;
import org.quorate.spreadsheet.ColumnMapping;
import org.quorate.spreadsheet.SheetImport;
import org.quorate.spreadsheet.SheetSelection;
import org.quorate.spreadsheet.Spreadsheet;

class BlueprintPairsTest {

    private final Combination lustre = BundledBlueprintsTest.combination("lustre-remotes", "bare-metal");

    private static ExistingCluster imported() throws Exception {
        String csv = "Host,Role,HA partner\nctl[1-3],node,\noss[1-4],remote,oss[5-8]\noss[5-8],remote,\nmds[1-2],remote,\n";
        Spreadsheet file = Spreadsheet.read("hosts.csv", new ByteArrayInputStream(csv.getBytes(StandardCharsets.UTF_8)), Set.of());
        List<ColumnMapping> mappings = file.sheets().stream().map(ColumnMapping::of).toList();
        return ExistingCluster.of(SheetImport.of(Design.EMPTY, Facts.of(Design.EMPTY.topology()), SheetSelection.of(mappings)).design());
    }

    @Test
    void allRemoteNodesAreProposedBesideTheirPartners() throws Exception {
        assertThat(lustre.values(Map.of(), Optional.of(imported()))).containsEntry("mds", "mds1, mds2").containsEntry("oss",
                "oss1, oss5, oss2, oss6, oss3, oss7, oss4, oss8");
    }

    @Test
    void aRangeFollowsThePairsButAListKeepsItsOrder() throws Exception {
        Optional<ExistingCluster> existing = Optional.of(imported());

        assertThat(lustre.values(Map.of("oss", "oss[1-2,5-6]"), existing)).containsEntry("oss", "oss1, oss5, oss2, oss6");
        assertThat(lustre.values(Map.of("oss", "oss1, oss2, oss5, oss6"), existing)).containsEntry("oss", "oss1, oss2, oss5, oss6");
    }

    @Test
    void anInvalidRangeIsRefusedWithItsReason() throws Exception {
        ExistingCluster existing = imported();

        assertThatThrownBy(() -> lustre.addTo(existing, Map.of("oss", "oss[1-5000]"))).hasMessageContaining("limit of 1000");
    }
}

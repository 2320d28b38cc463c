package org.quorate.compose.drop;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.analysis.Facts;
import org.quorate.analysis.paths.StorageUse;
import org.quorate.model.Design;
import org.quorate.model.Primitive;
import org.quorate.model.SharedStorage;
import org.quorate.model.SharedStorage.Lun;

class StorageLinkingTest {

    private static final Lun BLANK = new Lun("lun1", Optional.empty(), Optional.empty(), List.of(), List.of(), Optional.empty());
    private static final Lun NAMED = new Lun("data", Optional.of("/dev/a"), Optional.empty(), List.of(), List.of(), Optional.empty());

    private static Designs with(Lun... volumes) {
        return Designs.cluster().hosts(2).resource("fs", "ocf:heartbeat:Filesystem")
                .with(new SharedStorage(Designs.id("san"), "san", Optional.empty(), Optional.empty(), List.of(volumes), List.of(),
                        List.of()));
    }

    private static List<Design> results(Design design, String from, String to) {
        return Linking.of(design, Facts.of(design.topology()), Designs.id(from), Designs.id(to)).choices().stream()
                .map(offer -> offer.edit().apply(design)).toList();
    }

    private static List<Lun> volumes(Design design) {
        return design.topology().all(SharedStorage.class).flatMap(storage -> storage.luns().stream()).toList();
    }

    private static String volumeOfFs(Design design) {
        Primitive fs = design.topology().named(Primitive.class, "fs").orElseThrow();
        return StorageUse.of(Facts.of(design.topology())).volume(fs).map(volume -> volume.lun().name()).orElse("none") + " "
                + fs.parameter("device").orElse("");
    }

    @Test
    void everyOfferLinksTheFileSystemAndTheFirstKeepsItsDevice() {
        Design design = with(BLANK, NAMED).param("fs", "device", "/dev/mapper/web").design();
        assertThat(results(design, "san", "fs")).extracting(StorageLinkingTest::volumeOfFs)
                .containsExactly("web /dev/mapper/web", "lun1 /dev/mapper/web", "data /dev/a");
        assertThat(results(design, "fs", "san")).isEqualTo(results(design, "san", "fs"));
    }

    @Test
    void aVolumeWithoutAPathGetsThePathThatEndsInItsName() {
        Design linked = results(with(BLANK).param("fs", "device", "/dev/mapper/lun1").group("g", "fs").design(), "san", "g").getFirst();
        assertThat(volumes(linked)).extracting(Lun::device).containsExactly(Optional.of("/dev/mapper/lun1"));
        assertThat(results(linked, "san", "fs")).isEmpty();
    }

    @Test
    void aDevicePathIsNeverGuessed() {
        assertThat(results(with(BLANK).design(), "san", "fs")).isEmpty();
    }

    @Test
    void aHostGetsAccessToAllVolumesOrToOne() {
        List<Design> results = results(with(BLANK, NAMED).design(), "san", "host1");
        assertThat(results).map(design -> volumes(design).stream().map(lun -> lun.users().size()).toList())
                .containsExactly(List.of(1, 1), List.of(1, 0), List.of(0, 1));
        assertThat(results(results.getFirst(), "host1", "san")).isEmpty();
        assertThat(volumes(results(results.getFirst(), "host2", "san").getFirst()))
                .allSatisfy(lun -> assertThat(lun.users()).containsExactly(Designs.id("host1"), Designs.id("host2")));
    }
}

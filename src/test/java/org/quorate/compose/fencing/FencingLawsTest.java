package org.quorate.compose.fencing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceAgent;
import org.quorate.analysis.fencing.Fencing;
import org.quorate.compose.fencing.FencingSetup.Consent;
import org.quorate.compose.table.Table.Position;
import org.quorate.compose.table.TableEdit;
import org.quorate.designfile.DesignFile;
import org.quorate.finding.UnusableFileException;
import org.quorate.importing.Importer;
import org.quorate.importing.NamedText;
import org.quorate.model.Design;
import org.quorate.model.FencingLevel;
import org.quorate.model.Primitive;

/// Checks the laws of a fencing setup on the samples, and on the CIBs in `-Dquorate.corpus=FOLDER`.
class FencingLawsTest {

    private static final List<String> VALUES = List.of("", "3", "10.7.0.1", "10.7.0.2", "pdu-x", "/dev/watchdog1");

    @ParameterizedTest
    @ValueSource(strings = {"two-node-qdevice", "three-node-remotes-guests", "three-nodes-by-hand", "stretched-two-site"})
    void holdOnTheSamples(String sample) throws Exception {
        Design design = DesignFile.read(Path.of("samples", sample + ".yaml")).design();
        assertUnchanged(sample, design);
        IntStream.range(0, 15).forEach(seed -> assertSound(sample, design, seed));
    }

    @Test
    @Tag("corpus")
    void holdOnTheCibsOfPacemaker() throws IOException {
        String corpus = System.getProperty("quorate.corpus");
        assumeTrue(corpus != null, "no folder of CIBs is given with -Dquorate.corpus");
        int checked = 0;
        try (Stream<Path> files = Files.walk(Path.of(corpus))) {
            for (Path file : files.filter(each -> each.toString().endsWith(".xml")).sorted().toList()) {
                Optional<Design> design = imported(file);
                if (design.isPresent()) {
                    assertUnchanged(file.toString(), design.get());
                    assertSound(file.toString(), design.get(), checked++);
                }
            }
        }
        assertThat(checked).isPositive();
    }

    private static Optional<Design> imported(Path file) throws IOException {
        String text = Files.readString(file, StandardCharsets.ISO_8859_1);
        try {
            return text.contains("<configuration") ? Optional.of(Importer.read(List.of(new NamedText("cib.xml", text)), true).design())
                    : Optional.empty();
        } catch (UnusableFileException refused) {
            return Optional.empty();
        }
    }

    /// Opening, entering every value again, and applying changes nothing.
    private static void assertUnchanged(String name, Design design) {
        FencingSetup setup = Setups.of(design);
        assertThat(setup.edit().apply(design)).as(name).isSameAs(design);
        for (int index = 0; index < setup.levels().size(); index++) {
            assertThat(setup.moving(index, 0).moving(0, index).forNodes(setup.nodes()).result().changesDesign()
                    && setup.levels().get(index).method() != FencingMethod.WATCHDOG).as(name).isFalse();
        }
        FencingTable table = FencingTable.of(setup);
        for (int row = 0; row < table.rowCount(); row++) {
            for (int column = 0; column < table.columns().size(); column++) {
                Position at = new Position(row, column);
                table = TableEdit.enter(table, at, table.cell(at).text()).table();
            }
        }
        assertThat(table.setup().edit().apply(design)).as(name).isSameAs(design);
    }

    /// Random edits leave other objects alone, create no PDU device without a host map, and leave no level without its devices.
    private static void assertSound(String name, Design design, int seed) {
        Random random = new Random(seed);
        FencingSetup setup = Setups.of(design);
        for (int step = 0; step < 8 && !setup.nodes().isEmpty(); step++) {
            setup = edited(setup, random);
            SetupNotice.of(FencingTable.of(setup));
        }
        Design after = setup.result().design();
        Fencing before = Facts.of(design.topology()).fencing();
        Fencing fencing = Facts.of(after.topology()).fencing();
        String label = name + ", seed " + seed;
        assertThat(services(after)).as(label).isEqualTo(services(design));
        assertThat(fencing.devices()).as(label).noneMatch(device -> device.agent() == FenceAgent.OUTLET && device.ports().isEmpty()
                && before.device(device.name()).filter(old -> old.ports().isEmpty()).isEmpty());
        assertThat(dangling(design)).as(label).containsAll(dangling(after));
        Design again = Setups.of(after).with(Consent.ALL_NODES).result().design();
        assertThat(Setups.of(again).with(Consent.ALL_NODES).result().changesDesign()).as(label).isFalse();
    }

    private static List<Primitive> services(Design design) {
        return design.topology().all(Primitive.class).filter(primitive -> !design.topology().isFenceDevice(primitive)).toList();
    }

    /// The watchdog needs no device, and has none before Pacemaker 2.1.2.
    private static List<String> dangling(Design design) {
        boolean hasWatchdog = Facts.of(design.topology()).fencing().isByWatchdog();
        return design.topology().all(FencingLevel.class).flatMap(level -> level.devices().stream())
                .filter(name -> !(hasWatchdog && name.equals(Fencing.WATCHDOG)))
                .filter(name -> design.topology().named(Primitive.class, name).isEmpty()).toList();
    }

    private static FencingSetup edited(FencingSetup setup, Random random) {
        int levels = setup.levels().size();
        FencingTable table = FencingTable.of(setup);
        return switch (levels == 0 ? 0 : random.nextInt(9)) {
            case 0 -> setup.nextMethod().map(setup::adding).orElse(setup);
            case 1 -> setup.removing(random.nextInt(levels));
            case 2 -> setup.moving(random.nextInt(levels), random.nextInt(levels));
            case 3 -> setup.forNodes(setup.allNodes().subList(random.nextInt(setup.allNodes().size()), setup.allNodes().size()));
            case 4 -> setup.with(List.of(Consent.values()).get(random.nextInt(Consent.values().length)));
            default -> TableEdit.enter(table,
                    new Position(random.nextInt(table.rowCount()),
                            random.nextInt(table.columns().size() - Coverage.Failure.values().length)),
                    VALUES.get(random.nextInt(VALUES.size()))).table().setup();
        };
    }
}

package org.quorate.export;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.analysis.Facts;
import org.quorate.analysis.paths.CabledDesigns;
import org.quorate.designfile.DesignFile;
import org.quorate.designfile.DesignText;
import org.quorate.drawing.shape.DisplayList;
import org.quorate.drawing.shape.Icon;
import org.quorate.drawing.shape.Shape;
import org.quorate.export.svg.ClusterPicture;
import org.quorate.export.svg.ServicesPicture;
import org.quorate.export.svg.SvgExporter;
import org.quorate.finding.UnusableFileException;
import org.quorate.layout.Rect;
import org.quorate.layout.cluster.ClusterChoices;
import org.quorate.layout.services.ServiceOptions;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Scenario;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.playback.Snapshot;

/// A slide is 16:9, has nothing outside its page and no text below 15 pixels, and names the hosts that a failure affects.
class SlideLawTest {

    static Stream<Path> samples() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("samples"))) {
            return files.filter(file -> file.toString().endsWith(".yaml")).sorted().toList().stream();
        }
    }

    /// Five cluster nodes, and racks of 20 remote nodes whose switches have uplinks to one core switch.
    private static Design remoteRacks(int count) throws UnusableFileException {
        List<String> racks = new ArrayList<>();
        List<String> switches = new ArrayList<>(List.of("{name: core, place: hall, networks: [lan]}"));
        List<String> hosts = new ArrayList<>();
        List<String> remotes = new ArrayList<>();
        for (int rack = 1; rack <= count; rack++) {
            racks.add("{name: rack%d, site: hall}".formatted(rack));
            switches.add("{name: sw%1$d, place: rack%1$d, networks: [lan], uplinks: [core]}".formatted(rack));
            for (int slot = rack <= 5 ? 0 : 1; slot <= 20; slot++) {
                String name = slot == 0 ? "head" + rack : "r" + rack + "n" + slot;
                hosts.add("{name: %s, place: rack%2$d, ports: [{network: lan, through: sw%2$d, address: 10.0.%2$d.%3$d}]}"
                        .formatted(name, rack, slot + 1));
                if (slot > 0) {
                    remotes.add("{primitive: %s, agent: 'ocf:pacemaker:remote', parameters: {server: 10.0.%d.%d}}"
                            .formatted(name, rack, slot + 1));
                }
            }
        }
        return DesignText.parse("racks", """
                quorate: 4
                topology: {sites: [{name: hall}], networks: [{name: lan, purpose: cluster}], racks: %s, switches: %s, hosts: %s}
                cluster: {name: compute, nodes: [{node: head1..head5}], resources: %s}
                """.formatted(racks, switches, hosts, remotes)).design();
    }

    private static List<ViewPicture> views(Optional<Snapshot> step) {
        return List.of(new HardwarePicture(step), new ClusterPicture(ClusterChoices.INITIAL, List.of(), step),
                new ServicesPicture(ServiceOptions.WHOLE, List.of(), step));
    }

    private static ExportOptions slideOf(ViewPicture view) {
        return SlidePicture.options(ExportOptions.DEFAULT.withLook(ExportOptions.Look.PRINT.withView(view)), "", "", true);
    }

    /// Checks the law, and returns the texts of the slide.
    private static List<String> texts(Design design, Facts facts, ExportOptions options) {
        DisplayList list = options.look().view().draw(design, facts, options).list();
        Rect page = list.bounds().grown(16);
        double scale = options.look().scale();
        assertThat(List.of(page.width() * scale, page.height() * scale)).containsExactly(1920.0, 1080.0);
        List<Shape.Text> texts = list.groups().stream().flatMap(group -> group.shapes().stream()).filter(Shape.Text.class::isInstance)
                .map(Shape.Text.class::cast).toList();
        assertThat(texts).allSatisfy(text -> {
            assertThat(text.font().size() * scale).as(text.text()).isGreaterThan(14.98);
            assertThat(page.contains(text.x(), text.baseline())).as(text.text() + " is on the page").isTrue();
        });
        return texts.stream().map(Shape.Text::text).toList();
    }

    @Test
    void theTitleIsPrintedOnce() throws UnusableFileException, IOException {
        Design design = DesignText.parse("sample", Files.readString(Path.of("samples/two-node-qdevice.yaml"))).design();
        for (ViewPicture view : views(Optional.empty())) {
            ExportOptions plain = ExportOptions.DEFAULT.withLook(ExportOptions.Look.PRINT.withView(view).withLegend(true));
            for (String caption : List.of("", "A caption")) {
                assertThat(texts(design, Facts.of(design.topology()), SlidePicture.options(plain, caption, "", true)))
                        .filteredOn(text -> text.contains(design.title())).hasSize(1);
            }
        }
    }

    @Test
    void theFootTellsTheMoves() throws UnusableFileException {
        Design design = remoteRacks(1);
        String moves = "16 guests move from rack-b to the other 3 racks.";
        ExportOptions slide = SlidePicture.options(ExportOptions.DEFAULT, "node06 fails.", moves, "", true);
        assertThat(String.join("\n", texts(design, Facts.of(design.topology()), slide))).contains(moves);
    }

    private static List<String> hosts(Design design) {
        return design.topology().all(Host.class).map(Host::name).toList();
    }

    @ParameterizedTest
    @MethodSource("samples")
    void everyViewOfASampleFits(Path sample) throws Exception {
        Design design = DesignFile.read(sample).design();
        Facts facts = Facts.of(design.topology());

        for (ViewPicture view : views(Optional.empty())) {
            ExportOptions slide = slideOf(view);
            assertThat(texts(design, facts, slide)).isNotEmpty();
            assertThat(texts(design, facts, slide.withLook(slide.look().withLegend(true)))).isNotEmpty();
        }
        assertThat(texts(design, facts, slideOf(HardwarePicture.NORMAL))).containsAll(hosts(design));
    }

    @ParameterizedTest
    @MethodSource("samples")
    void theHostsThatAScenarioAffectsAreNamed(Path sample) throws Exception {
        Design design = DesignFile.read(sample).design();
        Facts facts = Facts.of(design.topology());
        WhatIf engine = WhatIf.of(facts);

        for (Scenario scenario : design.scenarios()) {
            List<Outcome> outcomes = engine.play(engine.words().instants(scenario.steps()));
            Snapshot step = Snapshot.of(facts, outcomes, outcomes.getLast().settled());
            List<String> affected =
                    AffectedObjects.of(step).stream().flatMap(id -> design.topology().find(id, Host.class).stream()).map(Host::name)
                            .toList();
            List<List<String>> slides = views(Optional.of(step)).stream().map(view -> texts(design, facts, slideOf(view))).toList();
            assertThat(slides.getFirst()).as(scenario.name()).containsAll(affected);
        }
    }

    @Test
    void aHostFailureInTheReferenceDeploymentIsFramed() throws Exception {
        Design design = DesignFile.read(Path.of("samples/scale-out-16-64-64.yaml")).design();
        Snapshot step = CabledDesigns.after(design, "host:node05");

        List<String> texts = texts(design, step.facts(), slideOf(new HardwarePicture(Optional.of(step))));

        assertThat(texts).contains("node05", "guest05", "guest21", "guest37", "guest53", "Showing 5 of 16 hosts.").doesNotContain("node16");
        assertThat(texts).as("an excerpt has no right to count").noneMatch(text -> text.matches("\\d+ hosts?.*"));
    }

    @Test
    void aLargeDesignKeepsItsRacksAndAFailedHost() throws Exception {
        Design design = remoteRacks(50);
        Snapshot step = CabledDesigns.after(design, "host:r37n11");

        assertThat(texts(design, step.facts(), slideOf(HardwarePicture.NORMAL)))
                .containsAll(IntStream.rangeClosed(1, 50).mapToObj(rack -> "rack" + rack).toList());
        assertThat(texts(design, step.facts(), slideOf(ClusterPicture.NORMAL))).contains("head1", "head5");
        assertThat(texts(design, step.facts(), slideOf(new HardwarePicture(Optional.of(step))))).contains("r37n11", "rack37");
    }

    @Test
    void stackedHostsAreNamedByTheirRange() throws Exception {
        Design design = remoteRacks(24);

        assertThat(texts(design, Facts.of(design.topology()), slideOf(HardwarePicture.NORMAL))).contains("r9n1…20");
    }

    @Test
    void aSelectionLimitsTheSlide() throws Exception {
        Design design = remoteRacks(15);
        ExportOptions options = slideOf(HardwarePicture.NORMAL).withSelect(List.of(ElementId.of("rack7")));

        assertThat(texts(design, Facts.of(design.topology()), options)).contains("r7n1", "r7n20").doesNotContain("rack8");
    }

    @Test
    void anUnreadableSlideIsRefused() throws Exception {
        Design design = DesignText.parse("sites", "quorate: 4\ntopology: {sites: [{name: building-001..building-900}]}\n").design();

        assertThatIllegalArgumentException().isThrownBy(() -> new SvgExporter().export(design, slideOf(HardwarePicture.NORMAL)))
                .withMessageContaining("does not fit a slide");
    }

    @Test
    void aSlideHasNoChevrons() throws Exception {
        Design design = DesignFile.read(Path.of("samples/three-node-remotes-guests.yaml")).design();
        ExportOptions options = slideOf(new HardwarePicture(Optional.empty()));
        DisplayList list = options.look().view().draw(design, Facts.of(design.topology()), options).list();

        assertThat(list.groups()).flatMap(group -> group.shapes())
                .noneMatch(shape -> shape instanceof Shape.Glyph glyph && glyph.icon() == Icon.UNFOLDED);
    }
}

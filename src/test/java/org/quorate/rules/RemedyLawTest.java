package org.quorate.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.Designs;
import org.quorate.FixedDesigns;
import org.quorate.ProofSize;
import org.quorate.designfile.DesignFile;
import org.quorate.designfile.DesignText;
import org.quorate.finding.UnusableFileException;
import org.quorate.importing.Importer;
import org.quorate.importing.NamedText;
import org.quorate.model.Design;
import org.quorate.model.FencingLevel;
import org.quorate.model.Primitive;
import org.quorate.model.Score;
import org.quorate.simulate.schedule.CrmSimulate;
import org.quorate.template.Edition;
import org.quorate.template.Templates;

/// Whatever a remedy is applied to, it never makes it worse.
class RemedyLawTest {

    /// files, and a folder with the two files of one cluster
    static Stream<Path> clusters() {
        Stream<Path> files = Stream.of("src/test/resources/cases", "src/test/resources/cib-examples", "samples").map(Path::of)
                .flatMap(RemedyLawTest::files);
        return Stream.concat(files, Stream.of(Path.of("samples/review-me")));
    }

    private static Stream<Path> files(Path folder) {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.toString().matches(".*\\.(xml|yaml|quorate|conf)")).sorted().toList().stream();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    @ParameterizedTest
    @MethodSource("clusters")
    void onClustersAsTheyCome(Path cluster) throws IOException {
        hold(cluster, Optional.empty());
    }

    static List<Path> clustersToProve() {
        return ProofSize.CURRENT.sample(clusters().toList());
    }

    @ParameterizedTest
    @MethodSource("clustersToProve")
    @Tag("full")
    void onTheSameForTheRealScheduler(Path cluster) throws IOException {
        hold(cluster, CrmSimulate.find(60));
    }

    @ParameterizedTest
    @MethodSource("clusters")
    void oneAfterTheOther(Path cluster) throws IOException {
        read(cluster).ifPresent(design -> assertThat(RemedyLaw.brokenInTurn(design)).isEmpty());
    }

    private static void hold(Path cluster, Optional<CrmSimulate> tool) throws IOException {
        read(cluster).ifPresent(design -> assertThat(RemedyLaw.broken(design, tool)).isEmpty());
    }

    /// Empty: it is one of the inputs that are to be refused.
    static Optional<Design> read(Path cluster) throws IOException {
        List<NamedText> texts = new ArrayList<>();
        try {
            for (Path file : Files.isDirectory(cluster) ? files(cluster).toList() : List.of(cluster)) {
                texts.add(new NamedText(file.toString(), DesignFile.readText(file)));
            }
            String first = texts.getFirst().text();
            return Optional.of(DesignText.looksLikeDesign(first) ? DesignText.parse(cluster.toString(), first).design()
                    : Importer.read(texts, false).design());
        } catch (UnusableFileException refused) {
            return Optional.empty();
        }
    }

    @Test
    void outletsOfOneHostBecomeOneLevel() {
        Design sample = FixedDesigns.named("three-node-remotes-guests");
        Design without = Remedy.remove(sample.topology().named(FencingLevel.class, "fl-node3-2").orElseThrow()).apply(sample);
        assertThat(RemedyLaw.broken(without, CrmSimulate.find(60))).isEmpty();
    }

    @Test
    void aNewLevelGetsANameOfItsOwn() {
        Design sample = Templates.named("stretched-two-site").orElseThrow().create(Map.of("nodes", 1, "services", 4), Edition.LESSON);
        Design moved = Remedy.change("", sample.topology().named(FencingLevel.class, "fl-node2-3").orElseThrow().id(), FencingLevel.class,
                level -> level.withIndex("10")).apply(sample);
        assertThat(RemedyLaw.broken(moved, CrmSimulate.find(60))).isEmpty();
    }

    @Test
    void aControllerGetsNoAddressOutsideItsNetwork() {
        Design sample = Templates.named("stretched-two-site").orElseThrow().create(Map.of("nodes", 1, "services", 1), Edition.LESSON);
        Primitive device = sample.topology().named(Primitive.class, "fence-node2").orElseThrow();
        assertThat(RemedyLaw.broken(ResourceRemedy.setParameter(device, "ip", "192.0.2.99").apply(sample), Optional.empty())).isEmpty();
    }

    @Test
    void guestsThatAreKeptApartOutliveTheirRack() {
        Design sample = Templates.named("scale-out-16-64-64").orElseThrow()
                .create(Map.of("nodes", 4, "racks", 2, "guests", 5), Edition.LESSON);
        Design apart = ResourceRemedy.colocate("", "db05", "db03", Score.MINUS_INFINITY).apply(sample);

        assertThat(RemedyLaw.broken(apart, CrmSimulate.find(60))).isEmpty();
    }

    @Test
    void machinesShareTheHostThatIsLeft() {
        Design design = Designs.cluster().nodes(2).quorum("two_node", "1").guest("vm1", "g1").guest("vm2", "g2").resource("A").resource("B")
                .confine("A", "g1").confine("B", "g2").colocation("A", "B", "-1000").design();

        assertThat(RemedyLaw.broken(design, Optional.empty())).noneMatch(promise -> promise.startsWith("DOM-05"));
    }
}

package org.quorate.export.drift;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.RandomShop;
import org.quorate.cib.XmlElement;
import org.quorate.cib.XmlText;
import org.quorate.designfile.DesignText;
import org.quorate.designfile.yaml.Comments;
import org.quorate.export.ExportOptions;
import org.quorate.export.change.Differences;
import org.quorate.export.cib.CibExporter;
import org.quorate.export.corosync.CorosyncExporter;
import org.quorate.fencing.RandomFencing;
import org.quorate.finding.UnusableFileException;
import org.quorate.importing.Imported;
import org.quorate.importing.Importer;
import org.quorate.importing.Merged;
import org.quorate.importing.NamedText;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.simulate.schedule.RandomCluster;

/// A design's own cluster changes nothing in its file, and an edit of one object changes only that object. The cluster has other ids and
/// another order than the export, as it has after a deployment.
class DriftImportLawTest {

    private static final int SEEDS = 6;
    private static final Set<String> UNORDERED = Set.of("instance_attributes", "meta_attributes", "utilization", "cluster_property_set",
            "operations", "resources", "constraints", "nodes", "fencing-topology");
    private static final Set<String> ANONYMOUS = Set.of("nvpair", "op", "rule", "expression", "fencing-level", "rsc_location", "rsc_order");

    static Stream<Named<String>> designs() throws IOException {
        List<Named<String>> designs = new ArrayList<>();
        try (Stream<Path> samples = Files.list(Path.of("samples"))) {
            for (Path sample : samples.filter(file -> file.toString().endsWith(".yaml")).sorted().toList()) {
                designs.add(Named.of(sample.toString(), Files.readString(sample)));
            }
        }
        for (int seed = 0; seed < SEEDS; seed++) {
            designs.add(Named.of("shop " + seed, DesignText.print(RandomShop.of(seed), Comments.NONE)));
            designs.add(Named.of("fencing " + seed, DesignText.print(RandomFencing.faulty(seed), Comments.NONE)));
            designs.add(Named.of("cluster " + seed, DesignText.print(RandomCluster.extended(seed).design(), Comments.NONE)));
        }
        return designs.stream();
    }

    @ParameterizedTest
    @MethodSource("designs")
    void onlyDriftChangesADesign(String text) throws UnusableFileException {
        DesignText.Parsed parsed = DesignText.parse("design", text);
        Design design = parsed.design();
        Random random = new Random(text.hashCode());
        XmlElement cib = deployed(XmlText.parse(new CibExporter().export(design, ExportOptions.DEFAULT).text()), random);
        String conf = new CorosyncExporter().export(design, ExportOptions.DEFAULT).text();

        for (Imported unchanged : List.of(read(cib, ""), read(cib, conf))) {
            Merged merged = DriftImport.into(design, unchanged);
            assertThat(merged.changes()).isEmpty();
            assertThat(DesignText.write(merged.design(), parsed.comments())).isEqualTo(text);
        }

        List<XmlElement> operations = cib.all().filter(part -> part.name().equals("op")).toList();
        List<XmlElement> parts = operations.isEmpty() ? cib.all().filter(part -> part.name().equals("primitive")).toList() : operations;
        Imported drifted = read(described(cib, parts.get(random.nextInt(parts.size()))), conf);
        Design after = DesignText.parse("design", DesignText.write(DriftImport.into(design, drifted).design(), parsed.comments())).design();

        assertThat(Differences.between(after, Importer.drifted(after, drifted))).isEmpty();
        assertThat(after.topology().cluster()).isEqualTo(design.topology().cluster());
        assertThat(after.topology().elements().ids()).isEqualTo(design.topology().elements().ids());
        assertThat(changed(design, after)).hasSize(1);
    }

    private static List<Element> changed(Design before, Design after) {
        return after.topology().elements().stream().filter(each -> !before.topology().find(each.id()).orElseThrow().equals(each)).toList();
    }

    private static Imported read(XmlElement cib, String conf) throws UnusableFileException {
        return Importer.read(
                Stream.of(XmlText.of(cib), conf).filter(text -> !text.isEmpty()).map(text -> new NamedText("file", text)).toList(),
                false);
    }

    private static XmlElement deployed(XmlElement part, Random random) {
        Map<String, String> attributes = new LinkedHashMap<>(part.attributes());
        if (ANONYMOUS.contains(part.name())) {
            attributes.computeIfPresent("id", (_, id) -> id + "-deployed");
        }
        attributes.computeIfPresent("epoch", (_, _) -> "23");
        List<XmlElement> children = new ArrayList<>(part.children().stream().map(child -> deployed(child, random)).toList());
        if (UNORDERED.contains(part.name())) {
            Collections.shuffle(children, random);
        }
        return new XmlElement(part.name(), attributes, children);
    }

    private static XmlElement described(XmlElement part, XmlElement edited) {
        Map<String, String> attributes = new LinkedHashMap<>(part.attributes());
        if (part == edited) {
            attributes.put("description", "edited");
        }
        return new XmlElement(part.name(), attributes, part.children().stream().map(child -> described(child, edited)).toList());
    }
}

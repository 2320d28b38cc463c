package org.quorate.drawing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.Designs;
import org.quorate.analysis.Facts;
import org.quorate.drawing.cluster.ClusterDiagram;
import org.quorate.drawing.cluster.ClusterDrawing;
import org.quorate.drawing.scene.LinkSet;
import org.quorate.drawing.scene.Scene;
import org.quorate.drawing.services.ServicesDiagram;
import org.quorate.drawing.services.ServicesDrawing;
import org.quorate.drawing.shape.BundledFonts;
import org.quorate.drawing.shape.DisplayList;
import org.quorate.drawing.shape.Group;
import org.quorate.drawing.shape.Shape;
import org.quorate.drawing.shape.View;
import org.quorate.layout.cluster.ClusterChoices;
import org.quorate.layout.services.RowCache;
import org.quorate.layout.services.ServiceOptions;
import org.quorate.model.Design;

/// In one picture, different names have different texts, wherever the names differ.
class ShortNamesLawTest {

    private static final String LONG = "overcloud-production-datacenter-frankfurt-availability-zone-novacompute-hypervisor";

    @ParameterizedTest
    @ValueSource(ints = {0, 9, 20, 31, 41, 54, 71, 82})
    void differentNamesHaveDifferentTexts(int differsAt) {
        Designs designs = Designs.cluster().nodes(2).property("stonith-enabled", "false");
        for (int i = 0; i < 2; i++) {
            String name = LONG.substring(0, differsAt) + "-x" + i + LONG.substring(differsAt);
            designs.remote("r" + name).resource("s" + name, "systemd:app").confine("s" + name, "r" + name);
        }
        Design design = designs.design();
        Facts facts = Facts.of(design.topology());
        ServicesDiagram services = new ServicesDiagram(facts, List.of(), ServiceOptions.WHOLE, new RowCache());

        assertThat(shortened(new ServicesDrawing(services, Set.of(), ServicesDrawing.Use.PICTURE).list())).hasSize(4)
                .doesNotHaveDuplicates();
        ClusterDiagram cluster = new ClusterDiagram(facts, List.of(), ClusterChoices.INITIAL, Optional.empty());
        assertThat(shortened(new ClusterDrawing(cluster, Set.of()).list())).hasSize(2).doesNotHaveDuplicates();
        DisplayList hardware = new Drawing(Scene.of(design), new BundledFonts()).list(View.at(1), LinkSet.NONE);
        assertThat(shortened(hardware)).hasSizeGreaterThanOrEqualTo(4).doesNotHaveDuplicates();
    }

    private static List<String> shortened(DisplayList list) {
        List<String> texts = new ArrayList<>();
        for (Group group : list.groups()) {
            for (Shape shape : group.shapes()) {
                if (group.layer() == Group.Layer.ELEMENTS && shape instanceof Shape.Text text && text.text().contains("…")) {
                    texts.add(text.text());
                }
            }
        }
        return texts;
    }
}

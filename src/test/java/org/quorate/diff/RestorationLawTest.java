package org.quorate.diff;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import org.junit.jupiter.api.Test;
import org.quorate.designfile.DesignText;
import org.quorate.designfile.yaml.Comments;
import org.quorate.export.change.Differences;
import org.quorate.export.change.ObjectChange;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.ClusterNode;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.PhysicalElement;
import org.quorate.model.edit.Edit;
import org.quorate.template.Templates;

/// Whichever differences are taken back, the design can be saved and opened.
class RestorationLawTest {

    private static final List<String> SHAPES = List.of("three-node-remotes-guests", "two-node-qdevice", "stretched-two-site");

    @Property(tries = 30, seed = "11", shrinking = ShrinkingMode.OFF)
    void afterEachOfThem(@ForAll long seed) throws UnusableFileException {
        Random random = new Random(seed);
        String shape = any(SHAPES, random);
        Design before = thinned(shape, random);
        Design design = thinned(random.nextInt(3) == 0 ? any(SHAPES, random) : shape, random);
        List<ObjectChange> changes = new ArrayList<>(Differences.between(before, design));
        Collections.shuffle(changes, random);

        for (ObjectChange change : changes.stream().limit(12).toList()) {
            design = Restoration.of(List.of(change), before).apply(design);

            assertThat(DesignText.parse("after " + change.title(), DesignText.print(design, Comments.NONE)).design().topology().elements()
                    .ids())
                    .isEqualTo(design.topology().elements().ids());
        }
    }

    @Test
    void aNodeBringsItsHostWhichStandsInNoRackThatIsGone() {
        Design whole = sample(SHAPES.getFirst());
        Host host = whole.topology().named(Host.class, "node3").orElseThrow();
        ClusterNode node = whole.topology().named(ClusterNode.class, "node3").orElseThrow();
        Design less = Edit.remove("", List.of(host.id(), host.place().orElseThrow())).apply(whole);
        List<ObjectChange> all = Differences.between(whole, less);

        Design back = Restoration.of(all.stream().filter(change -> change.element().filter(node.id()::equals).isPresent()).toList(), whole)
                .apply(less);

        assertThat(back.topology().find(node.id())).contains(node);
        assertThat(back.topology().find(host.id(), Host.class).orElseThrow().place()).isEmpty();
        assertThat(Differences.between(whole, Restoration.of(all, whole).apply(less))).as("all at once").isEmpty();
    }

    private static Design thinned(String shape, Random random) {
        Design whole = sample(shape);
        List<ElementId> room = whole.topology().all(PhysicalElement.class).map(PhysicalElement::id).toList();
        return Edit.remove("", random.ints(4, 0, room.size()).mapToObj(room::get).distinct().toList()).apply(whole);
    }

    private static Design sample(String shape) {
        return Templates.named(shape).orElseThrow().create(Map.of());
    }

    private static <T> T any(List<T> all, Random random) {
        return all.get(random.nextInt(all.size()));
    }
}

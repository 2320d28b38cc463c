package org.quorate.diff;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.RandomShop;
import org.quorate.export.change.Differences;
import org.quorate.export.change.ObjectChange;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.Elements;
import org.quorate.model.Resource;
import org.quorate.rules.Checker;
import org.quorate.rules.catalogue.RuleCatalogue;

/// A comparison reports no consequence without the change that causes it.
class CausesLawTest {

    private static Comparison compare(Design before, Design after) {
        return Comparison.of(before, after, Optional.empty(), new Checker(RuleCatalogue.standard()));
    }

    private static Map<Consequence, List<ObjectChange>> causes(Designs before, Designs after) {
        return compare(before.design(), after.design()).causes(() -> false);
    }

    /// The first design with up to three of the changes that lead to the second.
    private static Design changed(Design design, Design other, Random random) {
        List<ObjectChange> changes = new ArrayList<>(Differences.between(other, design));
        Collections.shuffle(changes, random);
        return Restoration.of(changes.stream().limit(3).toList(), other).apply(design);
    }

    private static Design shuffled(Design design, Random random) {
        List<Element> resources = new ArrayList<>(design.topology().all(Resource.class).toList());
        Collections.shuffle(resources, random);
        List<Element> elements =
                design.topology().elements().stream().map(each -> each instanceof Resource ? resources.removeLast() : each).toList();
        return design.withTopology(design.topology().withElements(Elements.of(elements)));
    }

    @Property(tries = 20, seed = "29", shrinking = ShrinkingMode.OFF)
    void everyConsequenceNamesListedChanges(@ForAll long seed) {
        Random random = new Random(seed);
        Design before = RandomShop.of(seed);
        Comparison comparison = compare(before, shuffled(changed(before, RandomShop.of(seed + 1), random), random));

        Map<Consequence, List<ObjectChange>> causes = comparison.causes(() -> false);

        assertThat(comparison.consequences())
                .allSatisfy(consequence -> assertThat(causes.get(consequence)).isNotEmpty().isSubsetOf(comparison.all()));
    }

    @Property(tries = 20, seed = "30", shrinking = ShrinkingMode.OFF)
    void aHarmlessChangeHasNoConsequenceInAnyOrderOfResources(@ForAll long seed) {
        Design before = RandomShop.of(seed);
        Design after = before.withTopology(before.topology().withCluster(before.topology().cluster().withName("renamed")));

        Comparison comparison = compare(before, shuffled(after, new Random(seed)));

        assertThat(comparison.changes()).hasSize(1);
        assertThat(comparison.consequences()).isEmpty();
        assertThat(comparison.moves()).isEmpty();
    }

    private static Designs cluster() {
        return Designs.cluster().nodes(3).links(1).fenceEach().resource("web");
    }

    @Test
    void whatAClusterRecordsAboutItselfHasNoConsequence() {
        Designs imported = cluster().property("dc-version", "1.1.23").property("have-watchdog", "true");

        assertThat(causes(imported, cluster().param("web", "fake", "x"))).isEmpty();
    }

    @Test
    void aConsequenceThatEitherOfTwoChangesHasNamesBoth() {
        Designs before = cluster().param("fence-node1", "pcmk_host_list", "node1").level("node1", 1, "fence-node1");
        Designs after = cluster().param("fence-node1", "pcmk_host_list", "node2").level("node1", 1, "none").param("web", "fake", "x");

        assertThat(causes(before, after)).anySatisfy((consequence, causes) -> {
            assertThat(consequence.topic()).isEqualTo("Fencing of node1");
            assertThat(causes).extracting(ObjectChange::title).containsExactly("resource fence-node1", "fencing level 1 of node1");
        });
    }

    @Test
    void nodesThatSwapTheirHostsAreAChange() {
        Designs before = cluster().host("a").host("b").on("node1", "a").on("node2", "b");
        Designs after = cluster().host("a").host("b").on("node1", "b").on("node2", "a");

        List<ObjectChange> changes = compare(before.design(), after.design()).changes();

        assertThat(changes).extracting(ObjectChange::title).containsExactly("hardware of node node1", "hardware of node node2");
        assertThat(changes.getFirst().values().getFirst().after()).isEqualTo(Optional.of("b"));
    }
}

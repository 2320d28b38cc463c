package org.quorate.compose.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.quorate.compose.drop.Room.get;
import static org.quorate.compose.services.Inspected.allowed;
import static org.quorate.compose.services.Inspected.nodes;
import static org.quorate.compose.services.Inspected.rows;
import static org.quorate.compose.services.Inspected.set;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.compose.Offer;
import org.quorate.compose.Verdict;
import org.quorate.compose.drop.Linking;
import org.quorate.compose.drop.Relocation;
import org.quorate.compose.drop.Room;
import org.quorate.model.Constraint;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.LocationConstraint;
import org.quorate.model.Score;
import org.quorate.model.edit.Edit;

class AllowedNodesTest {

    private static Designs cluster() {
        return Designs.cluster().nodes(3).remote("remote1").remote("remote2").resource("fs").resource("web");
    }

    private static Design restricted() {
        Design listed = cluster().location("fs", "node1", "100").location("fs", "node2", "200").design();
        return nodes(listed, "fs").restrict(true).apply(listed);
    }

    @Test
    void rowsAreSortedByScoreAndAddingKeepsThem() {
        Design design = cluster().location("fs", "node1", "100").location("fs", "node2", "200").design();

        Design added = nodes(design, "fs").add(List.of("node3", "remote1", "node1")).apply(design);

        assertThat(rows(nodes(added, "fs"))).containsExactly("node2 200", "node1 100", "node3 50", "remote1 50");
        assertThat(added.topology().elements()).containsAll(design.topology().elements());
    }

    @Test
    void theRuleFollowsTheRows() {
        Design design = restricted();
        assertThat(allowed(design, "fs")).containsExactly("node1", "node2");
        assertThat(nodes(design, "fs").others()).isEmpty();

        design = nodes(design, "fs").add(List.of("remote1")).apply(design);
        design = set(nodes(design, "fs"), 0, "node", "node3").apply(design);
        design = nodes(design, "fs").rows().get(1).removal().apply(design);

        assertThat(allowed(design, "fs")).containsExactly("node3", "remote1");
        assertThat(nodes(design, "fs").only()).contains(true);
        assertThat(allowed(nodes(design, "fs").restrict(false).apply(design), "fs")).hasSize(5);
    }

    @Test
    void theLastRowTakesTheRuleWithIt() {
        Design design = restricted();
        for (int i = 0; i < 2; i++) {
            design = nodes(design, "fs").rows().getFirst().removal().apply(design);
        }

        assertThat(design).isEqualTo(cluster().design());
        assertThat(nodes(design, "fs").onlyLock()).isPresent();
    }

    @Test
    void newRowsInheritExclusiveDiscovery() {
        Design design = cluster().confine("fs", "remote2").design();

        Design pair = nodes(design, "fs").add(List.of("remote1")).apply(design);

        assertThat(nodes(pair, "fs").only()).contains(true);
        assertThat(allowed(pair, "fs")).containsExactly("remote1", "remote2");
        assertThat(allowed(nodes(pair, "fs").restrict(false).apply(pair), "fs")).hasSize(5);
    }

    @Test
    void anOptInClusterLocksTheSwitch() {
        Design design = cluster().property("symmetric-cluster", "false").confine("fs", "node1").design();

        assertThat(nodes(design, "web").only()).contains(true);
        assertThat(nodes(design, "fs").restrict(false).apply(design)).isEqualTo(design);
    }

    @Test
    void swappingKeepsIdsAndNodes() {
        Design design = restricted();
        AllowedNodes list = nodes(design, "fs");

        Design swapped = list.swap(list.rows().getFirst(), list.rows().getLast()).apply(design);

        assertThat(get(swapped, LocationConstraint.class, "loc-fs-node1").place())
                .isEqualTo(new LocationConstraint.OnNode("node1", Score.of(200)));
        assertThat(swapped.topology().elements().ids()).isEqualTo(design.topology().elements().ids());
        assertThatIllegalArgumentException().isThrownBy(() -> set(list, 0, "score", "high"));
    }

    @Test
    void aRuleThatListsOtherNodesIsNeverRewritten() {
        Design both = restricted();
        Design design = Edit.remove("", List.of(Room.id(both, Constraint.class, "loc-fs-node1"))).apply(both);
        Constraint rule = get(design, Constraint.class, "location-fs");

        Design added = nodes(design, "fs").add(List.of("node3")).apply(design);

        assertThat(nodes(added, "fs").others()).containsExactly(rule);
        assertThat(nodes(added, "fs").only()).contains(false);
        assertThat(nodes(added, "fs").advice()).hasSize(1);
    }

    @Test
    void severalResourcesAreEditedTogether() {
        Design design = cluster().location("fs", "node1", "100").location("web", "node1", "50").location("web", "node2", "10").design();
        assertThat(rows(nodes(design, "fs", "web"))).containsExactly("node1 ?", "? ?");

        design = set(nodes(design, "fs", "web"), 0, "score", "70").apply(design);
        design = set(nodes(design, "fs", "web"), 1, "node", "node3").apply(design);
        design = nodes(design, "fs").restrict(true).apply(design);

        assertThat(rows(nodes(design, "fs", "web"))).containsExactly("node1 70", "node3 ?");
        assertThat(nodes(design, "fs", "web").only()).isEmpty();
    }

    @Test
    void aSecondLinkKeepsTheFirstAndAllowsNoOtherNode() {
        Design preferring = cluster().design();
        preferring = Room.best(preferring, link(preferring, "node1"));
        for (Design design : List.of(cluster().confine("fs", "remote2").design(), restricted(), preferring)) {
            List<String> before = rows(nodes(design, "fs"));
            Verdict verdict = link(design, "remote1");

            assertThat(allowed(Room.best(design, verdict), "fs")).contains("remote1");
            for (Offer offer : verdict.choices()) {
                Design after = offer.edit().apply(design);
                assertThat(rows(nodes(after, "fs"))).containsAll(before);
                assertThat(allowed(after, "fs")).isSubsetOf(Stream.concat(allowed(design, "fs").stream(), Stream.of("remote1")).toList());
            }
        }
    }

    @Test
    void banningTheOnlyNodeAllowsNoOtherNode() {
        Design design = cluster().confine("fs", "remote2").design();

        assertThat(allowed(link(design, "remote2").choices().getLast().edit().apply(design), "fs")).isEmpty();
    }

    @Test
    void aDropExtendsAListOfNodesOrReplacesItCompletely() {
        Design design = restricted();

        Verdict drop = Relocation.of(design, Room.facts(design), List.of(Room.id("fs")), Optional.of(node(design, "node3")));

        assertThat(rows(nodes(Room.best(design, drop), "fs"))).containsExactly("node3 300", "node2 200", "node1 100");
        assertThat(allowed(Room.best(design, drop), "fs")).containsExactly("node1", "node2", "node3");
        assertThat(allowed(drop.choices().getLast().edit().apply(design), "fs")).containsExactly("node3");
    }

    private static Verdict link(Design design, String node) {
        return Linking.of(design, Room.facts(design), Room.id("fs"), node(design, node));
    }

    private static ElementId node(Design design, String name) {
        return Room.facts(design).nodes().find(name).orElseThrow().element();
    }
}

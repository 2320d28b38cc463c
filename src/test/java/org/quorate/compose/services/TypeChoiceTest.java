package org.quorate.compose.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.compose.drop.Room.get;
import static org.quorate.compose.services.Inspected.nodes;
import static org.quorate.compose.services.Inspected.rows;
import static org.quorate.compose.services.Inspected.select;
import static org.quorate.compose.services.Inspected.set;
import static org.quorate.compose.services.Inspected.typed;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.analysis.resources.Actions;
import org.quorate.compose.drop.Room;
import org.quorate.model.Clone;
import org.quorate.model.Constraint;
import org.quorate.model.Design;
import org.quorate.model.Foreign;
import org.quorate.model.Nv;
import org.quorate.model.NvSet;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.model.Tag;

class TypeChoiceTest {

    private static Designs cluster() {
        return Designs.cluster().nodes(2).resource("db", "ocf:heartbeat:pgsql").resource("ip", "ocf:heartbeat:IPaddr2")
                .location("db", "node1", "100").colocation("ip", "db", "INFINITY").order("db", "ip");
    }

    @Test
    void aCloneTakesOverTheConstraintsAndGivesThemBack() {
        Design design = cluster().design();
        assertThat(new TypeChoice(select(design, "db")).change(ResourceType.CLONE).effects()).hasSize(3);

        Design cloned = typed(design, "db", ResourceType.CLONE);

        assertThat(cloned.topology().all(Constraint.class)).hasSize(3)
                .allSatisfy(constraint -> assertThat(constraint.resources()).contains("db-clone").doesNotContain("db"));
        assertThat(rows(nodes(cloned, "db"))).containsExactly("node1 100");
        assertThat(typed(cloned, "db-clone", ResourceType.SINGLE)).isEqualTo(design);
    }

    @Test
    void aPromotableCloneGetsAMonitorForEachRole() {
        Design design = typed(cluster().design(), "db", ResourceType.PROMOTABLE);

        assertThat(get(design, Clone.class, "db-clone").isPromotable()).isTrue();
        assertThat(Actions.monitors(get(design, Primitive.class, "db")).map(Actions::isOfPromoted)).containsExactlyInAnyOrder(true, false);
        assertThat(new TypeChoice(select(design, "db")).options()).extracting(Setting::attribute)
                .containsExactly("clone-max", "promoted-max", "interleave", "notify");
    }

    @Test
    void aPlainCloneKeepsNoRoleInPairsOrMonitors() {
        Design design = typed(cluster().design(), "db", ResourceType.PROMOTABLE);
        design = set(new ColocatedWith(select(design, "ip")), 0, "with-rsc-role", "Promoted").apply(design);
        design = set(new StartsAfter(select(design, "ip")), 0, "first-action", "Promote").apply(design);

        Design plain = typed(design, "db", ResourceType.CLONE);

        assertThat(get(plain, Clone.class, "db-clone").isPromotable()).isFalse();
        assertThat(rows(new ColocatedWith(select(plain, "ip")))).containsExactly("db-clone Any role INFINITY");
        assertThat(rows(new StartsAfter(select(plain, "ip")))).containsExactly("db-clone Start Mandatory");
        assertThat(Actions.monitors(get(plain, Primitive.class, "db")).map(Actions::isOfPromoted)).containsExactly(false);
    }

    @Test
    void aSingleResourceKeepsWhatItInheritedAndItsTags() {
        Design design = cluster().clone("dbs", "db").meta("dbs", "target-role", "Stopped").meta("dbs", "clone-max", "2")
                .with(new Tag(Room.id("all"), "all", List.of("dbs"), Foreign.NONE)).design();

        Design single = typed(design, "dbs", ResourceType.SINGLE);

        assertThat(get(single, Primitive.class, "db").metaAttributes()).containsExactly(NvSet.of(Nv.of("target-role", "Stopped")));
        assertThat(get(single, Tag.class, "all").references()).containsExactly("db");
    }

    @Test
    void twoConversionsChangeBothEndsOfAConstraint() {
        Design design = cluster().design();

        Design cloned = new TypeChoice(select(design, "db", "ip")).change(ResourceType.CLONE).edit().apply(design);

        assertThat(get(cloned, Constraint.class, "ord-db-ip").resources()).containsExactly("db-clone", "ip-clone");
        assertThat(new TypeChoice(select(typed(design, "db", ResourceType.CLONE), "db", "ip")).value()).isEmpty();
    }

    @Test
    void someResourcesCannotChangeTheirType() {
        Design design = cluster().resource("member").group("group", "member").guest("vm", "guest1").design();

        assertThat(new TypeChoice(select(design, "ip")).refusal(ResourceType.PROMOTABLE)).isPresent();
        assertThat(new TypeChoice(select(design, "db")).refusal(ResourceType.PROMOTABLE)).isEmpty();
        assertThat(new TypeChoice(select(design, "vm")).applies()).isFalse();
        assertThat(new TypeChoice(select(design, "member")).applies()).isFalse();
        assertThat(new TypeChoice(select(design, "member")).container().map(Resource::name)).contains("group");
        assertThat(new TypeChoice(select(design, "group")).applies()).isTrue();
    }

    @Test
    void anOptionKeepsItsFormerName() {
        Design design = cluster().clone("dbs", "db").meta("dbs", "promotable", "yes").meta("dbs", "master-max", "2").design();

        Design changed = new TypeChoice(select(design, "db")).options().get(1).change("1").apply(design);

        assertThat(get(changed, Clone.class, "dbs").metaAttributes())
                .containsExactly(NvSet.of(Nv.of("promotable", "yes"), Nv.of("master-max", "1")));
    }
}

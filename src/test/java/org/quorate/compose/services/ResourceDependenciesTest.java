package org.quorate.compose.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.compose.drop.Room.get;
import static org.quorate.compose.services.Inspected.allowed;
import static org.quorate.compose.services.Inspected.rows;
import static org.quorate.compose.services.Inspected.select;
import static org.quorate.compose.services.Inspected.set;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.compose.drop.Room;
import org.quorate.compose.services.ResourceStorage.Volume;
import org.quorate.model.ColocationConstraint;
import org.quorate.model.Components;
import org.quorate.model.Design;
import org.quorate.model.OrderConstraint;
import org.quorate.model.Primitive;
import org.quorate.model.Score;
import org.quorate.model.SharedStorage;
import org.quorate.model.SharedStorage.Lun;
import org.quorate.model.edit.Edit;

class ResourceDependenciesTest {

    private static Designs cluster() {
        return Designs.cluster().nodes(2).resource("drbd", "ocf:linbit:drbd").param("drbd", "drbd_resource", "nfs").clone("disks", "drbd")
                .meta("disks", "promotable", "true").resource("fs", "ocf:heartbeat:Filesystem").resource("web");
    }

    private static Designs withStorage() {
        return cluster().with(new SharedStorage(Room.id("san"), "san", Optional.empty(), Optional.empty(),
                List.of(new Lun("a", Optional.of("/dev/a"), Optional.empty(), List.of(), List.of(), Optional.empty()),
                        new Lun("b", Optional.empty(), Optional.empty(), List.of(), List.of(), Optional.empty())),
                List.of(), List.of()));
    }

    @Test
    void newRowsFollowThePromotedInstance() {
        Design design = cluster().design();

        design = new ColocatedWith(select(design, "fs")).add(List.of("disks", "web")).apply(design);
        design = new StartsAfter(select(design, "fs")).add(List.of("disks", "web")).apply(design);

        assertThat(rows(new ColocatedWith(select(design, "fs")))).containsExactly("disks Promoted INFINITY", "web Any role INFINITY");
        assertThat(rows(new StartsAfter(select(design, "fs")))).containsExactly("disks Promote Mandatory", "web Start Mandatory");
    }

    @Test
    void aControlChangesOnlyItsAttribute() {
        Design design = cluster().colocation("fs", "disks", "INFINITY").order("disks", "fs").design();
        ColocationConstraint colocation = design.topology().all(ColocationConstraint.class).findFirst().orElseThrow();
        OrderConstraint order = get(design, OrderConstraint.class, "ord-disks-fs");

        assertThat(set(new ColocatedWith(select(design, "fs")), 0, "score", "500").apply(design))
                .isEqualTo(Edit.put("", colocation.withScore(Optional.of(Score.of(500)))).apply(design));
        assertThat(set(new StartsAfter(select(design, "fs")), 0, "first", "web").apply(design))
                .isEqualTo(Edit.put("", order.withFirst("web")).apply(design));
        assertThat(get(set(new StartsAfter(select(design, "fs")), 0, "first-action", "Promote").apply(design), OrderConstraint.class,
                order.name()).waitingAction()).isEqualTo("start");
    }

    @Test
    void constraintsThatDoNotFitHaveNoRow() {
        Design design = cluster().order("disks", "fs").colocation("fs", "web", "INFINITY")
                .change(OrderConstraint.class, "ord-disks-fs", order -> order.withSymmetrical(Optional.of("false"))).design();
        design = Edit.put("", Components.with(design.topology().all(ColocationConstraint.class).findFirst().orElseThrow(), "nodeAttribute",
                Optional.of("rack"))).apply(design);

        for (ConstraintList<?> list : List.of(new ColocatedWith(select(design, "fs")), new StartsAfter(select(design, "fs")))) {
            assertThat(list.rows()).isEmpty();
            assertThat(list.others()).hasSize(1);
        }
    }

    @Test
    void aPrimaryThatCanRunElsewhereIsReportedWithAFix() {
        Design design = cluster().confine("fs", "node1").colocation("fs", "web", "INFINITY").design();

        Design fixed = new ColocatedWith(select(design, "fs")).advice().getFirst().fix().orElseThrow().apply(design);

        assertThat(allowed(fixed, "fs")).containsExactly("node1", "node2");
        assertThat(new ColocatedWith(select(fixed, "fs")).advice()).isEmpty();
    }

    @Test
    void aReplicatedDiskOffersBothConstraints() {
        Design design = cluster().design();
        design = storage(design).use(storage(design).volumes().getFirst(), Optional.empty()).apply(design);
        assertThat(get(design, Primitive.class, "fs").parameter("device")).contains("/dev/drbd/by-res/nfs/0");

        design = storage(design).advice().getFirst().fix().orElseThrow().apply(design);

        assertThat(rows(new ColocatedWith(select(design, "fs")))).containsExactly("disks Promoted INFINITY");
        assertThat(rows(new StartsAfter(select(design, "fs")))).containsExactly("disks Promote Mandatory");
        assertThat(storage(design).advice()).isEmpty();
        assertThat(new ResourceStorage(select(design, "web")).applies()).isFalse();
    }

    @Test
    void aVolumeAndAResourceExchangeTheDevicePath() {
        Design empty = withStorage().design();
        List<Volume> volumes = storage(empty).volumes();
        Design onFirst = storage(empty).use(volumes.getFirst(), Optional.empty()).apply(empty);
        Design typed = withStorage().param("fs", "device", "/dev/mine").design();

        assertThat(storage(onFirst).volume()).contains(volumes.getFirst());
        assertThat(paths(storage(typed).use(volumes.get(1), Optional.empty()).apply(typed))).containsExactly("/dev/a", "/dev/mine");
        assertThat(storage(typed).needsPath(volumes.get(1))).isFalse();
        assertThat(storage(empty).needsPath(volumes.get(1))).isTrue();
        assertThat(storage(onFirst).needsPath(volumes.getLast())).isTrue();

        Design added = storage(onFirst).use(volumes.getLast(), Optional.of("/dev/new")).apply(onFirst);

        assertThat(paths(added)).containsExactly("/dev/a", "", "/dev/new");
        assertThat(get(added, Primitive.class, "fs").parameter("device")).contains("/dev/new");
    }

    private static ResourceStorage storage(Design design) {
        return new ResourceStorage(select(design, "fs"));
    }

    private static List<String> paths(Design design) {
        return get(design, SharedStorage.class, "san").luns().stream().map(lun -> lun.device().orElse("")).toList();
    }
}

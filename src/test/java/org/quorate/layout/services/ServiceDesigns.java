package org.quorate.layout.services;

import static org.quorate.Designs.id;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.quorate.Designs;
import org.quorate.model.Bundle;
import org.quorate.model.ColocationConstraint;
import org.quorate.model.Design;
import org.quorate.model.Foreign;
import org.quorate.model.OrderConstraint;
import org.quorate.model.Score;
import org.quorate.model.Tag;

/// Designs for the tests and the benchmark of the Services view.
public final class ServiceDesigns {

    private ServiceDesigns() {
    }

    /// Returns a cluster with a fold, promotable clones, a group, a bundle, tags and a disabled resource.
    public static Designs showcase(int guests) {
        Designs designs = Designs.cluster().hosts(4).fenceEach();
        designs.resource("dlm", "ocf:pacemaker:controld").resource("lvmlockd", "ocf:heartbeat:lvmlockd").group("locking", "dlm", "lvmlockd")
                .clone("locking-clone", "locking");
        cloned(designs, "vm-lv", "ocf:heartbeat:LVM-activate");
        cloned(designs, "gfs2", "ocf:heartbeat:Filesystem").param("gfs2", "fstype", "gfs2");
        cloned(designs, "libvirtd", "systemd:libvirtd");
        chain(designs, "locking-clone", "vm-lv-clone", "gfs2-clone");
        List<String> machines = new ArrayList<>(List.of("locking-clone", "vm-lv-clone", "gfs2-clone", "libvirtd-clone"));
        for (int i = 1; i <= guests; i++) {
            String number = (i < 10 ? "0" : "") + i;
            designs.guest("vm-guest" + number, "guest" + number).resource("web" + number, "ocf:heartbeat:apache").confine("web" + number,
                    "guest" + number);
            chain(designs, "gfs2-clone", "vm-guest" + number);
            chain(designs, "libvirtd-clone", "vm-guest" + number);
            machines.addAll(List.of("vm-guest" + number, "web" + number));
        }
        tag(designs, "Virtual-machines", machines);

        promotable(designs, "drbd-nfs", "ocf:linbit:drbd", "node2", "node1").resource("nfs-fs", "ocf:heartbeat:Filesystem")
                .resource("nfs-server", "ocf:heartbeat:nfsserver").resource("nfs-export", "ocf:heartbeat:exportfs")
                .resource("nfs-vip", "ocf:heartbeat:IPaddr2").group("nfs-group", "nfs-server", "nfs-export", "nfs-vip");
        afterPromotion(designs, "drbd-nfs-clone", "nfs-fs");
        cloned(designs, "nfs-mount", "ocf:heartbeat:Filesystem").confine("nfs-mount-clone", "node3").confine("nfs-mount-clone", "node4")
                .resource("backup", "systemd:backup").order("nfs-group", "nfs-mount-clone");
        chain(designs, "nfs-fs", "nfs-group");
        chain(designs, "nfs-mount-clone", "backup");
        tag(designs, "NFS", List.of("drbd-nfs-clone", "nfs-fs", "nfs-group", "nfs-mount-clone", "backup"));

        promotable(designs, "pgsql", "ocf:pacemaker:Stateful", "node3", "node4").resource("pg-vip", "ocf:heartbeat:IPaddr2")
                .resource("pg-dump", "systemd:pg-dump");
        afterPromotion(designs, "pgsql-clone", "pg-vip");
        cloned(designs, "pgbouncer", "systemd:pgbouncer").confine("pgbouncer-clone", "node1").confine("pgbouncer-clone", "node2")
                .with(new Bundle(id("shop-bundle"), "shop-bundle", Optional.empty(),
                        new Bundle.Container("podman", Map.of("image", "shop", "replicas", "2")),
                        Optional.empty(), Optional.empty(), Optional.empty(), List.of(), List.of(), Foreign.NONE))
                .resource("shop-vip", "ocf:heartbeat:IPaddr2").order("pg-vip", "pgbouncer-clone").order("pgbouncer-clone", "shop-bundle")
                .order("nfs-group", "shop-bundle").colocation("shop-vip", "shop-bundle", "INFINITY");
        designs.with(new ColocationConstraint(id("dump"), "dump", "pg-dump", Optional.empty(), "pgsql-clone", Optional.of("Promoted"),
                Optional.of(Score.MINUS_INFINITY), Optional.empty(), Optional.empty(), Foreign.NONE));
        tag(designs, "Shop", List.of("pgsql-clone", "pg-vip", "pg-dump", "pgbouncer-clone", "shop-bundle", "shop-vip"));

        designs.resource("reports-lv", "ocf:heartbeat:LVM-activate").meta("reports-lv", "target-role", "Stopped")
                .resource("reports-fs", "ocf:heartbeat:Filesystem").resource("reports-db", "ocf:heartbeat:mysql")
                .resource("reports-app", "ocf:heartbeat:tomcat");
        chain(designs, "reports-lv", "reports-fs", "reports-db", "reports-app");
        tag(designs, "Reporting", List.of("reports-lv", "reports-fs", "reports-db", "reports-app"));
        cloned(designs, "ping", "ocf:pacemaker:ping");
        for (String clone : List.of("locking-clone", "vm-lv-clone", "gfs2-clone", "libvirtd-clone", "ping-clone")) {
            IntStream.rangeClosed(1, 4).forEach(node -> designs.confine(clone, "node" + node));
        }
        return designs;
    }

    /// Returns 20 applications of 25 different resources each, with 1,000 constraints within and between them.
    public static Design large() {
        Random random = new Random(500);
        Designs designs = Designs.cluster().hosts(8).fenceEach();
        for (int application = 0; application < 20; application++) {
            List<String> names = new ArrayList<>();
            for (int i = 0; i < 25; i++) {
                String name = "app" + application + "-service" + i;
                designs.resource(name, "systemd:" + name);
                if (i > 0) {
                    int primary = Math.max(0, i - 1 - random.nextInt(6));
                    designs.order(names.get(primary), name);
                    if (i <= 19) {
                        designs.colocation(name, names.get(primary), "INFINITY");
                    }
                    if (i > 18) {
                        designs.order(names.get(random.nextInt(primary)), name);
                    }
                }
                names.add(name);
            }
            designs.order(application == 0 ? names.getFirst() : "app" + application / 2 + "-service1",
                    names.get(application == 0 ? 18 : 12));
            tag(designs, "app" + application, names);
        }
        return designs.design();
    }

    /// Orders and colocates each resource after the previous one.
    public static void chain(Designs designs, String... names) {
        for (int i = 1; i < names.length; i++) {
            designs.order(names[i - 1], names[i]).colocation(names[i], names[i - 1], "INFINITY");
        }
    }

    public static Designs tag(Designs designs, String name, List<String> resources) {
        return designs.with(new Tag(id(name), name, resources, Foreign.NONE));
    }

    private static Designs cloned(Designs designs, String name, String agent) {
        return designs.resource(name, agent).clone(name + "-clone", name);
    }

    private static Designs promotable(Designs designs, String name, String agent, String first, String second) {
        return designs.resource(name, agent).clone(name + "-clone", name).meta(name + "-clone", "promotable", "true")
                .meta(name + "-clone", "notify", "true")
                .confine(name + "-clone", first).confine(name + "-clone", second);
    }

    private static void afterPromotion(Designs designs, String clone, String name) {
        designs.with(new OrderConstraint(id("promote-" + name), "promote-" + name, clone, Optional.of("promote"), name,
                Optional.of("start"), Optional.empty(),
                Optional.empty(), Foreign.NONE))
                .with(new ColocationConstraint(id("with-" + name), "with-" + name, name, Optional.empty(), clone, Optional.of("Promoted"),
                        Optional.of(Score.INFINITY), Optional.empty(), Optional.empty(), Foreign.NONE));
    }
}

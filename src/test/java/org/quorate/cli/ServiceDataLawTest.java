package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/// A service that keeps data and moves meets a goal only if the design says how its data follows. Other services need nothing.
class ServiceDataLawTest {

    private static final List<String> KEEPERS = List.of("ocf:heartbeat:mysql", "ocf:heartbeat:pgsql", "systemd:postgresql@15-main",
            "systemd:mongod", "systemd:slapd", "systemd:smb", "systemd:nfs-server");
    private static final List<String> OTHERS = List.of("systemd:nginx", "ocf:pacemaker:Dummy", "systemd:shop");
    private static final int AGENTS_FOR_EACH_LAYOUT = 3;

    private static final String MOUNT = mount("/dev/mapper/data", "xfs");
    private static final String GROUP = ", {group: all, members: [fs, app]}";
    private static final String ORDER = ", {order: o, first: fs, then: app}";
    private static final String DRBD = """
            , {primitive: drbd, agent: "ocf:linbit:drbd", parameters: {drbd_resource: r0}}, \
            {clone: disks, of: drbd, meta: {promotable: "true", notify: "true"}}""";
    private static final String ON_DRBD = """
            {colocation: c, resource: all, with: disks, withRole: Promoted, score: INFINITY}, \
            {order: o, first: disks, firstAction: promote, then: all, thenAction: start}""";
    private static final String GUESTS = """
            {primitive: vm1..vm2, agent: "ocf:heartbeat:VirtualDomain", machine: "g{n}", parameters: {config: "/etc/g{n}.xml"}, \
            meta: {remote-node: "g{n}", remote-addr: "192.0.2.1{n}"}}""";
    private static final String OWN_DISKS = "{name: g1..g2, storage: [san]}";
    private static final String IN_FIRST_GUEST = "{location: l1, resource: app, node: g1, score: 50, discovery: exclusive}";
    private static final String IN_BOTH_GUESTS =
            IN_FIRST_GUEST + ", {location: l2, resource: app, node: g2, score: 50, discovery: exclusive}";

    /// @param losesData whether `app` would start without its data after a host failure
    private record Layout(String name, boolean losesData, String service, String vms, String resources, String constraints) {

        String text(String agent, String kind) {
            return """
                    quorate: 6
                    goals: [{services: [%s], survive: [%s]}]
                    topology:
                      hosts: [{name: n1..n3, hypervisor: KVM, controller: {address: "198.51.100.{n}"}}]
                      storage: [{name: san, protocol: FC, luns: [{name: data, device: /dev/mapper/data}, {name: images}]}]
                      virtualMachines: [%s]
                    cluster:
                      name: demo
                      nodes: [{node: n1..n3, addresses: ["192.0.2.{n}"]}]
                      resourceDefaults: {resource-stickiness: 100}
                      resources: [{primitive: app, agent: "%s"}, %s]
                      constraints: [%s]
                      fencing: {by: [controller], secret: bmc}
                    """.formatted(service, kind, vms, agent, resources, constraints);
        }
    }

    private static final Layout ALONE = new Layout("alone", true, "app", "", "", "");
    private static final Layout BESIDE_OTHER_DATA = new Layout("file system of another service", true, "app", "",
            MOUNT + ", {primitive: web, agent: 'systemd:apache2'}, {group: other, members: [fs, web]}", "");
    private static final List<Layout> LAYOUTS = List.of(ALONE, BESIDE_OTHER_DATA,
            new Layout("file system in memory", true, "all", "", mount("tmpfs", "tmpfs") + GROUP, ""),
            new Layout("one instance", true, "one", "", "{clone: one, of: app, meta: {clone-max: 1}}", ""),
            new Layout("needed by the service", true, "web", "", "{primitive: web, agent: 'systemd:shop'}",
                    "{order: o, first: app, then: web}"),
            new Layout("two guests", true, "app", OWN_DISKS, GUESTS, IN_BOTH_GUESTS),
            new Layout("group", false, "all", "", MOUNT + GROUP, ""),
            new Layout("colocated", false, "app", "", MOUNT, "{colocation: c, resource: app, with: fs, score: INFINITY}" + ORDER),
            new Layout("followed", false, "app", "", MOUNT, "{colocation: c, resource: fs, with: app, score: INFINITY}" + ORDER),
            new Layout("share", false, "all", "", mount("192.0.2.200:/data", "nfs") + GROUP, ""),
            new Layout("DRBD", false, "all", "", mount("/dev/drbd0", "xfs") + GROUP + DRBD, ON_DRBD),
            new Layout("instance on each node", false, "each", "", "{clone: each, of: app}", ""),
            new Layout("one guest", false, "app", OWN_DISKS, GUESTS, IN_FIRST_GUEST),
            new Layout("two guests with one disk", false, "app", "{name: g1..g2, disks: [/dev/mapper/data]}", GUESTS, IN_BOTH_GUESTS));

    private static String mount(String device, String type) {
        return "{primitive: fs, agent: 'ocf:heartbeat:Filesystem', parameters: {device: '%s', directory: /srv/data, fstype: %s}}"
                .formatted(device, type);
    }

    private static List<String> conditionsOfApp(String design) {
        JsonNode goals = CheckAnswer.typing(design).json().path("goals");
        assertThat(goals).as(design).hasSize(1);
        return goals.get(0).path("conditions").valueStream().filter(each -> each.path("object").asString().equals("app"))
                .map(each -> each.path("fact").asString()).distinct().toList();
    }

    @Test
    void exactlyTheDataThatWouldStayBehindIsACondition() {
        Random random = new Random(96);
        List<String> violations = new ArrayList<>();
        for (Layout layout : LAYOUTS) {
            for (int i = 0; i < AGENTS_FOR_EACH_LAYOUT; i++) {
                List<String> agents = i == 0 ? OTHERS : KEEPERS;
                String agent = agents.get(random.nextInt(agents.size()));
                List<String> expected = layout.losesData() && KEEPERS.contains(agent) ? List.of("volume") : List.of();
                if (!conditionsOfApp(layout.text(agent, "host")).equals(expected)) {
                    violations.add(layout.name() + ": " + agent);
                }
            }
        }
        assertThat(violations).isEmpty();
    }

    @Test
    void theConditionNamesTheDataAndCanBeAccepted() {
        String design = ALONE.text("ocf:heartbeat:mysql", "host");
        String accepted = design + "settings: {waivers: [{rule: GOAL-01, object: app, failure: 'assumed:volume', reason: r}]}\n";

        assertThat(CheckAnswer.typing(design).json().path("goals").toString()).contains("the data of app is shared or replicated");
        assertThat(GoalCases.verdicts(CheckAnswer.typing(accepted))).containsExactly("app host accepted");
    }

    @Test
    void aCrashNeedsTheDataOnlyIfTheServiceThenMoves() {
        String design = ALONE.text("ocf:heartbeat:mysql", "crash");

        assertThat(conditionsOfApp(design)).isEmpty();
        assertThat(conditionsOfApp(design.replace("stickiness: 100", "stickiness: 100, migration-threshold: 1"))).containsExactly("volume");
    }

    @Test
    void dataThatIsNotLocatedMayBeOnAnyStorage() {
        assertThat(conditionsOfApp(BESIDE_OTHER_DATA.text("ocf:heartbeat:mysql", "storage"))).containsExactly("volume");
        assertThat(conditionsOfApp(BESIDE_OTHER_DATA.text("systemd:shop", "storage"))).isEmpty();
    }
}

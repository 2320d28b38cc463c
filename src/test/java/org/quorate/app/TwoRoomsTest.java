package org.quorate.app;

import static javafx.scene.input.KeyCode.ENTER;
import static javafx.scene.input.KeyCode.TAB;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.app.widget.grid.EditableGrid;
import org.quorate.compose.table.Table;
import org.quorate.export.ExportOptions;
import org.quorate.export.pcs.OfflineBuild;
import org.quorate.export.pcs.PcsExporter;
import org.quorate.model.Design;
import org.quorate.model.FencingLevel;
import org.quorate.model.Host;
import org.quorate.model.Primitive;
import org.quorate.model.Rack;
import org.quorate.model.Sbd;
import org.quorate.model.SharedStorage;
import org.quorate.rules.Checker;
import org.quorate.rules.catalogue.RuleCatalogue;
import org.quorate.simulate.Placement;

/// Designs a cluster in two server rooms, in the window alone, and counts the actions: three KVM hosts and a quorum device; six guest
/// nodes with a promotable PostgreSQL pair, its floating IP address and four web servers; an opaque VM; two pairs of remote nodes with
/// two shared file systems each; IPMI, then PDUs. Every outlet, PDU address and first address of a range is typed.
///
/// Needs a screen of 1600 x 1000. On a smaller one, the fitted canvas does not show file systems as boxes to click.
@Tag("xvfb")
@ExtendWith(WindowExtension.class)
class TwoRoomsTest {

    private static final int MOST_ACTIONS = 120;
    private static final int MOST_ACTIONS_WITH_TABLES = 80;
    private static final String TABLE_VIEW = "Shortcut+Alt+4";
    private static final Path SHEETS = Path.of("src/test/resources/trials").toAbsolutePath();
    /// The cabling plan. Both power supplies of a host use the outlet with the same number.
    private static final Map<String, String> OUTLETS =
            Map.of("node1", "3", "node2", "4", "node3", "7", "remote1", "9", "remote2", "12", "remote3", "15", "remote4", "18");
    private static final Map<String, String> PDU_ADDRESSES =
            Map.of("pdu-1", "10.20.9.201", "pdu-2", "10.20.9.202", "pdu-3", "10.20.9.211", "pdu-4", "10.20.9.212");

    @Test
    void isDesignedInTheWindowAndBuiltByPcs(TestWindow window, @TempDir Path folder) throws Exception {
        try (TutorialUser screen = new TutorialUser(window)) {
            TrialUser user = new TrialUser(screen);
            plan(user);
            addServices(user);
            addFileSystems(user);
            setUpFencing(user, screen);
            resolveErrors(user, screen);
            user.select("remote1", "remote2", "remote3", "remote4");
            export(user);
            assertThat(user.actions()).hasSizeLessThanOrEqualTo(MOST_ACTIONS);
        }
        assertResult(window, "vm1", List.of(), folder);
    }

    /// The administrator's spreadsheets list the hosts with their cabling, and the VMs. Writing them is not counted.
    @Test
    void isDesignedFromSpreadsheetsInTheTableView(TestWindow window, @TempDir Path folder) throws Exception {
        try (TutorialUser screen = new TutorialUser(window)) {
            TrialUser user = new TrialUser(screen);
            user.pressAndName("Shortcut+O", SHEETS.resolve("two-rooms-hosts.csv").toString());
            user.click("Import");
            user.pressAndName("Shortcut+Shift+I", SHEETS.resolve("two-rooms-vms.csv").toString());
            user.click("Import");
            user.press(TABLE_VIEW);
            addServicesInTables(user);
            addFileSystemsInTables(user);
            user.chooseFromMenuBar("Cluster", "Set up fencing…");
            user.click("Add level");
            user.click("Apply");
            resolveErrors(user, screen);
            selectResources(user, "remote1", "remote4");
            export(user);
            assertThat(user.actions()).hasSizeLessThanOrEqualTo(MOST_ACTIONS_WITH_TABLES);
        }
        assertResult(window, "vm-vm1", List.of("/dev/disk/by-id/san-1-sbd"), folder);
    }

    private static void addServicesInTables(TrialUser user) throws TimeoutException {
        user.clickOn("table-part-vms");
        user.selectRows("vms", "guest1", "guest2");
        insert(user, "pgsql");
        user.chooseOffer("A promotable clone");
        user.press(TABLE_VIEW);
        user.selectCells("resources", "parameters", "pgsql", "pgsql");
        user.type(TAB, "rep_mode=sync node_list='guest1 guest2' master_ip=10.20.0.200");
        insert(user, "vip");
        user.type(ENTER, "10.20.0.200");
        selectResources(user, "vm-guest3", "vm-guest6");
        insert(user, "nginx");
        user.chooseOffer("A clone");
    }

    private static void addFileSystemsInTables(TrialUser user) throws TimeoutException {
        for (int first : List.of(1, 3)) {
            selectResources(user, "remote" + first, "remote" + (first + 1));
            addTwoFileSystems(user, first);
        }
        selectResources(user, "filesystem", "filesystem4");
        insert(user, "shared storage");
    }

    /// Inserting an object shows it in the Hardware view, so each selection returns to the table first.
    private static void selectResources(TrialUser user, String first, String last) throws TimeoutException {
        user.press(TABLE_VIEW);
        user.clickOn("table-tab-resources");
        user.selectRows("resources", first, last);
    }

    /// @param sbdDisks those that advice has added
    private static void assertResult(TestWindow window, String opaqueVm, List<String> sbdDisks, Path folder) throws Exception {
        Design design = TestWindow.read(window.home().resolve("rooms.yaml"));

        assertThat(errors(design)).isEmpty();
        assertThat(design.settings().waivers()).isEmpty();
        assertHardware(design, sbdDisks);
        assertPlacement(design, opaqueVm);
        assertThat(Files.readString(window.home().resolve("remotes.xml"))).contains("id=\"remote1\"", "id=\"remote2\"", "id=\"remote3\"",
                "id=\"remote4\"").doesNotContain("id=\"pgsql\"");
        // The window's script can be for Debian 13, whose pcs is newer than the one that builds it here.
        assertThat(window.home().resolve("rooms.sh")).content().contains("node1", "remote4");
        OfflineBuild.assertBuilds(design, new PcsExporter().export(design, ExportOptions.DEFAULT.withTarget("pcs-0.11")).text(), folder);
    }

    private static void plan(TrialUser user) throws TimeoutException {
        user.press("Shortcut+Alt+N");
        // name, sites, racks, feeds; then the number and first address of cluster, remote and guest nodes
        user.type(TAB, "rooms", "2", "2", "2", "3", "10.20.0.11", "4", "10.20.0.61", "6", "10.20.0.101");
        user.clickOn("plan-second-link");
        user.press("Shortcut+A");
        user.type(TAB, "10.20.1.11");
        user.press("Tab");
        user.type(TAB, "10.20.9.11");
        user.clickOn("plan-quorum-host");
        user.press("Shortcut+A");
        user.type(ENTER, "qnetd.example.com");
    }

    private static void addServices(TrialUser user) throws TimeoutException {
        user.select("node2");
        insert(user, "managed vm");

        user.select("guest1", "guest2");
        insert(user, "pgsql");
        user.chooseOffer("A promotable clone");
        for (List<String> parameter : List.of(List.of("rep_mode", "sync"), List.of("node_list", "guest1 guest2"),
                List.of("master_ip", "10.20.0.200"))) {
            user.clickOn("find-parameter");
            user.type(ENTER, parameter.getFirst(), parameter.getLast());
        }
        insert(user, "vip");
        user.type(ENTER, "10.20.0.200");

        user.select("guest3", "guest4", "guest5", "guest6");
        insert(user, "nginx");
        user.chooseOffer("A clone");
    }

    private static void addFileSystems(TrialUser user) throws TimeoutException {
        for (int first : List.of(1, 3)) {
            user.select("remote" + first, "remote" + (first + 1));
            addTwoFileSystems(user, first);
        }
        // the whole design is too small to show resources
        user.press("Shortcut+Equals");
        user.select("filesystem", "filesystem2", "filesystem3", "filesystem4");
        insert(user, "shared storage");
        user.press("Shortcut+1");
    }

    private static void addTwoFileSystems(TrialUser user, int first) throws TimeoutException {
        insert(user, "filesystem");
        user.chooseOffer("fails over");
        user.type(TAB, "/dev/mapper/lun" + first, "/srv/data" + first, "xfs");
        user.press("Shortcut+D");
        user.type(TAB, "/dev/mapper/lun" + (first + 1), "/srv/data" + (first + 1));
    }

    private static void insert(TrialUser user, String name) throws TimeoutException {
        user.press("Insert");
        user.type(ENTER, name);
    }

    /// Reads from the cabling plan the value that the cell at the cursor asks for.
    private static void setUpFencing(TrialUser user, TutorialUser screen) throws TimeoutException {
        user.chooseFromMenuBar("Cluster", "Set up fencing…");
        user.click("Add level");
        EditableGrid<?> grid = (EditableGrid<?>) screen.find("fencing-table");
        for (int i = 0; i < 2 * OUTLETS.size() + PDU_ADDRESSES.size(); i++) {
            Table.Position at = grid.range().cursor();
            boolean isOutlet = grid.table().columns().get(at.column()).title().equals("Outlet");
            String owner = grid.table().cell(new Table.Position(at.row(), isOutlet ? 0 : at.column() - 2)).text();
            user.type(ENTER, Optional.ofNullable((isOutlet ? OUTLETS : PDU_ADDRESSES).get(owner)).orElseThrow());
        }
        user.click("Apply");
    }

    /// Goes to the first error and applies its fix, also if a preview asks again.
    private static void resolveErrors(TrialUser user, TutorialUser screen) throws TimeoutException {
        for (int round = 0; round < 4 && !errors(screen.design()).isEmpty(); round++) {
            Design before = screen.design();
            user.press("F8");
            user.press("Alt+Enter");
            if (screen.design().equals(before)) {
                user.press("Alt+Enter");
            }
        }
    }

    private static List<String> errors(Design design) {
        return new Checker(RuleCatalogue.standard()).check(design).errors();
    }

    private static void export(TrialUser user) throws TimeoutException {
        user.pressAndName("Shortcut+S", "rooms.yaml");
        user.press("Shortcut+Shift+E");
        user.chooseFromList("export-style", "Guarded, with a plan");
        user.clickAndName("Save…", "rooms.sh");
        user.click("CIB");
        user.clickOn("export-part");
        user.clickAndName("Save…", "remotes.xml");
    }

    private static void assertHardware(Design design, List<String> sbdDisks) {
        assertThat(List.of("node1", "node2", "node3", "remote1", "remote2", "remote3", "remote4")).extracting(name -> design.topology()
                .find(design.topology().named(Host.class, name).orElseThrow().place(), Rack.class).flatMap(Rack::site).orElseThrow()
                .value())
                .containsExactly("site1", "site2", "site1", "site2", "site1", "site2", "site1");
        assertThat(design.topology().quorumDevice().orElseThrow().host()).contains("qnetd.example.com");
        OUTLETS.forEach((node, outlet) -> {
            Host host = design.topology().named(Host.class, node).orElseThrow();
            assertThat(host.supplies()).extracting(supply -> supply.outlet().orElseThrow()).containsExactly(outlet, outlet);
            assertThat(design.topology().all(FencingLevel.class).filter(level -> level.target().equals(new FencingLevel.NodeTarget(node)))
                    .map(level -> level.index() + " " + level.devices())).contains("1 [fence-" + node + "]",
                            "2 " + host.supplies().stream().map(supply -> "fence-" + supply.source().orElseThrow().value()).toList());
        });
        Stream<String> data = Stream.of("/dev/mapper/lun1", "/dev/mapper/lun2", "/dev/mapper/lun3", "/dev/mapper/lun4");
        assertThat(design.topology().all(SharedStorage.class).flatMap(storage -> storage.luns().stream())
                .flatMap(lun -> lun.device().stream()))
                .containsExactlyElementsOf(Stream.concat(data, sbdDisks.stream()).toList());
        assertThat(design.topology().cluster().sbd().map(Sbd::disks).orElse(List.of())).isEqualTo(sbdDisks);
    }

    private static void assertPlacement(Design design, String opaqueVm) {
        Facts facts = Facts.of(design.topology());
        Placement placement = Placement.estimate(facts);

        assertThat(placement.nodes()).doesNotContainValue(Optional.empty());
        assertThat(allowed(facts, "pgsql")).containsExactly("guest1", "guest2");
        assertThat(placement.promoted()).singleElement()
                .satisfies(primary -> assertThat(placement.node("ip1")).isEqualTo(placement.node(primary)));
        assertThat(List.of(0, 1, 2, 3)).extracting(instance -> placement.node("nginx:" + instance).orElseThrow())
                .containsExactlyInAnyOrder("guest3", "guest4", "guest5", "guest6");
        for (int number = 1; number <= 4; number++) {
            assertThat(allowed(facts, number == 1 ? "filesystem" : "filesystem" + number))
                    .isEqualTo(number <= 2 ? List.of("remote1", "remote2") : List.of("remote3", "remote4"));
        }
        assertThat(design.topology().named(Primitive.class, opaqueVm).orElseThrow().guestNode()).isEmpty();
        assertThat(allowed(facts, opaqueVm)).containsExactly("node1", "node2", "node3");
    }

    private static List<String> allowed(Facts facts, String resource) {
        return facts.nodes().all().stream()
                .filter(node -> facts.locations().allows(facts.resources().outermost(facts.resources().find(resource).orElseThrow()), node))
                .map(Node::name).toList();
    }
}

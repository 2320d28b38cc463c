package org.quorate.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import javafx.geometry.Bounds;
import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.control.MenuButton;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.MachineRole;
import org.quorate.app.panel.palette.PaletteMouse;
import org.quorate.app.view.canvas.CanvasView;
import org.quorate.compose.addresses.Numbering;
import org.quorate.finding.Finding;
import org.quorate.finding.Severity;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Machine;
import org.quorate.model.Primitive;
import org.quorate.rules.Checker;
import org.quorate.rules.catalogue.RuleCatalogue;
import org.quorate.simulate.Placement;

/// Draws a cluster with the pointer on a small screen, and counts the actions. `-Dblank.pictures=FOLDER` also writes pictures.
@ExtendWith(WindowExtension.class)
class BlankCanvasTest {

    /// A screen of 1366 x 768 without a title bar and a task bar.
    private static final double WIDTH = 1366;
    private static final double HEIGHT = 700;
    private static final int MOST_ACTIONS = 15;
    private static final int MOST_ACTIONS_TO_EXPORT = 44;

    private TestWindow window;
    private CanvasView canvas;
    private Point2D formerSize;
    private int actions;

    @BeforeEach
    void shrink(TestWindow shown) {
        window = shown;
        canvas = window.lookup("#canvas").query();
        formerSize = new Point2D(window.stage().getWidth(), window.stage().getHeight());
        resize(WIDTH, HEIGHT);
    }

    @AfterEach
    void restore() {
        resize(formerSize.getX(), formerSize.getY());
    }

    @Test
    void theCommonEntriesNeedNoScrolling() {
        assertThat(window.lookup(".palette-item").queryAllAs(Node.class)).hasSize(16).allMatch(entry -> isInView(entry, "#palette"));
        assertThat(isInView(window.lookup("#palette-more").query(), "#palette")).isTrue();
    }

    @Test
    @Tag("xvfb")
    void clicksDrawEveryRoleAndTwoServices() throws Exception {
        for (String entry : List.of("cluster-node", "cluster-node", "cluster-node", "remote-node", "remote-node", "guest-node",
                "guest-node",
                "managed-vm")) {
            window.clickOn("#palette-" + entry);
            done();
        }
        addService("web-server", "guest1");
        addService("database", "guest2");
        picture("clicked");

        assertThat(actions).isLessThanOrEqualTo(MOST_ACTIONS);
        assertThat(window.design().topology().all(Machine.class).map(each -> window.session().facts().nodes().role(each.id())))
                .containsExactly(MachineRole.MEMBER, MachineRole.MEMBER, MachineRole.MEMBER, MachineRole.REMOTE, MachineRole.REMOTE,
                        MachineRole.GUEST, MachineRole.GUEST, MachineRole.OPAQUE);
        assertThat(window.design().topology().all(Primitive.class).map(each -> each.agent().type())).endsWith("nginx", "pgsql");
        assertThat(window.design().topology().all(Machine.class)).allMatch(each -> canvas.getLayoutBounds().contains(card(each.name())));
        assertThat(new Checker(RuleCatalogue.standard()).check(window.design()).findings()).filteredOn(each -> each.severity()
                != Severity.INFO)
                .as("only what the cards show: no fencing").extracting(Finding::rule).containsExactly("FEN-02");
        assertStartsWith("pgsql", "#field-name", "#field-agent");
        for (String machine : List.of("guest1", "vm1", "remote1")) {
            assertStartsWith(machine, "#field-name", "#field-role", "#field-agent");
        }
        assertStartsWith("node1", "#field-name", "#field-role");
    }

    @Test
    @Tag("xvfb")
    void aNamedClusterIsCabledFencedAndExported() throws Exception {
        try (TutorialUser screen = new TutorialUser(window)) {
            Frames.after(() -> {
                screen.front().getWindow().setWidth(WIDTH);
                screen.front().getWindow().setHeight(HEIGHT);
            });
            TrialUser user = new TrialUser(screen);
            user.press("Shortcut+N");
            user.click("Empty design");
            user.fill("Cluster name", "mailhub");
            drawMailHub(user);

            user.clickOn("status-cables");
            user.click("Add cables");
            user.clickOn("status-fencing");
            user.click("Apply");

            user.select("imapvm");
            user.press("Shortcut+Shift+E");
            user.clickAndName("Save…", "mailhub.sh");
            user.click("CIB");
            user.clickOn("export-part");
            user.clickAndName("Save…", "imapvm.xml");

            assertThat(user.actions()).hasSizeLessThanOrEqualTo(MOST_ACTIONS_TO_EXPORT);
            assertMailHub(screen.design());
        }
    }

    private static void drawMailHub(TrialUser user) throws TimeoutException {
        addNamed(user, "cluster-node", "heron1");
        user.clickOn("palette-cluster-node");
        user.clickOn("palette-cluster-node");
        addNamed(user, "remote-node", "relay1");
        user.clickOn("palette-remote-node");
        addNamed(user, "guest-node", "imapvm");
        addNamed(user, "guest-node", "ldapvm");
        addNamed(user, "managed-vm", "winlic");

        user.select("relay1", "relay2");
        user.clickOn("palette-service");
        user.type(KeyCode.ENTER, "systemd:postfix");
        user.chooseOffer("fails over");
        user.select("imapvm");
        user.clickOn("palette-service");
        user.type(KeyCode.ENTER, "systemd:dovecot");
    }

    private static void addNamed(TrialUser user, String entry, String name) throws TimeoutException {
        user.clickOn("palette-" + entry);
        user.type(KeyCode.ENTER, name);
    }

    private void assertMailHub(Design design) {
        Facts facts = Facts.of(design.topology());
        assertThat(design.topology().cluster().name()).isEqualTo("mailhub");
        assertThat(design.topology().all(Machine.class).map(Machine::name))
                .containsExactly("heron1", "heron2", "heron3", "relay1", "relay2", "imapvm", "ldapvm", "winlic");
        assertThat(new Numbering(design, facts).lacking()).isEmpty();
        assertThat(Placement.estimate(facts).node("postfix")).get().isIn("relay1", "relay2");
        assertThat(Placement.estimate(facts).node("dovecot")).contains("imapvm");
        assertThat(new Checker(RuleCatalogue.standard()).check(design).findings())
                .noneMatch(finding -> finding.severity() == Severity.ERROR || finding.rule().equals("REM-25"));
        assertThat(window.home().resolve("mailhub.sh")).content().contains("relay1 10.0.2.14", "relay2 10.0.2.15",
                "/etc/libvirt/qemu/ldapvm.xml", "/etc/libvirt/qemu/winlic.xml");
        assertThat(window.home().resolve("imapvm.xml")).content().contains("/etc/libvirt/qemu/imapvm.xml", "10.0.2.16")
                .doesNotContain("ldapvm");
    }

    @Test
    void droppedCardsStayInTheirRows() throws Exception {
        drop("cluster-node", canvas.localToScene(30, 40));
        drop("cluster-node", canvas.localToScene(300, 40));
        drop("remote-node", canvas.localToScene(30, 130));
        drop("remote-node", canvas.localToScene(300, 130));
        drop("guest-node", heading("node1"));
        addService("web-server", "guest1");
        picture("dropped");

        assertThat(card("remote1").getMinY()).isGreaterThan(card("node1").getMaxY()).isEqualTo(card("remote2").getMinY());
    }

    @Test
    void theRoleIsChangedInTheInspector() throws Exception {
        window.fire("#palette-cluster-node");
        window.fire("#palette-managed-vm");
        MenuButton role = window.lookup("#field-role").query();
        assertThat(role.getText()).isEqualTo("Managed VM");
        Frames.after(role.getItems().filtered(item -> item.getText().equals("Guest node")).getFirst()::fire);
        window.settle();
        picture("role");

        assertThat(role.getText()).isEqualTo("Guest node");
        assertThat(window.labels("#role-result")).containsExactly("vm1 is now a guest node.");
        assertThat(window.session().steps()).endsWith("Convert vm1 to guest node");
    }

    private void addService(String entry, String node) throws TimeoutException {
        drop(entry, heading(node));
        window.push(KeyCode.ENTER);
        done();
    }

    private void drop(String entry, Point2D onto) throws TimeoutException {
        PaletteMouse.drag(window.lookup("#palette-" + entry).query(), onto);
        done();
    }

    private void done() throws TimeoutException {
        actions++;
        window.settle();
        Frames.pass();
    }

    private void assertStartsWith(String name, String... fields) throws TimeoutException, IOException {
        window.select(id(name));
        window.settle();
        Frames.pass();
        picture("inspector-" + name);
        List<Node> first = Stream.of(fields).<Node>map(window.lookup("#inspector").query()::lookup).toList();
        assertThat(first).as(name).allMatch(field -> isInView(field, "#inspector"));
        assertThat(first.stream().map(field -> field.localToScene(0, 0).getY())).as(name).isSorted();
    }

    private boolean isInView(Node node, String panel) {
        Node around = window.lookup(panel).query();
        return around.localToScene(around.getLayoutBounds()).contains(node.localToScene(node.getLayoutBounds()));
    }

    private ElementId id(String name) {
        return window.design().topology().elements().stream().filter(each -> each.name().equals(name)).map(Element::id).findFirst()
                .orElseThrow();
    }

    private Bounds card(String name) {
        return canvas.boundsOf(id(name)).orElseThrow();
    }

    private Point2D heading(String name) {
        return canvas.localToScene(card(name).getCenterX(), card(name).getMinY() + 8);
    }

    private void resize(double width, double height) {
        Frames.after(() -> {
            window.stage().setWidth(width);
            window.stage().setHeight(height);
        });
        Frames.pass();
    }

    private void picture(String name) throws IOException {
        String folder = System.getProperty("blank.pictures");
        if (folder != null) {
            window.picture(Path.of(folder, name + ".png"));
        }
    }
}

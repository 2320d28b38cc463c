package org.quorate.app;

import static javafx.scene.input.KeyCode.ENTER;
import static javafx.scene.input.KeyCode.TAB;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.app.action.Command;
import org.quorate.model.Design;
import org.quorate.model.Host;
import org.quorate.model.ManagementController;
import org.quorate.model.Port;
import org.quorate.model.SharedStorage;
import org.quorate.model.SiteLink;

/// Operates the real Cable… and Plan dialogs by keyboard. `-Dcabling.pictures=FOLDER` also writes their pictures.
@ExtendWith(WindowExtension.class)
class CableItTest {

    private static final String EIGHT_HOSTS = Path.of("src/test/resources/trials/eight-hosts.yaml").toAbsolutePath().toString();
    /// A screen of 1366 x 768 without a title bar and a task bar.
    private static final double MOST_WIDTH = 1366;
    private static final double MOST_HEIGHT = 700;

    @Test
    void cablesEightHostsWithTwoKeysAndOneUndoStep(TestWindow window) throws Exception {
        try (TutorialUser screen = new TutorialUser(window)) {
            TrialUser user = new TrialUser(screen);
            user.pressAndName("Shortcut+O", EIGHT_HOSTS);
            Design before = screen.design();
            user.press("Shortcut+Shift+B");
            screen.read("Adds 3 switches, 40 cables and 1 uplink");
            screen.read("No single switch failure");
            assertFits(screen, "cable");
            assertThat(screen.design()).isEqualTo(before);
            window.type(ENTER);

            Frames.until(() -> !screen.design().equals(before));
            assertThat(screen.design().topology().all(Host.class)).hasSize(8).allMatch(host -> host.ports().size() == 4
                    && host.controller().flatMap(ManagementController::port).flatMap(Port::through).isPresent());
            picture(screen, "cabled");
            user.press("Shortcut+Z");
            assertThat(screen.design().topology()).isEqualTo(before.topology());
        }
    }

    @Test
    void thePreviewFollowsTheKeyboardAndEscapeChangesNothing(TestWindow window) throws Exception {
        try (TutorialUser screen = new TutorialUser(window)) {
            TrialUser user = new TrialUser(screen);
            user.pressAndName("Shortcut+O", EIGHT_HOSTS);
            Design before = screen.design();
            user.press("Shortcut+Shift+B");
            tabTo(user, screen, "cable-subnet-clients");
            user.type(TAB, "10.0.0.0/16");
            screen.read("overlap");
            user.press("Shift+Tab");
            user.type(TAB, "192.168.7.0/24");
            user.press("Up");

            screen.read("Adds 3 switches and 32 cables");
            screen.read("If sw-1 fails, vip is down");
            picture(screen, "cable-one-switch");
            user.press("Esc");
            screen.find("canvas");
            assertThat(screen.design()).isEqualTo(before);
        }
    }

    @Test
    void plansTwoBuildingsInOneDialog(TestWindow window) throws Exception {
        try (TutorialUser screen = new TutorialUser(window)) {
            screen.choose(List.of("File", "New…"), null);
            screen.click(Command.PLAN.text(), null);
            screen.type("2", "Sites", false);
            screen.type("2", "Racks", false);
            screen.type("4", "Cluster nodes", false);
            screen.type("1", "Guest nodes", false);
            screen.select("Web server (nginx)", "Service in each guest");
            screen.select("Two mirrored arrays", "Shared storage");
            screen.select("A separate site", "qnetd location");
            screen.read("No errors and no warnings");
            assertFits(screen, "plan");
            screen.click("Create", null);

            Frames.until(() -> screen.design().topology().all(SiteLink.class).count() == 4);
            assertThat(screen.design().topology().all(SharedStorage.class)).hasSize(2).allMatch(array -> array.ports().size() == 2);
            picture(screen, "planned");
        }
    }

    private static void tabTo(TrialUser user, TutorialUser screen, String id) throws TimeoutException {
        for (int i = 0; i < 20 && !screen.find(id).equals(screen.front().getFocusOwner()); i++) {
            user.press("Tab");
        }
    }

    private static void assertFits(TutorialUser screen, String name) {
        picture(screen, name);
        assertThat(screen.front().getWidth()).isLessThanOrEqualTo(MOST_WIDTH);
        assertThat(screen.front().getHeight()).isLessThanOrEqualTo(MOST_HEIGHT);
    }

    private static void picture(TutorialUser screen, String name) {
        Optional.ofNullable(System.getProperty("cabling.pictures")).ifPresent(folder -> screen.takePicture(Path.of(folder, name + ".png")));
    }
}

package org.quorate.app.view.goals.answer;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.TextField;
import javafx.scene.control.ToggleButton;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.app.Frames;
import org.quorate.app.TestWindow;
import org.quorate.app.WindowExtension;
import org.quorate.app.action.Command;
import org.quorate.designfile.DesignText;
import org.quorate.model.Design;
import org.quorate.model.Group;
import org.quorate.model.Host;
import org.quorate.model.PowerFeed;
import org.quorate.model.Primitive;
import org.quorate.model.Rack;
import org.quorate.model.Site;
import org.quorate.model.SiteLink;
import org.quorate.model.Switch;
import org.quorate.model.TypicalTimes;
import org.quorate.model.VirtualMachine;

@ExtendWith(WindowExtension.class)
class AnswersTest {

    private static final String CONDITION = "Met if qnetd is in neither east nor west.";

    private final TestWindow window;

    AnswersTest(TestWindow window) {
        this.window = window;
    }

    /// @param edits pairs of an old and a new text
    static Design design(String name, String... edits) throws Exception {
        String text = Files.readString(Path.of("src/test/resources/conditions", name + ".yaml"));
        for (int i = 0; i < edits.length; i += 2) {
            assertThat(text).contains(edits[i]);
            text = text.replace(edits[i], edits[i + 1]);
        }
        return DesignText.parse("design.yaml", text).design();
    }

    private void show(String... edits) throws Exception {
        window.open(design("two-rooms", edits));
        window.run(Command.VIEW_GOALS);
        window.settle();
    }

    private void fire(String query) throws Exception {
        window.fire(query);
        window.settle();
    }

    private String currentCell() {
        return window.lookup("#goal-grid").query().getAccessibleText();
    }

    @Test
    void aMissingSiteLinkIsAddedOnlyAsAnAnswer() throws Exception {
        String text = Files.readString(Path.of("src/test/resources/cases/conditions/one-switch-two-rooms.yaml"))
                .replace("survive: [site]", "survive: [host]").replace("  switches:\n", "  switches:\n    - {name: sw-west, place: west}\n")
                .replace("through: sw-east, address: 10.0.0.2", "through: sw-west, address: 10.0.0.2");
        window.open(DesignText.parse("design.yaml", text).design());
        window.run(Command.VIEW_GOALS);
        window.settle();
        assertThat(window.labels("#goal-details .strong")).contains("Met if a link joins east and west.");

        fire("#answer-link-east");

        assertThat(window.design().topology().all(SiteLink.class)).extracting(SiteLink::name).containsExactly("east-west");
        assertThat(window.labels("#goal-details .strong")).noneMatch(label -> label.startsWith("Met if"));
    }

    @Test
    void aThirdSiteMeetsTheConditionInOneUndoStep() throws Exception {
        show();
        Design before = window.design();
        assertThat(currentCell()).startsWith("shop, Site").endsWith("Met if…, goal met only under conditions");
        assertThat(window.labels("#goal-details .strong")).contains(CONDITION);
        assertThat(window.labels("#goals-footer .label")).anyMatch(text -> text.startsWith(CONDITION));
        assertThat(window.lookup("#goals-footer .scroll-pane").query().getLayoutBounds().getHeight()).as("the free height")
                .isGreaterThan(100);
        assertThat(window.lookup("#status-goals").query().getAccessibleText()).startsWith("Goals, open: met if qnetd");

        fire("#answer-new-1");
        assertThat(window.design()).isEqualTo(before);
        fire("#answer-apply");

        assertThat(window.design().topology().all(SiteLink.class)).hasSize(3);
        assertThat(currentCell()).endsWith("goal met");
        assertThat(window.session().steps()).containsExactly("Set location of qnetd");
    }

    @Test
    @SuppressWarnings("unchecked")
    void anAnswerAgainstTheConditionIsMarkedAndMissesTheGoal() throws Exception {
        show();
        Site east = window.design().topology().named(Site.class, "east").orElseThrow();
        ComboBox<Object> place = window.lookup("#answer-place .combo-box").queryAs(ComboBox.class);
        Frames.after(() -> place.setValue(Optional.of(east.id())));

        assertThat(window.lookup(".goal-answer .goal-problem").query().isVisible()).isTrue();
        fire("#answer-apply");
        assertThat(currentCell()).endsWith("goal not met");
    }

    @Test
    void anAssumptionIsAcceptedAndReopened() throws Exception {
        show();
        window.dialogs().willFill(form -> ((TextField) form.lookup("#accept-reason")).setText("It is in the cloud"));
        window.dialogs().willAnswer("Accept");
        fire("#answer-accept");
        assertThat(currentCell()).endsWith("goal accepted");

        fire("#answer-reopen");
        assertThat(window.design().settings().waivers()).isEmpty();
        assertThat(currentCell()).endsWith("goal met only under conditions");
    }

    @Test
    void aDesignWithoutRacksGetsOneForAllHosts() throws Exception {
        show("[host, site]", "[rack]", "place: east, ", "", "place: west, ", "");
        fire("#answer-new-2");
        fire("#answer-apply");

        Rack rack = window.design().topology().all(Rack.class).findFirst().orElseThrow();
        assertThat(window.design().topology().all(Host.class).map(Host::place)).hasSize(2).containsOnly(Optional.of(rack.id()));
        assertThat(window.session().steps()).hasSize(1);
    }

    @Test
    void eachHostGetsItsOwnRackInOneStep() throws Exception {
        show("[host, site]", "[rack]", "place: east, ", "", "place: west, ", "");
        assertThat(window.lookup("#answer-row-2").tryQuery()).isPresent();
        fire("#answer-new-each");
        fire("#answer-apply");

        assertThat(window.design().topology().all(Host.class).flatMap(host -> host.place().stream()).distinct()).hasSize(2);
        assertThat(window.session().steps()).hasSize(1);
    }

    private void showCase(String name, String... edits) throws Exception {
        window.open(design("../cases/" + name, edits));
        window.run(Command.VIEW_GOALS);
        window.settle();
        fire("#goals-add-data");
    }

    @Test
    void oneClickPutsTheDisksOfAllVmsOnAStorage() throws Exception {
        showCase("verdicts/guests-disks-unknown");
        fire("#answer-on-shelf");

        assertThat(window.design().topology().all(VirtualMachine.class)).hasSize(3).allMatch(vm -> vm.storage().size() == 1);
        assertThat(window.session().steps()).hasSize(1);
        assertThat(window.lookup("#answer-storage").tryQuery()).isEmpty();
    }

    @Test
    void allHostsWithoutAPlaceAreOneQuestion() throws Exception {
        showCase("window-ship/shop-met", "      place: rack-1\n", "", "      place: rack-2\n", "", "      place: rack-3\n", "");

        assertThat(window.lookup("#answer-row-3").queryAll()).hasSize(1);
    }

    @Test
    void eachSiteGetsANewFeedOfItsOwn() throws Exception {
        window.open(design("imported-guests", "[rack]", "[power]",
                "  racks: [{name: rack-1}, {name: rack-2}, {name: rack-3}, {name: rack-4}]", """
                          sites: [{name: east}, {name: west}]
                          racks: [{name: rack-1, site: east}, {name: rack-2, site: west}, {name: rack-3, site: west}, {name: rack-4}]\
                        """));
        window.run(Command.VIEW_GOALS);
        window.settle();
        fire("#answer-new-1");
        fire("#answer-apply");

        assertThat(window.design().topology().all(PowerFeed.class)).hasSize(2).allMatch(feed -> feed.site().isPresent());
    }

    @Test
    void aDesignWithoutSwitchesIsCabledAndThenAskedForTheirPlaces() throws Exception {
        showCase("window-ship/shop-met");
        fire("#answer-two-switches");

        assertThat(window.design().topology().all(Switch.class)).isNotEmpty();
        assertThat(window.lookup("#answer-place").tryQuery()).isPresent();
    }

    @Test
    void theStartTimeOfADatabaseMeetsItsCondition() throws Exception {
        show("[host, site]", "[host], within: 300", "ocf:heartbeat:apache', parameters: {configfile: /etc/httpd/conf/httpd.conf}",
                "ocf:heartbeat:pgsql'", "members: [", "members: [fs, ", "  resources:\n", """
                          resources:
                            - primitive: fs
                              agent: ocf:heartbeat:Filesystem
                              parameters: {device: '192.0.2.200:/pg', directory: /var/lib/pgsql, fstype: nfs}
                        """);
        window.enter(window.lookup("#answer-times #field-start .text-field").query(), "20");
        Frames.pass();
        window.settle();

        assertThat(window.design().topology().named(Primitive.class, "httpd").orElseThrow().times())
                .isEqualTo(new TypicalTimes(Optional.of(20), Optional.empty(), Optional.empty()));
        assertThat(window.session().steps()).hasSize(1);
        assertThat(currentCell()).endsWith("goal met");
    }

    @Test
    void aClickOnAnotherCellAppliesATypedValueOrIsRefused() throws Exception {
        show("[host, site]", "[host], within: 300", "ocf:heartbeat:apache', parameters: {configfile: /etc/httpd/conf/httpd.conf}",
                "ocf:heartbeat:pgsql'");
        TextField start = window.lookup("#answer-times #field-start .text-field").query();
        Frames.after(() -> {
            start.requestFocus();
            start.setText("soon");
        });
        window.clickOn("#goal-0-crash");
        window.settle();
        assertThat(currentCell()).contains("Any host");
        assertThat(window.labels("#goal-details .field-error")).anyMatch(reason -> !reason.isEmpty());
        assertThat(start.getText()).isEqualTo("soon");

        window.clickOn("#tool-view-hardware");
        window.settle();
        assertThat(start.getScene()).as("another view is refused too").isNotNull();
        assertThat(start.getText()).isEqualTo("soon");
        assertThat(window.lookup("#tool-view-goals").queryAs(ToggleButton.class).isSelected()).isTrue();

        Frames.after(() -> start.setText("20"));
        window.clickOn("#goal-0-crash");
        window.settle();
        assertThat(window.design().topology().named(Primitive.class, "httpd").orElseThrow().times())
                .isEqualTo(new TypicalTimes(Optional.of(20), Optional.empty(), Optional.empty()));
        assertThat(window.session().steps()).hasSize(1);
        assertThat(currentCell()).contains("Crash");
    }

    @Test
    void anotherViewAppliesAnAnswer() throws Exception {
        show();
        fire("#answer-new-1");
        window.run(Command.VIEW_HARDWARE);
        window.settle();

        assertThat(window.session().steps()).containsExactly("Set location of qnetd");
    }

    @Test
    void theLinksOfTheFindingsPanelAndTheFooterEndAtTheField() throws Exception {
        window.open(design("two-rooms"));
        window.settle();
        window.openPanel("problems");
        window.fire("#tell");
        List<Hyperlink> links = List.copyOf(window.lookup(".telling .hyperlink").queryAllAs(Hyperlink.class));
        Frames.after(links.stream().filter(link -> link.getText().equals("Answer in Goals")).findFirst().orElseThrow()::fire);
        window.settle();
        assertThat(window.labels("#goal-title")).containsExactly("Missing data");
        assertThat(window.lookup("#answer-place").tryQuery()).isPresent();

        window.clickOn("#goal-0-host");
        window.settle();
        assertThat(window.lookup("#answer-place").tryQuery()).isEmpty();
        fire("#goals-add-data");
        fire("#answer-inspector");
        Frames.until(() -> window.lookup("#inspector #field-place").tryQuery().filter(Node::isFocusWithin).isPresent());
    }

    @Test
    void dependsOnShowsTheConditionsOfAService() throws Exception {
        window.open(design("two-rooms"));
        window.select(window.design().topology().named(Group.class, "shop").orElseThrow().id());
        window.settle();
        fire("#depends-on .section-heading");

        assertThat(window.labels("#depends-on-conditions")).singleElement().asString().contains(CONDITION);
    }
}

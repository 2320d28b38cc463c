package org.quorate.app.panel.preview;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import javafx.geometry.Bounds;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.ToggleButton;
import org.fxmisc.richtext.CodeArea;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.Designs;
import org.quorate.app.Frames;
import org.quorate.app.TestWindow;
import org.quorate.app.WindowExtension;
import org.quorate.app.action.Command;
import org.quorate.app.settings.SettingsFile;
import org.quorate.app.view.canvas.gesture.Spots;
import org.quorate.designfile.DesignText;
import org.quorate.export.ExportOptions;
import org.quorate.export.pcs.PcsExporter;
import org.quorate.export.pcs.Runner;
import org.quorate.model.Components;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Primitive;
import org.quorate.model.VirtualMachine;
import org.quorate.model.edit.Changes;
import org.quorate.model.edit.Edit;
import org.quorate.rules.Checker;
import org.quorate.rules.catalogue.RuleCatalogue;

/// The exported text beside the drawing.
@ExtendWith(WindowExtension.class)
class PreviewPanelTest {

    @Test
    void keepsNoHistoryOfEarlierScripts(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        window.openPanel("export");
        Frames.until(() -> script(window).contains("guest1"));

        assertThat(window.lookup("#script").queryAs(CodeArea.class).isUndoAvailable()).isFalse();
    }

    @Test
    void itFollowsTheDesign(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        window.settle();
        window.openPanel("export");
        Frames.until(() -> script(window).contains("pcs") && script(window).contains("guest1"));
        ElementId guest = window.design().topology().all(VirtualMachine.class).findFirst().orElseThrow().id();
        window.commit(Edit.remove("Delete", List.of(guest)));
        Frames.until(() -> !script(window).contains("guest1"));
        assertThat(script(window)).contains("guest2");
    }

    @Test
    void itSaysTheErrorsThatTheCommandSaysAndWritesAScriptToRun(TestWindow window) throws Exception {
        window.open(Designs.cluster().nodes(2).property("stonith-enabled", "false").design());
        window.openPanel("export");
        List<String> errors = new Checker(RuleCatalogue.standard()).check(window.design()).errors();
        assertThat(errors).isNotEmpty();
        Frames.until(() -> script(window).contains(errors.getFirst()));
        assertThat(window.labels("#export-errors")).singleElement().asString().contains(errors.getFirst());

        Path file = window.home().resolve("cluster.sh");
        window.dialogs().willChoose(file);
        window.fire("#export-save");
        Frames.until(() -> Files.exists(file));
        assertThat(file).isExecutable().content().contains(errors.getFirst());
    }

    @Test
    void theScriptKnowsWhichAttributesTheAgentsOfTheProfileSet(TestWindow window) throws Exception {
        Files.writeString(window.home().resolve("team.yaml"), "quorate: 3\nagents:\n  \"ocf:shop:probe\": sets door-state 1\n");
        window.open(DesignText.parse("shop.yaml", """
                quorate: 2
                settings: {profile: team.yaml}
                cluster:
                  nodes: [{node: node1..node3}]
                  resources: [{primitive: watch, agent: "ocf:shop:probe"}]
                """).design());
        window.openPanel("export");
        guard(window);
        window.settle();
        assertThat(script(window)).contains("ocf:shop:probe", "door-state");
    }

    @Test
    void theFileIsCalledAfterTheCluster(TestWindow window) throws Exception {
        window.open(Changes.cluster(TestWindow.threeNodes(), cluster -> cluster.withName("web shop/2")));
        Path file = window.home().resolve("other.sh");
        window.dialogs().willChoose(file);
        window.run(Command.EXPORT);
        window.fire("#export-save");
        Frames.until(() -> Files.exists(file));
        assertThat(window.dialogs().proposed()).isEqualTo("web-shop-2.sh");
    }

    @Test
    void theCommandWritesWhatTheDesignIsNow(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        Path file = window.home().resolve("cluster.sh");
        window.dialogs().willChoose(file);
        window.run(Command.EXPORT);
        window.fire("#export-save");
        Frames.until(() -> Files.exists(file));
        assertThat(file).content().contains("guest1");
    }

    @Test
    void exportSaysWhatIsLeftOutAndSavesOnlyOnDemand(TestWindow window) throws Exception {
        window.open(Designs.cluster().nodes(3).fenceEach().design());
        Path file = window.home().resolve("cluster.sh");
        window.dialogs().willChoose(file);
        window.run(Command.EXPORT);
        window.settle();
        assertThat(window.labels("#export-complete")).singleElement().asString().contains("give node1, node2 and node3 an address");
        assertThat(file).doesNotExist();
        window.fire("#export-save");
        Frames.until(() -> Files.exists(file));
    }

    @Test
    void bothPcsScriptsOpenAtTheirFirstCommand(TestWindow window) throws Exception {
        window.open(Changes.cluster(TestWindow.threeNodes(), cluster -> cluster.withName("cluster")));
        window.settle();
        window.run(Command.EXPORT);
        CodeArea text = window.lookup("#script").queryAs(CodeArea.class);
        assertThat(window.lookup(".format-segment").queryAllAs(ToggleButton.class)).extracting(ToggleButton::getText)
                .containsExactly("pcs script", "CIB", "Change script", "Deployment folder");
        ComboBox<Style> style = window.lookup("#export-style").queryComboBox();
        for (Style choice : List.of(Style.PLAIN, Style.GUARDED, Style.PLAIN)) {
            Frames.after(() -> style.setValue(choice));
            window.settle();
            Frames.pass();
            assertThat(text.getText(text.firstVisibleParToAllParIndex() + 2)).as(choice.name()).contains("pcs host auth");
            assertThat(text.getText()).contains("pcs host auth").doesNotContain("he cluster cluster");
            Frames.after(() -> text.moveTo(20, 0));
        }
        assertThat(window.labels("#export-explanation")).singleElement().asString().contains("new, empty cluster");
    }

    @Test
    void theChoiceOutlastsARestart(TestWindow window) {
        window.run(Command.EXPORT);
        guard(window);

        List<Format> formats = Stream.of("deployment", "commands").map(id -> new Format(id, id, new PcsExporter(),
                List.of(), List.of(Style.PLAIN, Style.GUARDED), ".sh", Highlight.SHELL, Format.Extent.DESIGN)).toList();
        Frames.after(() -> {
            FormatChoice format = new FormatChoice(formats);
            ExportChoices restarted = new ExportChoices(window.session(), window.selection(), format.chosen(), window.store());
            restarted.rememberIn(new SettingsFile(window.home().resolve("settings")), format);
            assertThat(format.chosen().getValue().id()).isEqualTo("commands");
            assertThat(restarted.request().getValue().style()).contains(Style.GUARDED);
        });
    }

    @Test
    void aFragmentAsksForASelectionAndContainsOnlyThatGuest(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        window.settle();
        window.run(Command.EXPORT);
        window.fire("#export-cib");
        window.fire("#export-part");
        window.settle();
        assertThat(script(window)).isEmpty();
        assertThat(window.labels("#export-complete")).singleElement().asString().startsWith("Select the objects");
        assertThat(window.lookup("#export-save").queryButton().isDisabled()).isTrue();

        window.select(window.design().topology().named(VirtualMachine.class, "guest2").orElseThrow().id());
        window.settle();
        assertThat(script(window)).contains("name=\"remote-node\"", "vm-guest2").doesNotContain("vm-guest1");
    }

    @Test
    void aPartOfItComesWithWhatItNeeds(TestWindow window) throws Exception {
        window.open(Designs.cluster().nodes(2).resource("db").resource("web").resource("unrelated").order("db", "web").design());
        window.openPanel("export");
        Frames.until(() -> script(window).contains("unrelated"));
        window.select(Designs.id("web"));
        window.fire("#export-part");
        Frames.until(() -> !script(window).contains("unrelated"));
        assertThat(script(window)).contains("resource create", "db", "web", "ord-db-web");
        assertThat(window.labels("#export-complete")).singleElement().asString().contains("only the selected objects");
        window.fire("#export-part");
    }

    @Test
    void aSelectedNodeComesWithItsFencingOrAWarning(TestWindow window) throws Exception {
        window.open(Designs.cluster().named("shop").nodes(2).links(1).remote("far").remote("bare").fence("bmc", "fence_ipmilan", "far")
                .design());
        window.openPanel("export");
        window.select(Designs.id("far"));
        window.fire("#export-part");
        Frames.until(() -> script(window).contains("add-remote") && !script(window).contains("bare"));
        assertThat(script(window)).contains("stonith create bmc");

        window.select(Designs.id("bare"));
        Frames.until(() -> script(window).contains("bare"));
        assertThat(window.labels("#export-complete")).singleElement().asString().contains("bare has no fence device");
        window.fire("#export-part");
    }

    @Test
    void itCautionsAsTheCommandDoes(TestWindow window) throws Exception {
        window.open(Designs.cluster().nodes(2).resource("web").resource("unrelated").design());
        window.openPanel("export");
        ComboBox<Format> format = window.lookup("#export-format").queryComboBox();
        Label caution = window.lookup("#export-caution").queryAs(Label.class);
        Format crmsh = format.getItems().get(1);

        Frames.after(() -> format.setValue(crmsh));
        Frames.until(() -> script(window).contains("primitive web"));
        assertThat(caution.isVisible()).isTrue();
        assertThat(caution.getText()).isEqualTo(crmsh.exporter().caution(ExportOptions.DEFAULT).orElseThrow());

        window.fire("#export-cib");
        Frames.until(() -> script(window).contains("<cib"));
        assertThat(caution.isVisible()).isFalse();

        window.select(Designs.id("web"));
        window.fire("#export-part");
        Frames.until(() -> !script(window).contains("unrelated"));
        assertThat(caution.getText()).contains("merges by ID and removes nothing");
    }

    @Test
    void theTargetIsTheDesignsUntilAnotherIsChosen(TestWindow window) throws Exception {
        Design design = Designs.cluster().nodes(2).design();
        window.open(design.withInfo(Components.with(design.info(), "pcs", Optional.of("0.12"))));
        window.openPanel("export");
        guard(window);
        ComboBox<String> target = window.lookup("#export-target").queryComboBox();
        Frames.until(() -> script(window).contains("\nPCS=0.12\n"));
        assertThat(target.getValue()).isEqualTo("Version set in the design");

        Frames.after(() -> target.setValue("pcs-0.11"));
        Frames.until(() -> script(window).contains("\nPCS=0.11\n"));
        Frames.after(() -> target.setValue("Version set in the design"));
        Frames.until(() -> script(window).contains("\nPCS=0.12\n"));
    }

    @Test
    void anUnsafeChangeIsSavedOnlyOnDemand(TestWindow window) throws Exception {
        window.open(Designs.cluster().nodes(3).links(1).fenceEach().design());
        window.openPanel("export");
        window.fire("#export-changes");
        window.commit(Edit.remove("Delete", List.of(Designs.id("fence-node3"))));
        Frames.until(() -> script(window).contains("remove fence-node3"));
        window.settle();
        assertThat(window.labels("#export-complete")).singleElement().asString()
                .startsWith("Risks during the change:\n• node3 can no longer be fenced");

        Path file = window.home().resolve("change.sh");
        window.dialogs().willChoose(file);
        window.dialogs().willAnswer("Cancel", "Export anyway");
        window.fire("#export-save");
        Frames.until(() -> window.dialogs().asked().stream().anyMatch(question -> question.contains("at risk during the change")));
        assertThat(file).doesNotExist();
        window.fire("#export-save");
        Frames.until(() -> Files.exists(file));
    }

    @Test
    void itIsWrittenInTheStyleThatIsChosen(TestWindow window) throws Exception {
        window.open(Designs.cluster().nodes(2).fenceEach().resource("db").resource("web").design());
        window.openPanel("export");
        Frames.until(() -> script(window).contains("build [CIB] | push"));
        window.fire("#export-changes");
        Frames.until(() -> script(window).isEmpty());
        assertThat(window.labels("#export-complete")).containsExactly("No changes since the last save.");

        window.commit(Edit.remove("Delete", List.of(Designs.id("db"))));
        Frames.until(() -> script(window).contains("resource remove db"));
        assertThat(Runner.omittedFrom(script(window))).doesNotContain("resource create").startsWith("#!/usr/bin/env bash\n#\n# WARNING: ");
        assertThat(window.labels("#export-interruptions")).singleElement().asString().contains("stops db");
        window.run(Command.SAVE);
        Frames.until(() -> script(window).isEmpty());
    }

    @Test
    void aClickedLineStaysUnderThePointer(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        window.settle();
        window.openPanel("export");
        Frames.until(() -> script(window).contains("guest4"));
        CodeArea script = window.lookup("#script").queryAs(CodeArea.class);
        int line =
                script.getText().substring(0, script.getText().indexOf("resource create --no-default-ops vm-guest3")).split("\n", -1).length
                        - 1;
        Frames.after(() -> script.showParagraphAtTop(line - 8));
        int top = script.firstVisibleParToAllParIndex();
        AtomicReference<Bounds> place = new AtomicReference<>();
        Frames.after(
                () -> place.set(script.getCharacterBoundsOnScreen(script.getAbsolutePosition(line, 8), script.getAbsolutePosition(line, 9))
                        .orElseThrow()));
        window.clickOn(place.get());
        Frames.pass();
        assertThat(window.selection().ids()).isNotEmpty();
        assertThat(script.firstVisibleParToAllParIndex()).isEqualTo(top);
    }

    @Test
    void theDesignFileShowsTheLinesOfWhatIsSelected(TestWindow window) throws Exception {
        String text = "quorate: 2\ntopology:\n  hosts:\n    - name: n1..n2 # old\n      cores: 8\n    - {name: spare}\n";
        window.dialogs().willChoose(Files.writeString(window.home().resolve("shop.yaml"), text.replace("\n", "\r\n")));
        window.run(Command.OPEN);
        Frames.until(() -> window.design().topology().elements().contains(ElementId.of("n2")));
        window.openPanel("export");
        ComboBox<?> format = window.lookup("#export-format").queryComboBox();
        Frames.after(() -> format.getSelectionModel().selectLast());
        Frames.until(() -> script(window).equals(text));
        window.select(ElementId.of("n2"));
        assertThat(window.lookup("#script").queryAs(CodeArea.class).getParagraphs())
                .filteredOn(line -> line.getParagraphStyle().contains("marked")).extracting(line -> line.getText().strip())
                .containsExactly("- name: n1..n2 # old", "cores: 8");
        window.commit(Spots.fold(window.design(), List.of(ElementId.of("spare"))));
        Frames.until(() -> script(window).contains("folded"));
    }

    private static void guard(TestWindow window) {
        ComboBox<Style> style = window.lookup("#export-style").queryComboBox();
        Frames.after(() -> style.setValue(Style.GUARDED));
    }

    private static String script(TestWindow window) {
        return window.lookup("#script").queryAs(CodeArea.class).getText();
    }

    @Test
    void noScriptOfChangesBeginsAtWhatWasNeverSaved(TestWindow window) throws Exception {
        Frames.after(() -> window.session().replace(Designs.cluster().nodes(2).resource("db").design(), Optional.empty(),
                Optional.empty()));
        window.openPanel("export");
        window.fire("#export-changes");
        Frames.until(() -> script(window).isEmpty()
                && window.labels("#export-complete").getFirst().startsWith("There is no saved version"));
    }

    @Test
    void changesStartFromTheImportEvenAfterSaving(TestWindow window) throws Exception {
        window.open(Files.writeString(window.home().resolve("shop.txt"), """
                pcs cluster setup shop n1 n2 n3
                pcs resource create db ocf:pacemaker:Dummy
                """));
        Frames.until(() -> window.design().topology().named(Primitive.class, "db").isPresent());
        window.openPanel("export");
        window.fire("#export-changes");
        ComboBox<Style> style = window.lookup("#export-style").queryComboBox();
        assertThat(style.getItems()).contains(Style.CHANGES_SINCE_IMPORT).doesNotContain(Style.CHANGES);
        Frames.until(() -> window.labels("#export-complete").contains("No changes since the import."));

        window.commit(Edit.remove("Delete", List.of(window.design().topology().named(Primitive.class, "db").orElseThrow().id())));
        Frames.after(window.session()::markSaved);
        window.settle();

        assertThat(script(window)).contains("resource remove db");
        assertThat(style.getItems()).contains(Style.CHANGES);
    }
}

package org.quorate.app.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import javafx.scene.control.Button;
import javafx.scene.control.TextInputControl;
import javafx.stage.Stage;
import javafx.stage.WindowEvent;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.Designs;
import org.quorate.FixedDesigns;
import org.quorate.app.Frames;
import org.quorate.app.TestWindow;
import org.quorate.app.WindowExtension;
import org.quorate.app.action.Command;
import org.quorate.app.document.DesignSession;
import org.quorate.designfile.DesignFile;
import org.quorate.designfile.yaml.Comments;
import org.quorate.export.ExportOptions;
import org.quorate.export.cib.CibExporter;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Rack;
import org.quorate.model.edit.Edit;

/// What becomes of edits when the design is saved, or the window closed.
@ExtendWith(WindowExtension.class)
class SavingTest {

    private static final String CONFLICT = "both versions changed topology › racks › rack-a › name.";
    private static final ElementId SPARE = ElementId.of("spare");

    @Test
    void savingWritesTheFileAndRemovesTheMark(TestWindow window) throws Exception {
        Path file = window.open(TestWindow.threeNodes());
        window.commit(Edit.put("Add", Host.named(SPARE, "spare")));
        assertThat(window.stage().getTitle()).startsWith("• ");
        window.run(Command.SAVE);
        assertThat(window.stage().getTitle()).doesNotStartWith("• ");
        assertThat(TestWindow.read(file).topology().find(SPARE)).isPresent();
    }

    @Test
    void savingKeepsTheUsersBackup(TestWindow window) throws Exception {
        Path file = window.open(TestWindow.threeNodes());
        Files.writeString(file.resolveSibling("three-node.yaml.bak"), "mine");
        window.commit(Edit.put("Add", Host.named(SPARE, "spare")));
        window.run(Command.SAVE);
        assertThat(file.resolveSibling("three-node.yaml.1.bak")).hasContent("mine");
        assertThat(window.labels(".note .label")).anyMatch(text -> text.contains("three-node.yaml.1.bak"));
    }

    @Test
    void aWriteByAnotherProgramAfterTheWindowsCheckStays(@TempDir Path folder) throws Exception {
        Path file = folder.resolve("a.yaml");
        DesignStore store = new DesignStore(new DesignSession(Design.EMPTY, InstantSource.system()));
        store.save(file);
        Files.writeString(file, "theirs");

        assertThatIOException().isThrownBy(() -> store.save(file)).withMessageContaining("was changed by another program");

        assertThat(file).hasContent("theirs");
    }

    @Test
    void aDesignWhoseFileIsGoneIsNotSaved(TestWindow window) throws Exception {
        Path file = window.open(TestWindow.threeNodes());
        Files.delete(file);
        Frames.until(() -> window.session().isUnsaved());
        assertThat(window.stage().getTitle()).startsWith("• ");
        window.fire("Save again");
        assertThat(TestWindow.read(file)).isEqualTo(window.design());
        assertThat(window.session().isUnsaved()).isFalse();
    }

    @Test
    void norIsOneWhoseFileWasEmptied(TestWindow window) throws Exception {
        Files.writeString(window.open(TestWindow.threeNodes()), "");
        Frames.until(() -> window.session().isUnsaved());
        assertThat(window.labels("#changed-on-disk .label")).first().asString().endsWith("is no longer a valid design file.");
    }

    @Test
    void aFileThatIsRepairedIsSavedAgain(TestWindow window) throws Exception {
        Path file = window.open(TestWindow.threeNodes());
        String good = Files.readString(file);
        Files.writeString(file, "");
        Frames.until(() -> window.session().isUnsaved());
        Files.writeString(file, good);
        Frames.until(() -> !window.session().isUnsaved());
        assertThat(window.labels("#changed-on-disk .label")).isEmpty();
    }

    @Test
    void aSecondChangeOnDiskIsToldToo(TestWindow window) throws Exception {
        Path file = window.open(TestWindow.threeNodes());
        Files.writeString(file, Files.readString(file) + "# only a comment\n");
        Frames.until(() -> window.labels("#changed-on-disk .label").stream()
                .anyMatch(text -> text.endsWith("(only comments, formatting or diagram layout).")));
        Files.writeString(file, "");
        Frames.until(() -> window.session().isUnsaved());
        assertThat(window.labels("#changed-on-disk .label")).first().asString().endsWith("is no longer a valid design file.");
    }

    @ParameterizedTest
    @ValueSource(strings = {"notes", "author"})
    void wordsCountWhileTheyAreTyped(String field, TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        window.settle();
        window.unfold("#field-" + field);
        TextInputControl notes = window.lookup("#field-" + field + " .text-input").queryTextInputControl();
        Frames.after(() -> {
            window.stage().requestFocus();
            notes.requestFocus();
        });
        Frames.after(() -> notes.appendText(" More "));
        Frames.until(() -> window.session().isUnsaved());
        assertThat(notes.getText()).endsWith(" More ");
        assertThat(notes.getCaretPosition()).isEqualTo(notes.getLength());
        Frames.after(window.lookup("#canvas").query()::requestFocus);
    }

    @Test
    void noExportReplacesADesign(TestWindow window) throws Exception {
        Path file = window.open(TestWindow.threeNodes());
        window.dialogs().willChoose(file);
        assertThat(window.dialogs().exportFile("Save export", "x.sh", List.of(), Optional.empty())).isEmpty();
        assertThat(window.dialogs().asked()).singleElement().asString().startsWith("three-node.yaml is a design file.");
    }

    @Test
    void closingAsksAboutUnsavedChanges(TestWindow window) throws Exception {
        Path file = window.open(TestWindow.threeNodes());
        window.commit(Edit.put("Add", Host.named(SPARE, "spare")));
        window.dialogs().willAnswer("Cancel");
        close(window.stage());
        assertThat(window.stage().isShowing()).isTrue();
        window.dialogs().willAnswer("Save");
        close(window.stage());
        assertThat(window.stage().isShowing()).isFalse();
        assertThat(TestWindow.read(file).topology().find(SPARE)).isPresent();
    }

    @Test
    void aChangeThatKeepsSizeAndTimeIsNotOverwritten(TestWindow window) throws Exception {
        Path file = window.open(TestWindow.threeNodes());
        window.commit(Edit.put("Add", Host.named(SPARE, "spare")));
        String theirs = Files.readString(file).replace("cores: 16", "cores: 32");
        Path fresh = Files.writeString(file.resolveSibling("theirs"), theirs);
        Files.move(Files.setLastModifiedTime(fresh, Files.getLastModifiedTime(file)), file, StandardCopyOption.ATOMIC_MOVE);
        window.run(Command.SAVE);
        assertThat(file).hasContent(theirs);
    }

    @Test
    void aFileThatSomebodyElseSavedIsNotOverwrittenWithoutAQuestion(TestWindow window) throws Exception {
        Path file = window.open(TestWindow.threeNodes());
        window.commit(Edit.put("Add", Host.named(SPARE, "spare")));
        DesignFile.write(file, FixedDesigns.named("two-node-qdevice"), Comments.NONE);
        String theirs = Files.readString(file);

        window.run(Command.SAVE);
        assertThat(window.dialogs().asked()).singleElement().asString().startsWith("three-node.yaml has changed on disk");
        assertThat(file).as("cancelled").hasContent(theirs);
        assertThat(window.session().isUnsaved()).isTrue();

        Path other = window.home().resolve("mine.yaml");
        window.dialogs().willChoose(other);
        window.dialogs().willAnswer("Save as…");
        window.run(Command.SAVE);
        assertThat(file).hasContent(theirs);
        assertThat(TestWindow.read(other).topology().find(SPARE)).isPresent();
    }

    @Test
    void whoKeepsTheOwnVersionFindsTheOtherBesideIt(TestWindow window) throws Exception {
        Path file = window.open(TestWindow.threeNodes());
        window.commit(Edit.put("Add", Host.named(SPARE, "spare")));
        DesignFile.write(file, FixedDesigns.named("two-node-qdevice"), Comments.NONE);
        String theirs = Files.readString(file);
        window.dialogs().willAnswer("Keep my version");
        window.run(Command.SAVE);
        assertThat(TestWindow.read(file).topology().find(SPARE)).isPresent();
        assertThat(file.resolveSibling("three-node.yaml.bak")).hasContent(theirs);
        window.commit(Edit.remove("Delete", List.of(SPARE)));
        window.run(Command.SAVE);
        assertThat(window.dialogs().asked()).as("the file is known again").hasSize(1);
    }

    @Test
    void whoReloadsSeesTheOtherVersion(TestWindow window) throws Exception {
        Path file = window.open(TestWindow.threeNodes());
        window.commit(Edit.put("Add", Host.named(SPARE, "spare")));
        DesignFile.write(file, FixedDesigns.named("two-node-qdevice"), Comments.NONE);
        window.dialogs().willAnswer("Reload");
        window.run(Command.SAVE);
        Frames.until(() -> window.design().equals(TestWindow.read(file)));
        assertThat(window.session().isUnsaved()).isFalse();
    }

    @Test
    void aFileWithANewTimeAndTheOldContentIsNoChange(TestWindow window) throws Exception {
        Path file = window.open(TestWindow.threeNodes());
        window.commit(Edit.put("Add", Host.named(SPARE, "spare")));
        Files.setLastModifiedTime(file, FileTime.from(Instant.now().plusSeconds(60)));
        window.run(Command.SAVE);
        assertThat(window.dialogs().asked()).isEmpty();
        assertThat(TestWindow.read(file).topology().find(SPARE)).isPresent();
    }

    @Test
    void aSampleHasItsNameAndNeedsSavingOnlyAfterAnEdit(TestWindow window) throws Exception {
        Design sample = TestWindow.read(Path.of("samples/three-roles-of-a-vm.yaml"));
        window.beginWithSample(sample);
        assertThat(window.stage().getTitle()).isEqualTo(sample.title() + " – Quorate");
        assertThat(window.labels(".status-bar .label")).contains("Not saved");
        window.beginWithSample(sample);
        assertThat(window.dialogs().asked()).isEmpty();
        window.commit(Edit.of("Replace", _ -> TestWindow.threeNodes()));
        assertThat(window.session().isUnsaved()).isTrue();
        assertThat(window.stage().getTitle()).startsWith("• ");
    }

    @Test
    void theSavedCopyOfASampleKeepsItsCommentsAndShortForms(TestWindow window) throws Exception {
        Path file = window.home().resolve("mine.yaml");
        window.open(TestWindow.threeNodes());
        window.run(Command.CLOSE);
        window.fire("#welcome-sample-two-nodes");
        window.dialogs().willChoose(file);
        window.run(Command.SAVE);

        List<String> sample = Files.readAllLines(Path.of("samples/two-node-qdevice.yaml"));
        assertThat(Files.readAllLines(file)).startsWith("quorate: 9").containsSubsequence(sample.subList(2, sample.size()));
    }

    @Test
    void anImportedDesignIsNotSavedUntilItIsInAFile(TestWindow window) throws Exception {
        String cib = new CibExporter().export(TestWindow.threeNodes(), ExportOptions.DEFAULT).text();
        window.open(Files.writeString(window.home().resolve("cib.xml"), cib));
        Frames.until(() -> !window.design().equals(Design.EMPTY));
        assertThat(window.session().isUnsaved()).isTrue();
        assertThat(window.labels(".status-bar .label")).contains("Not saved");
        close(window.stage());
        assertThat(window.dialogs().asked().getLast()).startsWith("Save this new design?");
        window.dialogs().willChoose(window.home().resolve("imported.yaml"));
        window.run(Command.SAVE);
        assertThat(window.session().isUnsaved()).isFalse();
        assertThat(window.labels(".status-bar .label")).contains("Saved");
    }

    @Test
    void whatWouldNotOpenAgainIsNotWritten(TestWindow window) throws Exception {
        Path file = window.open(TestWindow.threeNodes());
        String saved = Files.readString(file);
        window.commit(Edit.put("Defect", Host.named(ElementId.of("stray"), "stray").withPlace(Optional.of(ElementId.of("nowhere")))));

        window.run(Command.SAVE);

        assertThat(window.dialogs().asked().getLast()).contains("could not open it again", "nowhere", "Undo");
        assertThat(file).hasContent(saved);
        assertThat(window.session().isUnsaved()).isTrue();
    }

    private static void close(Stage stage) {
        Frames.after(() -> stage.fireEvent(new WindowEvent(stage, WindowEvent.WINDOW_CLOSE_REQUEST)));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theChangesOfBothAreMergedInOneStep(boolean bySaving, TestWindow window) throws Exception {
        Path file = window.open(TestWindow.threeNodes());
        window.commit(Edit.put("Add", Host.named(SPARE, "spare")));
        Design mine = window.design();
        Files.writeString(file, "# colleague\n" + Files.readString(file).replace("cores: 16", "cores: 32"));
        if (bySaving) {
            window.dialogs().willAnswer("Merge");
            window.run(Command.SAVE);
        } else {
            Frames.until(() -> !window.labels("#changed-on-disk .label").isEmpty());
            window.fire("Merge");
        }
        window.settle();
        assertThat(window.labels("#changed-on-disk .label")).isEmpty();
        assertThat(window.session().isUnsaved()).isTrue();
        window.run(Command.SAVE);
        assertThat(file).content().contains("spare", "cores: 32", "# colleague");
        window.run(Command.UNDO);
        assertThat(window.design()).isSameAs(mine);
    }

    @Test
    void whatBothHaveChangedIsNotMerged(TestWindow window) throws Exception {
        Path file = window.open(TestWindow.threeNodes());
        DesignFile.write(file, Edit.rename(ElementId.of("rack-a"), "west").apply(window.design()), Comments.NONE);
        window.commit(Edit.rename(ElementId.of("rack-a"), "east"));
        Design mine = window.design();
        window.dialogs().willAnswer("Merge");
        window.run(Command.SAVE);
        window.settle();
        assertThat(window.dialogs().asked().getLast()).startsWith("three-node.yaml cannot be merged.").contains(CONFLICT);
        assertThat(window.design()).isSameAs(mine);
        window.run(Command.SAVE);
        assertThat(window.dialogs().asked().getLast()).contains("Keep my version", CONFLICT).doesNotContain("Merge");
    }

    @Test
    void theBarNamesAConflictForAsLongAsThereIsOne(TestWindow window) throws Exception {
        Path file = window.open(TestWindow.threeNodes());
        Design theirs = Edit.rename(ElementId.of("rack-a"), "west").apply(window.design());
        window.commit(Edit.put("Add", Host.named(SPARE, "spare")));
        window.commit(Edit.rename(ElementId.of("rack-a"), "east"));
        DesignFile.write(file, theirs, Comments.NONE);
        Frames.until(() -> hasBar(window));
        assertThat(window.labels("#changed-on-disk .label")).singleElement().asString().endsWith(CONFLICT);
        window.run(Command.UNDO);
        Frames.until(() -> window.lookup("Merge").tryQuery().isPresent());
        assertThat(window.labels("#changed-on-disk .label")).singleElement().asString().doesNotContain(CONFLICT);
    }

    @Test
    void theBarOffersToMergeOnceThereAreEdits(TestWindow window) throws Exception {
        Path file = window.open(TestWindow.threeNodes());
        DesignFile.write(file, Edit.rename(ElementId.of("rack-a"), "west").apply(window.design()), Comments.NONE);
        Frames.until(() -> hasBar(window));
        assertThat(window.lookup("Merge").tryQuery()).isEmpty();

        window.commit(Edit.put("Add", Host.named(SPARE, "spare")));

        Frames.until(() -> window.lookup("Merge").tryQuery().isPresent());
    }

    @Test
    void theBarSaysWhatOneHasRemovedAndTheOtherNeeds(TestWindow window) throws Exception {
        Rack empty = new Rack(ElementId.of("rack-z"), "rack-z", Optional.empty());
        Path file = window.open(Edit.put("", empty).apply(TestWindow.threeNodes()));
        Design theirs = Edit.remove("", List.of(empty.id())).apply(window.design());
        window.commit(Edit.put("Add", Host.named(SPARE, "spare").withPlace(Optional.of(empty.id()))));
        DesignFile.write(file, theirs, Comments.NONE);
        Frames.until(() -> hasBar(window));
        assertThat(window.labels("#changed-on-disk .label")).singleElement().asString().contains("the merged design would be invalid",
                "rack-z");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aMergeThatIsUndoneIsAskedAboutAgain(boolean savedBetween, TestWindow window) throws Exception {
        Path file = window.open(TestWindow.threeNodes());
        window.commit(Edit.put("Add", Host.named(SPARE, "spare")));
        Files.writeString(file, "# colleague\n" + Files.readString(file).replace("cores: 16", "cores: 32"));
        Frames.until(() -> hasBar(window));
        window.fire("Merge");
        window.settle();
        if (savedBetween) {
            window.run(Command.SAVE);
        }
        window.run(Command.UNDO);
        window.run(Command.SAVE);
        assertThat(window.dialogs().asked()).singleElement().asString().contains("has changed on disk");
        assertThat(file).content().contains("cores: 32");
        Frames.until(() -> hasBar(window));

        window.run(Command.REDO);
        assertThat(hasBar(window)).isFalse();
        assertThat(window.session().isUnsaved()).isEqualTo(!savedBetween);
        window.run(Command.SAVE);
        assertThat(window.dialogs().asked()).hasSize(1);
        assertThat(file).content().contains("spare", "cores: 32", "# colleague");
    }

    @Test
    void keepingMineDoesNotHoldForALaterChange(TestWindow window) throws Exception {
        Path file = window.open(TestWindow.threeNodes());
        Files.writeString(file, Files.readString(file).replace("cores: 16", "cores: 32"));
        Frames.until(() -> hasBar(window));
        Runnable keepMine = window.lookup("Keep my version").queryButton()::fire;
        Files.writeString(file, Files.readString(file).replace("cores: 32", "cores: 64"));
        Frames.after(keepMine);
        window.run(Command.SAVE);
        assertThat(file).content().contains("cores: 64");
    }

    @Test
    void nobodyIsAskedToGiveUpEditsForAFileThatCannotBeRead(TestWindow window) throws Exception {
        Path file = window.open(TestWindow.threeNodes());
        window.commit(Edit.put("Add", Host.named(SPARE, "spare")));
        Files.writeString(file, "quorate: 1\ntopology: [");
        Frames.until(() -> hasBar(window));
        assertThat(window.lookup("#changed-on-disk .button").queryAllAs(Button.class)).extracting(Button::getText)
                .containsExactlyInAnyOrder("Show errors", "Keep my version");
        window.run(Command.RELOAD);
        window.settle();
        assertThat(window.dialogs().asked()).singleElement().asString().startsWith("three-node.yaml cannot be opened.");
        window.run(Command.SAVE);
        assertThat(window.dialogs().asked().getLast()).contains("Keep my version").doesNotContain("Reload", "Merge");
    }

    private static boolean hasBar(TestWindow window) {
        return !window.labels("#changed-on-disk .label").isEmpty();
    }

    @Test
    void theGapOfADeletedHostIsSaved(TestWindow window) throws Exception {
        Path file = window.open(Designs.cluster().hosts(4).design());
        window.commit(Edit.remove("Delete", List.of(Designs.id("host1"), Designs.id("node1"))));

        window.run(Command.SAVE);

        assertThat(TestWindow.read(file).diagram().spots()).containsKey(Designs.id("host2"));
        assertThat(window.session().isUnsaved()).isFalse();
        assertThat(window.session().steps()).containsExactly("Delete");
    }

    @Test
    void anEarlierFileIsKeptWhenAnEditRaisesItsFormat(@TempDir Path folder) throws Exception {
        String earlier = "quorate: 1\ncluster:\n  resources:\n    - {primitive: web, agent: \"systemd:nginx\"}\n";
        Path file = Files.writeString(folder.resolve("shop.yaml"), earlier);
        DesignSession session = new DesignSession(Design.EMPTY, InstantSource.system());
        DesignStore store = new DesignStore(session);
        store.open(Opened.read(file));

        session.commit(Edit.put("Add", Host.named(SPARE, "spare")));
        store.save(file);

        assertThat(file).content().startsWith("quorate: 9\n");
        assertThat(TestWindow.read(file).topology().elements()).containsExactlyInAnyOrderElementsOf(session.design().topology().elements());
        assertThat(folder.resolve("shop.yaml.v1.bak")).hasContent(earlier);
    }
}

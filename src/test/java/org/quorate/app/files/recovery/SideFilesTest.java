package org.quorate.app.files.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.stage.Stage;
import javafx.stage.Window;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.app.Frames;
import org.quorate.app.TestWindow;
import org.quorate.app.WindowExtension;
import org.quorate.app.action.Command;
import org.quorate.designfile.DesignFile;
import org.quorate.designfile.yaml.Comments;
import org.quorate.model.Components;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.edit.Edit;

/// Edits that are not saved, kept beside the file against a crash.
@ExtendWith(WindowExtension.class)
class SideFilesTest {

    private static final ElementId SPARE = ElementId.of("spare");
    private static final ElementId REMOTE = ElementId.of("remote1");
    private static final String PUT_BACK = "Restore remote1 (cut; pasting into another design only creates a copy)";

    @Test
    void editsAreKeptUntilTheyAreSaved(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        window.commit(Edit.put("Add and save", Host.named(SPARE, "spare")));
        Frames.until(() -> isKept(window, "Add and save"));
        window.run(Command.SAVE);
        Frames.until(() -> !isKept(window, "Add and save"));
    }

    @Test
    void continuousEditingDoesNotPostponeTheRecoveryFile(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        Edit lengthenTitle = Edit.of("Lengthen the title",
                design -> design.withInfo(Components.with(design.info(), "title", design.info().title() + "x")));
        Frames.until(() -> {
            window.session().commit(lengthenTitle);
            return isKept(window, lengthenTitle.label());
        });
    }

    @Test
    void whatACrashLeftIsRestoredAndNoUndoLosesIt(TestWindow window) throws Exception {
        Path file = window.open(TestWindow.threeNodes());
        window.commit(Edit.put("Add saved", Host.named(ElementId.of("saved"), "saved")));
        window.run(Command.SAVE);
        window.commit(Edit.put("Add spare", Host.named(SPARE, "spare")));
        Frames.until(() -> isKept(window, "Add spare"));
        dieWithTheWindow(window);
        window.dialogs().willAnswer("Restore");
        window.offerRecovery();
        assertThat(window.dialogs().asked().getFirst()).contains("1 change to the design " + file.getFileName()).contains("Add spare");
        assertThat(window.design().topology().find(SPARE)).isPresent();
        assertThat(window.session().isUnsaved()).isTrue();
        window.run(Command.UNDO);
        assertThat(window.design().topology().find(SPARE)).isPresent();
    }

    @Test
    void notNowEndsTheOffersAndKeepsTheCopies(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        window.commit(Edit.put("Add spare", Host.named(SPARE, "spare")));
        Frames.until(() -> isKept(window, "Add spare"));
        dieWithTheWindow(window);
        RecoveryFolder folder = new RecoveryFolder(window.home().resolve("recovery"));
        Leftover first = folder.leftovers().getFirst();
        folder.write("second", Optional.empty(), Optional.empty(), first.written(), first.changes(), first.design(), "", "");
        die(window);

        window.dialogs().willAnswer("Not now");
        window.offerRecovery();

        assertThat(window.dialogs().asked()).hasSize(1);
        assertThat(folder.leftovers()).hasSize(2);
        folder.leftovers().forEach(folder::forget);
    }

    @Test
    void aRecoveryFileThatDoesNotOpenIsNamedUntilItIsDiscarded(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        window.commit(Edit.put("Add spare", Host.named(SPARE, "spare")));
        Frames.until(() -> isKept(window, "Add spare"));
        dieWithTheWindow(window);
        Path left = window.home().resolve("recovery/crashed.yaml");
        Files.writeString(left, Files.readString(left).replace("place: rack-a", "place: nowhere"));

        window.dialogs().willAnswer("Not now", "Discard");
        window.offerRecovery();
        assertThat(window.dialogs().asked()).singleElement().asString().contains("three-node.yaml cannot be restored", "nowhere",
                left.toString());
        window.offerRecovery();

        assertThat(window.dialogs().asked()).hasSize(2);
        assertThat(left).doesNotExist();
    }

    @Test
    void whatWasCutIsRestoredWithWhatReferredToIt(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        Edit add = Edit.put("Add spare", Host.named(SPARE, "spare"));
        Design whole = add.apply(window.design());
        cutRemote(window);
        window.commit(add);
        Frames.until(() -> isKept(window, "Add spare"));
        dieWithTheWindow(window);
        window.dialogs().willAnswer("Restore");
        window.offerRecovery();
        assertThat(window.dialogs().asked().getFirst()).contains("Cut remote1", PUT_BACK);
        assertThat(window.design().topology().elements()).containsExactlyInAnyOrderElementsOf(whole.topology().elements());
    }

    @Test
    void whatWasCutIsKeptThoughTheDesignIsSavedWithoutIt(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        cutRemote(window);
        window.run(Command.SAVE);
        Frames.until(() -> isKept(window, PUT_BACK) && !isKept(window, "Cut remote1"));
        window.run(Command.PASTE);
        window.run(Command.SAVE);
        Frames.until(() -> !isKept(window, PUT_BACK));
    }

    @Test
    void whatWasPastedAndDeletedStaysAway(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        cutRemote(window);
        window.run(Command.PASTE);
        window.commit(Edit.remove("Delete it", List.of(REMOTE)));
        Frames.until(() -> isKept(window, "Delete it"));
        assertThat(isKept(window, PUT_BACK)).isFalse();
    }

    private static void cutRemote(TestWindow window) {
        window.select(REMOTE);
        window.run(Command.CUT);
    }

    @Test
    void commentsAndShortFormsComeBackThoughTheFileIsGone(TestWindow window) throws Exception {
        Path file = Files.copy(Path.of("src/test/resources/fixed-designs/three-nodes-by-hand.yaml"), window.home().resolve("by-hand.yaml"));
        window.open(file);
        Frames.until(() -> window.design().topology().named(Host.class, "backup").isPresent());
        window.commit(Edit.put("Add spare", Host.named(SPARE, "spare")));
        Frames.until(() -> isKept(window, "Add spare"));
        dieWithTheWindow(window);
        Files.delete(file);
        window.dialogs().willAnswer("Restore");
        window.offerRecovery();
        assertThat(window.dialogs().asked().getFirst()).contains("by-hand.yaml has been deleted or moved since.");
        window.run(Command.SAVE);
        assertThat(file).content().contains("spare", "# the tape library is connected to this host", "rack1..rack3");
    }

    @Test
    void whatIsRestoredIsMergedThoughItWasSavedSinceItWasOpened(TestWindow window) throws Exception {
        Path file = window.open(TestWindow.threeNodes());
        window.commit(Edit.put("Add saved", Host.named(ElementId.of("saved"), "saved")));
        window.run(Command.SAVE);
        window.commit(Edit.put("Add spare", Host.named(SPARE, "spare")));
        Frames.until(() -> isKept(window, "Add spare"));
        dieWithTheWindow(window);
        window.dialogs().willAnswer("Restore");
        window.offerRecoveryAfterWriting(file, Files.readString(file).replace("cores: 16", "cores: 32"));
        Frames.until(() -> !window.labels("#changed-on-disk .label").isEmpty());
        window.fire("Merge");
        window.settle();
        window.run(Command.SAVE);
        assertThat(file).content().contains("saved", "spare", "cores: 32").doesNotContain("cores: 16");
    }

    @Test
    void aFileThatCannotBeOpenedLeadsToItsOtherCopies(TestWindow window) throws Exception {
        Path file = window.open(TestWindow.threeNodes());
        window.commit(Edit.put("Add saved", Host.named(ElementId.of("saved"), "saved")));
        window.run(Command.SAVE);
        window.commit(Edit.put("Add spare", Host.named(SPARE, "spare")));
        Frames.until(() -> isKept(window, "Add spare"));
        dieWithTheWindow(window);
        window.run(Command.NEW_EMPTY);
        Files.writeString(file, "quorate: 1\ntopology: [");
        window.dialogs().willAnswer("Restore");
        window.open(file);
        Frames.until(() -> window.design().topology().find(SPARE).isPresent());
        window.offerRecovery();
        assertThat(window.dialogs().asked()).singleElement().asString().contains("cannot be opened", "three-node.yaml.bak",
                "recovery file");
    }

    @Test
    void severalCutsAreRestored(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        Edit add = Edit.put("Add spare", Host.named(SPARE, "spare"));
        Design whole = add.apply(window.design());
        for (String name : List.of("remote1", "pdu-a1", "rack-b")) {
            window.select(ElementId.of(name));
            window.run(Command.CUT);
        }
        window.commit(add);
        Frames.until(() -> isKept(window, "Add spare"));
        dieWithTheWindow(window);
        window.dialogs().willAnswer("Restore");
        window.offerRecovery();
        assertThat(window.design().topology().elements()).containsExactlyInAnyOrderElementsOf(whole.topology().elements());
    }

    @Test
    void takenBackIsNotKept(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        window.commit(Edit.put("Add and take back", Host.named(SPARE, "spare")));
        Frames.until(() -> isKept(window, "Add and take back"));
        window.run(Command.UNDO);
        Frames.until(() -> !isKept(window, "Add and take back"));
    }

    @Test
    void editsOfAnotherDesignAreRestoredInAWindowOfTheirOwn(TestWindow window) throws Exception {
        window.commit(Edit.put("Add spare", Host.named(SPARE, "spare")));
        Frames.until(() -> isKept(window, "Add spare"));
        die(window);
        window.dialogs().willAnswer("Do not save");
        Path kept = Files.createDirectory(window.home().resolve("kept"));
        for (Path file : sideFiles(window)) {
            Files.copy(file, kept.resolve(file.getFileName()));
        }
        window.open(TestWindow.threeNodes());
        Design shown = window.design();
        Frames.until(() -> !isKept(window, "Add spare"));
        try (Stream<Path> files = Files.list(kept)) {
            for (Path file : files.toList()) {
                Files.copy(file, window.home().resolve("recovery").resolve(file.getFileName()));
            }
        }
        window.dialogs().willAnswer("Restore");
        window.offerRecovery();
        assertThat(window.design()).isSameAs(shown);
        assertThat(Window.getWindows()).hasSize(2).last().extracting(other -> ((Stage) other).getTitle()).isEqualTo("• Untitled – Quorate");
        // the other window writes the side file anew; done later, that would be in the way of the next test
        RecoveryFolder folder = new RecoveryFolder(window.home().resolve("recovery"));
        Frames.until(() -> folder.leftovers().isEmpty());
    }

    @Test
    void whatIsSavedOrDeletedIsOfferedNoMore(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        window.commit(Edit.put("Add spare", Host.named(SPARE, "spare")));
        Frames.until(() -> isKept(window, "Add spare"));
        die(window);
        window.dialogs().willAnswer("Discard");
        window.offerRecovery();
        assertThat(window.dialogs().asked()).hasSize(1);
        assertThat(isKept(window, "Add spare")).isFalse();
    }

    /// As if the program that wrote the side file had ended.
    private static void die(TestWindow window) throws IOException {
        Path about = about(window, "Add spare").orElseThrow();
        Files.writeString(about, Files.readString(about).replaceAll("(?m)^process=.*$", "process=0"));
    }

    /// The same, and the window shows the saved design, as after a new start.
    private static void dieWithTheWindow(TestWindow window) throws Exception {
        // the design of an earlier edit stays until it is replaced, which happens after the note
        Path design = Path.of(about(window, "Add spare").orElseThrow().toString().replaceFirst("\\.properties$", ".yaml"));
        Frames.until(() -> text(design).contains("spare"));
        die(window);
        Leftover leftover = new RecoveryFolder(window.home().resolve("recovery")).leftovers().getFirst();
        while (window.session().isUnsaved()) {
            window.run(Command.UNDO);
        }
        Frames.until(() -> !isKept(window, "Add spare"));
        new RecoveryFolder(window.home().resolve("recovery")).write("crashed", leftover.original(), leftover.base(), leftover.written(),
                leftover.changes(), leftover.design(), leftover.text(), leftover.saved());
        die(window);
    }

    /// Whether a side file has that edit. Other windows, which earlier tests have opened, may have side files as well.
    private static boolean isKept(TestWindow window, String edit) throws IOException {
        return about(window, edit).isPresent();
    }

    private static Optional<Path> about(TestWindow window, String edit) throws IOException {
        for (Path file : sideFiles(window)) {
            // the design is written last
            Path design = Path.of(file.toString().replaceFirst("\\.properties$", ".yaml"));
            if (!design.equals(file) && Files.exists(design) && text(file).contains("=" + edit + "\n")) {
                return Optional.of(file);
            }
        }
        return Optional.empty();
    }

    /// Nothing for a file that has just gone.
    private static String text(Path file) throws IOException {
        try {
            return Files.readString(file);
        } catch (NoSuchFileException gone) {
            return "";
        }
    }

    private static List<Path> sideFiles(TestWindow window) throws IOException {
        Path folder = window.home().resolve("recovery");
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> !file.getFileName().toString().startsWith(".")).toList();
        }
    }

    @Test
    void whatIsRestoredDoesNotOverwriteAnotherChangeUnasked(TestWindow window) throws Exception {
        Path file = window.open(TestWindow.threeNodes());
        window.commit(Edit.put("Add spare", Host.named(SPARE, "spare")));
        Frames.until(() -> isKept(window, "Add spare"));
        dieWithTheWindow(window);
        String theirs = Files.readString(file).replace("rack-a", "rack-east");

        window.dialogs().willAnswer("Restore", "Cancel");
        window.offerRecoveryAfterWriting(file, theirs);
        window.run(Command.SAVE);

        assertThat(window.dialogs().asked()).hasSize(2).allMatch(question -> question.contains("has changed on disk"));
        assertThat(file).hasContent(theirs);
    }

    @Test
    void restoredEditsKeepTheirNamesAndTheirOwnText(TestWindow window) throws Exception {
        Path file = window.open(TestWindow.threeNodes());
        window.commit(Edit.put("Add spare", Host.named(SPARE, "spare")));
        Frames.until(() -> isKept(window, "Add spare"));
        dieWithTheWindow(window);
        window.dialogs().willAnswer("Restore", "Keep my version");
        window.offerRecoveryAfterWriting(file, "# colleague\n" + Files.readString(file));
        window.commit(Edit.put("Add more", Host.named(ElementId.of("more"), "more")));
        Frames.until(() -> isKept(window, "Add more") && isKept(window, "Add spare"));
        window.run(Command.SAVE);
        assertThat(file).content().contains("spare").doesNotContain("colleague");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aFileThatComesBackIsComparedWithNoEmptyDesign(boolean savedSince, TestWindow window) throws Exception {
        Path file = window.open(TestWindow.threeNodes());
        if (savedSince) {
            window.commit(Edit.put("Add saved", Host.named(ElementId.of("saved"), "saved")));
            window.run(Command.SAVE);
        }
        Design saved = window.design();
        window.commit(Edit.put("Add spare", Host.named(SPARE, "spare")));
        Frames.until(() -> isKept(window, "Add spare"));
        dieWithTheWindow(window);
        Files.delete(file);
        window.dialogs().willAnswer("Restore");
        window.offerRecovery();
        DesignFile.write(file, saved.withInfo(Components.with(saved.info(), "revision", "other")), Comments.NONE);
        Frames.until(() -> window.labels("#changed-on-disk .label").contains("three-node.yaml has changed on disk in its revision."));
    }

    @Test
    void aSecondRecoveryOfOneFileIsToldFromTheFirst(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        window.commit(Edit.put("Add spare", Host.named(SPARE, "spare")));
        Frames.until(() -> isKept(window, "Add spare"));
        dieWithTheWindow(window);
        Path folder = window.home().resolve("recovery");
        for (String ending : List.of(".yaml", ".properties")) {
            Files.copy(folder.resolve("crashed" + ending), folder.resolve("before" + ending));
        }
        window.offerRecovery();
        assertThat(window.dialogs().asked().getFirst()).endsWith("you can restore earlier changes to three-node.yaml.");
    }
}

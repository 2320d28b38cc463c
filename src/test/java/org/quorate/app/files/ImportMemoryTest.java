package org.quorate.app.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import javafx.scene.control.Button;
import javafx.scene.control.ComboBox;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.app.Frames;
import org.quorate.app.TestWindow;
import org.quorate.app.WindowExtension;
import org.quorate.app.action.Command;
import org.quorate.app.panel.preview.Style;
import org.quorate.model.Primitive;
import org.quorate.model.edit.Changes;
import org.quorate.model.edit.Edit;

/// A design that is opened again still knows the cluster that it was imported from.
@ExtendWith(WindowExtension.class)
class ImportMemoryTest {

    private static final String CLUSTER = """
            pcs cluster setup shop n1 addr=10.0.0.1 n2 addr=10.0.0.2 n3 addr=10.0.0.3
            pcs resource create db ocf:pacemaker:Dummy
            """;
    private static final String NOTICE = "#import-source";

    @Test
    void changesSinceImportSurviveClosing(TestWindow window) throws Exception {
        Path design = importedAndSaved(window, Files.writeString(window.home().resolve("my shop.txt"), CLUSTER));
        window.commit(Edit.of("Change the transport", before -> Changes.cluster(before,
                cluster -> cluster.withCorosync(cluster.corosync().withTransport(Optional.of("udpu"))))));
        window.run(Command.SAVE);
        window.openPanel("export");
        window.fire("#export-changes");
        window.settle();
        List<String> notices = window.labels("#export-complete");
        assertThat(notices).singleElement().asString().contains("Risks during the change", "stop");

        reopen(window, design);

        assertThat(style(window).getValue()).isEqualTo(Style.CHANGES_SINCE_IMPORT);
        assertThat(window.labels("#export-complete")).isEqualTo(notices);
        assertThat(design).content().doesNotContain("my shop");
        assertThat(window.session().isUnsaved()).isFalse();
    }

    @Test
    void theUserDecidesAboutFilesThatAreGoneOrChanged(TestWindow window) throws Exception {
        Path source = Files.writeString(window.home().resolve("shop.txt"), CLUSTER);
        Path design = importedAndSaved(window, source);
        window.openPanel("export");
        window.fire("#export-changes");
        Path moved = Files.move(source, source.resolveSibling("moved.txt"));

        reopen(window, design);
        assertThat(window.labels(NOTICE + " .label").getFirst()).contains(source.toString(), "cannot be read");
        assertThat(style(window).getItems()).doesNotContain(Style.CHANGES_SINCE_IMPORT);
        window.dialogs().willChoose(moved);
        answer(window, "Choose files…");
        assertThat(window.labels("#export-complete")).containsExactly("No changes since the import.");

        Files.writeString(moved, CLUSTER + "pcs resource create web ocf:pacemaker:Dummy\n");
        reopen(window, design);
        assertThat(window.labels(NOTICE + " .label").getFirst()).contains(moved + " changed after the import");
        assertThat(style(window).getItems()).doesNotContain(Style.CHANGES_SINCE_IMPORT);
        answer(window, "Forget import");

        reopen(window, design);
        assertThat(window.lookup(NOTICE).tryQuery()).isEmpty();
    }

    private static Path importedAndSaved(TestWindow window, Path source) throws TimeoutException {
        window.open(source);
        Frames.until(() -> window.design().topology().named(Primitive.class, "db").isPresent());
        Path design = window.home().resolve("shop.yaml");
        window.dialogs().willChoose(design);
        window.run(Command.SAVE);
        return design;
    }

    private static void reopen(TestWindow window, Path design) throws TimeoutException {
        window.run(Command.NEW_EMPTY);
        window.open(design);
        Frames.until(() -> window.design().topology().named(Primitive.class, "db").isPresent());
        window.settle();
    }

    private static void answer(TestWindow window, String verb) throws TimeoutException {
        Button button = window.lookup(NOTICE + " .button").queryAllAs(Button.class).stream().filter(each -> each.getText().equals(verb))
                .findFirst().orElseThrow();
        Frames.after(button::fire);
        window.settle();
    }

    private static ComboBox<Style> style(TestWindow window) {
        return window.lookup("#export-style").queryComboBox();
    }
}

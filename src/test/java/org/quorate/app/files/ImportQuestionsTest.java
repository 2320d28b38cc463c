package org.quorate.app.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javafx.scene.control.CheckBox;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.Designs;
import org.quorate.app.Frames;
import org.quorate.app.TestWindow;
import org.quorate.app.WindowExtension;
import org.quorate.app.action.Command;
import org.quorate.model.Design;
import org.quorate.model.Primitive;
import org.quorate.model.edit.Edit;

@ExtendWith(WindowExtension.class)
class ImportQuestionsTest {

    /// Returns a CIB with a password and recorded times.
    private static Path cib(TestWindow window) throws Exception {
        String text = Files.readString(Path.of("src/test/resources/workloads/recorded-times.xml")).replace("</resources>", """
                <primitive id="fence" class="stonith" type="fence_ipmilan"><instance_attributes id="fence-i">
                <nvpair id="fence-p" name="password" value="hunter2"/></instance_attributes></primitive></resources>""");
        return Files.writeString(window.home().resolve("cib.xml"), text);
    }

    private static void edited(TestWindow window) throws Exception {
        window.open(Designs.cluster().nodes(2).resource("old", "systemd:old").design());
        window.commit(Edit.remove("Delete", List.of(Designs.id("old"))));
        Files.writeString(window.home().resolve("corosync.conf"), "totem {\n  cluster_name: beside\n}\n");
        window.dialogs().willOpen(cib(window));
    }

    private static void awaitCluster(TestWindow window) throws Exception {
        Frames.until(() -> window.design().topology().named(Primitive.class, "db").isPresent());
        window.settle();
    }

    @Test
    void aLoneCibOpensWithoutADialogAndWithOneNote(TestWindow window) throws Exception {
        window.dialogs().willOpen(cib(window));
        window.run(Command.OPEN);
        awaitCluster(window);

        assertThat(window.dialogs().asked()).isEmpty();
        assertThat(String.join(" ", window.labels("#import-note .label"))).contains("Imported with",
                "Without corosync.conf, defaults are assumed.", "Operation times are recorded.");
    }

    @Test
    void mergingSavingCorosyncAndTimesAreOneDialog(TestWindow window) throws Exception {
        edited(window);
        window.dialogs().willFill(form -> ((CheckBox) form.lookup("#import-times")).setSelected(true));
        window.dialogs().willAnswer("Open without saving");
        window.run(Command.IMPORT_FILES);
        awaitCluster(window);

        assertThat(window.dialogs().asked()).hasSize(1);
        assertThat(window.design().topology().cluster().name()).isEqualTo("beside");
        assertThat(window.design().topology().named(Primitive.class, "db").orElseThrow().times().start()).contains(13);
        assertThat(String.join(" ", window.labels("#import-note .label"))).doesNotContain("Operation times");
    }

    @Test
    void unsavedChangesAreKeptOrSaved(TestWindow window) throws Exception {
        edited(window);
        Design before = window.design();
        Path file = window.store().path().orElseThrow();
        window.dialogs().willAnswer("Cancel", "Save and open");

        window.run(Command.OPEN);
        Frames.until(() -> window.dialogs().asked().size() == 1);
        window.settle();
        assertThat(window.design()).isEqualTo(before);

        window.run(Command.OPEN);
        awaitCluster(window);
        assertThat(TestWindow.read(file).topology().named(Primitive.class, "old")).isEmpty();
    }
}

package org.quorate.app.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javafx.scene.control.Button;
import javafx.scene.control.TextArea;
import org.fxmisc.richtext.CodeArea;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.Designs;
import org.quorate.app.Frames;
import org.quorate.app.TestWindow;
import org.quorate.app.WindowExtension;
import org.quorate.app.action.Command;
import org.quorate.app.widget.control.Copied;
import org.quorate.model.ClusterNode;
import org.quorate.model.Host;
import org.quorate.model.Primitive;
import org.quorate.model.edit.Edit;

/// Files, folders, spreadsheets and pasted text all arrive through the same import.
@ExtendWith(WindowExtension.class)
class OneImportTest {

    private static final String CRM = """
            node 1: fs1
            node 2: fs2
            primitive smb systemd:smb
            primitive old ocf:pacemaker:Dummy
            property cib-bootstrap-options: cluster-name=files
            """;

    private static void paste(TestWindow window, String text) throws Exception {
        Frames.after(() -> Copied.text(text));
        window.run(Command.PASTE);
        window.settle();
    }

    @Test
    void aPastedClusterIsImportedLikeItsFile(TestWindow window) throws Exception {
        Opened ofFile = FileReading.read(List.of(Files.writeString(window.home().resolve("files.crm"), CRM)));

        paste(window, CRM);

        assertThat(window.design().topology()).isEqualTo(ofFile.design().topology());
        assertThat(window.design().topology().cluster().name()).isEqualTo("files");
        assertThat(window.dialogs().asked()).isEmpty();
        assertThat(String.join(" ", window.labels("#import-note .label"))).contains("Without corosync.conf, defaults are assumed.");
    }

    @Test
    void aPastedClusterIsTheBaselineWithoutSaving(TestWindow window) throws Exception {
        paste(window, CRM);
        window.commit(Edit.remove("Delete", List.of(window.design().topology().named(Primitive.class, "old").orElseThrow().id())));

        window.run(Command.EXPORT);
        window.fire("#export-changes");
        window.settle();
        assertThat(window.labels("#export-explanation")).singleElement().asString().contains("changes since the import");
        assertThat(window.lookup("#script").queryAs(CodeArea.class).getText()).contains("remove old").doesNotContain("systemd:smb");

        window.run(Command.COMPARE);
        window.settle();
        assertThat(window.actions().get(Command.COMPARE).onProperty().get()).isTrue();
        window.run(Command.COMPARE);
    }

    @Test
    void aPastedCibIsImported(TestWindow window) throws Exception {
        paste(window, """
                <cib validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0"><configuration><crm_config/>
                <nodes><node id="1" uname="shop1"/></nodes><resources/><constraints/></configuration></cib>
                """);

        assertThat(window.design().topology().all(ClusterNode.class)).extracting(ClusterNode::name).containsExactly("shop1");
    }

    @Test
    void aClusterThatIsTypedIntoTheCommandsDialogIsImportedToo(TestWindow window) throws Exception {
        Frames.after(() -> Copied.text("nothing"));
        window.dialogs().willFill(content -> ((TextArea) content.lookup("#pasted-commands")).setText(CRM));
        window.dialogs().willAnswer("Apply");
        window.run(Command.PASTE_COMMANDS);
        window.settle();

        assertThat(window.design().topology().cluster().name()).isEqualTo("files");
    }

    @Test
    void commandsWithoutNodesAreAnEditAndSoAreCommandsForAnOpenDesign(TestWindow window) throws Exception {
        window.dialogs().willAgree();
        paste(window, "pcs resource create web ocf:pacemaker:Dummy");
        assertThat(window.session().undoLabel()).contains("Paste commands");

        paste(window, CRM);
        assertThat(window.design().topology().all(Primitive.class)).extracting(Primitive::name).contains("web", "smb");
    }

    @Test
    void importOffersAFolderAndAsksWhereItsClusterGoes(TestWindow window) throws Exception {
        window.open(Designs.cluster().nodes(3).design());
        Path folder = Files.createDirectory(window.home().resolve("cluster"));
        Files.writeString(folder.resolve("configuration"), CRM);
        window.dialogs().willChoose(folder);
        window.dialogs().willFill(content -> content.lookupAll("#choice-import-folder").forEach(choice -> ((Button) choice).fire()));
        window.dialogs().willAnswer("Cancel", "Open as new design");

        window.run(Command.IMPORT);
        window.settle();

        assertThat(window.design().topology().cluster().name()).isEqualTo("files");
    }

    @Test
    void aTableIsRecognisedByItsContent(TestWindow window) throws Exception {
        window.dialogs().willOpen(Files.writeString(window.home().resolve("inventory"), "Name,Rack,Cores\nalpha,r1,8\n"));
        window.dialogs().willAnswer("Import");

        window.run(Command.IMPORT_FILES);
        window.settle();

        assertThat(window.design().topology().named(Host.class, "alpha")).isPresent();
    }
}

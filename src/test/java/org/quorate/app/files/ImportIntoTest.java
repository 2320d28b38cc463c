package org.quorate.app.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ToggleButton;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.Designs;
import org.quorate.app.Frames;
import org.quorate.app.TestWindow;
import org.quorate.app.WindowExtension;
import org.quorate.app.action.Command;
import org.quorate.app.panel.preview.ScriptView;
import org.quorate.export.ExportOptions;
import org.quorate.export.cib.CibExporter;
import org.quorate.model.Design;
import org.quorate.model.Host;
import org.quorate.model.Primitive;

/// A cluster's files, imported into the design that is open.
@ExtendWith(WindowExtension.class)
class ImportIntoTest {

    @Test
    void aCorosyncConfIsImportedInOneStepAfterAQuestion(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        Design before = window.design();
        window.dialogs().willChoose(Files.writeString(window.home().resolve("corosync.conf"),
                "totem {\n  version: 2\n  cluster_name: renamed\n  token: 5000\n}\n"));
        window.run(Command.IMPORT_INTO);
        compared(window);
        assertThat(window.labels("#compare-question .label")).first().asString().startsWith("Import corosync.conf into this design?");
        assertThat(window.design()).as("nobody has agreed yet").isSameAs(before);
        assertThat(List.of("#compare-before", "#compare-now")).allMatch(choice -> window.lookup(choice).query().isDisabled());
        window.fire("#compare-import");
        Frames.until(() -> window.design().topology().cluster().name().equals("renamed"));
        assertThat(window.design().diagram()).isEqualTo(before.diagram());
        assertThat(window.design().topology().all(Host.class)).containsExactlyElementsOf(before.topology().all(Host.class).toList());
        window.run(Command.UNDO);
        assertThat(window.design()).isSameAs(before);
    }

    @Test
    void aBrokenCorosyncConfIsTold(TestWindow window) throws Exception {
        window.dialogs().willChoose(Files.writeString(window.home().resolve("corosync.conf"), "totem {\n  version 2\n"));
        window.run(Command.IMPORT_INTO);
        Frames.until(() -> !window.dialogs().asked().isEmpty());
        assertThat(window.dialogs().asked().getFirst()).startsWith("corosync.conf cannot be opened.").contains("Line ");
    }

    @Test
    void aCibIsImported(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        Design before = window.design();
        String cib = new CibExporter().export(before, ExportOptions.DEFAULT).text();
        window.dialogs().willChoose(Files.writeString(window.home().resolve("cib.xml"),
                cib.replace("</resources>", "<primitive id=\"added\" class=\"systemd\" type=\"cron\"/></resources>")));
        window.run(Command.IMPORT_INTO);
        compared(window);
        window.fire("#compare-import");
        Frames.until(() -> window.design().topology().named(Primitive.class, "added").isPresent());
        assertThat(window.design().topology().all(Host.class)).containsExactlyElementsOf(before.topology().all(Host.class).toList());
        window.run(Command.UNDO);
        assertThat(window.design()).isSameAs(before);
    }

    @Test
    void whatIsMineStaysWhereISaySo(TestWindow window) throws Exception {
        window.open(Designs.cluster().nodes(2).resource("web").resource("db").design());
        String cib = new CibExporter()
                .export(Designs.cluster().nodes(2).resource("web").meta("web", "priority", "5").resource("db").resource("mail").design(),
                        ExportOptions.DEFAULT).text();
        window.dialogs().willChoose(Files.writeString(window.home().resolve("cib.xml"), cib));
        window.run(Command.IMPORT_INTO);
        compared(window);
        window.fire("#tab-by-object");
        Node row = window.lookup(".difference-change").queryAll().stream()
                .filter(line -> line.lookupAll(".label").stream().anyMatch(label -> ((Label) label).getText().equals("resource web")))
                .findFirst()
                .orElseThrow();
        ToggleButton keep =
                row.lookupAll(".segment").stream().map(ToggleButton.class::cast)
                        .filter(button -> button.getText().equals("Keep my version"))
                        .findFirst().orElseThrow();
        window.fire("#compare-script-fold");
        window.settle();
        assertThat(script(window)).contains("priority");
        Frames.after(keep::fire);
        window.settle();
        assertThat(script(window)).contains("mail").doesNotContain("priority");
        window.fire("#compare-import");
        assertThat(window.design().topology().named(Primitive.class, "mail")).isPresent();
        assertThat(window.design().topology().named(Primitive.class, "web").orElseThrow().meta("priority")).isEmpty();
    }

    private static String script(TestWindow window) {
        return window.lookup(node -> node instanceof ScriptView).queryAs(ScriptView.class).getText();
    }

    private static void compared(TestWindow window) throws Exception {
        Frames.until(() -> window.lookup("#compare-import").tryQuery().isPresent());
        window.settle();
    }

    @Test
    void recordedTimesAreOffered(TestWindow window) throws Exception {
        window.open(Designs.cluster().nodes(2).design());
        window.dialogs().willChoose(Path.of("src/test/resources/workloads/recorded-times.xml"));
        window.run(Command.IMPORT_INTO);
        compared(window);
        window.fire("#compare-import");
        Frames.until(() -> window.design().topology().named(Primitive.class, "db").isPresent());
        window.fire("#import-note .button");
        assertThat(window.design().topology().named(Primitive.class, "db").orElseThrow().times().start()).contains(13);
        window.run(Command.UNDO);
        assertThat(window.design().topology().named(Primitive.class, "db").orElseThrow().times().start()).isEmpty();
    }
}

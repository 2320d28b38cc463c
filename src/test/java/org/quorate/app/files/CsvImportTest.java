package org.quorate.app.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javafx.scene.control.CheckBox;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.ListView;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.TextField;
import javafx.scene.control.skin.ListViewSkin;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.app.TestWindow;
import org.quorate.app.WindowExtension;
import org.quorate.app.action.Command;
import org.quorate.compose.hosts.Role;
import org.quorate.model.ClusterNode;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.Host;
import org.quorate.spreadsheet.RoleChoice;
import org.quorate.spreadsheet.XlsxWriter;

@ExtendWith(WindowExtension.class)
class CsvImportTest {

    @Test
    void aMappedTableIsPreviewedAndMergedAsOneStep(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        Design before = window.design();
        List<String> summaries = new ArrayList<>();
        window.dialogs().willOpen(Files.writeString(window.home().resolve("hosts.csv"), "Asset;CPUs;Rack\nnode1;48;\nspare1;x;rack-z\n"));
        window.dialogs().willFill(pane -> {
            summaries.add(((Label) pane.lookup("#csv-summary")).getText());
            ScrollPane columns = (ScrollPane) pane.getChildrenUnmodifiable().getFirst();
            ((ComboBox<?>) columns.getContent().lookup("#csv-column-0")).getSelectionModel().select(1);
            summaries.add(((Label) pane.lookup("#csv-summary")).getText());
        });
        window.dialogs().willAnswer("Import");

        window.run(Command.IMPORT_INTO);
        window.settle();

        assertThat(summaries.getFirst()).doesNotContain("1 host");
        assertThat(summaries.getLast()).contains("1 host and 1 rack", "Changes 1 host");
        assertThat(window.design().topology().named(Host.class, "node1").orElseThrow().cores()).contains(48);
        assertThat(window.design().topology().named(Host.class, "spare1").orElseThrow().cores()).isEmpty();
        window.run(Command.UNDO);
        assertThat(window.design()).isEqualTo(before);
    }

    @Test
    void theMappingIsRememberedAfterCancelAndRowsAreExcluded(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        Path file = Files.write(window.home().resolve("servers.xlsx"),
                XlsxWriter.of("Servers", List.of(List.of("Tag", "Role"), List.of("db1", "Database"), List.of("db2", "Database"))));
        window.dialogs().willOpen(file);
        window.dialogs().willFill(pane -> {
            ScrollPane form = (ScrollPane) pane.getChildrenUnmodifiable().getFirst();
            ((ComboBox<?>) form.getContent().lookup("#csv-column-0")).getSelectionModel().select(1);
            ((ComboBox<?>) form.getContent().lookup("#csv-role-0")).getSelectionModel().selectFirst();
        });
        window.dialogs().willAnswer("Cancel");
        window.run(Command.IMPORT_FILES);
        window.settle();

        window.dialogs().willOpen(file);
        window.dialogs().willFill(pane -> {
            ((TextField) pane.lookup("#csv-filter")).setText("db2");
            ((CheckBox) pane.lookup("#csv-all-rows")).fire();
        });
        window.dialogs().willAnswer("Import");
        window.run(Command.IMPORT_FILES);
        window.settle();

        assertThat(window.design().topology().all(ClusterNode.class)).extracting(Element::name).contains("node1", "db1")
                .doesNotContain("db2");
    }

    @Test
    void theRoleListShowsThatPairsCreateNodesAndNoneOverridesIt(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        List<String> texts = new ArrayList<>();
        window.dialogs().willOpen(Files.writeString(window.home().resolve("hosts.csv"), "Name,Partner\na,b\nb,a\n"));
        window.dialogs().willFill(pane -> {
            ScrollPane form = (ScrollPane) pane.getChildrenUnmodifiable().getFirst();
            ComboBox<?> role = (ComboBox<?>) form.getContent().lookup("#csv-role-0");
            texts.add(shownText(role));
            texts.add(((Label) pane.lookup("#csv-summary")).getText());
            role.getSelectionModel().select(RoleChoice.all().indexOf(new RoleChoice(Optional.of(Role.NONE))));
        });
        window.dialogs().willAnswer("Import");
        window.run(Command.IMPORT_INTO);
        window.settle();

        assertThat(texts.getFirst()).isEqualTo("Node if in a pair");
        assertThat(texts.getLast()).contains("2 cluster nodes");
        assertThat(window.design().topology().named(Host.class, "a")).isPresent();
        assertThat(window.design().topology().all(ClusterNode.class)).hasSize(3);
    }

    private static <T> String shownText(ComboBox<T> box) {
        return box.getConverter().toString(box.getValue());
    }

    @Test
    void openingATableStartsANewDesignUnlessItIsCancelled(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        Design before = window.design();
        Path table = Files.writeString(window.home().resolve("hosts.csv"), "Name,Rack\nalpha,r1\n");
        for (String answer : List.of("Cancel", "Import")) {
            assertThat(window.design()).isEqualTo(before);
            window.dialogs().willOpen(table);
            window.dialogs().willAnswer(answer);
            window.run(Command.OPEN);
            window.settle();
        }

        assertThat(window.design().topology().elements()).extracting(Element::name).containsExactly("alpha", "r1");
        assertThat(window.session().isUnsaved()).isTrue();
    }

    @Test
    void thePreviewReportsMissingNodesAndScrollsToNewMessages(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        List<String> summaries = new ArrayList<>();
        List<Integer> scrolls = new ArrayList<>();
        window.dialogs().willOpen(Files.writeString(window.home().resolve("hosts.csv"), "Name,Role\ndb1,Database\n"));
        window.dialogs().willFill(pane -> {
            summaries.add(((Label) pane.lookup("#csv-summary")).getText());
            ScrollPane form = (ScrollPane) pane.getChildrenUnmodifiable().getFirst();
            ListView<?> notes = (ListView<?>) pane.lookup("#csv-problems");
            notes.setSkin(new ListViewSkin<>(notes));
            notes.setOnScrollTo(event -> scrolls.add(event.getScrollTarget()));
            ((ComboBox<?>) form.getContent().lookup("#csv-role-0")).getSelectionModel().selectFirst();
            summaries.add(((Label) pane.lookup("#csv-summary")).getText());
        });
        window.dialogs().willAnswer("Cancel");
        window.run(Command.OPEN);
        window.settle();

        assertThat(summaries).extracting(text -> text.contains("No row is a cluster node")).containsExactly(true, false);
        assertThat(scrolls).containsExactly(0);
    }

    @Test
    void oneOfSeveralClustersIsChosen(TestWindow window) throws Exception {
        window.dialogs().willOpen(Files.writeString(window.home().resolve("hosts.csv"),
                "Name,Role,Cluster\na1,cluster node,east\na2,cluster node,east\nb1,cluster node,west\n"));
        window.dialogs().willFill(pane -> ((ComboBox<?>) pane.lookup("#csv-cluster")).getSelectionModel().selectLast());
        window.dialogs().willAnswer("Import");
        window.run(Command.IMPORT_FILES);
        window.settle();

        assertThat(window.design().topology().all(ClusterNode.class)).extracting(Element::name).containsExactly("b1");
        assertThat(window.design().topology().cluster().name()).isEqualTo("west");
    }
}

package org.quorate.app.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.quorate.simulate.goal.search.WeakDesigns.read;
import static org.quorate.simulate.goal.search.WeakDesigns.requiring;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import javafx.scene.control.ComboBox;
import javafx.scene.layout.Region;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.advice.Advise;
import org.quorate.app.Frames;
import org.quorate.app.TestWindow;
import org.quorate.app.WindowExtension;
import org.quorate.app.action.Command;
import org.quorate.app.view.canvas.CanvasView;
import org.quorate.cli.Answer;
import org.quorate.designfile.DesignFile;
import org.quorate.designfile.yaml.Comments;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.FailureKind;
import org.quorate.model.Primitive;
import org.quorate.report.ReportText;
import org.quorate.report.Review;
import org.quorate.simulate.Placement;
import org.quorate.simulate.work.CountedWork;

/// *File > Report…*
@ExtendWith(WindowExtension.class)
class ReportCommandTest {

    private static final String CLUSTER = """
            node 1: a
            node 2: b
            primitive web ocf:pacemaker:Dummy op monitor interval=10s
            primitive old ocf:pacemaker:Dummy op monitor interval=10s
            property cluster-name=shop
            """;

    private static Path imported(TestWindow window) throws Exception {
        Path file = Files.writeString(window.home().resolve("shop.txt"), CLUSTER);
        window.open(file);
        Frames.until(() -> window.design().topology().named(Primitive.class, "old").isPresent());
        window.settle();
        return file;
    }

    private static void removeOld(TestWindow window) {
        ElementId old = window.design().topology().named(Primitive.class, "old").orElseThrow().id();
        window.select(old);
        window.run(Command.DELETE);
    }

    private static Path report(TestWindow window, String name) throws TimeoutException {
        Path file = window.home().resolve(name);
        window.dialogs().willAnswer("Save…");
        window.dialogs().willChoose(file);
        window.run(Command.REPORT);
        Frames.until(() -> Files.exists(file));
        return file;
    }

    private static void choose(Region form, String box, int index) {
        ((ComboBox<?>) form.lookup(box)).getSelectionModel().select(index);
    }

    @Test
    void theChosenFormatCountsUnlessAnotherEndingIsTyped(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        assertThat(report(window, "review")).content(StandardCharsets.ISO_8859_1).startsWith("%PDF");
        assertThat(report(window, "review.html")).content().contains("Cluster design review", "guest1").doesNotContain("Changed since");
        window.dialogs().willFill(form -> choose(form, "#report-format", 1));
        assertThat(report(window, "page")).content().startsWith("<!DOCTYPE html>");
    }

    @Test
    void theExportAndTheReportUseTheVerdictsAndThePlanOfTheWindow(TestWindow window) throws Exception {
        window.open(requiring(read("san-one-switch"), FailureKind.STORAGE));
        window.run(Command.VIEW_GOALS);
        window.settle();
        Design design = window.design();
        String text = window.store().present().text();
        StringBuilder fresh = new StringBuilder();
        CountedWork ofPlan = CountedWork.of(() -> assertThat(Advise.goals(design).worded().advice()).isNotEmpty());
        CountedWork alone = CountedWork.of(() -> fresh.append(ReportText.html(Review.of(design, text, Optional.empty(), Advise.CHECKER))));

        CountedWork ofExport = CountedWork.of(() -> assertThatNoException().isThrownBy(() -> {
            window.run(Command.EXPORT);
            window.settle();
        }));
        CountedWork ofReport = CountedWork.of(() -> assertThatNoException().isThrownBy(() -> report(window, "review.html")));

        assertThat(ofExport.predictions()).isZero();
        assertThat(ofReport.predictions()).isLessThanOrEqualTo(alone.predictions() - ofPlan.predictions());
        assertThat(window.home().resolve("review.html")).content(StandardCharsets.UTF_8).isEqualTo(fresh.toString());
    }

    @Test
    void theReportUsesTheProfileOfTheDesign(TestWindow window) throws Exception {
        Files.writeString(window.home().resolve("team.yaml"), """
                rules:
                  - {rule: SHOP-4, says: Names begin with db-., for: resources, require: {name: db-*}}
                """);
        Path design = Files.writeString(window.home().resolve("shop.yaml"), """
                quorate: 2
                settings: {profile: team.yaml}
                cluster:
                  nodes: [{node: node1}, {node: node2}]
                  resources: [{primitive: web, agent: "ocf:pacemaker:Dummy"}]
                """);
        window.open(design);
        Frames.until(() -> window.design().topology().named(Primitive.class, "web").isPresent());
        window.settle();

        assertThat(report(window, "review.html")).content().contains("SHOP-4");
        assertThat(Answer.to("export", design.toString(), "--format", "report").out()).contains("SHOP-4");
    }

    @Test
    void aReviewOfAClusterSaysWhatWasFoundAlsoAfterSaving(TestWindow window) throws Exception {
        imported(window);
        assertThat(report(window, "as-it-is.html")).content().contains("Imported from shop.txt").doesNotContain("Impact of the changes");
        removeOld(window);
        window.dialogs().willChoose(window.home().resolve("shop.yaml"));
        window.run(Command.SAVE);
        assertThat(report(window, "review.html")).content().contains("As found in shop.txt", "Impact of the changes", "Removed: ");
        window.dialogs().willFill(form -> choose(form, "#report-since", 2));
        assertThat(report(window, "alone.html")).content().doesNotContain("As found");
    }

    @Test
    void anotherDayTheFilesOfTheClusterAreAskedFor(TestWindow window) throws Exception {
        Path cluster = imported(window);
        removeOld(window);
        Frames.after(window.session()::markSaved);
        window.open(window.design());
        window.dialogs().willOpen(cluster);
        assertThat(report(window, "review.html")).content().contains("As found in shop.txt", "Impact of the changes");
    }

    @Test
    void filesThatAreImportedOneAfterTheOtherAreOneCluster(TestWindow window) throws Exception {
        imported(window);
        assertThat(window.lookup("#status-quorum").query().getAccessibleHelp()).contains("corosync.conf is missing.");
        window.dialogs().willChoose(Files.writeString(window.home().resolve("corosync.conf"), """
                totem {
                  cluster_name: shop
                }
                nodelist {
                  node {
                    ring0_addr: a
                    nodeid: 1
                  }
                  node {
                    ring0_addr: b
                    nodeid: 2
                  }
                }
                """));
        window.run(Command.IMPORT_INTO);
        window.settle();
        window.fire("#compare-import");
        removeOld(window);
        assertThat(report(window, "review.html")).content().contains("As found in shop.txt and ", "Removed: ")
                .doesNotContain("not compared");
    }

    @Test
    void anImportThatWasDeclinedIsNotWhatWasFound(TestWindow window) throws Exception {
        imported(window);
        window.dialogs().willChoose(Files.writeString(window.home().resolve("other.txt"), CLUSTER.replace("old", "foreign")));
        window.run(Command.IMPORT_INTO);
        window.settle();
        window.fire("#compare-leave");
        removeOld(window);
        assertThat(report(window, "review.html")).content().contains("As found in shop.txt").doesNotContain("foreign");
    }

    @Test
    void theCorosyncConfBesideACibIsOffered(TestWindow window) throws Exception {
        Files.writeString(window.home().resolve("corosync.conf"), "totem {\n  cluster_name: beside\n}\n");
        window.dialogs().willAnswer("Import both");
        imported(window);
        assertThat(window.dialogs().asked().getFirst()).startsWith("Also import the corosync.conf next to shop.txt?");
        assertThat(window.design().topology().cluster().name()).isEqualTo("beside");
    }

    @Test
    void windowPictureAndReportHaveAServiceWhereTheStatusHasIt(TestWindow window) throws Exception {
        window.open(Files.copy(Path.of("src/test/resources/cases/status-calm.xml"), window.home().resolve("cib.xml")));
        Frames.until(() -> window.design().topology().named(Primitive.class, "web").isPresent());
        window.settle();
        assertThat(Placement.estimate(window.session().facts()).node("web")).contains("n3");
        assertThat(report(window, "review.html")).content().contains("n3# echo c", "Acceptance tests <span class=\"state\">As found<")
                .doesNotContain("fresh start");
        window.run(Command.VIEW_HARDWARE);
        Path picture = window.home().resolve("picture.svg");
        window.dialogs().willFill(form -> choose(form, "#picture-format", 2));
        window.dialogs().willAnswer("Save…");
        window.dialogs().willChoose(picture);
        window.run(Command.EXPORT_PICTURE);
        Frames.until(() -> Files.exists(picture));
        assertThat(picture).content().contains("state: As found");
    }

    @Test
    void theWindowAndTheCommandCreateTheSameReportOnAFailedCluster(TestWindow window) throws Exception {
        Path cib = Files.copy(Path.of("src/test/resources/cases/recovery/lost-node.xml"), window.home().resolve("cib.xml"));
        window.open(cib);
        Frames.until(() -> window.design().topology().named(Primitive.class, "app").isPresent());
        window.settle();

        assertThat(report(window, "review.html")).content(StandardCharsets.UTF_8).contains("As found: ")
                .isEqualTo(Answer.to("export", cib.toString(), "--format", "report").out());
    }

    @Test
    void theWindowAndTheReportOmitTheRulesForDesignFilesUntilACibIsEdited(TestWindow window) throws Exception {
        window.open(Files.copy(Path.of("src/test/resources/runtime/paf-running.xml"), window.home().resolve("cib.xml")));
        Frames.until(() -> window.store().found().isPresent());
        window.settle();

        assertThat(window.finds("OPS-17")).isFalse();
        assertThat(report(window, "review.html")).content(StandardCharsets.UTF_8).contains("As found: ").doesNotContain("OPS-17");
        window.run(Command.INSERT_REMOTE_NODE);
        Frames.until(() -> window.finds("OPS-17"));
    }

    @Test
    void aReopenedDesignSaysThatItShowsAFreshStartUntilItsCibIsImported(TestWindow window) throws Exception {
        Path cib = Files.copy(Path.of("src/test/resources/cases/status-calm.xml"), window.home().resolve("cib.xml"));
        Path file = window.home().resolve("shop.yaml");
        DesignFile.write(file, FileReading.read(List.of(cib)).design(), Comments.NONE);
        window.open(file);
        Frames.until(() -> window.labels(".note .label").stream()
                .anyMatch(text -> text.contains("where a newly started cluster would place them")));
        ElementId web = window.design().topology().named(Primitive.class, "web").orElseThrow().id();
        CanvasView canvas = window.lookup("#canvas").queryAs(CanvasView.class);
        Object fresh = canvas.model().picture().arrangement().show(web).orElseThrow().parent();

        window.dialogs().willChoose(cib);
        window.run(Command.IMPORT_INTO);

        Frames.until(() -> !canvas.model().picture().arrangement().show(web).orElseThrow().parent().equals(fresh));
        assertThat(Placement.estimate(window.session().facts()).node("web")).contains("n3");
    }

    @Test
    void anImportIsComparedWithWhatItWas(TestWindow window) throws Exception {
        imported(window);
        removeOld(window);
        window.run(Command.EXPORT_PICTURE);
        assertThat(window.dialogs().asked().getLast()).contains("with all changes since the import");
        window.run(Command.COMPARE);
        window.settle();
        window.fire("#tab-by-consequence");
        assertThat(window.labels(".difference-object .label")).anyMatch(text -> text.contains("old"));
    }
}

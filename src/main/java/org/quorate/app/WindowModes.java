package org.quorate.app;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import javafx.stage.Stage;
import org.quorate.app.action.Command;
import org.quorate.app.dialog.Dialogs;
import org.quorate.app.edit.EditCommands;
import org.quorate.app.files.Opened;
import org.quorate.app.files.ReportCommand;
import org.quorate.app.mode.Modes;
import org.quorate.app.mode.compare.CompareMode;
import org.quorate.app.mode.compare.Version;
import org.quorate.app.mode.lesson.FindingsVisibility;
import org.quorate.app.mode.lesson.LessonMode;
import org.quorate.app.mode.present.Presentation;
import org.quorate.app.mode.whatif.WhatIfMode;
import org.quorate.app.shell.DesignView;
import org.quorate.app.shell.Panel;
import org.quorate.app.view.Views;
import org.quorate.finding.Finding;
import org.quorate.lesson.LessonFolder;
import org.quorate.rules.CheckResult;
import org.quorate.rules.Doubts;

/// Creates the modes of a window, and connects them with each other.
final class WindowModes {

    private final Workspace work;
    private final WorkArea area;
    private final WhatIfMode whatIf;
    private final CompareMode compare;
    private final LessonMode lesson;
    private final Presentation presentation;
    private boolean inLesson;
    private Optional<DesignView> afterComparison = Optional.empty();

    /// Actions of the window that modes use.
    record Requests(Runnable showStartPage, ExportSaving exports, ReportCommand reports, EditCommands edits) {
    }

    WindowModes(Stage stage, Workspace work, Program program, WorkArea area, Dialogs dialogs, Requests requests) {
        this.work = work;
        this.area = area;
        whatIf = new WhatIfMode(work.session(), work.selection(), work.tasks(), work.actions(), area.canvas(), area.views(), area.frame(),
                dialogs,
                meaning -> work.sight().isBlind() ? List.of()
                        : Doubts.of(work.checker().apply(meaning.design()), program.rules(), meaning.design(), meaning.facts()),
                work.checker());
        compare = new CompareMode(work.session(), work.store(), work.tasks(), work.actions(), new CompareMode.Window(area.frame(),
                area.canvas(), dialogs, program.themes().themeProperty(), work.checker(), requests.exports()::save,
                requests.reports()::since));
        lesson = new LessonMode(work.session(), work.selection(), work.store(), work.tasks(), work.actions(),
                new LessonMode.Window(area.frame(), area.canvas(), whatIf, dialogs, requests.showStartPage(), this::compareWithSolution,
                        compare::leave,
                        this::showFindings, area.panels().inspector()::showLocks, requests.edits()::mayDropCut),
                program.attempts());
        presentation = new Presentation(work.session(), work.selection(), work.tasks(), work.actions(),
                new Presentation.Host(stage, program.themes(), area.views(), area.canvas(), all(), whatIf, this::findings));
        work.store().listenSwitch(presentation::forgetZoom);
        area.connectModes(whatIf::play, compare::propose);
        area.views().shownProperty().subscribe((_, view) -> {
            if (view.command() == Command.VIEW_GOALS) {
                whatIf.leave();
            }
        });
        compare.listen(this::followComparison);
        lesson.listen(() -> {
            boolean isHidden = !work.actions().get(area.views().shown().command()).enabledProperty().get();
            if (lesson.isOn() && (!inLesson || isHidden)) {
                area.views().show(area.canvas());
            }
            inLesson = lesson.isOn();
        });
    }

    Modes all() {
        return new Modes(List.of(compare, whatIf, lesson));
    }

    WhatIfMode whatIf() {
        return whatIf;
    }

    CompareMode compare() {
        return compare;
    }

    LessonMode lesson() {
        return lesson;
    }

    Presentation presentation() {
        return presentation;
    }

    List<Finding> findings() {
        return work.check().value().map(CheckResult::findings).orElse(List.of());
    }

    /// Opens a panel. What-if has its own Status panel; any other panel ends what-if, unless a lesson controls it.
    void openPanel(Panel panel) {
        if (whatIf.isOn() && panel == area.panels().status()) {
            whatIf.openStatus();
            return;
        }
        if (whatIf.isOn() && !lesson.isOn()) {
            whatIf.leave();
        }
        area.frame().open(panel);
    }

    /// A comparison that begins in the Goals view, such as the preview of a fix, returns there.
    private void followComparison() {
        Views views = area.views();
        if (views.shown().command() == Command.VIEW_GOALS) {
            afterComparison = Optional.of(views.shown());
        }
        views.pin(compare.isOn(), Map.of(Command.VIEW_GOALS, compare::showSummary));
        if (!compare.isOn()) {
            afterComparison.ifPresent(views::show);
            afterComparison = Optional.empty();
        }
        work.actions().refresh();
    }

    private void compareWithSolution(LessonFolder folder) {
        compare.compareWith(new Version("Example solution", () -> Opened.fresh(folder.solution(), List.of())));
    }

    private void showFindings(FindingsVisibility.Findings findings) {
        if (work.sight().show(findings)) {
            work.check().refresh();
            whatIf.refreshDoubts();
        }
    }
}

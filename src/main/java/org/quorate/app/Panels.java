package org.quorate.app;

import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.DoubleConsumer;
import java.util.stream.Stream;
import org.quorate.app.action.Command;
import org.quorate.app.dialog.Dialogs;
import org.quorate.app.panel.fencing.CoverageCard;
import org.quorate.app.panel.fencing.FencingPanel;
import org.quorate.app.panel.history.HistoryPanel;
import org.quorate.app.panel.inspector.InspectorPanel;
import org.quorate.app.panel.monitor.Prediction;
import org.quorate.app.panel.monitor.StatusPanel;
import org.quorate.app.panel.outline.OutlinePanel;
import org.quorate.app.panel.palette.PalettePanel;
import org.quorate.app.panel.palette.PaletteTarget;
import org.quorate.app.panel.preview.PreviewPanel;
import org.quorate.app.panel.problems.GuardedFix;
import org.quorate.app.panel.problems.ProblemsPanel;
import org.quorate.app.panel.quorum.QuorumPanel;
import org.quorate.app.panel.stack.StackPanel;
import org.quorate.app.shell.Notices;
import org.quorate.app.shell.Panel;
import org.quorate.app.task.Freshness;
import org.quorate.app.task.Newest;
import org.quorate.drawing.state.PathTrace;
import org.quorate.finding.Finding;
import org.quorate.finding.Fix;
import org.quorate.model.ElementId;
import org.quorate.model.edit.Edit;

/// The panels of a window, by where they stand.
record Panels(PalettePanel palette, OutlinePanel outline, InspectorPanel inspector, PreviewPanel preview, ProblemsPanel problems,
              FencingPanel fencing, QuorumPanel quorum, StatusPanel status, StackPanel stack, HistoryPanel history,
              GuardedFix guardedFix) {

    /// What panels ask of the window.
    ///
    /// @param go     selects an element, brings it into view and gives it the keyboard
    /// @param choose selects elements and brings them into view
    /// @param show   brings elements into view
    /// @param seek   frames elements among all others
    /// @param reveal brings the objects of a finding into view
    /// @param why    shows the reason of a finding
    /// @param save   writes an exported text to a file
    /// @param room   gives the panels below the canvas a height at least
    /// @param field  puts the cursor into a field of the inspector
    /// @param remedy applies a remedy that was not shown
    /// @param preview shows an edit with some remarks, and commits it if the user agrees
    /// @param goalData asks for the data that the goals lack
    record Requests(Consumer<ElementId> go, Consumer<List<ElementId>> choose, Consumer<List<ElementId>> show, Consumer<List<ElementId>> seek,
                    Consumer<Finding> reveal, Consumer<Finding> why, PreviewPanel.Saving save,
                    DoubleConsumer room, Consumer<String> field, Consumer<Fix> remedy, Consumer<List<PathTrace>> highlight,
                    BiConsumer<Edit, List<String>> preview, Runnable goalData) {
    }

    static Panels of(Workspace work, Dialogs dialogs, PaletteTarget target, Notices notices, Requests requests) {
        Runnable setUpFencing = () -> work.actions().run(Command.FENCE_ALL);
        GuardedFix guardedFix =
                new GuardedFix(work.session(), new Newest(work.tasks()), work.checker(), requests.remedy(), requests.preview());
        work.session().listenReplaced(guardedFix.work()::forget);
        return new Panels(new PalettePanel(target, () -> work.actions().run(Command.INSERT_WORKLOAD)),
                new OutlinePanel(work.session(), work.selection(), work.check(), new OutlinePanel.Requests(requests.show(), requests.seek())),
                new InspectorPanel(work.session(), work.selection(), work.check(), work.tasks(), requests.why(), guardedFix::ofFinding,
                        guardedFix::ofAdvice, requests.go(), work.actions(), requests.highlight(), work.goals(), dialogs),
                new PreviewPanel(work.session(), work.selection(), work.check(), work.goals(), work.store(), Formats.all(work.store()),
                        work.tasks(), dialogs, requests.save()),
                new ProblemsPanel(work.session(), work.selection(), work.check(), work.checker(), work.tasks(), work.actions(),
                        new ProblemsPanel.Requests(requests.go(), requests.reveal(), requests.room(), requests.field(), requests.remedy(),
                                requests.goalData())),
                new FencingPanel(work.session(), work.fencing(), new CoverageCard(work.session(), work.tasks()), requests.go(),
                        setUpFencing),
                new QuorumPanel(work.session(), work.tasks(), requests.go(), () -> work.actions().run(Command.IMPORT_INTO)),
                new StatusPanel(work.session(), work.selection(), work.tasks(), () -> Prediction.of(work.session()), Freshness.always(),
                        requests.choose()),
                new StackPanel(work.session(), work.selection(), work.tasks(), requests.choose()),
                new HistoryPanel(work.session(), notices), guardedFix);
    }

    List<Panel> side() {
        return List.of(palette, outline);
    }

    List<Panel> lower() {
        return List.of(problems, fencing, quorum, status, history);
    }

    List<Panel> right() {
        return List.of(inspector, preview, stack);
    }

    /// Whether something is being computed that will change what one of them shows.
    boolean isBusy() {
        return inspector.isBusy() || problems.isBusy() || quorum.isBusy() || status.isBusy() || stack.isBusy() || preview.isBusy()
                || guardedFix.work().isBusy();
    }

    Optional<Panel> find(String id) {
        return Stream.of(side(), lower(), right()).flatMap(List::stream).filter(panel -> panel.id().equals(id)).findFirst();
    }
}

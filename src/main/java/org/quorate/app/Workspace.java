package org.quorate.app;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import org.quorate.app.action.Actions;
import org.quorate.app.document.Derived;
import org.quorate.app.document.DesignSession;
import org.quorate.app.document.GoalTask;
import org.quorate.app.document.Meaning;
import org.quorate.app.document.Selection;
import org.quorate.app.files.DesignStore;
import org.quorate.app.mode.lesson.FindingsVisibility;
import org.quorate.app.panel.status.DesignSteps;
import org.quorate.app.task.Tasks;
import org.quorate.model.Design;
import org.quorate.profile.Places;
import org.quorate.profile.Profiles;
import org.quorate.rules.CheckResult;
import org.quorate.rules.Checker;
import org.quorate.simulate.found.FoundState;
import org.quorate.simulate.sweep.Fenceability;

/// What a window works on, without anything visible: the design with its file, the selection, and what follows from the
/// design.
///
/// @param seen    whether the design has been on the screen; what follows from it is computed from then on
/// @param checker by which a design is judged
/// @param sight   how much of that the window shows
/// @param check  what the rules say
/// @param steps  the verdicts on quorum, cables and addresses
/// @param fencing whether every node can be fenced, and by what
/// @param found  what is wrong in the state as found
record Workspace(DesignSession session, Selection selection, DesignStore store, Actions actions, Tasks tasks, BooleanProperty seen, Function<Design, Checker> checker, FindingsVisibility sight,
                 Derived<Meaning, CheckResult> check, Derived<Meaning, DesignSteps> steps, Derived<Meaning, Fenceability> fencing,
                 Derived<Meaning, Optional<FoundState>> found, GoalTask goals) {

    static Workspace of(Program program) {
        DesignSession session = new DesignSession(Design.EMPTY, program.clock());
        Tasks tasks = program.tasks();
        session.listenReplaced(tasks::designReplaced);
        DesignStore store = new DesignStore(session);
        BooleanProperty seen = new SimpleBooleanProperty();
        FindingsVisibility sight = new FindingsVisibility();
        Profiles profiles = new Profiles(program.rules(), Optional.empty(), Places.ofUser().profile());
        Function<Design, Checker> checker =
                design -> forSource(store, design).apply(profiles.inWindow(design, store.path())).withEditPath(session.editPath());
        session.describeAgents(design -> checker.apply(design).described(design).topology().ownAgents());
        Derived<Meaning, CheckResult> check =
                derived(session, tasks, seen, meaning -> isBlank(meaning.design()) ? new CheckResult(List.of(), List.of(), List.of())
                        : sight.of(profiles.check(meaning.design(), meaning.facts(), store.path(), forSource(store, meaning.design()))));
        return new Workspace(session, new Selection(session), store, new Actions(program.keys()), tasks, seen, checker, sight,
                check,
                derived(session, tasks, seen, meaning -> DesignSteps.of(meaning.design(), meaning.facts())),
                derived(session, tasks, seen, meaning -> Fenceability.of(meaning.facts())),
                derived(session, tasks, seen, meaning -> FoundState.shown(meaning.facts())),
                new GoalTask(session, tasks, check, checker, sight::isBlind, sight::of));
    }

    /// An unchanged CIB is checked as the files of a cluster.
    private static UnaryOperator<Checker> forSource(DesignStore store, Design design) {
        return store.isUnchangedCib(design) ? Checker::forCluster : UnaryOperator.identity();
    }

    private static <T> Derived<Meaning, T> derived(DesignSession session, Tasks tasks, BooleanProperty seen, Function<Meaning, T> computation) {
        return new Derived<>(session, design -> session.meaning(), computation, tasks.background(), tasks.foreground(), Duration.ZERO, seen);
    }

    /// Before its first object, a design has no findings on screen.
    private static boolean isBlank(Design design) {
        return design.topology().elements().size() == 0;
    }
}

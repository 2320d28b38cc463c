package org.quorate.app.mode.lesson;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.quorate.app.mode.lesson.Material.Posed;
import org.quorate.app.task.Newest;
import org.quorate.app.task.Tasks;
import org.quorate.app.widget.control.PendingMark;
import org.quorate.lesson.Attempt;
import org.quorate.lesson.Judge;
import org.quorate.lesson.Lesson;
import org.quorate.lesson.Question;
import org.quorate.lesson.Replay;
import org.quorate.lesson.Score;
import org.quorate.lesson.Step;
import org.quorate.model.Design;
import org.quorate.simulate.whatif.timeline.TimelineStep;

/// A lesson that somebody is doing: where they are, what they have answered, and which goals their design meets. Belongs to the JavaFX
/// thread.
final class Course {

    private final Material material;
    private final Newest judging;
    private final PendingMark pending;
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private Attempt attempt;
    private List<String> answer = List.of();
    private boolean revealed;
    private Optional<String> objection = Optional.empty();
    private Optional<Integer> worth = Optional.empty();
    private @Nullable Judge judge;
    private Optional<Score> score = Optional.empty();
    private List<String> locked = List.of();
    private Optional<Replay> replay = Optional.empty();
    private boolean wasSolved;
    private boolean replaying;

    /// @param attempt how far they have come before
    Course(Material material, Attempt attempt, Tasks tasks) {
        this.material = material;
        this.attempt = new Attempt(Math.clamp(attempt.step(), 0, material.lesson().steps().size() - 1), attempt.predictions(),
                attempt.hints());
        judging = new Newest(tasks);
        pending = new PendingMark(judging.freshness());
        revealed = attempt.predictions().size() > asked();
    }

    /// @param listener is told of every change
    void listen(Runnable listener) {
        listeners.add(listener);
    }

    private void tell() {
        listeners.forEach(Runnable::run);
    }

    Material material() {
        return material;
    }

    Lesson lesson() {
        return material.lesson();
    }

    Attempt attempt() {
        return attempt;
    }

    Step step() {
        return lesson().steps().get(attempt.step());
    }

    private boolean isAtEnd() {
        return attempt.step() == lesson().steps().size() - 1;
    }

    /// How many questions come before the present step.
    private int asked() {
        return (int) lesson().steps().subList(0, attempt.step()).stream().filter(Step.Ask.class::isInstance).count();
    }

    /// The question that the present step asks.
    Optional<Posed> posed() {
        return step() instanceof Step.Ask ? Optional.of(material.posed().get(asked())) : Optional.empty();
    }

    /// The latest reading before the present step.
    Optional<Step.Read> reading() {
        return lesson().steps().subList(0, attempt.step()).reversed().stream().filter(Step.Read.class::isInstance)
                .map(Step.Read.class::cast).findFirst();
    }

    /// Whether the present question waits for its answer.
    boolean isAsking() {
        return step() instanceof Step.Ask && !revealed;
    }

    /// From which kind of step on the failure of the present question is kept from view: it would answer this question, or a later one
    /// about the same failure. What an earlier question has shown of it stays. Empty: all may be seen.
    Optional<TimelineStep.Kind> covered() {
        List<Step.Ask> all = lesson().questions();
        Predicate<Step.Ask> same = other -> lesson().playsTheSame(all.get(asked()), other);
        if (isAsking() && all.stream().limit(asked()).noneMatch(same)) {
            return Optional.of(TimelineStep.Kind.EVENT);
        }
        return all.stream().skip(asked() + (isAsking() ? 0 : 1)).filter(same).map(ask -> ask.answer().toldFrom())
                .min(Comparator.naturalOrder());
    }

    /// What is chosen and not yet given as the answer.
    List<String> answer() {
        return answer;
    }

    /// What would follow from the latest answer, if that was wrong.
    Optional<String> objection() {
        return objection;
    }

    void choose(String choice) {
        posed().filter(_ -> isAsking()).ifPresent(posed -> {
            answer = posed.question().chosen(answer, choice);
            objection = Optional.empty();
            tell();
        });
    }

    /// Gives what is chosen as the answer. The first one scores; a wrong one may be mended.
    void give() {
        posed().filter(posed -> isAsking() && posed.question().isComplete(answer)).ifPresent(posed -> {
            boolean right = posed.question().isRight(answer);
            if (!hasTried()) {
                attempt = attempt.predicted(right);
            }
            objection = right ? Optional.empty() : Optional.of(posed.objection().to(answer));
            revealed = right;
            if (!right && posed.question().form() == Question.Form.ORDER) {
                answer = List.of();
            }
            tell();
        });
    }

    /// Whether the present question has had an answer that scores.
    boolean hasTried() {
        return attempt.predictions().size() > asked();
    }

    /// Whether the first answer to the present question was right.
    boolean isRight() {
        return hasTried() && attempt.predictions().get(asked());
    }

    /// What the first answer to an earlier question has brought.
    int earned(Step.Ask question) {
        return attempt.predictions().stream().skip(lesson().questions().indexOf(question)).findFirst().map(Attempt::worth).orElse(0);
    }

    /// After a wrong answer, shows what happens.
    void reveal() {
        if (isAsking() && hasTried()) {
            revealed = true;
            answer = List.of();
            objection = Optional.empty();
            tell();
        }
    }

    /// Whether the present step is done.
    boolean mayGoOn() {
        return !isAtEnd() && !isAsking() && (!(step() instanceof Step.Solve) || isSolved());
    }

    void next() {
        if (mayGoOn()) {
            attempt = attempt.next();
            answer = List.of();
            revealed = false;
            objection = Optional.empty();
            tell();
        }
    }

    /// The hints that were taken.
    List<String> hints() {
        return lesson().hints().subList(0, Math.min(attempt.hints(), lesson().hints().size()));
    }

    void hint() {
        if (attempt.hints() < lesson().hints().size()) {
            attempt = attempt.hinted();
            tell();
        }
    }

    /// Which goals the design met when it was last checked; empty: it was not yet.
    Optional<Score> score() {
        return score;
    }

    boolean isSolved() {
        return score.filter(Score::isSolved).isPresent();
    }

    boolean isBusy() {
        return judging.isBusy();
    }

    /// What was changed although it is locked.
    List<String> locked() {
        return locked;
    }

    /// The failure that shows the repair; empty unless the design solves the lesson.
    Optional<Replay> replay() {
        return replay;
    }

    /// Whether the window shows that failure. It begins by itself when the lesson is solved for the first time.
    boolean isReplaying() {
        return replaying;
    }

    void showReplay(boolean wanted) {
        replaying = wanted && replay.isPresent();
        tell();
    }

    /// The mark for whatever shows the score.
    PendingMark pending() {
        return pending;
    }

    /// Says which goals a design meets.
    void check(Design design) {
        judging.run(() -> {
            Score checked = judge().score(design);
            Optional<Replay> repaired = checked.isSolved() ? judge().replay(design) : Optional.empty();
            return new Verdict(Optional.of(checked), repaired, judge().locked(design), judge().worth());
        }, this::show);
    }

    /// At the beginning and after an edit: goals that are shown follow, and what is locked is told at once.
    void follow(Design design) {
        if (replaying) {
            showReplay(false);
        }
        if (score.isPresent()) {
            check(design);
        } else {
            judging.run(() -> new Verdict(Optional.empty(), Optional.empty(), judge().locked(design), judge().worth()), this::show);
        }
    }

    private record Verdict(Optional<Score> score, Optional<Replay> replay, List<String> locked, int worth) {}

    private void show(Verdict verdict) {
        boolean changed = !verdict.score().equals(score) || !verdict.replay().equals(replay) || !verdict.locked().equals(locked)
                || worth.isEmpty();
        worth = Optional.of(verdict.worth());
        score = verdict.score();
        replay = verdict.replay();
        locked = verdict.locked();
        replaying = replay.isPresent() && (replaying || !wasSolved);
        wasSolved |= isSolved();
        if (changed) {
            tell();
        }
    }

    /// Only in the background, one after the other: the first one plays all of the lesson.
    private synchronized Judge judge() {
        Judge present = judge;
        if (present == null) {
            present = new Judge(lesson(), material.start());
            judge = present;
        }
        return present;
    }

    /// The most points that the lesson brings; empty: that is not known yet.
    Optional<Integer> most() {
        return worth.map(design -> Attempt.of(lesson(), design));
    }

    int points() {
        return attempt.points(score.map(Score::points).orElse(0));
    }
}

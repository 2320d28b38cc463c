package org.quorate.lesson;

import java.util.List;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.model.Design;
import org.quorate.model.Scenario;
import org.quorate.simulate.whatif.ScenarioRun;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.UnclearEventException;
import org.quorate.simulate.whatif.placement.Engine;

/// What `lesson.yaml` says.
///
/// @param learn     what is learnt, one sentence
/// @param start     what the first design is made of; empty: `start.yaml`
/// @param scenarios failures that are played on the learner's design; what they expect are goals
/// @param lock      names of what stays as it is
/// @param hide      what is not shown until the lesson is solved
/// @param hints     the last one says what to do
/// @param end       what to remember
public record Lesson(String title, int minutes, String learn, Optional<Start> start, List<Scenario> scenarios, List<Step> steps,
        Goals goals, List<String> lock, List<Panel> hide, List<String> hints, String end) {

    public Lesson {
        scenarios = List.copyOf(scenarios);
        steps = List.copyOf(steps);
        lock = List.copyOf(lock);
        hide = List.copyOf(hide);
        hints = List.copyOf(hints);
    }

    /// Parts of the window that would answer the question.
    public enum Panel {
        PROBLEMS("problems"),
        WEAK_POINTS("weak points"),
        FENCING_MATRIX("fencing matrix"),
        QUORUM("quorum");

        private final String word;

        Panel(String word) {
            this.word = word;
        }

        /// As lessons call it.
        public String word() {
            return word;
        }
    }

    /// Whether learners look for the mistakes themselves.
    public boolean areMistakesSought() {
        return hide.contains(Panel.PROBLEMS);
    }

    /// The scenario of that name.
    public Optional<Scenario> scenario(String name) {
        return scenarios.stream().filter(scenario -> scenario.name().equals(name)).findFirst();
    }

    /// What follows on a design when the scenario of a question is played.
    ///
    /// @throws UnclearEventException if the design does not have what the scenario speaks of
    public Prediction played(Step.Ask question, Design design) throws UnclearEventException {
        Facts facts = Facts.of(design.topology());
        WhatIf whatIf = WhatIf.of(facts, Engine.BUILT_IN);
        return new Prediction(facts, ScenarioRun.of(whatIf, scenario(question.play()).orElseThrow()).outcomes().getLast());
    }

    /// Whether two questions are about the same failure.
    public boolean playsTheSame(Step.Ask one, Step.Ask other) {
        return scenario(one.play()).map(Scenario::steps).equals(scenario(other.play()).map(Scenario::steps));
    }

    /// The questions, in their order.
    public List<Step.Ask> questions() {
        return steps.stream().filter(Step.Ask.class::isInstance).map(Step.Ask.class::cast).toList();
    }
}

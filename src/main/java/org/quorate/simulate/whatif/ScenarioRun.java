package org.quorate.simulate.whatif;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.resources.Resources;
import org.quorate.model.Resource;
import org.quorate.model.Scenario;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.event.Prose;
import org.quorate.simulate.whatif.event.UnclearEventException;
import org.quorate.simulate.whatif.fencing.FencingOutcome;
import org.quorate.simulate.whatif.placement.Fate;
import org.quorate.simulate.whatif.timeline.Downtime;
import org.quorate.text.Names;

/// A scenario that was played.
///
/// @param outcomes of its steps
/// @param checks   what was expected of the last one, in the order of the scenario
public record ScenarioRun(Scenario scenario, List<Outcome> outcomes, List<Check> checks) {

    public ScenarioRun {
        outcomes = List.copyOf(outcomes);
        checks = List.copyOf(checks);
    }

    /// One thing that was expected.
    ///
    /// @param actual what came instead; empty when it was met
    /// @param isUnknown whether the design lacks the data to check it; it is then not met
    public record Check(String expected, Optional<String> actual, boolean isUnknown) {

        Check(String expected, Optional<String> actual) {
            this(expected, actual, false);
        }

        public boolean isMet() {
            return actual.isEmpty();
        }
    }

    /// @throws UnclearEventException if the scenario's words name no event, or it has no step
    public static ScenarioRun of(WhatIf whatIf, Scenario scenario) throws UnclearEventException {
        List<Outcome> outcomes = play(whatIf, scenario.steps());
        return new ScenarioRun(scenario, outcomes, checks(scenario.expected(), new Places(whatIf.resources(), outcomes.getLast()), outcomes.getLast()));
    }

    /// Returns only the checks, for which kept outcomes are enough.
    public static List<Check> check(WhatIf whatIf, Scenario scenario) throws UnclearEventException {
        Outcome last = Predictions.of(whatIf).play(instants(whatIf, scenario.steps())).getLast();
        return checks(scenario.expected(), new Places(whatIf.resources(), last), last);
    }

    /// Plays steps one after the other, from the whole cluster running on.
    ///
    /// @param steps each with the words of the events of one instant
    /// @return one outcome a step
    /// @throws UnclearEventException if some words name no event, or there is no step
    public static List<Outcome> play(WhatIf whatIf, List<List<String>> steps) throws UnclearEventException {
        return whatIf.play(instants(whatIf, steps));
    }

    private static List<List<Event>> instants(WhatIf whatIf, List<List<String>> steps) throws UnclearEventException {
        List<List<Event>> instants = whatIf.words().instants(steps);
        if (instants.isEmpty()) {
            throw new UnclearEventException("The scenario has no events. Add at least one step.");
        }
        return instants;
    }

    private static List<Check> checks(Scenario.Expectation expected, Places places, Outcome outcome) {
        List<Check> checks = new ArrayList<>();
        expected.quorate().ifPresent(quorate -> checks.add(new Check(quorate ? "quorum is kept" : "quorum is lost",
                outcome.isQuorate() == quorate ? Optional.empty() : Optional.of(quorate ? "it is lost" : "it is kept"))));
        expected.runs().forEach((resource, node) -> checks.add(runs(resource, node, places)));
        expected.promoted().forEach((resource, node) -> checks.add(promoted(resource, node, places)));
        expected.stopped().forEach(resource -> checks.add(new Check(resource + " is stopped", places.of(resource).flatMap(Optional::stream).findFirst().map("it runs on "::concat))));
        expected.fenced().forEach(node -> checks.add(new Check(node + " is fenced", isFenced(node, true, outcome) ? Optional.empty() : Optional.of("it is not fenced"))));
        expected.unfenceable().forEach(node -> checks.add(new Check(node + " cannot be fenced", isFenced(node, false, outcome) ? Optional.empty()
                : Optional.of(isFenced(node, true, outcome) ? "it is fenced" : "it does not need fencing"))));
        if (expected.nobodyFenced()) {
            List<String> nodes = outcome.fenced().stream().map(FencingOutcome::node).toList();
            checks.add(new Check("no node is fenced", nodes.isEmpty() ? Optional.empty()
                    : Optional.of(Names.listed(nodes, Prose.MOST) + " must be fenced")));
        }
        expected.within().ifPresent(seconds -> checks.add(within(seconds, outcome)));
        return checks;
    }

    /// A partial time is a lower bound: it can miss the limit, but cannot meet it.
    private static Check within(int seconds, Outcome outcome) {
        String expected = "the cluster is stable within %d s".formatted(seconds);
        long needed = Downtime.toSeconds(outcome.settled());
        if (needed > seconds) {
            return new Check(expected, Optional.of("it takes %s%d s".formatted(outcome.isTimePartial() ? "at least " : "", needed)));
        }
        return outcome.isTimePartial()
                ? new Check(expected, Optional.of("the database's recovery time is unknown; specify its typical times"), true)
                : new Check(expected, Optional.empty());
    }

    private static Check promoted(String resource, String node, Places places) {
        List<String> actual = places.promoted(resource);
        boolean exists = places.resources().find(resource).isPresent();
        Optional<String> instead = Optional.of(!exists ? "it does not exist"
                : actual.isEmpty() ? "it is not promoted" : "it is promoted on " + Names.listed(actual, Prose.MOST));
        return switch (node) {
            case Scenario.Expectation.NOWHERE -> new Check(resource + " is not promoted", instead.filter(_ -> !exists || !actual.isEmpty()));
            case Scenario.Expectation.ANY -> new Check(resource + " is promoted", instead.filter(_ -> actual.isEmpty()));
            default -> new Check(resource + " is promoted on " + node, instead.filter(_ -> !actual.contains(node)));
        };
    }

    private static Check runs(String resource, String node, Places places) {
        List<Optional<String>> actual = places.of(resource).toList();
        boolean met = actual.stream().allMatch(found -> found.filter(name -> node.equals(Scenario.Expectation.ANY) || name.equals(node)).isPresent());
        String expected = node.equals(Scenario.Expectation.ANY) ? resource + " runs" : "%s runs on %s".formatted(resource, node);
        String instead = actual.stream().flatMap(Optional::stream).findFirst().map("it runs on "::concat).orElse("it is stopped");
        boolean partly = actual.stream().anyMatch(Optional::isPresent) && actual.stream().anyMatch(Optional::isEmpty);
        return new Check(expected, met ? Optional.empty() : Optional.of(partly ? "some of its members are stopped" : instead));
    }

    /// Where resources run. A group runs where all of its members do; a clone where one of its instances does.
    private record Places(Resources resources, Outcome outcome) {

        /// @return a node for each primitive in it; empty: that one runs nowhere
        private Stream<Optional<String>> of(String name) {
            List<String> primitives = resources.find(name).stream().flatMap(resources::primitives).map(Resource::name).toList();
            return primitives.isEmpty() ? Stream.of(node(name)) : primitives.stream().map(this::node);
        }

        private List<String> promoted(String name) {
            List<String> primitives = resources.find(name).stream().flatMap(resources::primitives).map(Resource::name).toList();
            return outcome.fates().stream().filter(fate -> fate.role().after() && primitives.contains(fate.resource()))
                    .flatMap(fate -> fate.to().stream()).distinct().toList();
        }

        private Optional<String> node(String primitive) {
            return Stream.concat(outcome.fate(primitive).stream(), outcome.fates().stream().filter(fate -> fate.instance().startsWith(primitive + ":")))
                    .map(Fate::to).flatMap(Optional::stream).findFirst();
        }
    }

    private static boolean isFenced(String node, boolean possible, Outcome outcome) {
        return outcome.fenced().stream().anyMatch(each -> each.node().equals(node) && each.possible() == possible);
    }
}

package org.quorate.report;

import java.util.List;
import java.util.Optional;
import org.quorate.simulate.whatif.event.Event;

/// A test that people play on the cluster before it is taken over.
///
/// @param stages one after the other, each once the cluster has settled
/// @param notes  what to write down, besides times; mostly empty
/// @param obstacle the reason why this design cannot pass the test, which then has no stages
public record AcceptanceTest(String title, List<Stage> stages, String notes, Optional<String> obstacle) {

    AcceptanceTest(String title, List<Stage> stages, String notes) {
        this(title, stages, notes, Optional.empty());
    }

    public AcceptanceTest {
        stages = List.copyOf(stages);
    }

    /// What is done at one instant, and what has to follow.
    ///
    /// @param events that the deeds bring about; empty: none that a prediction knows
    /// @param goals  the requirements of the design, each with its limit as the bound; 0: no limit
    public record Stage(List<Event> events, List<Deed> deeds, List<Line> lines, List<Line> goals) {

        Stage(List<Event> events, List<Deed> deeds, List<Line> lines) {
            this(events, deeds, lines, List.of());
        }

        public Stage {
            events = List.copyOf(events);
            deeds = List.copyOf(deeds);
            lines = List.copyOf(lines);
            goals = List.copyOf(goals);
        }
    }

    /// What a person does.
    ///
    /// @param node      where a command is typed; empty: on any cluster node
    /// @param isCommand else it is a sentence
    public record Deed(Optional<String> node, String text, boolean isCommand) {

        static Deed command(String text) {
            return new Deed(Optional.empty(), text, true);
        }

        static Deed command(String node, String text) {
            return new Deed(Optional.of(node), text, true);
        }

        static Deed byHand(String text) {
            return new Deed(Optional.empty(), text, false);
        }
    }

    /// What must happen, ms after the deeds.
    ///
    /// @param typical when it is expected; 0: it is so all the time
    /// @param bound   when it has happened at the latest
    /// @param isPartial whether the typical time lacks the recovery of a database
    public record Line(String text, long typical, long bound, boolean isPartial) {

        public Line(String text, long typical, long bound) {
            this(text, typical, bound, false);
        }
    }
}

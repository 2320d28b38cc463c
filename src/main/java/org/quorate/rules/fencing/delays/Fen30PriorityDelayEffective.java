package org.quorate.rules.fencing.delays;

import java.util.List;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.availability.FenceDelays;
import org.quorate.analysis.values.Durations;
import org.quorate.model.Nv;
import org.quorate.model.Resource;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Coverage;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;

final class Fen30PriorityDelayEffective extends BuiltInRule {

    Fen30PriorityDelayEffective() {
        super(declare("FEN-30").coverage(Coverage.WARNINGS));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        long delay = FenceDelays.of(facts).byPriority();
        return delay == 0 ? Stream.empty() : Stream.concat(priorities(facts), room(facts, delay));
    }

    private static Stream<Problem> priorities(Facts facts) {
        boolean any = Stream.concat(Stream.of(facts.topology().cluster().resourceDefaults()), facts.topology().all(Resource.class)
                .map(Resource::metaAttributes))
                .flatMap(List::stream)
                .anyMatch(set -> set.pair("priority").flatMap(Nv::text).filter(value -> !value.strip().equals("0")).isPresent());
        return any ? Stream.empty() : Stream.of(Problem.of("priority-fencing-delay is set, but no resource has a priority.")
                .withCase("no-priority").at("priority-fencing-delay")
                .because("The delay protects neither node in a fence race.")
                .fix(Remedy.setResourceDefault("priority", "1")));
    }

    private static Stream<Problem> room(Facts facts, long delay) {
        long longest = FenceDelays.of(facts).longest();
        return delay >= 2 * longest ? Stream.empty()
                : Stream.of(Problem.of("priority-fencing-delay is %s; expected at least %s (2 × the longest device delay, %s)."
                .formatted(Durations.seconds(delay), Durations.seconds(2 * longest), Durations.seconds(longest)))
                .withCase("short").at("priority-fencing-delay")
                .because("The node with the more important resources can still lose a fence race.")
                .fix(Remedy.setProperty("priority-fencing-delay", Durations.seconds(2 * longest))));
    }
}

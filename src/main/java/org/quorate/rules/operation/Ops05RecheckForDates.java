package org.quorate.rules.operation;

import java.util.List;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.model.CibRule;
import org.quorate.model.Cluster;
import org.quorate.model.LocationConstraint;
import org.quorate.model.NvSet;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;
import org.quorate.simulate.schedule.RecheckInterval;

final class Ops05RecheckForDates extends BuiltInRule {

    private static final long MINUTE = 60_000;

    Ops05RecheckForDates() {
        super(declare("OPS-05"));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        Cluster cluster = facts.topology().cluster();
        long interval = RecheckInterval.millis(cluster);
        if (interval > 0 && interval < RecheckInterval.DEFAULT_MILLIS) {
            return Stream.empty();
        }
        String how = interval > 0 ? "but Pacemaker rechecks it only every %d minutes"
                .formatted(interval / MINUTE) : "but Pacemaker never rechecks it on a timer";
        Stream<Problem> constraints = facts.topology().all(LocationConstraint.class).filter(Ops05RecheckForDates::usesDates)
                .map(each -> Problem.of("Constraint %s depends on the time of day, %s.".formatted(each.name(), how), each.id()));
        Stream<Problem> attributes = facts.resources().all().filter(each -> useDates(each.metaAttributes()) || useDates(each.instanceAttributes()))
                .map(each -> Problem.of("An attribute of %s depends on the time of day, %s.".formatted(each.name(), how), each.id()));
        Stream<Problem> defaults = Stream.of(cluster.properties(), cluster.resourceDefaults(), cluster.operationDefaults())
                .filter(Ops05RecheckForDates::useDates).limit(1)
                .map(_ -> Problem.of("A cluster property or default depends on the time of day, %s.".formatted(how)));
        return Stream.of(constraints, attributes, defaults).flatMap(problems -> problems)
                .map(problem -> problem.because("The time-based rule can take effect late.")
                        .fix(Remedy.setProperty("cluster-recheck-interval", "5min")));
    }

    private static boolean usesDates(LocationConstraint location) {
        return location.place() instanceof LocationConstraint.ByRules(List<CibRule> rules) && rules.stream().anyMatch(Ops05RecheckForDates::usesDates);
    }

    private static boolean useDates(List<NvSet> sets) {
        return sets.stream().flatMap(set -> set.rule().stream()).anyMatch(Ops05RecheckForDates::usesDates);
    }

    /// Pacemaker looks by itself when a date has come; it does not know when parts of one will match.
    private static boolean usesDates(CibRule rule) {
        return rule.dates().anyMatch(date -> date.spec().isPresent());
    }
}

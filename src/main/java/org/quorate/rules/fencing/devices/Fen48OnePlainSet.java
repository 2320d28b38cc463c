package org.quorate.rules.fencing.devices;

import java.util.List;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.model.NvSet;
import org.quorate.model.Primitive;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;

final class Fen48OnePlainSet extends BuiltInRule {

    Fen48OnePlainSet() {
        super(declare("FEN-48"));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return facts.fencing().devices().stream().map(FenceDevice::primitive)
                .filter(device -> hasRules(device) || hasSeveralSets(facts.asWritten().find(device.id(), Primitive.class).orElse(device)))
                .map(Fen48OnePlainSet::problem);
    }

    /// The sets of a template do not count: they are merged with the device's first.
    private static boolean hasSeveralSets(Primitive stored) {
        return stored.instanceAttributes().size() > 1 || stored.metaAttributes().size() > 1;
    }

    private static boolean hasRules(Primitive device) {
        return Stream.concat(device.instanceAttributes().stream(), device.metaAttributes().stream())
                .anyMatch(set -> set.rule().isPresent());
    }

    private static Problem problem(Primitive device) {
        boolean rules = hasRules(device);
        Problem problem = Problem.of("Fence device " + device.name() + " has "
                + (rules ? "an attribute set with a rule." : "several attribute sets of the same type."), device.id())
                .withCase(rules ? "rule" : "several-sets")
                .because(rules ? "The fencer may evaluate the rule once and never again."
                        : "The fencer uses only one set and ignores the others.");
        return rules ? problem : problem.fix(Remedy.change("Merge the attribute sets of " + device.name(), device.id(), Primitive.class,
                each -> each.withInstanceAttributes(merged(each.instanceAttributes())).withMetaAttributes(merged(each.metaAttributes()))));
    }

    /// the first set that has a name wins, as the first is what Pacemaker reads
    private static List<NvSet> merged(List<NvSet> sets) {
        return sets.stream().reduce((first, next) -> first.withPairs(Stream.concat(first.pairs().stream(),
                next.pairs().stream().filter(pair -> first.pair(pair.name()).isEmpty())).toList())).stream().toList();
    }
}

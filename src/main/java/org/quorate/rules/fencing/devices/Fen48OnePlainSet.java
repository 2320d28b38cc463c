package org.quorate.rules.fencing.devices;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.model.NvSet;
import org.quorate.model.Primitive;
import org.quorate.model.Template;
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
                .filter(device -> {
                    Optional<Template> template = device.template().flatMap(name -> facts.topology().named(Template.class, name));
                    return !isPlain(own(device.instanceAttributes(), template.map(Template::instanceAttributes)))
                            || !isPlain(own(device.metaAttributes(), template.map(Template::metaAttributes)));
                })
                .map(Fen48OnePlainSet::problem);
    }

    /// what a template says comes last, and is merged with the first set
    private static List<NvSet> own(List<NvSet> all, Optional<List<NvSet>> ofTemplate) {
        return all.subList(0, all.size() - ofTemplate.map(List::size).orElse(0));
    }

    private static boolean isPlain(List<NvSet> sets) {
        return sets.size() <= 1 && sets.stream().allMatch(set -> set.rule().isEmpty());
    }

    private static Problem problem(Primitive device) {
        boolean rules = Stream.concat(device.instanceAttributes().stream(), device.metaAttributes().stream())
                .anyMatch(set -> set.rule().isPresent());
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

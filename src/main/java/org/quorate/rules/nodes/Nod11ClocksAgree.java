package org.quorate.rules.nodes;

import java.util.List;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.finding.Trait;
import org.quorate.model.Element;
import org.quorate.model.LocationConstraint;
import org.quorate.model.NvSet;
import org.quorate.model.Resource;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Problem;
import org.quorate.text.Count;
import org.quorate.text.Names;

final class Nod11ClocksAgree extends BuiltInRule {

    Nod11ClocksAgree() {
        super(declare("NOD-11").traits(Trait.GENERAL_ADVICE));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        List<Element> timed = Stream.<Element>concat(facts.topology().all(LocationConstraint.class).filter(Nod11ClocksAgree::isTimed),
                facts.topology().all(Resource.class).filter(resource -> isTimed(resource.metaAttributes()))).toList();
        List<String> names = Stream.concat(timed.stream().map(Element::name),
                isTimed(facts.topology().cluster().resourceDefaults()) ? Stream.of("rsc_defaults") : Stream.empty()).toList();
        return names.isEmpty() ? Stream.empty() : Stream.of(Problem.of(
                "%s %s a time-based rule, so the clocks of all cluster nodes must agree."
                        .formatted(Names.listed(names, 3), Count.form(names.size(), "uses", "use")),
                timed.stream().map(Element::id).toList())
                .because("Otherwise resources can move when another node becomes the DC."));
    }

    /// OPS-03 speaks of what commands have left behind, which can have an end.
    private static boolean isTimed(LocationConstraint constraint) {
        return !constraint.isLeftByCommand() && constraint.place() instanceof LocationConstraint.ByRules rules
                && rules.rules().stream().anyMatch(rule -> rule.dates().findAny().isPresent());
    }

    private static boolean isTimed(List<NvSet> sets) {
        return sets.stream().flatMap(set -> set.rule().stream()).anyMatch(rule -> rule.dates().findAny().isPresent());
    }
}

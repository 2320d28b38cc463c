package org.quorate.rules.operation;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.agents.Misplaced;
import org.quorate.finding.Trait;
import org.quorate.model.Resource;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Coverage;
import org.quorate.rules.Problem;
import org.quorate.rules.RequiredInputs;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// There is no remedy to apply: an option that comes into effect can stop what runs.
final class Ops12OptionsInTheirPlace extends BuiltInRule {

    private static final String PARAMETER = "parameter";

    Ops12OptionsInTheirPlace() {
        // Predictions ignore a misplaced option, as Pacemaker does.
        super(declare("OPS-12").inputs(RequiredInputs.ANY_FILE).coverage(Coverage.WARNINGS));
    }

    @Override
    public Set<Trait> traits(Problem problem) {
        return problem.caseId().filter(PARAMETER::equals).isPresent() ? Set.of(Trait.NEEDS_PCS_FORCE) : Set.of();
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return Stream.concat(Misplaced.inCluster(facts.topology().cluster()),
                facts.resources().all().flatMap(resource -> Misplaced.in(facts, resource)))
                .collect(Collectors.groupingBy(each -> List.of(each.stands(), each.belongs()), LinkedHashMap::new, Collectors.toList()))
                .values().stream().map(Ops12OptionsInTheirPlace::problem);
    }

    private static Problem problem(List<Misplaced> alike) {
        Misplaced first = alike.getFirst();
        Problem problem = Problem.of("%s %s no effect in %s; %s in %s.".formatted(Names.listed(alike.stream().map(Misplaced::option)
                .toList()),
                Count.form(alike.size(), "has", "have"), first.stands(), Count.form(alike.size(), "it belongs", "they belong"),
                first.belongs()), first.owner().map(Resource::id).stream().toList()).at(first.option());
        return first.isParameter() ? problem.withCase(PARAMETER) : problem;
    }
}

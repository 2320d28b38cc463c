package org.quorate.rules.resources;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.agents.AgentDemand;
import org.quorate.analysis.agents.AgentValues;
import org.quorate.finding.Severity;
import org.quorate.model.ClusterPart;
import org.quorate.model.Primitive;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.RequiredInputs;

final class Res46AgentsAcceptIt extends BuiltInRule {

    private static final Pattern QUOTED = Pattern.compile("[“”„‘’].*[“”″‘’′]");

    Res46AgentsAcceptIt() {
        super(declare("RES-46").inputs(RequiredInputs.CIB.only(ClusterPart.RESOURCES, ClusterPart.PARAMETERS)).goalImpact(GoalImpact.ANY)
                .caseImpact(GoalImpact.SIMULATED, "no-start"));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return facts.topology().all(Primitive.class).flatMap(primitive -> {
            List<AgentDemand> unmet = AgentDemand.unmet(facts.resources(), primitive);
            Stream<Problem> unfit = AgentValues.unfit(facts.resources(), primitive)
                    .filter(each -> !QUOTED.matcher(each.value()).matches()
                            && unmet.stream().noneMatch(demand -> demand.parameter().equals(Optional.of(each.parameter()))))
                    .map(each -> problem(primitive, each));
            return Stream.of(quoted(primitive), unmet.stream().map(demand -> problem(primitive, demand)), unfit).flatMap(each -> each);
        });
    }

    private static Problem problem(Primitive primitive, AgentValues.Unfit unfit) {
        Problem problem = Problem.of("%s of %s is \"%s\"; %s expects %s.".formatted(unfit.parameter(), primitive.name(), unfit.value(),
                primitive.agent(), unfit.expected()), primitive.id()).withCase("wrong-type").at(unfit.parameter()).as(Severity.WARNING);
        return unfit.isOff() ? problem.withCase("not-boolean").because("The agent treats an unknown value as false.")
                : problem;
    }

    /// A command that is copied from a page on the web has them, and no shell takes them away.
    private static Stream<Problem> quoted(Primitive primitive) {
        return primitive.instanceAttributes().stream().flatMap(set -> set.pairs().stream())
                .filter(pair -> pair.text().filter(text -> QUOTED.matcher(text).matches()).isPresent())
                .map(pair -> Problem.of("%s of %s is enclosed in typographic quotes, which the agent reads as part of the value."
                        .formatted(pair.name(), primitive.name()), primitive.id()).withCase("quoted").at(pair.name()));
    }

    private static Problem problem(Primitive primitive, AgentDemand demand) {
        Problem problem = Problem.of("%s cannot %s: %s requires %s.".formatted(primitive.name(),
                demand.otherwise().isEmpty() ? "start" : "work", primitive.agent(), demand.text()), primitive.id())
                .withCase(demand.otherwise().isEmpty() ? "no-start" : "no-effect");
        Problem located = demand.parameter().map(problem::at).orElse(problem);
        return demand.otherwise().map(located::because).orElse(located);
    }
}

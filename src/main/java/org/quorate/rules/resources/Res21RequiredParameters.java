package org.quorate.rules.resources;

import java.util.List;
import java.util.stream.Stream;
import org.quorate.agents.AgentCatalogue;
import org.quorate.agents.AgentMetadata;
import org.quorate.agents.Parameter;
import org.quorate.agents.ParameterLabels;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceLogin;
import org.quorate.model.ClusterPart;
import org.quorate.model.Nv;
import org.quorate.model.NvSet;
import org.quorate.model.Primitive;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.RequiredInputs;
import org.quorate.text.Names;

final class Res21RequiredParameters extends BuiltInRule {

    Res21RequiredParameters() {
        super(declare("RES-21").inputs(RequiredInputs.CIB.only(ClusterPart.PARAMETERS)).goalImpact(GoalImpact.NEVER_WORKS));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return facts.topology().all(Primitive.class).flatMap(primitive -> AgentCatalogue.bundled().find(primitive.agent()).stream()
                .flatMap(agent -> problem(primitive, agent, lacking(facts, primitive, agent))));
    }

    private static Stream<Problem> problem(Primitive primitive, AgentMetadata agent, List<String> lacking) {
        if (lacking.isEmpty()) {
            return Stream.of();
        }
        Problem problem = Problem.of("%s does not set %s, which %s requires.".formatted(primitive.name(), 
                Names.listed(lacking.stream().map(ParameterLabels::withName).toList()),
                primitive.agent()), primitive.id()).at(lacking.getFirst())
                .because("The resource cannot start.");
        List<String> unknown = Res20KnownParameters.unknown(primitive, agent).map(Nv::name).distinct().toList();
        return Stream.of(unknown.isEmpty() ? problem
                : problem.because("The resource sets %s, which the agent does not recognise.".formatted(Names.listed(unknown))));
    }

    /// What is required and has a default is there by its default; what later agents do without may be right. FEN-15 reports the
    /// address and login of a fence device.
    private static List<String> lacking(Facts facts, Primitive primitive, AgentMetadata agent) {
        List<String> login = facts.fencing().device(primitive.name()).map(FenceLogin::lacking).orElse(List.of()).stream()
                .map(FenceLogin::parameter).toList();
        return agent.parameters().stream().filter(parameter -> parameter.required() && parameter.preset().isEmpty() && !parameter.deprecated())
                .filter(parameter -> parameter.releases().optional().isEmpty())
                .filter(parameter -> !NvSet.names(primitive.instanceAttributes(), parameter.name())
                        && parameter.obsoletes().filter(old -> NvSet.names(primitive.instanceAttributes(), old)).isEmpty())
                .map(Parameter::name).filter(name -> !login.contains(name)).toList();
    }
}

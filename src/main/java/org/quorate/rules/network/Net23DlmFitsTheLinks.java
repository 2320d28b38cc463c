package org.quorate.rules.network;

import java.util.stream.Stream;
import org.quorate.agents.AgentTrait;
import org.quorate.analysis.Facts;
import org.quorate.analysis.paths.DlmTransport;
import org.quorate.analysis.paths.Links;
import org.quorate.finding.Severity;
import org.quorate.model.ClusterPart;
import org.quorate.model.Primitive;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Problem;
import org.quorate.rules.RequiredInputs;

final class Net23DlmFitsTheLinks extends BuiltInRule {

    private static final String IMPACT = "Over TCP, older kernels refuse to start DLM, and newer ones use only link 0.";

    Net23DlmFitsTheLinks() {
        super(declare("NET-23").inputs(RequiredInputs.CIB.only(ClusterPart.RESOURCES, ClusterPart.PARAMETERS).andCorosync()));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return Links.of(facts).count() < 2 ? Stream.empty()
                : facts.primitives(AgentTrait.LOCK_MANAGER).flatMap(resource -> problems(facts, resource));
    }

    private static Stream<Problem> problems(Facts facts, Primitive resource) {
        String opening = "%s runs DLM on %d corosync links".formatted(resource.name(), Links.of(facts).count());
        if (DlmTransport.isLimitedToOneLink(facts)) {
            return Stream.of(Problem.of(opening + ", but RHEL supports only one.", resource.id()).withCase("unsupported").because(IMPACT));
        }
        return switch (DlmTransport.of(facts, resource)) {
            case SCTP -> Stream.empty();
            case TCP -> Stream.of(Problem.of(opening + " with TCP.", resource.id()).withCase("tcp").at("args").because(IMPACT));
            case UNKNOWN -> Stream.of(Problem.of(opening + ", and it is unknown whether dlm.conf selects SCTP.", resource.id())
                    .withCase("unknown").as(Severity.INFO).because(IMPACT));
        };
    }
}

package org.quorate.rules.resources;

import java.util.LinkedHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.agents.AgentTrait;
import org.quorate.analysis.Facts;
import org.quorate.model.Group;
import org.quorate.model.Primitive;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Coverage;
import org.quorate.rules.Problem;

final class Res61GroupsHoldOneService extends BuiltInRule {

    Res61GroupsHoldOneService() {
        super(declare("RES-61").coverage(Coverage.WARNINGS));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return facts.topology().all(Group.class).flatMap(group -> facts.resources().primitives(group)
                .filter(each -> facts.agent(each).is(AgentTrait.INDEPENDENT))
                .collect(Collectors.groupingBy(Primitive::agent, LinkedHashMap::new, Collectors.toList())).values().stream()
                .filter(alike -> alike.size() > 1 && facts.startOrder().isBefore(alike.getFirst(), alike.getLast()))
                .map(alike -> Problem.of("%s stops whenever %s stops, fails or is deleted, because it is listed later in group %s."
                        .formatted(alike.getLast().name(), alike.getFirst().name(), group.name()), group.id())));
    }
}

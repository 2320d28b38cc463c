package org.quorate.rules.resources;

import java.util.List;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.model.Group;
import org.quorate.rules.Problem;
import org.quorate.rules.Rule;

final class Res61GroupsHoldOneService implements Rule {

    private static final List<String> INDEPENDENT = List.of("VirtualDomain", "Xen", "iSCSITarget", "SAPDatabase", "oracle");

    @Override
    public String id() {
        return "RES-61";
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return facts.topology().all(Group.class).flatMap(group -> INDEPENDENT.stream()
                .map(agent -> facts.resources().primitives(group).filter(each -> each.agent().type().equals(agent)).toList())
                .filter(alike -> alike.size() > 1 && facts.startOrder().isBefore(alike.getFirst(), alike.getLast()))
                .map(alike -> Problem.of("%s is stopped whenever %s stops, fails or is deleted: it stands after it in %s."
                        .formatted(alike.getLast().name(), alike.getFirst().name(), group.name()), group.id())));
    }
}

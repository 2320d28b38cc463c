package org.quorate.rules.resources;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.agents.AgentBehaviour;
import org.quorate.agents.Asset;
import org.quorate.analysis.Facts;
import org.quorate.model.Bundle;
import org.quorate.model.Primitive;
import org.quorate.rules.Problem;
import org.quorate.rules.Rule;

/// RES-17 and RES-25 say the same of virtual machines and addresses.
final class Res49OneThingOnce implements Rule {

    @Override
    public String id() {
        return "RES-49";
    }

    private static final List<Asset> KINDS =
            Stream.of(Asset.values()).filter(kind -> kind != Asset.ADDRESS && kind != Asset.MACHINE).toList();

    private record Claim(Asset kind, String name) {
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        Map<Claim, List<Primitive>> claims = new LinkedHashMap<>();
        facts.topology().all(Primitive.class).filter(each -> !(facts.resources().outermost(each) instanceof Bundle))
                .forEach(each -> claims(facts, each).forEach(claim -> claims.computeIfAbsent(claim, _ -> new ArrayList<>()).add(each)));
        return claims.entrySet().stream().flatMap(owners -> {
            Claim claim = owners.getKey();
            Primitive first = owners.getValue().getFirst();
            return owners.getValue().stream().skip(1).filter(other -> collide(facts, claim.kind(), first, other)).limit(1)
                    .map(other -> Problem
                            .of("%s and %s both have %s.".formatted(first.name(), other.name(), claim.kind().named(claim.name())),
                                    other.id(), first.id()).atValue(claim.name()));
        });
    }

    private static Stream<Claim> claims(Facts facts, Primitive primitive) {
        AgentBehaviour agent = facts.agent(primitive);
        Stream<Claim> unit = Stream.of(primitive.agent()).filter(name -> Set.of("systemd", "service", "lsb").contains(name.standard()))
                .map(name -> new Claim(Asset.SERVICE, name.type().replaceFirst("\\.service$", "")));
        return Stream.concat(unit, KINDS.stream().flatMap(kind -> agent.owned(kind).map(name -> new Claim(kind, name)))).distinct();
    }

    private static boolean collide(Facts facts, Asset kind, Primitive one, Primitive other) {
        String whole = facts.resources().outermost(one).name();
        String otherWhole = facts.resources().outermost(other).name();
        boolean mayMeet = facts.colocations().apart(whole, otherWhole).isEmpty();
        return !Collections.disjoint(facts.locations().allowed(one), facts.locations().allowed(other)) && switch (kind) {
            // the kernel looks an fsid up for each client
            case FSID -> mayMeet && !one.parameter("directory").equals(other.parameter("directory"))
                    && one.parameter("clientspec").equals(other.parameter("clientspec"));
            // one node may mount a device at two places, two nodes may not
            case DEVICE ->
                    !Collections.disjoint(facts.agent(one).provided(Asset.PATH).toList(), facts.agent(other).provided(Asset.PATH).toList())
                            || (!whole.equals(otherWhole) && !facts.colocations().areTied(one.name(), other.name()));
            case PORT -> mayMeet;
            // a probe for the one finds the other
            default -> true;
        };
    }
}

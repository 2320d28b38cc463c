package org.quorate.compose.drop;

import java.util.List;
import org.quorate.agents.AgentBehaviour;
import org.quorate.agents.AgentDescriptions;
import org.quorate.agents.AgentTrait;
import org.quorate.analysis.Facts;
import org.quorate.compose.Draft;
import org.quorate.compose.services.ResourceType;
import org.quorate.compose.services.TypeConversion;
import org.quorate.model.Design;
import org.quorate.model.Primitive;

/// Gives new resources the type that their agents need according to the catalogue: a clone or a promotable clone.
public final class NeededType {

    private NeededType() {
    }

    static ResourceType of(Primitive primitive) {
        AgentBehaviour agent = AgentDescriptions.bundled().of(primitive);
        if (agent.is(AgentTrait.NEEDS_PROMOTION)) {
            return ResourceType.PROMOTABLE;
        }
        return agent.is(AgentTrait.PER_NODE) ? ResourceType.CLONE : ResourceType.SINGLE;
    }

    /// Completes an edit that adds primitives, or chooses the first agent of a new service. Members of a group or clone stay as they are.
    public static Design complete(Design before, Design after) {
        List<Primitive> needing = after.topology().all(Primitive.class)
                .filter(each -> before.topology().find(each.id(), Primitive.class).map(NewService::hasStandIn).orElse(true))
                .filter(each -> of(each) != ResourceType.SINGLE).toList();
        if (needing.isEmpty()) {
            return after;
        }
        Facts facts = Facts.of(after.topology());
        TypeConversion conversion = new TypeConversion(new Draft(after, facts));
        needing.stream().filter(each -> facts.resources().parent(each.name()).isEmpty())
                .forEach(each -> conversion.convert(each, of(each)));
        return conversion.edit("").apply(after);
    }
}

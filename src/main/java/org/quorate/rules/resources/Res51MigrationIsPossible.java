package org.quorate.rules.resources;

import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.agents.AgentCatalogue;
import org.quorate.agents.AgentMetadata;
import org.quorate.analysis.Facts;
import org.quorate.model.CibBoolean;
import org.quorate.model.NvSet;
import org.quorate.model.Primitive;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Problem;

final class Res51MigrationIsPossible extends BuiltInRule {

    Res51MigrationIsPossible() {
        super(declare("RES-51"));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return facts.topology().all(Primitive.class).filter(each -> each.meta("allow-migrate").filter(CibBoolean::isTrue).isPresent())
                .filter(each -> !facts.isRemoteConnection(each) && !facts.isFenceDevice(each)
                        && facts.resources().cloneOf(each.name()).isEmpty())
                .flatMap(each -> unable(each).or(() -> held(facts, each)).stream());
    }

    private static Optional<Problem> unable(Primitive primitive) {
        return AgentCatalogue.bundled().find(primitive.agent()).map(AgentMetadata::actions)
                .filter(actions -> !actions.isEmpty() && actions.stream().noneMatch(action -> action.name().equals("migrate_to")))
                .map(_ -> Problem.of("%s has allow-migrate=true, but %s does not support live migration."
                        .formatted(primitive.name(), primitive.agent()),
                        primitive.id()).at("allow-migrate").because("Pacemaker attempts the migration anyway and records a failure."));
    }

    private static Optional<Problem> held(Facts facts, Primitive primitive) {
        return facts.startOrder().neededBy(primitive.name()).stream()
                .filter(first -> facts.colocations().areTied(first.name(), primitive.name()) && !mayMigrate(facts, first))
                .findFirst().map(first -> Problem.of("%s cannot migrate live because it depends on %s, which must stop during a move."
                        .formatted(primitive.name(), first.name()), primitive.id(), first.id())
                        .because("Pacemaker restarts the resource instead.")
                        .at("allow-migrate"));
    }

    private static boolean mayMigrate(Facts facts, Primitive primitive) {
        return Stream.of(primitive.metaAttributes(), facts.resources().outermost(primitive).metaAttributes(),
                facts.topology().cluster().resourceDefaults()).flatMap(sets -> NvSet.text(sets, "allow-migrate").stream()).findFirst()
                .map(CibBoolean::isTrue).orElseGet(() -> facts.isRemoteConnection(primitive));
    }
}

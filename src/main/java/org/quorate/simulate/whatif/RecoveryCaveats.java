package org.quorate.simulate.whatif;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.agents.AgentBehaviour;
import org.quorate.agents.AgentTrait;
import org.quorate.agents.FamilyParameters;
import org.quorate.analysis.Facts;
import org.quorate.analysis.hardware.Platform;
import org.quorate.analysis.unknown.Gap;
import org.quorate.analysis.values.Durations;
import org.quorate.model.Primitive;
import org.quorate.simulate.DisabledResources;
import org.quorate.simulate.whatif.event.Prose;
import org.quorate.simulate.whatif.placement.Fate;
import org.quorate.simulate.whatif.placement.Turn;
import org.quorate.simulate.whatif.timeline.Downtime;
import org.quorate.text.Names;

/// Lists what can make the recovery of a resource take longer than its predicted downtime.
public final class RecoveryCaveats {

    static final String MIGRATION = "whether a reconnection attempt interrupts the live migration of guest nodes";

    private RecoveryCaveats() {
    }

    static Stream<Gap> in(Facts facts, Outcome outcome) {
        return Stream.of(ofDatabases(outcome), ofMigration(facts, outcome).stream(),
                ObjectGap.merged(recovered(facts, outcome).stream().flatMap(each -> ofPlatform(facts, each).stream())))
                .flatMap(gaps -> gaps);
    }

    static Stream<ObjectGap> ofClouds(Facts facts, Outcome outcome) {
        return recovered(facts, outcome).stream().flatMap(each -> ofCloud(facts, outcome, each).stream());
    }

    private static List<Primitive> recovered(Facts facts, Outcome outcome) {
        return outcome.fates().stream().filter(fate -> outcome.downtimes().containsKey(fate.instance())).map(Fate::resource)
                .distinct().flatMap(name -> facts.resources().find(name).stream()).flatMap(facts.resources()::primitives).toList();
    }

    private static Stream<Gap> ofDatabases(Outcome outcome) {
        return outcome.downtimes().values().stream().filter(Downtime::isPartial).limit(1)
                .map(_ -> new Gap(Gap.DATABASE_RECOVERY, "not included",
                        "To include the database's own recovery, specify the typical times of its resource"));
    }

    /// Pacemaker disconnects a guest node before it migrates the VM. If the transition is aborted in between, the guest is unclean and its
    /// VM is restarted. With `reconnect_interval`, a lost remote node causes an abort whenever its failure is cleared.
    ///
    /// Source: Pacemaker 2.1.5 in the lab, and crm_simulate after the stop of a guest's connection
    private static Optional<Gap> ofMigration(Facts facts, Outcome outcome) {
        boolean migrates = primitives(facts, outcome, fate -> fate.turn() == Turn.MIGRATED)
                .anyMatch(each -> each.guestNode().isPresent());
        List<String> retried = primitives(facts, outcome, fate -> migrates && fate.to().isEmpty())
                .filter(each -> facts.isRemoteConnection(each) && !DisabledResources.of(facts).contains(each)
                        && each.parameter("reconnect_interval").flatMap(Durations::millis).orElse(0L) > 0)
                .map(Primitive::name).toList();
        return retried.isEmpty() ? Optional.empty() : Optional.of(new Gap(MIGRATION, "no",
                ("Pacemaker keeps reconnecting to %1$s, which can delay the live migration of a guest node or turn it into a restart. "
                        + "Disable %1$s first (pcs resource disable)").formatted(Names.listed(retried, Prose.MOST))));
    }

    private static Stream<Primitive> primitives(Facts facts, Outcome outcome, Predicate<Fate> which) {
        return outcome.fates().stream().filter(which).flatMap(fate -> facts.resources().find(fate.resource()).stream())
                .flatMap(facts.resources()::primitives);
    }

    private static Optional<ObjectGap> ofPlatform(Facts facts, Primitive service) {
        FamilyParameters limited = FamilyParameters.of(facts.agent(service)).orElse(null);
        if (limited == null || facts.software().isOfFamily(limited.family()).isPresent()) {
            return Optional.empty();
        }
        String family = limited.family().toUpperCase(Locale.ROOT);
        return limited.names().stream().filter(name -> service.parameter(name).isPresent()).findFirst()
                .map(name -> new ObjectGap(List.of(name, family), service.name(), services -> ignoredParameter(services, name, family)));
    }

    private static Gap ignoredParameter(ObjectGap.Subjects services, String name, String family) {
        return new Gap("whether the agent of %s reads %s".formatted(services.all(), name), "no",
                "The platform of the nodes is unknown: assuming that %s %s %s, which works only on %s and its derivatives"
                        .formatted(services.some(), services.form("ignores", "ignore"), name, family));
    }

    /// An agent that moves an address or a disk calls the same API as the fence devices.
    private static Optional<ObjectGap> ofCloud(Facts facts, Outcome outcome, Primitive service) {
        AgentBehaviour agent = facts.agent(service);
        return Platform.of(agent)
                .filter(cloud -> outcome.isDown(cloud.api()) && !agent.is(AgentTrait.HEALTH_PROBE) && !agent.is(AgentTrait.WATCHER))
                .map(cloud -> new ObjectGap(List.of(cloud), service.name(), names -> withoutApi(names, cloud)));
    }

    private static Gap withoutApi(ObjectGap.Subjects names, Platform cloud) {
        return new Gap("whether %s %s without the cloud API".formatted(names.all(), names.form("starts", "start")), "yes",
                "%s also %s the %s API: assuming that only fencing is affected. Otherwise, %s".formatted(names.some(),
                        names.form("uses", "use"), cloud.title(), names.form("its start fails", "their starts fail")));
    }
}

package org.quorate.simulate.goal;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.Gap;
import org.quorate.analysis.Node;
import org.quorate.analysis.StorageUse;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Equipment;
import org.quorate.model.FailureKind;
import org.quorate.model.Host;
import org.quorate.model.Machine;
import org.quorate.model.Pdu;
import org.quorate.model.Port;
import org.quorate.model.PowerFeed;
import org.quorate.model.Primitive;
import org.quorate.model.Rack;
import org.quorate.model.Resource;
import org.quorate.model.SharedStorage;
import org.quorate.model.Site;
import org.quorate.model.Switch;
import org.quorate.model.Topology;
import org.quorate.model.VirtualMachine;
import org.quorate.simulate.sweep.SweepAssumptions;
import org.quorate.text.Names;

/// Names the data without which a kind of failure cannot be checked.
final class MissingHardware {

    private static final int NAMED = 3;

    private final Facts facts;
    private final Topology topology;

    MissingHardware(Facts facts) {
        this.facts = facts;
        topology = facts.topology();
    }

    /// Returns the gap that concerns all services.
    Optional<GoalGap> of(FailureKind kind) {
        Optional<GoalGap> own = switch (kind) {
            case CRASH, NODES -> Optional.empty();
            case HOST -> lacking("hypervisor", this::hasHypervisor).or(() -> SweepAssumptions.of(facts).hosts().stream().findFirst()
                    .map(text -> new GoalGap("no hypervisor", text)));
            case NETWORK -> none(Switch.class, "switches").or(() -> lacking("cabling", this::isCabled));
            case POWER -> lacking("power source", node -> host(node).filter(MissingHardware::isPowered).isPresent()).or(this::ofFeeds);
            case STORAGE -> none(SharedStorage.class, "storage").or(this::ofUnusedStorage);
            case RACK -> none(Rack.class, "racks")
                    .or(() -> lacking("rack", node -> topology.find(host(node).flatMap(Host::place), Rack.class).isPresent()));
            case SITE -> none(Site.class, "sites")
                    .or(() -> lacking("site", node -> node.machine().flatMap(facts.failureDomains()::site).isPresent()));
        };
        return own.or(() -> facts.gaps().stream().filter(gap -> kind != FailureKind.CRASH && gap.option().equals(Gap.FENCE_DEVICES))
                .findFirst().map(_ -> new GoalGap("no fence devices", "The fence devices are unknown. Add them to the design.")));
    }

    /// Any feed of the design may supply a PDU that names none.
    private Optional<GoalGap> ofFeeds() {
        List<String> pdus = topology.all(Pdu.class).filter(pdu -> pdu.feed().isEmpty()).map(Pdu::name).toList();
        return pdus.isEmpty() || topology.all(PowerFeed.class).findAny().isEmpty() ? Optional.empty()
                : Optional.of(new GoalGap("no feed", "The design does not specify the feed of %s.".formatted(Names.listed(pdus, NAMED))));
    }

    /// Resources without a volume get their own gap from [#ofVolumes].
    private Optional<GoalGap> ofUnusedStorage() {
        return SweepAssumptions.unknownImpact(facts).filter(_ -> StorageUse.of(facts).unlinked().isEmpty())
                .map(text -> new GoalGap("no volume", text + " Link its volumes to resources."));
    }

    /// Returns a gap if a failure takes a storage on which a service may have data.
    ///
    /// @param resources the service, and what it needs
    Optional<GoalGap> ofVolumes(List<Resource> resources) {
        List<String> unlinked = StorageUse.of(facts).unlinked().stream()
                .filter(each -> resources.stream().anyMatch(own -> facts.resources().isIn(each.name(), own) || own.equals(each)
                        || facts.startOrder().isBefore(each, own)))
                .map(Primitive::name).toList();
        return unlinked.isEmpty() ? Optional.empty() : Optional.of(new GoalGap("no volume",
                "No volume is linked to %s. Specify the storage that holds the data.".formatted(Names.listed(unlinked, NAMED))));
    }

    /// Returns sentences about the switches and storage that no failure of these kinds can reach.
    Stream<String> assumptions(Collection<FailureKind> kinds) {
        boolean needsPlaces = Stream.of(FailureKind.RACK, FailureKind.SITE).anyMatch(kind -> kinds.contains(kind) && of(kind).isEmpty());
        boolean needsPower = kinds.contains(FailureKind.POWER) && of(FailureKind.POWER).isEmpty();
        return Stream.concat(assumed("location", each -> needsPlaces && each.place().isEmpty()),
                assumed("power source", each -> needsPower && !isPowered(each)));
    }

    private Stream<String> assumed(String data, Predicate<Equipment> isMissing) {
        List<String> names = topology.all(Equipment.class).filter(isMissing).map(Equipment::name).toList();
        return names.isEmpty() ? Stream.empty()
                : Stream.of("The %s of %s is unknown: assuming that it does not fail.".formatted(data, Names.listed(names, NAMED)));
    }

    private Optional<GoalGap> none(Class<? extends Element> type, String plural) {
        return topology.all(type).findAny().isPresent() ? Optional.empty()
                : Optional.of(new GoalGap("no " + plural, "The design has no %s.".formatted(plural)));
    }

    private Optional<GoalGap> lacking(String data, Predicate<Node> isKnown) {
        List<String> names = facts.nodes().all().stream().filter(node -> node.kind() != Node.Kind.GUEST)
                .filter(node -> facts.endpoints().of(node).resource().isEmpty() && !isKnown.test(node)).map(Node::name).toList();
        return names.isEmpty() ? Optional.empty() : Optional.of(new GoalGap("no " + data,
                "The design does not specify the %s of %s.".formatted(data, Names.listed(names, NAMED))));
    }

    private Optional<Host> host(Node node) {
        return topology.find(topology.find(node.machine(), VirtualMachine.class).flatMap(VirtualMachine::host).or(node::machine),
                Host.class);
    }

    private boolean hasHypervisor(Node node) {
        return topology.find(node.machine(), VirtualMachine.class).filter(vm -> vm.place().isEmpty()).isEmpty();
    }

    /// A cluster node also needs a port for each Corosync link, which the path model would otherwise assume.
    private boolean isCabled(Node node) {
        List<ElementId> networks = Stream.concat(host(node).stream(), topology.find(node.machine(), Machine.class).stream())
                .flatMap(machine -> machine.ports().stream()).map(Port::network).toList();
        return !networks.isEmpty() && (!node.isClusterNode() || IntStream.range(0, facts.links().count())
                .allMatch(link -> facts.links().network(link).map(networks::contains).orElse(true)));
    }

    private static boolean isPowered(Equipment equipment) {
        return !equipment.supplies().isEmpty() && equipment.supplies().stream().allMatch(supply -> supply.source().isPresent());
    }
}

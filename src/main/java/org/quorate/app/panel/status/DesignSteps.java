package org.quorate.app.panel.status;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.agents.Asset;
import org.quorate.analysis.Facts;
import org.quorate.analysis.cabling.MissingSiteLinks;
import org.quorate.analysis.cabling.UncabledQnetd;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.paths.FaultTree;
import org.quorate.analysis.paths.Links;
import org.quorate.app.action.Command;
import org.quorate.app.widget.finding.Mark;
import org.quorate.compose.addresses.Numbering;
import org.quorate.compose.cabling.SiteCables;
import org.quorate.compose.cabling.SpareRings;
import org.quorate.finding.Finding;
import org.quorate.finding.Severity;
import org.quorate.finding.Trait;
import org.quorate.layout.Cable;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.Host;
import org.quorate.model.Network;
import org.quorate.model.NvSet;
import org.quorate.model.PlaceTree;
import org.quorate.model.Primitive;
import org.quorate.model.SharedStorage;
import org.quorate.model.Switch;
import org.quorate.model.Topology;
import org.quorate.simulate.quorum.state.QuorumState;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// The verdicts on quorum, cables and addresses. Computing them needs no JavaFX thread.
public record DesignSteps(StepState quorum, StepState cables, StepState addresses) {

    private static final int MOST_NAMES = 4;

    public static DesignSteps of(Design design, Facts facts) {
        return new DesignSteps(quorum(facts), cables(design.topology(), facts), addresses(design, facts));
    }

    /// Returns the verdicts that can be shown beside some findings: no step is complete while a finding concerns its subject.
    DesignSteps beside(List<Finding> findings) {
        return new DesignSteps(quorum, beside(cables, findings, Set.of(Trait.CABLES, Trait.SINGLE_LINK)),
                beside(addresses, findings, Set.of(Trait.ADDRESSES)));
    }

    private static StepState beside(StepState state, List<Finding> findings, Set<Trait> subject) {
        List<Finding> own = findings.stream().filter(finding -> subject.stream().anyMatch(finding::has)).toList();
        if (state.mark() != Mark.DONE || own.isEmpty()) {
            return state;
        }
        Mark mark = own.stream().anyMatch(finding -> finding.severity() == Severity.ERROR) ? Mark.FAILED : Mark.OPEN;
        return StepState.of(mark, Count.of(own.size(), "finding"), CheckedSteps.FINDINGS, own.getFirst().message());
    }

    private static StepState quorum(Facts facts) {
        QuorumState quorum = QuorumState.of(facts);
        List<String> details = new ArrayList<>(quorum.details());
        quorum.missingFile().ifPresent(details::add);
        String lost = quorum.kind() == QuorumState.Kind.LOST ? "lost: " : "";
        String brief = quorum.kind() == QuorumState.Kind.NO_NODES ? quorum.brief() : lost + quorum.votes() + quorum.assumedMark();
        return new StepState(Mark.of(quorum), lost + quorum.brief(), brief, details, new Destination.Panel("quorum"));
    }

    /// @param topology as it is drawn; that of the facts has inferred switches
    private static StepState cables(Topology topology, Facts facts) {
        Destination dialog = new Destination.Run(Command.CABLE);
        if (topology.all(Host.class).findAny().isEmpty()) {
            return StepState.of(Mark.NONE, "no hosts", new Destination.Run(Command.VIEW_HARDWARE));
        }
        List<Cable> cables = Cable.ofPorts(topology);
        List<Cable> open = cables.stream().filter(cable -> cable.switchName().isEmpty()).toList();
        List<String> bare = Stream.concat(topology.all(Host.class).filter(host -> host.ports().isEmpty()).map(Host::name),
                topology.all(SharedStorage.class).filter(storage -> storage.ports().isEmpty())
                        .filter(storage -> !PlaceTree.of(topology).isInMachine(storage)).map(SharedStorage::name)).toList();
        if (Links.of(facts).partitions(FaultTree.of(facts).outage(List.<Part>of()), facts.votes()).size() > 1) {
            return StepState.of(Mark.FAILED, "cluster nodes are not connected", dialog,
                    "Some cluster nodes have no path to each other on any Corosync link.").withBrief("not connected");
        }
        if (!bare.isEmpty()) {
            return StepState.of(Mark.OPEN, "missing for " + (bare.size() == 1 ? bare.getFirst() : bare.size() + " devices"), dialog,
                    "The design specifies no network port for " + Names.listed(bare, MOST_NAMES) + ".").withBrief("missing");
        }
        List<String> unequipped = topology.all(Host.class).filter(host -> SiteCables.isStranded(host, topology))
                .flatMap(host -> PlaceTree.of(topology).site(host).flatMap(topology::find).stream()).map(Element::name).distinct().toList();
        if (!unequipped.isEmpty()) {
            String sites = Names.listed(unequipped, MOST_NAMES);
            return StepState.of(Mark.OPEN, "no switch in " + sites, dialog,
                    "The hosts in %s are connected to the switches of another site.".formatted(sites)).withBrief("no switch");
        }
        List<MissingSiteLinks.Pair> unlinked = MissingSiteLinks.of(facts).all();
        if (open.isEmpty() && !unlinked.isEmpty()) {
            return StepState.of(Mark.OPEN, "no link between " + unlinked.getFirst().names(), new Destination.Run(Command.VIEW_HARDWARE),
                    "To add the link, point at one site and drag a + handle to the other.").withBrief("no site link");
        }
        Optional<UncabledQnetd> qnetd = UncabledQnetd.in(facts).filter(each -> !each.switches().isEmpty());
        if (open.isEmpty() && qnetd.isPresent()) {
            String name = qnetd.get().device().name();
            return StepState.of(Mark.OPEN, "missing for " + name, new Destination.Run(Command.VIEW_HARDWARE),
                    "The design specifies no network port for the qnetd host %s.".formatted(name),
                    "Add a host with ports, and select it as the location of the quorum device.").withBrief("missing");
        }
        Optional<Network> spare = SpareRings.secondLink(topology, facts);
        if (open.isEmpty() && spare.isPresent()) {
            return StepState.of(Mark.OPEN, spare.get().name() + " is not a Corosync link", dialog,
                    "%s reaches all cluster nodes, and can become the second Corosync link.".formatted(spare.get().name()))
                    .withBrief("unused ring");
        }
        if (open.isEmpty()) {
            return StepState.of(Mark.DONE, "complete", new Destination.Run(Command.VIEW_HARDWARE),
                    Count.of(cables.size(), "port is", "ports are") + " connected.");
        }
        List<String> owners =
                open.stream().flatMap(cable -> topology.find(cable.from().element()).stream()).map(Element::name).distinct().toList();
        boolean hasSwitchToChoose = open.getFirst().to().isEmpty() && topology.all(Switch.class).findAny().isPresent();
        Destination destination = owners.size() == 1 && hasSwitchToChoose ? new Destination.OpenPort(open.getFirst().from()) : dialog;
        return StepState.of(Mark.OPEN, Count.of(open.size(), "port has", "ports have") + " no switch", destination,
                "A switch is missing for " + Names.listed(owners, MOST_NAMES) + ".").withBrief(open.size() + " missing");
    }

    private static StepState addresses(Design design, Facts facts) {
        Destination table = new Destination.Run(Command.VIEW_TABLE);
        Numbering numbering = new Numbering(design, facts);
        if (numbering.rows().isEmpty()) {
            return StepState.of(Mark.NONE, "no nodes", table);
        }
        Destination dialog = new Destination.Run(Command.NUMBER_ADDRESSES);
        List<Element> lacking = numbering.lacking();
        if (!lacking.isEmpty()) {
            long nodes = lacking.stream().filter(each -> !(each instanceof Host)).count();
            List<String> names = lacking.stream().map(each -> (each instanceof Host ? "the BMC of " : "") + each.name()).toList();
            return StepState.of(Mark.OPEN, "missing for " + (nodes > 0 ? Count.of(nodes, "node") : Count.of(lacking.size(), "BMC")), dialog,
                    "The design specifies no address for " + Names.listed(names, MOST_NAMES) + ".")
                    .withBrief(lacking.size() + " missing");
        }
        List<String> floating = facts.topology().all(Primitive.class).filter(each -> lacksAddress(each, facts)).map(Primitive::name)
                .toList();
        if (!floating.isEmpty()) {
            return StepState.of(Mark.OPEN, "missing for " + (floating.size() == 1 ? floating.getFirst() : floating.size() + " resources"),
                    CheckedSteps.FINDINGS, "The design specifies no address for " + Names.listed(floating, MOST_NAMES) + ".")
                    .withBrief(floating.size() + " missing");
        }
        return facts.origins().cib() ? StepState.of(Mark.DONE, "complete", table, "Every node has its addresses.")
                : StepState.of(Mark.OPEN, "unknown", table, "The remote nodes and guest nodes are unknown without the CIB.");
    }

    private static boolean lacksAddress(Primitive resource, Facts facts) {
        return facts.agents().describe(resource.agent()).parameterOwning(Asset.ADDRESS)
                .filter(parameter -> !NvSet.names(resource.instanceAttributes(), parameter)).isPresent();
    }
}

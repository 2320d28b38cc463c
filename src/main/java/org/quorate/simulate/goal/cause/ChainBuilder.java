package org.quorate.simulate.goal.cause;

import static org.quorate.simulate.goal.search.Conditions.listed;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.cabling.LoneUplink;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.paths.Endpoint;
import org.quorate.analysis.paths.Flow;
import org.quorate.analysis.paths.Outage;
import org.quorate.analysis.paths.Route;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Network;
import org.quorate.model.Site;
import org.quorate.simulate.goal.GoalFailure;
import org.quorate.simulate.goal.cause.CauseChain.Kind;
import org.quorate.simulate.goal.cause.CauseChain.Link;
import org.quorate.simulate.goal.search.Conditions;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.event.EventWords;
import org.quorate.simulate.whatif.placement.Phrase;
import org.quorate.simulate.whatif.reach.CutFlow;
import org.quorate.text.Count;

/// Collects the links of a [CauseChain], and follows paths and hardware to the failed part.
final class ChainBuilder {

    private final Facts facts;
    private final EventWords words;
    private final Outage outage;
    private final GoalFailure failure;
    private final List<Link> links = new ArrayList<>();

    ChainBuilder(WhatIf whatIf, Outage outage, GoalFailure failure) {
        facts = whatIf.facts();
        words = whatIf.words();
        this.outage = outage;
        this.failure = failure;
    }

    private static String sorted(List<String> names) {
        return listed(names.stream().sorted(Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder())).toList());
    }

    void add(Element element, String text) {
        add(element.name(), text, Optional.of(element.id()));
    }

    void add(String name, String text, Optional<ElementId> element) {
        links.add(new Link(name, text, element));
    }

    /// Ends the chain with the cut flows that one user needs for one purpose.
    CauseChain endWithCut(List<CutFlow> cuts) {
        Route route = cuts.getFirst().route();
        Flow flow = route.flow();
        List<Part> cutBy = cuts.getFirst().state().cutBy();
        List<Part> ofDestinations = route.paths().stream().flatMap(path -> path.to().endpoint().needs().stream()).toList();
        if (ofDestinations.containsAll(cutBy)) {
            return endWithWitness(flow).orElseGet(() -> endWithDestination(flow, cutBy));
        }
        Stream<Part> onAllLinks = flow.purpose() != Flow.Purpose.MEMBERSHIP ? cutBy.stream()
                : cuts.stream().filter(cut -> hasSameEnds(cut.route().flow(), flow)).flatMap(cut -> cut.state().cutBy().stream());
        List<Part> parts = onAllLinks.filter(part -> !ofDestinations.contains(part)).distinct().toList();
        List<String> names = parts.stream().map(words::of).sorted().toList();
        Optional<ElementId> element = parts.stream().map(Part::element).findFirst();
        List<Flow> alike = cuts.stream().filter(cut -> cut.state().cutBy().equals(cutBy)).map(cut -> cut.route().flow()).toList();
        String ends = flow.purpose() == Flow.Purpose.MEMBERSHIP ? "between the cluster nodes" : "from %s to %s".formatted(
                sorted(alike.stream().map(each -> each.source().name()).distinct().toList()),
                sorted(alike.stream().flatMap(each -> each.destinations().stream())
                        .filter(end -> Collections.disjoint(end.needs(), cutBy)).map(Endpoint::name).distinct().toList()));
        String reason = LoneUplink.cutting(facts.topology(), route, parts)
                .map(uplink -> ", because %s lists %s in its uplinks, and %2$s lists none".formatted(uplink.below().name(),
                        uplink.core().name())).orElse("");
        Phrase cause = Phrase.of("every path %s uses %s%s", ends, String.join(" or ", names), reason);
        add(listed(names), Count.form(names.size(), "carries", "carry") + " every path " + ends, element);
        if (parts.stream().allMatch(part -> part.aspect() == Part.Aspect.PORT)) {
            Optional<Network> network = facts.topology().find(route.paths().getFirst().to().network(), Network.class);
            return end(Kind.PORT, network.map(Network::name).stream().toList(), cause);
        }
        return end(Kind.PATH, names, cause, parts);
    }

    /// Each Corosync link has its own flow.
    private static boolean hasSameEnds(Flow one, Flow other) {
        return one.source().name().equals(other.source().name()) && destinations(one).equals(destinations(other));
    }

    /// Ends the chain if a copy of a mirrored volume works, but has lost the site of its witness.
    private Optional<CauseChain> endWithWitness(Flow flow) {
        for (Endpoint copy : flow.destinations()) {
            List<Part> down = copy.needs().stream().filter(part -> !outage.works(part)).toList();
            Optional<Site> site = down.size() == 1 ? facts.topology().find(down.getFirst().element(), Site.class) : Optional.empty();
            if (site.isPresent() && flow.destinations().size() > 1) {
                String text = "has a copy of %s, but cannot take over without the witness in %s"
                        .formatted(Conditions.volume(flow), site.get().name());
                add(copy.name(), text, copy.needs().stream().map(Part::element).findFirst());
                return Optional.of(end(Kind.WITNESS, List.of(site.get().name()), Phrase.of("%s %s", copy.name(), text)));
            }
        }
        return Optional.empty();
    }

    private CauseChain endWithDestination(Flow flow, List<Part> down) {
        List<String> names = destinations(flow);
        boolean isVolume = flow.purpose() == Flow.Purpose.STORAGE || flow.purpose() == Flow.Purpose.SBD;
        String text = isVolume ? Count.form(names.size(), "has the only copy of ", "have all copies of ") + Conditions.volume(flow)
                : "is down and has no substitute";
        add(listed(names), text, flow.destinations().getFirst().needs().stream().map(Part::element).findFirst());
        return end(Kind.DEPENDENCY, names, Phrase.of("%s %s", listed(names), text), down);
    }

    static List<String> destinations(Flow flow) {
        return flow.destinations().stream().map(Endpoint::name).distinct().toList();
    }

    CauseChain end(Kind kind, List<String> names, Phrase cause) {
        return end(kind, names, cause, List.of());
    }

    /// @param down the parts that the last link is about
    CauseChain end(Kind kind, List<String> names, Phrase cause, List<Part> down) {
        String last = links.getLast().name();
        if (!failure.events().isEmpty() && !last.equals(failure.label()) && !last.equals(failure.name())) {
            addFailure(down);
        }
        return new CauseChain(List.copyOf(links), new CauseChain.Root(kind, names), cause.clause(), cause.capitalised() + ".");
    }

    private void addFailure(List<Part> down) {
        if (failure.restart().isPresent()) {
            add(failure.restart().get().label(), failure.phrase(), failure.parts().stream().map(Part::element).findFirst());
            return;
        }
        List<String> others = down.stream().filter(part -> !outage.works(part) && !outage.failed().contains(part))
                .flatMap(part -> facts.topology().find(part.element()).stream()).map(Element::name)
                .filter(name -> !name.equals(failure.label())).distinct().toList();
        String verb = failure.events().getFirst() instanceof Event.Crash ? "crashes" : Count.form(failure.events().size(), "fails", "fail");
        String also = others.isEmpty() ? "" : ", so %s also %s".formatted(listed(others), Count.form(others.size(), "fails", "fail"));
        add(failure.label(), verb + also, failure.parts().stream().map(Part::element).findFirst());
    }
}

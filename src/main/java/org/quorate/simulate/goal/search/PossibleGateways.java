package org.quorate.simulate.goal.search;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.quorate.analysis.Facts;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.paths.Outage;
import org.quorate.analysis.paths.Routes;
import org.quorate.model.ElementId;
import org.quorate.model.SiteCables;
import org.quorate.simulate.goal.MissingFact;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// Lists the [PossibleDependency]s of sites that cables join. Clients and routed traffic may reach them through only one of the sites.
final class PossibleGateways {

    private final Facts facts;
    private final SiteCables cables;

    PossibleGateways(Facts facts) {
        this.facts = facts;
        cables = SiteCables.of(facts.topology());
    }

    boolean exist() {
        return cables.sites().stream().anyMatch(cables::isGatewayAssumed);
    }

    /// Returns the gateways that an outage can show to be missing, once for each worst answer. Some site has a gateway, so the answers
    /// exclude each other. The first list is empty.
    List<List<PossibleDependency>> after(Outage outage) {
        Set<List<PossibleDependency>> answers = new LinkedHashSet<>(List.of(List.of()));
        for (List<ElementId> possible : cables.sites().stream().map(cables::possibleGateways).distinct().toList()) {
            List<ElementId> known = possible.stream().filter(site -> !cables.isGatewayAssumed(site)).toList();
            for (List<ElementId> holders : known.isEmpty() ? possible.stream().map(List::of).toList() : List.of(known)) {
                answers.add(cutOff(possible, holders, outage));
            }
        }
        return List.copyOf(answers);
    }

    private List<PossibleDependency> cutOff(List<ElementId> sites, List<ElementId> holders, Outage outage) {
        List<PossibleDependency> dependencies = new ArrayList<>();
        for (ElementId site : sites) {
            if (!holders.contains(site) && outage.works(site)
                    && holders.stream().anyMatch(holder -> Routes.of(facts).cutsCables(outage, site, holder))) {
                dependencies.add(new PossibleDependency(MissingFact.GATEWAY, Part.of(site), "the gateway of " + name(facts, site),
                        List.of(), List.of(Part.gateway(site))));
            }
        }
        return dependencies;
    }

    /// Returns the clause that follows "Met if".
    static String condition(Facts facts, List<PossibleDependency> gateways) {
        List<String> sites = gateways.stream().map(each -> name(facts, each.part().element())).toList();
        return "%s %s to clients and other networks".formatted(Names.listed(sites),
                Count.form(sites.size(), "has its own gateway", "have their own gateways"));
    }

    private static String name(Facts facts, ElementId site) {
        return Part.of(site).nameIn(facts.topology());
    }
}

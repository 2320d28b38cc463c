package org.quorate.simulate.prevention;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Equipment;
import org.quorate.model.NaturalId;
import org.quorate.model.Switch;
import org.quorate.simulate.prevention.Candidate.Effort;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// Adds a switch with a gateway to each site whose uplinks all lead to a failed site. Without it, no site link leads to the quorum device.
final class AddGateway implements Countermeasure {

    private static final int NAMED = 3;

    @Override
    public String kind() {
        return "a gateway in another site";
    }

    @Override
    public List<Candidate> against(Trouble trouble) {
        return trouble.topology().quorumDevice().isPresent() ? adding(trouble).stream().toList() : List.of();
    }

    /// Returns some candidates that lead to a quorum device, and then the same with a gateway if one is missing.
    static List<Candidate> completing(List<Candidate> candidates, Trouble trouble) {
        List<Candidate> all = new ArrayList<>(candidates);
        if (!candidates.isEmpty()) {
            adding(trouble).ifPresent(gateway -> candidates.forEach(candidate -> all.add(candidate.then(gateway))));
        }
        return all;
    }

    private static Optional<Candidate> adding(Trouble trouble) {
        if (!trouble.harm().has(Harm.Kind.QUORUM)) {
            return Optional.empty();
        }
        Installation installation = new Installation(trouble);
        List<Candidate> bySite = new ArrayList<>();
        for (ElementId site : installation.clusterSites()) {
            List<Switch> stranded = trouble.topology().all(Switch.class)
                    .filter(each -> installation.site(each.place()).equals(Optional.of(site)) && isStranded(each, installation)).toList();
            if (!stranded.isEmpty()) {
                bySite.add(inSite(site, stranded, installation));
            }
        }
        return bySite.stream().reduce(Candidate::then);
    }

    private static boolean isStranded(Switch device, Installation installation) {
        Trouble trouble = installation.trouble();
        return trouble.outage().works(device.id()) && !device.uplinks().isEmpty()
                && device.uplinks().stream().noneMatch(uplink -> trouble.works(installation.site(Optional.of(uplink))));
    }

    private static Candidate inSite(ElementId site, List<Switch> stranded, Installation installation) {
        Trouble trouble = installation.trouble();
        Switch model = stranded.getFirst();
        String name = trouble.freeName(trouble.name(site) + "-gateway");
        List<ElementId> networks = stranded.stream().flatMap(each -> each.networks().stream()).distinct().toList();
        ElementId id = NaturalId.free(trouble.topology().elements(), Switch.class, name);
        Equipment gateway = installation.installedBeside(new Switch(id, name, model.place(), networks, model.supplies()));
        List<Element> changed = new ArrayList<>(List.of(gateway));
        for (Switch each : stranded) {
            List<ElementId> uplinks = Stream.concat(each.uplinks().stream(), Stream.of(id)).toList();
            changed.add(new Switch(each.id(), each.name(), each.place(), each.networks(), each.supplies(), uplinks));
        }
        String label = "Add a switch with a gateway in %s, with %s from %s".formatted(trouble.name(site),
                Count.form(stranded.size(), "an uplink", "uplinks"), Names.listed(stranded.stream().map(Switch::name).toList(), NAMED));
        return new Candidate(installation.putting(label, changed), Optional.of(model.id()), Effort.EQUIPMENT);
    }
}

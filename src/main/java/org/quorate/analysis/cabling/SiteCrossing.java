package org.quorate.analysis.cabling;

import java.math.BigDecimal;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.paths.Flow;
import org.quorate.analysis.paths.Links;
import org.quorate.analysis.paths.Routes;
import org.quorate.model.SiteLink;

/// A chain of site links that a flow can use.
public record SiteCrossing(List<SiteLink> links) {

    /// Returns each direct link of a flow, or else its shortest chain and the detours.
    public static Stream<SiteCrossing> of(Facts facts, Flow flow) {
        return Routes.of(facts).of(flow).paths().stream().filter(path -> path.isOpen(_ -> true)).flatMap(path -> {
            List<SiteLink> direct = Links.of(facts).between(path.from().endpoint().site(), path.to().endpoint().site());
            Stream<List<SiteLink>> chains = path.chains().stream().map(chain -> links(facts, chain.stream()))
                    .filter(chain -> !chain.isEmpty() && Collections.disjoint(chain, direct));
            return Stream.concat(links(facts, path.between()).stream().filter(direct::contains).map(List::of), chains);
        }).distinct().map(SiteCrossing::new);
    }

    /// Returns the sum of the known round-trip times, in ms.
    public double roundTrip() {
        return links.stream().flatMap(link -> link.roundTrip().stream()).map(BigDecimal::valueOf).reduce(BigDecimal.ZERO, BigDecimal::add)
                .doubleValue();
    }

    private static List<SiteLink> links(Facts facts, Stream<Part> parts) {
        return parts.flatMap(part -> facts.topology().find(part.element(), SiteLink.class).stream()).toList();
    }
}

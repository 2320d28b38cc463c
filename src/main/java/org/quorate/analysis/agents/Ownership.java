package org.quorate.analysis.agents;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.agents.AgentBehaviour;
import org.quorate.agents.Asset;
import org.quorate.analysis.Facts;
import org.quorate.analysis.addresses.Addresses;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.nodes.Remote;
import org.quorate.model.Bundle;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;

/// An object that only one resource may have, with the resources that claim it.
///
/// @param owners in document order; never empty
public record Ownership(Asset kind, String name, List<Primitive> owners) {

    private static final Set<String> UNIT_STANDARDS = Set.of("systemd", "service", "lsb");

    private record Claim(Asset kind, String name) {
    }

    /// All owned objects of some kinds, in the order of their first owners.
    public static Stream<Ownership> of(Facts facts, Predicate<Asset> wanted) {
        List<Asset> kinds = Stream.of(Asset.values()).filter(wanted).toList();
        Map<Claim, List<Primitive>> claims = new LinkedHashMap<>();
        facts.topology().all(Primitive.class).forEach(each -> claims(facts, each, kinds)
                .forEach(claim -> claims.computeIfAbsent(claim, _ -> new ArrayList<>()).add(each)));
        return claims.entrySet().stream()
                .map(entry -> new Ownership(entry.getKey().kind(), entry.getKey().name(), List.copyOf(entry.getValue())));
    }

    /// A bundle's container has its own objects. Only addresses and virtual machines are shared with the rest of the cluster.
    private static Stream<Claim> claims(Facts facts, Primitive primitive, List<Asset> kinds) {
        AgentBehaviour agent = facts.agent(primitive);
        boolean isContained = facts.resources().outermost(primitive) instanceof Bundle;
        Stream<Claim> unit = Stream.of(primitive.agent())
                .filter(name -> kinds.contains(Asset.SERVICE) && UNIT_STANDARDS.contains(name.standard()))
                .map(name -> new Claim(Asset.SERVICE, name.type().replaceFirst("\\.service$", "")));
        Stream<Claim> described = kinds.stream()
                .flatMap(kind -> agent.owned(kind).map(name -> new Claim(kind, plain(kind, name))));
        return Stream.concat(unit, described).filter(claim -> !isContained || isClusterWide(claim.kind())).distinct();
    }

    private static String plain(Asset kind, String name) {
        return switch (kind) {
            case ADDRESS -> Addresses.plain(name);
            case PATH -> name.replaceAll("/+", "/").replaceFirst("(?<=.)/$", "");
            default -> name;
        };
    }

    /// Whether two owners conflict even on different nodes.
    public static boolean isClusterWide(Asset kind) {
        return kind == Asset.ADDRESS || kind == Asset.MACHINE;
    }

    /// The other owners that conflict with the first one.
    public Stream<Primitive> rivals(Facts facts) {
        return owners.stream().skip(1).filter(other -> isClusterWide(kind)
                || (!Collections.disjoint(facts.locations().allowed(owners.getFirst()), facts.locations().allowed(other))
                        && collide(facts, owners.getFirst(), other)));
    }

    /// Returns the same object without the leading owners that conflict with no other. Empty: there is no conflict.
    public Optional<Ownership> contested(Facts facts) {
        List<Set<Node>> eligible = owners.size() < 2 ? List.of()
                : owners.stream().map(each -> Set.copyOf(facts.locations().allowed(each))).toList();
        for (int i = 0; i < eligible.size(); i++) {
            for (int j = i + 1; j < eligible.size(); j++) {
                if (!Collections.disjoint(eligible.get(i), eligible.get(j)) && collide(facts, owners.get(i), owners.get(j))) {
                    return Optional.of(new Ownership(kind, name, owners.subList(i, owners.size())));
                }
            }
        }
        return Optional.empty();
    }

    /// Whether two owners conflict if they have an eligible node in common.
    boolean collide(Facts facts, Primitive one, Primitive other) {
        String whole = facts.resources().outermost(one).name();
        String otherWhole = facts.resources().outermost(other).name();
        boolean mayMeet = facts.colocations().apart(whole, otherWhole).isEmpty();
        return switch (kind) {
            // the kernel looks an fsid up for each client
            case FSID -> mayMeet && !one.parameter("directory").equals(other.parameter("directory"))
                    && one.parameter("clientspec").equals(other.parameter("clientspec"));
            // one node may mount a device at two places, two nodes may not
            case DEVICE ->
                    !Collections.disjoint(facts.agent(one).provided(Asset.PATH).toList(), facts.agent(other).provided(Asset.PATH).toList())
                            || (!whole.equals(otherWhole) && !facts.colocations().areTied(one.name(), other.name()));
            case PORT -> mayMeet;
            // one device at one path is a conflict about the device
            case PATH -> canShareNode(facts, one, other)
                    && Collections.disjoint(facts.agent(one).owned(Asset.DEVICE).toList(), facts.agent(other).owned(Asset.DEVICE).toList());
            // a probe for the one finds the other
            default -> true;
        };
    }

    /// Whether no colocation separates two resources, and they are not meant for different guest nodes.
    private static boolean canShareNode(Facts facts, Primitive one, Primitive other) {
        Resource whole = facts.resources().outermost(one);
        Resource otherWhole = facts.resources().outermost(other);
        Optional<Remote> guest = facts.guests().of(whole.name());
        Optional<Remote> otherGuest = facts.guests().of(otherWhole.name());
        boolean areInTwoGuests = guest.isPresent() && otherGuest.isPresent() && !guest.equals(otherGuest);
        boolean repel = facts.colocations().bonds(whole).stream().anyMatch(bond -> !bond.together() && bond.with().equals(otherWhole));
        List<Node> places = facts.colocations().places(whole, facts.locations());
        List<Node> otherPlaces = facts.colocations().places(otherWhole, facts.locations());
        // The callers compare their own location constraints.
        boolean followApart = Collections.disjoint(places, otherPlaces)
                && !Collections.disjoint(facts.locations().allowed(whole), facts.locations().allowed(otherWhole));
        return !areInTwoGuests && !repel && !followApart;
    }
}

package org.quorate.report;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.agents.Asset;
import org.quorate.analysis.Facts;
import org.quorate.model.ClusterNode;
import org.quorate.model.ColocationConstraint;
import org.quorate.model.OrderConstraint;
import org.quorate.model.Primitive;
import org.quorate.model.RemoteNodeEntry;
import org.quorate.model.Score;
import org.quorate.text.Names;
import org.quorate.text.Ranges;

/// What runs on the machines.
final class Software {

    private static final int MOST_TIES = 8;

    private Software() {
    }

    static List<Html> of(Review review) {
        List<Html> section = new ArrayList<>();
        List<String> sentences = new ArrayList<>(platforms(review));
        review.design().topology().quorumDevice().ifPresent(device -> sentences.add("The quorum device runs on %s%s."
                .formatted(device.host().orElse(device.name()), device.algorithm().map(" and uses the algorithm "::concat).orElse(""))));
        if (review.facts().sbd().isRunning()) {
            sentences.add("SBD is configured%s.".formatted(review.facts().sbd().disks().value().map(disks -> " with " + Names.listed(disks))
                    .orElse(review.facts().sbd().disks().isUnknown() ? "" : " without disks")));
        }
        if (!sentences.isEmpty()) {
            section.add(Html.of("p", String.join(" ", sentences)));
        }
        Table table = new Table().column("Services", 60).column("Agent", 40);
        review.services().stream()
                .collect(Collectors.groupingBy(Primitive::agent, LinkedHashMap::new,
                        Collectors.mapping(Primitive::name, Collectors.toList())))
                .forEach((agent, names) -> table.row(List.of(Ranges.of(names), addresses(review, names)),
                        Html.of("td", agent.toString()).styled("m")));
        if (!table.isEmpty()) {
            section.add(table.html("prepare"));
        }
        ties(review.facts()).ifPresent(text -> section.add(Html.of("p", text)));
        if (!section.isEmpty()) {
            section.addFirst(Html.of("h2", "Software and services"));
        }
        return section;
    }

    /// those at which clients reach the services
    private static List<Html> addresses(Review review, List<String> names) {
        List<String> addresses = names.stream().flatMap(name -> review.facts().topology().named(Primitive.class, name).stream())
                .flatMap(each -> review.facts().agent(each).provided(Asset.ADDRESS)).toList();
        return addresses.isEmpty() ? List.of() : List.of(Html.of("small", Names.listed(addresses, MOST_TIES)));
    }

    /// Why one service moves or starts anew with another.
    private static Optional<String> ties(Facts facts) {
        List<String> ties = Stream.concat(facts.startOrder().orders().stream().map(Software::told),
                facts.colocations().all().stream().filter(each -> each.weight() != 0).map(Software::told)).distinct().toList();
        return ties.isEmpty() ? Optional.empty()
                : Optional.of("Ordering and colocation constraints: %s%s.".formatted(
                        String.join("; ", ties.subList(0, Math.min(ties.size(), MOST_TIES))),
                        ties.size() > MOST_TIES ? "; and %d more".formatted(ties.size() - MOST_TIES) : ""));
    }

    private static String told(OrderConstraint order) {
        String first = order.firstAction().orElse("start");
        return "%s %s, then %s %s%s".formatted(first, order.first(), order.thenAction().orElse(first), order.then(),
                order.kind().filter(kind -> !kind.equals("Mandatory")).map(" (%s)"::formatted).orElse(""));
    }

    private static String told(ColocationConstraint pair) {
        return "%s%s %s %s%s%s".formatted(pair.resource(), role(pair.role()), pair.weight() > 0 ? "with" : "not with", pair.with(),
                role(pair.withRole()), Math.abs(pair.weight()) < Score.LIMIT ? " if possible" : "");
    }

    private static String role(Optional<String> role) {
        return role.filter(each -> !each.equals("Started")).map(" (%s)"::formatted).orElse("");
    }

    private static List<String> platforms(Review review) {
        Map<Optional<String>, List<String>> alike = review.design().topology().all(ClusterNode.class).collect(
                Collectors.groupingBy(ClusterNode::platform, LinkedHashMap::new,
                        Collectors.mapping(ClusterNode::name, Collectors.toCollection(ArrayList::new))));
        review.design().topology().all(RemoteNodeEntry.class)
                .forEach(entry -> alike.computeIfAbsent(entry.platform(), _ -> new ArrayList<>()).add(entry.name()));
        List<String> known = alike.entrySet().stream().flatMap(each -> each.getKey()
                .map(platform -> "The platform of %s is %s.".formatted(Ranges.of(each.getValue()), platform)).stream()).toList();
        return !known.isEmpty() ? known : review.design().topology().cluster().property("dc-version")
                .map(version -> "The CIB was written by Pacemaker %s.".formatted(version.split("[-+]", 2)[0])).stream().toList();
    }
}

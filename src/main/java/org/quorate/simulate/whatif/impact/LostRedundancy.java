package org.quorate.simulate.whatif.impact;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.availability.FenceAvailability;
import org.quorate.analysis.fencing.availability.FenceAvailability.Attempt;
import org.quorate.analysis.fencing.effect.FenceEffects;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.Links;
import org.quorate.analysis.paths.Outage;
import org.quorate.model.Element;
import org.quorate.model.Equipment;
import org.quorate.model.FencingLevel;
import org.quorate.model.Machine;
import org.quorate.model.Term;
import org.quorate.simulate.quorum.Margin;
import org.quorate.simulate.quorum.PartitionVotes;
import org.quorate.simulate.quorum.VoteState;
import org.quorate.simulate.schedule.BundleReplica;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.placement.Fate;
import org.quorate.simulate.whatif.state.ClusterCondition;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// Lists the redundancy that the surviving parts of a cluster have lost: power supplies, fencing levels, links, votes and clone instances.
final class LostRedundancy {

    private static final int NAMED = 3;

    /// The predicate of a sentence, for one subject and for several.
    private record Loss(String singular, String plural) {

        static Loss of(String what) {
            return new Loss("has lost " + what, "have lost " + what);
        }
    }

    private final Facts facts;
    private final ClusterCondition before;
    private final Outcome outcome;
    private final Outage healthy;
    private final Outage outage;

    LostRedundancy(Facts facts, ClusterCondition before, Outcome outcome) {
        this.facts = facts;
        this.before = before;
        this.outcome = outcome;
        healthy = before.outage(facts);
        outage = outcome.after().outage(facts);
    }

    List<String> sentences() {
        return Stream.of(equipment(), votes().stream(), sbdDisks().stream(), clones().stream()).flatMap(each -> each).toList();
    }

    /// A node and its host are one subject. Subjects with the same losses share a sentence.
    private Stream<String> equipment() {
        Map<Element, List<Loss>> losses = new LinkedHashMap<>();
        facts.topology().elements().stream().filter(element -> outage.works(element.id()))
                .forEach(element -> losses.put(element, new ArrayList<>(power(element).stream().toList())));
        List<Node> members = members(outcome.after());
        for (Node node : facts.nodes().all()) {
            if (node.isClusterNode() ? members.contains(node) : node.kind() == Node.Kind.REMOTE && outage.works(node)) {
                facts.topology().find(node.machine().orElse(node.element())).map(losses::get).ifPresent(own -> {
                    fencing(node, members).ifPresent(own::add);
                    links(node).or(() -> ports(node)).ifPresent(own::add);
                });
            }
        }
        Map<List<Loss>, List<Element>> alike = new LinkedHashMap<>();
        losses.forEach((element, own) -> alike.computeIfAbsent(own, _ -> new ArrayList<>()).add(element));
        alike.remove(List.<Loss>of());
        return alike.entrySet().stream().map(each -> "%s %s.".formatted(subject(each.getValue()),
                Names.listed(
                        each.getKey().stream().map(loss -> Count.form(each.getValue().size(), loss.singular(), loss.plural())).toList())));
    }

    private String subject(List<Element> elements) {
        if (elements.size() <= NAMED) {
            return Names.listed(elements.stream().map(Element::name).toList());
        }
        Map<Term, Integer> counts = new LinkedHashMap<>();
        elements.forEach(element -> counts.merge(Term.of(element, facts.topology()), 1, Integer::sum));
        return Names.listed(counts.entrySet().stream().map(each -> each.getKey().counted(each.getValue())).toList());
    }

    private List<Node> members(ClusterCondition condition) {
        return facts.nodes().clusterNodes().stream().filter(node -> condition.up().contains(node.name())).toList();
    }

    private Optional<Loss> power(Element element) {
        int all = element instanceof Equipment equipment ? equipment.supplies().size() : 0;
        long left = IntStream.rangeClosed(1, all).filter(number -> outage.works(Part.supply(element.id(), number))).count();
        return left == all ? Optional.empty() : Optional.of(left == 1 ? new Loss("is on one power supply", "are on one power supply")
                : Loss.of("%d of %d power supplies".formatted(all - left, all)));
    }

    private Optional<Loss> fencing(Node node, List<Node> members) {
        List<Node> earlier = members(before);
        List<List<String>> unusable = fencingIn(before).unusable(node, earlier, healthy).stream().map(Attempt::devices).toList();
        List<Attempt> lost =
                fencingIn(outcome.after()).unusable(node, members, outage).stream().filter(each -> !unusable.contains(each.devices()))
                        .toList();
        if (lost.isEmpty() || !facts.fencing().isEnabled()) {
            return Optional.empty();
        }
        FenceAvailability.Outlook outlook = fencingIn(outcome.after()).outlookAmong(node, members, outage);
        if (!outlook.possible() || FenceEffects.of(facts).misses(node, () -> outlook)) {
            return Optional.of(new Loss("can no longer be fenced", "can no longer be fenced"));
        }
        List<String> levels = lost.stream().flatMap(each -> each.level().stream()).map(FencingLevel::index).toList();
        List<String> devices = lost.stream().flatMap(each -> each.devices().stream()).toList();
        return Optional.of(levels.isEmpty() ? numbered("fence device", devices) : numbered("fencing level", levels));
    }

    private Optional<Loss> links(Node node) {
        List<String> lost = IntStream.range(0, node.isClusterNode() ? Links.of(facts).count() : 0)
                .filter(link -> isLost(Part.link(node.element(), link))).mapToObj(Integer::toString).toList();
        return lost.isEmpty() ? Optional.empty() : Optional.of(numbered("Corosync link", lost));
    }

    private Optional<Loss> ports(Node node) {
        long lost = facts.topology().find(node.machine(), Machine.class).stream()
                .flatMap(machine -> IntStream.rangeClosed(1, machine.ports().size()).mapToObj(port -> Part.port(machine.id(), port)))
                .filter(this::isLost).count();
        return lost == 0 ? Optional.empty() : Optional.of(Loss.of(Count.of(lost, "network connection")));
    }

    private boolean isLost(Part part) {
        return healthy.works(part) && !outage.works(part);
    }

    private static Loss numbered(String noun, List<String> names) {
        return Loss.of(Count.form(names.size(), noun, noun + "s") + " " + Names.listed(names));
    }

    private Optional<String> votes() {
        OptionalInt left = margin(outcome.after().votes());
        if (left.isEmpty() || left.getAsInt() >= margin(before.votes()).orElse(0)) {
            return Optional.empty();
        }
        return Optional.of(left.getAsInt() == 0 ? "Quorum has no spare vote."
                : "Quorum tolerates only %s.".formatted(Count.of(left.getAsInt(), "more node failure")));
    }

    private OptionalInt margin(VoteState votes) {
        return votes.partitions().stream().filter(PartitionVotes::quorate).findFirst()
                .map(partition -> Margin.of(facts, votes, partition.nodes().getFirst())).orElse(OptionalInt.empty());
    }

    private FenceAvailability fencingIn(ClusterCondition condition) {
        return FenceAvailability.of(facts).withPlacement(condition.placement());
    }

    private List<String> sbdDisks() {
        List<Node> members = members(outcome.after());
        Map<Integer, List<String>> byCount = new TreeMap<>();
        for (Node node : members) {
            List<String> lost = fencingIn(outcome.after()).lostDisks(node, outage);
            if (!lost.isEmpty() && !fencingIn(before).lostDisks(node, healthy).containsAll(lost)) {
                byCount.computeIfAbsent(lost.size(), _ -> new ArrayList<>()).add(node.name());
            }
        }
        String disks = Count.of(facts.sbd().disks().value().orElse(List.of()).size(), "disk");
        return byCount.entrySet().stream().map(each -> "SBD has lost %d of %s%s.".formatted(each.getKey(), disks,
                each.getValue().size() == members.size() ? "" : " on " + Names.listed(each.getValue(), NAMED))).toList();
    }

    private List<String> clones() {
        Map<String, List<Fate>> byOwner = outcome.fates().stream().filter(this::representsInstance)
                .collect(Collectors.groupingBy(this::owner, LinkedHashMap::new, Collectors.toList()));
        Map<String, Set<String>> byCount = new LinkedHashMap<>();
        byOwner.forEach((owner, fates) -> {
            long ran = fates.stream().filter(fate -> fate.from().isPresent()).count();
            long run = fates.stream().filter(fate -> fate.to().isPresent()).count();
            if (run > 0 && run < ran) {
                String count = String.format(Locale.ROOT, "%,d of %,d %s running", run, ran, Count.form(run, "keeps", "keep"));
                byCount.computeIfAbsent(count, _ -> new LinkedHashSet<>()).add(label(owner));
            }
        });
        return byCount.entrySet().stream().map(each -> Names.listed(List.copyOf(each.getValue()), NAMED) + ": " + each.getKey() + ".")
                .toList();
    }

    /// A bundle replica is counted by its primitive, or else by its container.
    private boolean representsInstance(Fate fate) {
        return before.running().problem().replicaOf(fate.instance()).map(replica -> facts.resources().exists(fate.resource())
                || (replica.container().equals(fate.instance()) && primitives(replica.bundle()) == 0)).orElse(true);
    }

    /// The members of a cloned group can have different counts, so they keep their own names.
    private String label(String owner) {
        return facts.resources().find(owner).map(each -> facts.resources().outermost(each).name())
                .filter(parent -> primitives(parent) == 1).orElse(owner);
    }

    private long primitives(String resource) {
        return facts.resources().find(resource).stream().flatMap(facts.resources()::primitives).count();
    }

    private String owner(Fate fate) {
        return before.running().problem().replicaOf(fate.instance()).map(BundleReplica::bundle).orElseGet(fate::resource);
    }
}

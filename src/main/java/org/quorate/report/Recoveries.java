package org.quorate.report;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.analysis.Capacity;
import org.quorate.analysis.Drift;
import org.quorate.analysis.Gap;
import org.quorate.analysis.Node;
import org.quorate.analysis.Part;
import org.quorate.model.Element;
import org.quorate.model.Network;
import org.quorate.model.SharedStorage;
import org.quorate.model.Term;
import org.quorate.simulate.sweep.SingleFailure;
import org.quorate.simulate.sweep.SweepResult.Failure;
import org.quorate.simulate.whatif.fencing.FencingOutcome;
import org.quorate.simulate.whatif.impact.ServiceImpact;
import org.quorate.simulate.whatif.state.Warning;
import org.quorate.simulate.whatif.timeline.Downtime;
import org.quorate.text.Count;
import org.quorate.text.Folds;
import org.quorate.text.MemorySize;
import org.quorate.text.Names;
import org.quorate.text.Ranges;

/// The single failures that the cluster survives, in few rows, and what is to be said below them.
final class Recoveries {

    /// A row lists the lost redundancy for at most this many different results. Otherwise it gives one example.
    private static final int MOST_DETAILS = 3;

    private final Review review;
    private final FailureWords words;
    /// The failure of each Corosync link of each node.
    private final List<SingleFailure> links;
    private final boolean survivesLinks;
    private final Map<Part, SingleFailure> failures = new LinkedHashMap<>();
    private final List<SingleFailure> tolerated = new ArrayList<>();
    /// The parts that share the outcome of an earlier, equivalent part. Its times and counts apply to them, but its names do not.
    private final Set<Part> represented = new HashSet<>();
    /// The nodes that cannot be fenced while a part is down.
    private final Map<Part, List<String>> unfenceable = new HashMap<>();
    private final List<Recovery> rows;
    private final List<Gap> gaps;

    Recoveries(Review review) {
        this.review = review;
        words = new FailureWords(review);
        links = links(review);
        List<Failure> swept = review.isRefused() ? List.of() : review.failures().failures();
        Map<Part, SingleFailure> simulated = swept.isEmpty() ? Map.of() : simulate(swept.stream().map(FailureWords::part).toList());
        for (Failure failure : swept) {
            Part part = FailureWords.part(failure);
            SingleFailure example = Objects.requireNonNull(simulated.get(part));
            SingleFailure single = new SingleFailure(part, example.outcome(), example.impact());
            failures.put(part, single);
            if (!example.part().equals(part)) {
                represented.add(part);
            }
            if (failure.isHarmless()) {
                tolerated.add(single);
            }
        }
        review.failures().fencing().forEach((node, sets) -> sets.stream().filter(set -> set.size() == 1)
                .forEach(set -> unfenceable.computeIfAbsent(set.getFirst(), _ -> new ArrayList<>()).add(node)));
        survivesLinks = links.stream().allMatch(link -> link.impact().isRecovered())
                && links.stream().flatMap(link -> link.outcome().fenced().stream()).allMatch(FencingOutcome::possible)
                && links.stream().flatMap(link -> link.outcome().warnings().stream()).noneMatch(Warning.FencingRace.class::isInstance);
        rows = rows();
        gaps = review.whatIf().gaps(examples(tolerated).stream().map(SingleFailure::outcome).toList());
    }

    private Map<Part, SingleFailure> simulate(List<Part> parts) {
        return ExampleFailures.map(review.whatIf(), parts, part -> SingleFailure.of(review.whatIf(), part));
    }

    /// A group of similar failures from which the cluster recovers automatically.
    ///
    /// @param result  the impact on services, without a full stop
    /// @param details sentences about fencing and lost redundancy
    record Recovery(String what, String result, List<String> details, boolean needsAttention, SingleFailure slowest) {}

    /// Returns every single failure of the sweep, tolerated or not. Of equivalent failures, only the first has its own names.
    List<SingleFailure> all() {
        return List.copyOf(failures.values());
    }

    SingleFailure of(Part part) {
        return represented.contains(part) ? SingleFailure.of(review.whatIf(), part) : Objects.requireNonNull(failures.get(part));
    }

    /// Returns the groups, the longest downtime first.
    List<Recovery> survived() {
        return rows;
    }

    private List<Recovery> rows() {
        Set<Term> disruptive =
                tolerated.stream().filter(SingleFailure::isDisruptive).map(each -> words.kind(each.part())).collect(Collectors.toSet());
        // In a running cluster a service may be on any node, so each failure counts as the worst of its kind.
        Map<ServiceImpact, Boolean> harmless = new HashMap<>();
        Map<List<Object>, List<SingleFailure>> alike = tolerated.stream().collect(Collectors.groupingBy(
                each -> review.isOfCluster() && disruptive.contains(words.kind(each.part())) ? List.<Object>of(words.kind(each.part()))
                        : List.<Object>of(words.kind(each.part()), each.outcome().fenced().isEmpty(), each.downtime().isPresent(),
                                harmless.computeIfAbsent(each.impact(), ServiceImpact::isHarmless),
                                each.isDisruptive() || !unfenceable.containsKey(each.part())),
                LinkedHashMap::new, Collectors.toList()));
        return Stream.concat(alike.values().stream().map(group -> recovery(words.named(parts(group), ", "), group)), link().stream())
                .sorted(Comparator.comparing(Recovery::slowest, SingleFailure.BY_DOWNTIME.reversed())).toList();
    }

    private static List<Part> parts(List<SingleFailure> group) {
        return group.stream().map(SingleFailure::part).toList();
    }

    /// One node loses one of corosync's links; empty: there is none, or the cluster does not get over each such loss.
    private Optional<Recovery> link() {
        return links.isEmpty() || !survivesLinks ? Optional.empty()
                : Optional.of(recovery(review.facts().links().count() == 1 ? "The Corosync link of one node"
                        : "One Corosync link of one node", links));
    }

    /// Whether corosync's links were made to fail.
    boolean hasLinks() {
        return !links.isEmpty();
    }

    private static List<SingleFailure> links(Review review) {
        List<Node> nodes = review.facts().nodes().clusterNodes();
        return review.isRefused() || !review.facts().origins().corosync() || nodes.size() < 2 ? List.of() : nodes.stream()
                .flatMap(node -> IntStream.range(0, review.facts().links().count()).mapToObj(link -> Part.link(node.element(), link)))
                .filter(part -> review.facts().faultTree().number(part).isPresent()).map(part -> SingleFailure.of(review.whatIf(), part))
                .toList();
    }

    private Recovery recovery(String what, List<SingleFailure> group) {
        List<SingleFailure> examples = examples(group);
        SingleFailure slowest = SingleFailure.slowest(examples).orElseThrow();
        boolean isUniform = examples.stream().map(each -> each.impact().result()).distinct().count() == 1
                && (examples.size() == group.size() || slowest.downtime().isEmpty());
        List<String> details = new ArrayList<>(fencing(slowest).stream().toList());
        if (slowest.downtime().isEmpty()) {
            details.addAll(lostRedundancy(examples, examples.size() == group.size()));
        }
        SingleFailure.possiblySlower(examples)
                .ifPresent(each -> details.add("If %s fails, %s.".formatted(words.name(each.part()), each.impact().result())));
        details.addAll(replication(slowest, group));
        String unfenced = whoIsUnfenced(parts(group));
        if (!unfenced.isEmpty()) {
            details.add("Until the repair, %s cannot be fenced.".formatted(unfenced));
        }
        return new Recovery(what, (isUniform ? "" : "at worst (%s): ".formatted(words.name(slowest.part()))) + slowest.impact().result(),
                details, !unfenced.isEmpty() || !examples.stream().allMatch(SingleFailure::isAcceptable), slowest);
    }

    /// Returns one failure for each outcome, with its own names.
    private List<SingleFailure> examples(List<SingleFailure> group) {
        Set<ServiceImpact> seen = new HashSet<>();
        return group.stream().filter(each -> seen.add(each.impact()))
                .map(each -> represented.contains(each.part()) ? of(each.part()) : each)
                .toList();
    }

    /// Returns one example of each risk to each replicated resource.
    private List<String> replication(SingleFailure slowest, List<SingleFailure> group) {
        Map<List<Object>, String> examples = new LinkedHashMap<>();
        Stream.concat(Stream.of(slowest), group.stream()).forEach(failure -> failure.outcome().warnings().forEach(warning -> {
            if (warning instanceof Warning.Replicas own) {
                examples.putIfAbsent(List.of(own.risk(), own.resource()),
                        (group.size() > 1 ? "After the failure of %s, ".formatted(words.name(failure.part())) : "") + own.text());
            }
        }));
        return List.copyOf(examples.values());
    }

    private Optional<String> fencing(SingleFailure failure) {
        int nodes = failure.outcome().fenced().size();
        boolean isIdle = failure.downtime().isEmpty() && !review.services().isEmpty();
        return nodes == 0 ? Optional.empty()
                : Optional.of(Count.of(nodes, "node is", "nodes are") + " fenced." + (!isIdle ? ""
                        : " Services that have moved there would be down for about %d s plus their start time."
                                .formatted(Downtime.toSeconds(failure.outcome().settled()))));
    }

    private List<String> lostRedundancy(List<SingleFailure> group, boolean isComplete) {
        Map<String, List<String>> alike = new LinkedHashMap<>();
        for (SingleFailure each : group) {
            // With this many results, the row gives only one example.
            if (alike.size() <= Folds.MOST_LISTED) {
                alike.computeIfAbsent(String.join(" ", each.impact().lostRedundancy()), _ -> new ArrayList<>())
                        .add(words.name(each.part()));
            }
        }
        // A BMC or link has the name of its node, which the sentence contains already.
        boolean isNamed = (alike.size() > 1 || !isComplete) && group.getFirst().part().aspect() == Part.Aspect.WHOLE;
        alike.remove("");
        if (alike.size() > MOST_DETAILS || !isComplete) {
            return alike.entrySet().stream().max(Comparator.comparingInt(each -> each.getKey().length()))
                    .map(each -> "For example%s: %s".formatted(isNamed ? ", " + each.getValue().getFirst() : "", each.getKey()))
                    .stream().toList();
        }
        return alike.entrySet().stream().map(each -> (isNamed ? Ranges.of(each.getValue()) + ": " : "")
                + each.getKey()).toList();
    }

    /// One device may be the only way for several nodes.
    private String whoIsUnfenced(List<Part> parts) {
        List<String> all = unfenced(parts);
        List<Integer> counts = parts.stream().map(part -> unfenceable.getOrDefault(part, List.of()).size())
                .filter(count -> count > 0).distinct().toList();
        return all.isEmpty() ? ""
                : (counts.equals(List.of(all.size())) ? "" : counts.equals(List.of(1)) ? "one of " : "one or more of ") + Ranges.of(all);
    }

    /// The nodes that cannot be fenced while one of these is broken.
    private List<String> unfenced(List<Part> parts) {
        Set<String> nodes = parts.stream().flatMap(part -> unfenceable.getOrDefault(part, List.of()).stream()).collect(Collectors.toSet());
        return review.failures().fencing().keySet().stream().filter(nodes::contains).toList();
    }

    /// What nobody says, and the predictions take for granted.
    List<Gap> gaps() {
        return gaps;
    }

    /// The failures of the network that no table has.
    Optional<String> untried() {
        String link = links.isEmpty() ? "Corosync link failures were not simulated. "
                : survivesLinks ? "" : "The failure of a node's Corosync link can stop services. For details, run quorate sweep --all. ";
        boolean hasNetworks = review.design().topology().all(Network.class).findAny().isPresent();
        return review.facts().nodes().clusterNodes().size() < 2 ? Optional.empty()
                : Optional.of(link + "The failure of a whole network was not simulated" + (hasNetworks
                        ? ". To simulate it for each network in the design, run quorate sweep --all."
                        : ", because the design has no networks."));
    }

    /// The storages whose failure seems harmless, perhaps only because nothing says what is on them.
    Optional<String> unused() {
        List<String> names = parts(tolerated).stream()
                .flatMap(part -> review.design().topology().find(part.element(), SharedStorage.class).stream()).map(Element::name).toList();
        return names.isEmpty() ? Optional.empty()
                : Optional.of("The design links no service to %s. If that storage fails, any service with data on it stops."
                        .formatted(Ranges.of(names)));
    }

    /// A sentence on the services that neither a preference nor a stickiness holds where they run.
    Optional<String> loose() {
        List<String> idle = review.idle();
        List<String> names = Drift.loose(review.facts()).stream()
                .filter(resource -> review.facts().resources().primitives(resource).anyMatch(each -> !idle.contains(each.name())))
                .map(Element::name).toList();
        return names.isEmpty() ? Optional.empty()
                : Optional.of("No resource-stickiness is set for " + Ranges.of(names)
                        + ". Unless a constraint prevents it, Pacemaker may move such a service to balance the load "
                        + "when a node returns or another resource fails, even a fence device. Set resource-stickiness to prevent this.");
    }

    /// What is left for further virtual machines after the worst of these failures; empty where no capacity is known.
    Optional<String> room() {
        Map<String, Integer> least = new TreeMap<>();
        review.failures().failures().stream().filter(Failure::isHarmless)
                .forEach(failure -> failure.spare().forEach((name, amount) -> least.merge(name, amount, Math::min)));
        List<String> missing =
                least.entrySet().stream().filter(each -> each.getValue() < 0).map(each -> amount(each.getKey(), -each.getValue())).toList();
        if (!missing.isEmpty()) {
            return Optional
                    .of("Capacity: after the worst tolerated failure, the remaining nodes lack %s.".formatted(Names.listed(missing)));
        }
        return Optional.of(least).filter(each -> !each.isEmpty())
                .map(each -> "Capacity: after any tolerated failure, the nodes have at least %s free for more VMs."
                        .formatted(Names.listed(each.entrySet().stream().map(one -> amount(one.getKey(), one.getValue())).toList())));
    }

    private static String amount(String name, int amount) {
        return name.equals(Capacity.MEMORY) ? new MemorySize(amount) + " of memory" : "%d %s".formatted(amount, name);
    }
}

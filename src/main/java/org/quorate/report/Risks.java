package org.quorate.report;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.FenceAgent;
import org.quorate.analysis.FencingMatrix;
import org.quorate.analysis.Part;
import org.quorate.analysis.Resources;
import org.quorate.analysis.Verdict;
import org.quorate.model.Host;
import org.quorate.model.NvSet;
import org.quorate.model.Term;
import org.quorate.model.Topology;
import org.quorate.model.Value;
import org.quorate.simulate.sweep.Pinged;
import org.quorate.simulate.sweep.SingleFailure;
import org.quorate.simulate.sweep.SweepResult.Failure;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.impact.Services;
import org.quorate.simulate.whatif.placement.Engine;
import org.quorate.simulate.whatif.timeline.Downtime;
import org.quorate.text.Count;
import org.quorate.text.Names;
import org.quorate.text.Ranges;

/// The single failures that stop something, in few rows.
final class Risks {

    private static final int MANY = 3;
    /// why a way may not fence a host that has no power
    private static final List<Verdict.Cause> DOUBTS =
            List.of(Verdict.Cause.WRONG_MACHINE, Verdict.Cause.NEEDS_SYSTEM, Verdict.Cause.PRETENCE);

    private final Review review;
    private final Recoveries recoveries;
    private final FailureWords words;
    private final List<Pinged> pinged;

    Risks(Review review, Recoveries recoveries) {
        this.review = review;
        this.recoveries = recoveries;
        words = new FailureWords(review);
        pinged = review.isRefused() ? List.of() : Pinged.of(review.whatIf());
    }

    /// Failures that come to the same.
    ///
    /// @param what  fails, one of them at a time
    /// @param stops what follows until it is repaired
    /// @param example the first of what fails
    /// @param advice  what would prevent it, where that need not be sought
    record Risk(String what, String stops, Optional<Part> example, Optional<String> advice) {

        Risk(String what, String stops, Optional<Part> example) {
            this(what, stops, example, Optional.empty());
        }
    }

    private record Loss(boolean quorate, List<String> unfenceable, List<String> lost) {}

    /// The worst first.
    List<Risk> open() {
        List<Failure> harmful = review.failures().failures().stream()
                .filter(failure -> !failure.isHarmless())
                .sorted(Comparator.comparing(Failure::quorate)
                        .thenComparingInt(failure -> -failure.down().size() - failure.unfenceable().size()))
                .toList();
        Map<Loss, List<Failure>> alike = new LinkedHashMap<>();
        harmful.forEach(failure -> alike.computeIfAbsent(
                new Loss(failure.quorate(), failure.unfenceable(), failure.down()), _ -> new ArrayList<>())
                .add(failure));
        Map<List<Object>, List<Loss>> ofOneKind = new LinkedHashMap<>();
        alike.forEach((loss, failures) -> {
            List<Object> shape = List.of(failures.stream().map(FailureWords::part).map(words::kind).toList(), loss.quorate(),
                    loss.unfenceable().size(), loss.lost().size());
            ofOneKind.computeIfAbsent(shape, _ -> new ArrayList<>()).add(loss);
        });
        List<Risk> risks = new ArrayList<>();
        ofOneKind.values().forEach(losses -> {
            if (losses.size() < MANY) {
                for (Loss loss : losses) {
                    List<Part> parts = alike.getOrDefault(loss, List.of()).stream().map(FailureWords::part).toList();
                    risks.add(new Risk(words.named(parts, " or "), stops(loss, parts.getFirst()), Optional.of(parts.getFirst())));
                }
            } else {
                List<Failure> failures = losses.stream().flatMap(loss -> alike.getOrDefault(loss, List.of()).stream()).toList();
                List<Part> parts = failures.stream().map(FailureWords::part).toList();
                risks.add(new Risk(oneOf(parts), stopsOneOf(losses, failures), Optional.of(parts.getFirst())));
            }
        });
        return risks;
    }

    private String oneOf(List<Part> parts) {
        Map<Term, List<String>> byKind = parts.stream()
                .collect(Collectors.groupingBy(words::kind, LinkedHashMap::new, Collectors.mapping(words::name, Collectors.toList())));
        return byKind.entrySet().stream().map(each -> each.getKey().many() + " " + Ranges.of(each.getValue()))
                .collect(Collectors.joining(" or the ", "One of the ", ""));
    }

    /// The addresses outside the design whose silence stops something.
    List<Risk> silent() {
        return pinged.stream().filter(each -> !each.lost().isEmpty())
                .map(each -> new Risk("Ping target %s of %s".formatted(each.address(), Ranges.of(each.by())),
                        "no node passes the connectivity check, so Pacemaker stops " + Ranges.of(services(each.lost())), Optional.empty(),
                        Optional.of("Ping several addresses, and require only one reachable address in the location constraint.")))
                .toList();
    }

    /// Those whose silence stops nothing.
    Optional<String> spared() {
        List<String> addresses = pinged.stream().filter(each -> each.lost().isEmpty()).map(Pinged::address).toList();
        return addresses.isEmpty() ? Optional.empty()
                : Optional.of("The cluster pings %s. No service stays stopped if %s is unreachable."
                        .formatted(Names.listed(addresses), Count.form(addresses.size(), "this address", "one of these addresses")));
    }

    /// The recoveries that take longer than was asked for.
    List<Risk> slow() {
        return recoveries.survived().stream().filter(recovery -> recovery.slowest().impact().missesGoal())
                .map(recovery -> new Risk(recovery.what(), recovery.result() + ". " + recovery.slowest().goals(), Optional.empty(),
                        together(recovery.slowest())))
                .toList();
    }

    /// What fencing several nodes at a time would make of a recovery.
    private Optional<String> together(SingleFailure failure) {
        if (review.facts().fencing().isConcurrent() || failure.outcome().fenced().size() < 2) {
            return Optional.empty();
        }
        Topology topology = review.design().topology();
        WhatIf concurrent = WhatIf.of(Facts.of(topology.withCluster(topology.cluster().withProperties(
                NvSet.with(topology.cluster().properties(), "concurrent-fencing", Optional.of(Value.of("true"))))),
                review.facts().observed()), Engine.BUILT_IN);
        return SingleFailure.of(concurrent, failure.part()).downtime()
                .filter(time -> time.seconds() < failure.downtime().map(Downtime::seconds).orElse(0L))
                .map(time -> "Pacemaker fences the nodes one at a time. With concurrent-fencing=true, failover takes about %d s%s."
                        .formatted(time.seconds(), time.addition()));
    }

    /// How many single failures were tried, and of what.
    String tried() {
        List<String> kinds = new ArrayList<>(List.of(Count.of(review.failures().tried(), "component") + " of the design"));
        if (recoveries.hasLinks()) {
            kinds.add("each node's " + Count.form(review.facts().links().count(), "Corosync link", "Corosync links"));
        }
        if (!pinged.isEmpty()) {
            kinds.add(Count.of(pinged.size(), "ping target"));
        }
        return "Single failures simulated: %s.".formatted(Names.listed(kinds));
    }

    /// A loss of power that no sweep finds, since the design does not say where power comes from: it takes the management controller
    /// along, and no other way is sure to be left.
    List<Risk> dark() {
        Map<Boolean, List<String>> nodes = review.facts().fencingMatrix().byDevice()
                .filter(row -> row.possible().stream().anyMatch(this::isByController)
                        && row.possible().stream().allMatch(way -> isByController(way) || DOUBTS.stream().anyMatch(way.verdict()::has)))
                .collect(Collectors.groupingBy(row -> !row.possible().stream().allMatch(this::isByController), TreeMap::new,
                        Collectors.mapping(row -> row.node().name(), Collectors.toList())));
        return nodes.entrySet().stream().map(each -> new Risk(
                "Power of %s%s, if its BMC also loses power".formatted(each.getValue().size() == 1 ? "" : "one of ",
                        Ranges.of(each.getValue())),
                "the node's services are blocked until the administrator confirms that the node is down" + (each.getKey()
                        ? ", unless another fencing level succeeds (see Fencing)" : ", because the node has no other fence device"),
                Optional.empty(),
                Optional.of("Add a second fencing level that uses a PDU or SBD.").filter(_ -> !each.getKey()))).toList();
    }

    private boolean isByController(FencingMatrix.Way way) {
        return way.cells().stream().anyMatch(cell -> cell.verdict().has(Verdict.Cause.POWER_UNKNOWN)
                && review.facts().fencing().device(cell.device()).filter(device -> device.agent() == FenceAgent.CONTROLLER).isPresent());
    }

    /// Whether there are hosts, and none says where its power comes from.
    static boolean isPowerUnknown(Review review) {
        List<Host> hosts = review.design().topology().all(Host.class).toList();
        return !hosts.isEmpty() && hosts.stream().allMatch(host -> host.supplies().isEmpty());
    }

    /// Without guest VMs and supporting resources, if services stop too.
    private List<String> services(List<String> lost) {
        Resources resources = review.facts().resources();
        List<String> services = lost.stream().flatMap(name -> resources.find(name).stream()).map(each -> resources.outermost(each).name())
                .distinct().filter(Services.of(review.facts()).names()::contains).toList();
        return services.isEmpty() ? lost : services;
    }

    /// Names the services where the summary only counts them.
    private String stops(Loss loss, Part example) {
        SingleFailure failure = recoveries.of(example);
        List<String> names = failure.stopped();
        return failure.impact().endState() + (loss.quorate() && names.size() > MANY ? " (%s)".formatted(Ranges.of(names)) : "")
                + (loss.unfenceable().isEmpty() ? "" : "; %s cannot be fenced".formatted(Ranges.of(loss.unfenceable())));
    }

    /// Describes failures of one kind that each affect other services.
    private String stopsOneOf(List<Loss> losses, List<Failure> failures) {
        List<String> names = losses.stream().flatMap(loss -> services(loss.lost()).stream()).distinct().toList();
        String state = failures.stream().allMatch(failure -> failure.unavailable().isEmpty()) ? "stay stopped" : "are down";
        List<String> unfenced = losses.stream().flatMap(loss -> loss.unfenceable().stream()).distinct().toList();
        return Stream.of(losses.getFirst().quorate() ? "" : "the cluster has no quorum",
                names.isEmpty() ? "" : "the resources that depend on the failed component %s (%s)".formatted(state, Ranges.of(names)),
                unfenced.isEmpty() ? "" : "a failed node cannot be fenced (%s)".formatted(Ranges.of(unfenced)))
                .filter(clause -> !clause.isEmpty()).collect(Collectors.joining("; "));
    }
}

package org.quorate.simulate.whatif.impact;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.ReplicaSet;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.simulate.schedule.Assignment;
import org.quorate.simulate.schedule.BundleReplica;
import org.quorate.simulate.schedule.Role;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.PredictionCaveats;
import org.quorate.simulate.whatif.ReplicaCaveats;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.Prose;
import org.quorate.simulate.whatif.placement.Fate;
import org.quorate.simulate.whatif.placement.FateReason;
import org.quorate.simulate.whatif.placement.Turn;
import org.quorate.simulate.whatif.state.ClusterCondition;
import org.quorate.simulate.whatif.state.Warning;
import org.quorate.simulate.whatif.timeline.Downtime;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// Summarises an outcome by its services: which stay stopped, which are down and for how long, and whether that meets the design's goals.
///
/// Fence devices and remote connections serve only the cluster, and are left out. The VM of a guest node counts as a service only if no
/// other service is affected in the same way.
public final class ServiceImpact {

    private static final int NAMED = 3;

    /// A resource instance whose state or location changes.
    ///
    /// @param isStopped whether it is stopped or blocked in the end
    /// @param downtime  empty if it stays stopped, or is not interrupted
    public record Entry(Fate fate, boolean isGuestVm, boolean isStopped, Optional<Downtime> downtime) {

        public String name() {
            return fate.label();
        }
    }

    /// One of the design's availability goals, compared with the outcome.
    ///
    /// @param text a sentence with the actual and the expected value
    public record Goal(Result result, String text) {

        public enum Result {
            MET, MISSED, UNKNOWN
        }

        public boolean isMet() {
            return result == Result.MET;
        }
    }

    private final WhatIf whatIf;
    private final Facts facts;
    private final Outcome outcome;
    /// The fates of services and guest VMs, by resource.
    private final Map<String, List<Fate>> fates;
    private final List<Entry> changes;
    private final List<String> hanging;

    private ServiceImpact(WhatIf whatIf, Outcome outcome) {
        this.whatIf = whatIf;
        this.outcome = outcome;
        facts = whatIf.facts();
        hanging = Stream.concat(waitingForStorage(facts, outcome).stream(), ReplicaCaveats.hanging(outcome)).distinct().toList();
        fates = outcome.fates().stream().filter(fate -> fate.isListed() && whatIf.isService(fate))
                .collect(Collectors.groupingBy(Fate::resource, LinkedHashMap::new, Collectors.toList()));
        changes = fates.values().stream().flatMap(this::entries)
                .sorted(Comparator.comparing((Entry entry) -> !entry.isStopped()).thenComparing(Entry::isGuestVm)
                        .thenComparingLong(entry -> -entry.downtime().map(Downtime::typical).orElse(0L)))
                .toList();
    }

    public static ServiceImpact of(WhatIf whatIf, Outcome outcome) {
        return new ServiceImpact(whatIf, outcome);
    }

    /// A resource that an earlier event has stopped is still part of the impact.
    private Stream<Entry> entries(List<Fate> instances) {
        boolean isIdle = instances.stream().allMatch(fate -> fate.turn() == Turn.IDLE);
        return instances.stream()
                .filter(fate -> fate.turn() == Turn.IDLE ? isIdle && whatIf.running().placement().containsKey(fate.instance())
                        : fate.turn() != Turn.KEPT)
                .map(fate -> new Entry(fate, isGuestVm(fate.resource()),
                        fate.to().isEmpty() && fate.turn() != Turn.ENDED && !isReplaced(fate, instances),
                        downtime(fate)));
    }

    /// A former primary that waits for manual recovery is no outage while another instance is promoted.
    private static boolean isReplaced(Fate fate, List<Fate> instances) {
        return fate.reason().filter(FateReason.NotRejoined.class::isInstance).isPresent()
                && instances.stream().anyMatch(other -> other.role().after());
    }

    /// The timeline has no step for a container that Pacemaker creates, so its downtime lasts until the cluster is stable.
    private Optional<Downtime> downtime(Fate fate) {
        return Optional.ofNullable(outcome.downtimes().get(fate.instance()))
                .or(() -> Optional.of(new Downtime(outcome.settled(), outcome.settledAtLatest()))
                        .filter(_ -> fate.turn() == Turn.MOVED || fate.turn() == Turn.RESTARTED));
    }

    private boolean isGuestVm(String resource) {
        return facts.resources().find(resource).orElse(null) instanceof Primitive primitive && primitive.guestNode().isPresent();
    }

    /// Returns all services and guest VMs that change: first the stopped ones, then by downtime.
    public List<Entry> changes() {
        return changes;
    }

    /// Returns the services that stay stopped or blocked.
    public List<Entry> stopped() {
        return services(Entry::isStopped);
    }

    /// Returns the services that are down for a time, the longest downtime first.
    public List<Entry> interrupted() {
        return services(entry -> entry.downtime().isPresent());
    }

    private List<Entry> services(Predicate<Entry> which) {
        List<Entry> services = changes.stream().filter(which).filter(entry -> !entry.isGuestVm()).toList();
        return services.isEmpty() ? changes.stream().filter(which).toList() : services;
    }

    /// Returns the longest typical downtime and the longest worst case; empty if no service is interrupted.
    public Optional<Downtime> longest() {
        return changes.stream().flatMap(entry -> entry.downtime().stream()).reduce(Downtime::max);
    }

    /// Returns the services that continue to run where they ran.
    public List<String> unaffected() {
        Set<String> changed = changes.stream().map(Entry::fate)
                .map(fate -> fate.replica().flatMap(BundleReplica::service).map(Assignment::resource).orElseGet(fate::resource))
                .collect(Collectors.toSet());
        return fates.entrySet().stream().filter(each -> !changed.contains(each.getKey()) && !isGuestVm(each.getKey()))
                .filter(each -> !hanging.contains(each.getKey()))
                .filter(each -> each.getValue().stream().anyMatch(fate -> fate.turn() == Turn.KEPT)).map(Map.Entry::getKey).toList();
    }

    /// Returns the promotable resources that still run, but no longer have a promoted instance.
    public List<String> unpromoted() {
        ClusterCondition start = whatIf.running();
        Set<String> promotedAtStart = ReplicaSet.of(facts).stream().map(set -> set.resource().name())
                .filter(name -> start.running().roles(name).containsValue(Role.PROMOTED)).collect(Collectors.toSet());
        return fates.entrySet().stream()
                .filter(each -> (each.getValue().stream().anyMatch(fate -> fate.role().before()) || promotedAtStart.contains(each.getKey()))
                        && each.getValue().stream().noneMatch(fate -> fate.role().after())
                        && each.getValue().stream().anyMatch(fate -> fate.to().isPresent()))
                .map(Map.Entry::getKey).toList();
    }

    /// Returns the resources that count as running, but wait for cluster storage or a replica.
    public List<String> hanging() {
        return hanging;
    }

    /// Whether the cluster has quorum in the end, and every service that ran is available again.
    public boolean isRecovered() {
        return outcome.isQuorate() && stopped().isEmpty() && unpromoted().isEmpty() && hanging().isEmpty();
    }

    /// Whether no service is down at any time. An unknown impact is not harmless.
    public boolean isHarmless() {
        return isRecovered() && longest().isEmpty() && !isUnknown();
    }

    /// Whether a cluster that recovers still gives cause for concern: a missed goal, a warning, a node that is not fenced, or missing data.
    public boolean needsAttention() {
        return !goals().stream().allMatch(Goal::isMet)
                || outcome.warnings().stream().anyMatch(each -> each.danger() != Warning.Danger.UNPROTECTED)
                || isUnknown() || outcome.fenced().stream().anyMatch(each -> !each.possible());
    }

    private boolean isUnknown() {
        return PredictionCaveats.ofStorage(facts, outcome::isDown).isPresent();
    }

    /// Returns the goals of the design that apply to this outcome.
    public List<Goal> goals() {
        return new GoalCheck(facts, outcome, this).goals();
    }

    public boolean missesGoal() {
        return goals().stream().anyMatch(goal -> goal.result() == Goal.Result.MISSED);
    }

    /// Returns a sentence for each kind of redundancy that the cluster had before any event, and no longer has.
    public List<String> lostRedundancy() {
        return new LostRedundancy(facts, whatIf.running(), outcome).sentences();
    }

    /// Returns the answer in one sentence: `If rack-a fails, backup-1 stays stopped and web-2 is down for about 171 s.`
    ///
    /// @param past the outcomes of the earlier steps; their events are named as a condition, and their downtime is not included
    public String verdict(List<Outcome> past) {
        List<String> events = outcome.events().stream().map(whatIf.words()::phrase).toList();
        List<String> earlier = past.stream().flatMap(step -> step.events().stream()).map(whatIf.words()::phrase).toList();
        String condition = earlier.isEmpty() ? ""
                : " after " + (earlier.size() > NAMED ? Count.of(earlier.size(), "earlier event") : Names.listed(earlier));
        return "If %s%s, %s.".formatted(events.isEmpty() ? "nothing fails" : Names.listed(events, Prose.MOST), condition, result());
    }

    /// Returns the second half of the verdict, without a full stop.
    public String result() {
        List<String> clauses = new ArrayList<>(lasting());
        interruption().ifPresent(clauses::add);
        clause(services(entry -> entry.fate().turn() == Turn.STARTED), "starts", "start").ifPresent(clauses::add);
        if (isUnknown()) {
            clauses.add("the impact on resources without a linked volume is unknown");
        }
        if (clauses.isEmpty()) {
            clause(changes.stream().filter(entry -> entry.fate().turn() == Turn.MIGRATED).toList(), "migrates live", "migrate live")
                    .ifPresent(clauses::add);
            clauses.add("no service is interrupted");
        }
        return Names.listed(clauses);
    }

    /// Returns the state in the end, without a full stop. It leaves out interruptions that are over by then.
    public String endState() {
        return !isRecovered() ? Names.listed(lasting())
                : isUnknown() ? "the state of resources without a linked volume is unknown" : "no service stays stopped";
    }

    private List<String> lasting() {
        Predicate<Entry> isBlocked = entry -> entry.fate().turn() == Turn.BLOCKED && !outcome.partitions().isEmpty();
        return Stream.of(Optional.of("the cluster has no quorum").filter(_ -> !outcome.isQuorate()),
                clause(stopped().stream().filter(isBlocked.negate()).toList(), "stays stopped", "stay stopped"),
                clause(stopped().stream().filter(isBlocked).toList(), "is blocked", "are blocked"),
                named(unpromoted(), "has no promoted instance", "have no promoted instance"), named(hanging(), "hangs", "hang"))
                .flatMap(Optional::stream).toList();
    }

    private Optional<String> interruption() {
        LongSummaryStatistics seconds =
                interrupted().stream().flatMap(entry -> entry.downtime().stream()).mapToLong(Downtime::seconds).summaryStatistics();
        String time = seconds.getMin() == seconds.getMax() ? "" + seconds.getMax() : seconds.getMin() + " to " + seconds.getMax();
        String down = "down for about " + time + " s" + longest().map(Downtime::addition).orElse("");
        return clause(interrupted(), "is " + down, "are " + down);
    }

    /// Names a clone once if all of its instances are meant.
    private Optional<String> clause(List<Entry> entries, String singular, String plural) {
        Map<String, Long> counts = entries.stream().collect(Collectors.groupingBy(entry -> entry.fate().resource(), Collectors.counting()));
        return named(entries.stream().map(entry -> {
            Fate fate = entry.fate();
            long active = fates.getOrDefault(fate.resource(), List.of()).stream().filter(each -> each.turn() != Turn.IDLE).count();
            return fate.turn() == Turn.PROMOTED ? "the promoted role of " + fate.resource()
                    : counts.getOrDefault(fate.resource(), 0L) >= active ? fate.resourceLabel() : entry.name();
        }).distinct().toList(), singular, plural);
    }

    private static Optional<String> named(List<String> names, String singular, String plural) {
        return names.isEmpty() ? Optional.empty() : Optional.of(subject(names) + " " + Count.form(names.size(), singular, plural));
    }

    private static String subject(List<String> names) {
        return names.size() > NAMED ? names.size() + " services" : Names.listed(names);
    }

    /// Returns the storage that hangs, the running resources that are ordered after it, and the services in guest nodes among those.
    private static List<String> waitingForStorage(Facts facts, Outcome outcome) {
        List<String> waiting = outcome.warnings().stream().flatMap(warning -> switch (warning) {
            case Warning.StorageWaits each -> each.resources().stream();
            case Warning.LocksAwaitFencing each -> each.resources().stream();
            default -> Stream.<String>empty();
        }).toList();
        if (waiting.isEmpty()) {
            return waiting;
        }
        List<Resource> storage = waiting.stream().flatMap(name -> facts.resources().find(name).stream()).toList();
        List<Fate> kept = outcome.fates().stream().filter(fate -> fate.turn() == Turn.KEPT).toList();
        List<Primitive> users = kept.stream().flatMap(fate -> facts.resources().find(fate.resource()).stream()).distinct()
                .filter(user -> storage.stream().anyMatch(each -> facts.startOrder().isBefore(each, user)))
                .flatMap(facts.resources()::primitives).toList();
        Set<String> guests = users.stream().flatMap(user -> user.guestNode().stream()).collect(Collectors.toSet());
        return Stream.of(waiting.stream(), users.stream().map(Primitive::name),
                kept.stream().filter(fate -> fate.to().filter(guests::contains).isPresent()).map(Fate::resource))
                .flatMap(each -> each).distinct().toList();
    }
}

package org.quorate.simulate.whatif.timeline;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.Members;
import org.quorate.analysis.values.Durations;
import org.quorate.analysis.votes.QdeviceTimes;
import org.quorate.analysis.votes.Totem;
import org.quorate.model.ElementId;
import org.quorate.model.Primitive;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.event.Prose;
import org.quorate.simulate.whatif.fencing.FencingPlan;
import org.quorate.simulate.whatif.membership.PartitionOutcome;
import org.quorate.simulate.whatif.outage.FailedOperations;
import org.quorate.simulate.whatif.outage.TimedOut;
import org.quorate.simulate.whatif.placement.Course;
import org.quorate.simulate.whatif.state.ClusterCondition;
import org.quorate.simulate.whatif.state.Situation;
import org.quorate.simulate.whatif.timeline.TimelineStep.Ending;
import org.quorate.simulate.whatif.timeline.TimelineStep.Kind;
import org.quorate.simulate.whatif.timeline.TimelineStep.Words;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// From the events to votes that are counted: corosync, or a connection's monitor, notices who is gone.
///
/// Source: corosync.conf(5) (token, consensus); corosync-qdevice(8) (sync_timeout)
final class NoticingSteps {

    private static final long SECOND = Timeline.SECOND;
    /// joining and recovery of a membership, beyond token and consensus
    private static final long JOIN = 550;
    /// From the new membership to the vote, if a machine is gone. Measured with corosync 3.1 and the default timeouts: 1 to 7 s.
    private static final long UNTIL_MISSED = 5 * SECOND;

    private final Facts facts;

    NoticingSteps(Facts facts) {
        this.facts = facts;
    }

    Phase after(When start, Course course) {
        List<TimelineStep> steps = new ArrayList<>();
        FencingPlan plan = course.plan();
        if (course.isMembershipChanged() && !course.isOnlyJoined()) {
            steps.add(membership(start, course));
        } else {
            monitor(start, course).or(() -> joining(start, course)).or(() -> failed(start, course)).ifPresent(steps::add);
        }
        When noticed = steps.isEmpty() ? start : new When(steps.getLast().typical(), steps.getLast().bound());
        if (plan.membership().partitions().size() > 1 || !plan.isQuorate() || !plan.lost().isEmpty()) {
            steps.add(quorum(noticed, course));
            noticed = new When(steps.getLast().typical(), steps.getLast().bound());
        }
        List<TimelineStep> tests = new ConnectivitySteps(facts).after(start, course);
        if (steps.isEmpty() && !tests.isEmpty()) {
            noticed = new When(tests.getLast().typical(), tests.getLast().bound());
        }
        steps.addAll(tests);
        return new Phase(steps, noticed);
    }

    private TimelineStep membership(When start, Course course) {
        Totem totem = facts.totem();
        return step(start, start.plus(totem.detection(), totem.detection() + JOIN),
                course.plan().lost().stream().filter(Node::isClusterNode).map(Node::element).toList(), () -> membershipWords(course, totem));
    }

    private static Words membershipWords(Course course, Totem totem) {
        List<String> silent = course.silent();
        List<String> still = course.plan().lost().stream().filter(Node::isClusterNode).map(Node::name).toList();
        List<String> remotes = course.plan().lost().stream().filter(node -> !node.isClusterNode()).map(Node::name).filter(name -> LateRemotes.isHeldByTheLost(name, course)).toList();
        List<String> clauses = new ArrayList<>();
        if (!silent.isEmpty()) {
            clauses.add("Corosync detects the loss of " + Names.listed(silent, Prose.MOST));
        }
        if (course.plan().partitions().size() > 1) {
            clauses.add("%s cluster splits into partitions: %s".formatted(clauses.isEmpty() ? "The" : "the", course.plan().partitions().stream().map(part -> Names.listed(part.nodes(), Prose.MOST)).collect(Collectors.joining(" | "))));
        }
        if (clauses.isEmpty()) {
            clauses.add(still.isEmpty() ? "Corosync forms a new membership" : "%s %s still unreachable".formatted(Names.listed(still, Prose.MOST), Count.form(still.size(), "is", "are")));
        }
        String milestone = String.join("; ", clauses);
        if (!remotes.isEmpty()) {
            clauses.add("the connection to %s is also lost".formatted(Names.listed(remotes, Prose.MOST)));
        }
        return new Words(String.format(Locale.ROOT, "%s: token + consensus %.1f s", silent.isEmpty() ? course.plan().partitions().size() > 1 ? "split" : "unchanged" : Names.listed(silent, Prose.MOST) + " lost",
                        totem.detection() / (double) SECOND),
                String.join("; ", clauses) + ".",
                "token %d ms + consensus %d ms".formatted(totem.effective(), totem.consensus())).withMilestone(milestone);
    }

    private Optional<TimelineStep> monitor(When start, Course course) {
        List<Node> remotes = course.plan().lost().stream().filter(node -> node.kind() == Node.Kind.REMOTE).toList();
        if (remotes.isEmpty() || course.isStart()) {
            return Optional.empty();
        }
        Monitor monitor = Monitor.ofConnection(facts, remotes.stream()
                .flatMap(node -> facts.topology().find(node.element(), Primitive.class).stream())
                .filter(primitive -> Operations.of(primitive, "monitor").isPresent()).findFirst());
        List<String> names = remotes.stream().map(Node::name).toList();
        return Optional.of(step(start, monitor.failsAfter(start), remotes.stream().map(Node::element).toList(), () -> new Words(
                "%s lost: monitor %s + timeout %s".formatted(Names.listed(names, Prose.MOST), Durations.seconds(monitor.interval()),
                        Durations.seconds(monitor.timeout() + monitor.retry())),
                connectionLost(names) + ".",
                monitor.origin()).withMilestone(connectionLost(names))));
    }

    static String connectionLost(List<String> nodes) {
        return "The connection monitor detects the loss of " + Names.listed(nodes, Prose.MOST);
    }

    /// resources that fail where they run: their monitors tell, as soon as they run again
    private Optional<TimelineStep> failed(When start, Course course) {
        Situation situation = course.plan().situation();
        boolean crashed = course.events().stream().anyMatch(Event.Crash.class::isInstance);
        Set<String> told = new HashSet<>(crashed ? Set.of() : FailedOperations.stopped(course.before(), course.events()));
        told.addAll(fencedGuests(course));
        for (TimedOut each : course.plan().failures().timedOut()) {
            Stream.of(each.instance()).filter(_ -> each.forcesStop()).forEach(told::add);
            course.decision().problem().container(each.node()).filter(_ -> !crashed).ifPresent(told::add);
        }
        List<Primitive> failed = Stream.concat(situation.failing().stream(), situation.banned().stream()).distinct().filter(instance -> !told.contains(instance)).filter(course.before().placement()::containsKey).sorted()
                .flatMap(instance -> course.primitive(facts, instance).stream())
                .filter(primitive -> !facts.isFenceDevice(primitive) && !facts.isRemoteConnection(primitive)).distinct().toList();
        if (failed.isEmpty()) {
            return Optional.empty();
        }
        // The monitor of a VM that still runs succeeds; that of its connection fails.
        List<Primitive> watched = failed.stream().filter(primitive -> Operations.of(primitive, "monitor").isPresent())
                .filter(each -> each.guestNode().isEmpty() || !course.before().paths().failedMonitors().containsKey(each.name()))
                .filter(each -> !FailedOperations.isLeftToConnection(facts, course.before(), each.name())).toList();
        List<String> names = (watched.isEmpty() ? failed : watched).stream().map(Primitive::name).toList();
        List<String> guests = failed.stream().flatMap(primitive -> primitive.guestNode().stream()).toList();
        if (watched.isEmpty() && !guests.isEmpty()) {
            return Optional.of(step(start, Monitor.OF_GUEST.failsAfter(start),
                    failed.stream().filter(primitive -> primitive.guestNode().isPresent()).map(Primitive::id).toList(),
                    () -> new Words(Names.listed(guests, Prose.MOST) + " lost", connectionLost(guests) + ".", Monitor.OF_GUEST.origin())
                            .withMilestone(connectionLost(guests))));
        }
        // what is known to have no monitor is not noticed at all; to the others pcs adds the agent's own
        Monitor monitor = (watched.isEmpty() ? failed : watched).stream().map(each -> detecting(each, course)).max(Comparator.comparingLong(Monitor::interval)).orElseThrow();
        return Optional.of(step(start, start.plus(monitor.interval() / 2, monitor.interval() + monitor.timeout()),
                failed.stream().map(Primitive::id).toList(), () -> failureWords(names, monitor, watched.isEmpty())));
    }

    private static Words failureWords(List<String> names, Monitor monitor, boolean isDefault) {
        String detected = "%s the failure of %s".formatted(Count.form(names.size(), "The monitor detects", "Monitors detect"), Names.listed(names, Prose.MOST));
        return new Words("%s failed: monitor %s".formatted(Names.listed(names, Prose.MOST), Durations.seconds(monitor.interval())), detected + ".",
                "half of the %s monitor interval%s; monitor timeout %s at worst".formatted(Durations.seconds(monitor.interval()),
                        isDefault ? " (pcs adds this monitor by default)" : "", Durations.seconds(monitor.timeout()))).withMilestone(detected);
    }

    private Monitor detecting(Primitive failed, Course course) {
        return course.before().running().problem().instances(failed.name()).stream().map(course.before().paths().failedMonitors()::get)
                .filter(Objects::nonNull).findFirst().map(monitor -> Monitor.of(facts.actions(), failed, monitor))
                .orElseGet(() -> Monitor.orAdvised(facts.actions(), failed));
    }

    /// the machines that the cluster starts anew because of what ran in them
    private Set<String> fencedGuests(Course course) {
        ClusterCondition before = course.before();
        Set<String> machines = new HashSet<>(before.running().ticketlessMachines(before.tickets(), before.maintenance()));
        Set<String> nodes = FailedOperations.fenced(facts, before, course.events(), course.plan().situation().failing()).keySet();
        facts.remotes().stream().filter(remote -> nodes.contains(remote.node().name())).map(remote -> remote.resource().name()).forEach(machines::add);
        return machines;
    }

    private Optional<TimelineStep> joining(When start, Course course) {
        List<String> joined = course.joined();
        boolean isFirst = course.before().up().isEmpty();
        long delay = Event.ColdStart.isAmong(course.events()) && facts.sbd().isRunning() ? facts.sbd().startDelay() : 0;
        List<String> still = course.plan().lost().stream().filter(Node::isClusterNode).map(Node::name).toList();
        return joined.isEmpty() ? Optional.empty() : Optional.of(step(start, start.plus(delay + JOIN, delay + facts.totem().consensus()),
                joined.stream().flatMap(name -> facts.nodes().find(name).stream()).map(Node::element).toList(), () -> new Words(
                Names.listed(joined, Prose.MOST) + " joined", "%s %s%s.".formatted(Names.listed(joined, Prose.MOST), isFirst ? Count.form(joined.size(), "starts the cluster alone", "start the cluster")
                        : Count.form(joined.size(), "has", "have") + " rejoined the cluster",
                        still.isEmpty() ? "" : "; %s %s still missing".formatted(Names.listed(still, Prose.MOST), Count.form(still.size(), "is", "are"))),
                (delay > 0 ? "SBD_DELAY_START %s, then ".formatted(Durations.seconds(delay)) : "") + "typically as soon as Corosync runs; consensus timeout at worst")));
    }

    private TimelineStep quorum(When start, Course course) {
        Optional<QdeviceTimes> device = facts.topology().quorumDevice().map(QdeviceTimes::of);
        boolean isMissed = course.silent().stream().flatMap(name -> facts.nodes().find(name).stream())
                .anyMatch(node -> node.machine().filter(machine -> !course.plan().failures().outage().works(machine)).isPresent());
        boolean isSilent = device.isPresent() && (isMissed || losesQnetdClient(course));
        When answered = device.map(times -> start.plus(isMissed ? UNTIL_MISSED : SECOND / 2, times.syncTimeout())).orElse(start);
        When end = device.filter(_ -> isSilent).map(times -> When.later(answered, lateVote(start, times, course))).orElse(answered);
        boolean kept = course.plan().isQuorate();
        List<ElementId> none = List.of();
        TimelineStep step = new TimelineStep(Kind.QUORUM, Lane.MEMBERSHIP, kept ? Ending.DONE : Ending.OPEN, start.typical(), end.typical(), end.bound(), none,
                () -> new Words("quorum " + (kept ? course.hadQuorum() ? "kept" : "regained" : course.hadQuorum() ? "lost" : "missing"),
                        kept ? keeping(course, nodes -> Names.listed(nodes, Prose.MOST)) : losing(course),
                        device.map(times -> voteOrigin(times, isSilent, end.bound() > answered.bound())).orElse(""))
                        .withCaption(kept ? keeping(course, nodes -> StepChange.named(nodes, "node")) : losing(course)));
        return kept == course.hadQuorum() ? step : step.asMilestone(kept ? "The cluster regains quorum" : "The cluster loses quorum");
    }

    /// Whether a lost cluster node can no longer reach qnetd. Such a node closes no connection.
    private boolean losesQnetdClient(Course course) {
        FencingPlan plan = course.plan();
        BitSet lost = Members.of(facts).numbers(plan.lost().stream().map(Node::name).filter(course.before().up()::contains).toList());
        lost.andNot(Members.of(facts).toQnetd(plan.membership().up(), plan.failures().outage(), Optional.empty()));
        return !lost.isEmpty();
    }

    /// Returns when qnetd has dropped a silent node. Nodes that do not need the vote wait at most for `sync_timeout`.
    private When lateVote(When start, QdeviceTimes times, Course course) {
        boolean needsVote = course.plan().partitions().stream().filter(PartitionOutcome::quorate).anyMatch(
                part -> part.nodes().stream().mapToInt(node -> facts.votes().nodes().getOrDefault(node, 0)).sum() < part.quorum());
        return needsVote ? new When(times.typicalSilence(), times.longestSilence())
                : new When(Math.min(times.typicalSilence(), start.typical() + times.syncTimeout()), 0);
    }

    private static String voteOrigin(QdeviceTimes times, boolean isSilent, boolean isLate) {
        String worst = isLate ? "1.5 heartbeats of " + Durations.seconds(times.heartbeat())
                : "sync_timeout " + Durations.seconds(times.syncTimeout());
        return "wait for the quorum device's vote%s; %s at worst".formatted(isSilent ? ", after qnetd detects the loss" : "", worst);
    }

    private static String keeping(Course course, Function<List<String>, String> naming) {
        PartitionOutcome winner = course.plan().partitions().get(course.plan().winner().orElseThrow());
        List<String> nodes = winner.nodes();
        String first = winner.quorate() ? "%s %s quorum (%s)".formatted(naming.apply(nodes), course.hadQuorum() ? Count.form(nodes.size(), "keeps", "keep") : Count.form(nodes.size(), "gains", "gain"),
                winner.reason().text())
                : "%s %s without quorum because no-quorum-policy=ignore (%s)".formatted(Names.listed(nodes, Prose.MOST), Count.form(nodes.size(), "continues", "continue"), winner.reason().text());
        String rivals = course.plan().partitions().stream().filter(part -> part.acts() && !part.equals(winner)).map(part -> ", and so %s %s".formatted(
                Count.form(part.nodes().size(), "does", "do"), Names.listed(part.nodes(), Prose.MOST))).collect(Collectors.joining());
        List<String> others = course.plan().partitions().stream().filter(part -> !part.acts()).flatMap(part -> part.nodes().stream()).toList();
        return first + rivals + (others.isEmpty() ? "." : "; %s %s no quorum.".formatted(Names.listed(others, Prose.MOST), Count.form(others.size(), "has", "have")));
    }

    private static String losing(Course course) {
        if (course.plan().partitions().stream().anyMatch(PartitionOutcome::quorate)) {
            return course.plan().partitions().stream().filter(PartitionOutcome::quorate).map(part -> "%s %s quorum (%s), but SBD does not accept that quorum."
                    .formatted(Names.listed(part.nodes(), Prose.MOST), Count.form(part.nodes().size(), "has", "have"), part.reason().text()))
                    .collect(Collectors.joining(" "));
        }
        return course.plan().partitions().isEmpty() ? "All cluster nodes are down."
                : "%s: %s.".formatted(course.hadQuorum() ? "Quorum is lost" : "The cluster has no quorum", course.plan().partitions().stream().map(part -> "%s (%s)".formatted(Names.listed(part.nodes(), Prose.MOST), part.reason().text())).collect(Collectors.joining(" | ")));
    }

    private static TimelineStep step(When begin, When end, List<ElementId> elements, Supplier<Words> words) {
        return new TimelineStep(Kind.DETECTION, Lane.MEMBERSHIP, Ending.DONE, begin.typical(), end.typical(), end.bound(), elements, words);
    }
}

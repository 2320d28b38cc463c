package org.quorate.simulate.whatif;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Durations;
import org.quorate.analysis.Facts;
import org.quorate.analysis.Node;
import org.quorate.analysis.Totem;
import org.quorate.model.ElementId;
import org.quorate.model.Primitive;
import org.quorate.simulate.schedule.Assignment;
import org.quorate.simulate.whatif.Outcome.PartitionOutcome;
import org.quorate.simulate.whatif.TimelineStep.Ending;
import org.quorate.simulate.whatif.TimelineStep.Kind;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// From the events to votes that are counted: corosync, or a connection's monitor, notices who is gone.
///
/// Source: corosync.conf(5) (token, consensus); corosync-qdevice(8) (sync_timeout)
final class NoticingSteps {

    private static final long SECOND = Timeline.SECOND;
    /// joining and recovery of a membership, beyond token and consensus
    private static final long JOIN = 550;
    /// A machine that is gone closes no connection: qnetd counts it until heartbeats are missing. Measured with corosync 3.1: 1 to 7 s.
    private static final long UNTIL_MISSED = 5 * SECOND;

    private final Facts facts;

    NoticingSteps(Facts facts) {
        this.facts = facts;
    }

    Phase after(When start, Course course) {
        List<TimelineStep> steps = new ArrayList<>();
        Judged judged = course.judged();
        if (course.isMembershipChanged() && !course.isOnlyJoined()) {
            steps.add(membership(start, course));
        } else {
            monitor(start, course).or(() -> joining(start, course)).or(() -> failed(start, course)).ifPresent(steps::add);
        }
        When noticed = steps.isEmpty() ? start : new When(steps.getLast().typical(), steps.getLast().bound());
        if (judged.partitions().size() > 1 || !judged.isQuorate() || !judged.lost().isEmpty()) {
            steps.add(quorum(noticed, course));
            noticed = new When(steps.getLast().typical(), steps.getLast().bound());
        }
        return new Phase(steps, noticed);
    }

    private TimelineStep membership(When start, Course course) {
        Totem totem = facts.totem();
        List<String> silent = course.silent();
        List<String> still = course.judged().lost().stream().filter(Node::isClusterNode).map(Node::name).toList();
        List<String> remotes = course.judged().lost().stream().filter(node -> !node.isClusterNode()).map(Node::name).filter(name -> LateRemotes.isHeldByTheLost(name, course)).toList();
        List<String> clauses = new ArrayList<>();
        if (!silent.isEmpty()) {
            clauses.add("Corosync has noticed that %s %s gone".formatted(Names.listed(silent, Prose.MOST), Count.form(silent.size(), "is", "are")));
        }
        if (course.partitions().size() > 1) {
            clauses.add("%s membership has parted: %s".formatted(clauses.isEmpty() ? "The" : "the", course.partitions().stream().map(part -> Names.listed(part.nodes(), Prose.MOST)).collect(Collectors.joining(" | "))));
        }
        if (clauses.isEmpty()) {
            clauses.add(still.isEmpty() ? "The membership is formed anew" : "%s still %s not answer".formatted(Names.listed(still, Prose.MOST), Count.form(still.size(), "does", "do")));
        }
        if (!remotes.isEmpty()) {
            clauses.add("the connection to %s is lost with %s".formatted(Names.listed(remotes, Prose.MOST), Count.form(silent.size(), "it", "them")));
        }
        return step(Kind.DETECTION, start, start.plus(totem.detection(), totem.detection() + JOIN),
                String.format(Locale.ROOT, "%s: token + consensus %.1f s", silent.isEmpty() ? course.partitions().size() > 1 ? "parted" : "unchanged" : Names.listed(silent, Prose.MOST) + " lost",
                        totem.detection() / (double) SECOND),
                String.join("; ", clauses) + ".", course.judged().lost().stream().filter(Node::isClusterNode).map(Node::element).toList(),
                "token %d ms + consensus %d ms".formatted(totem.effective(), totem.consensus()));
    }

    private Optional<TimelineStep> monitor(When start, Course course) {
        List<Node> remotes = course.judged().lost().stream().filter(node -> node.kind() == Node.Kind.REMOTE).toList();
        if (remotes.isEmpty()) {
            return Optional.empty();
        }
        Monitor monitor = Monitor.of(facts.actions(), remotes.stream().flatMap(node -> facts.topology().find(node.element(), Primitive.class).stream())
                .filter(primitive -> Operations.of(primitive, "monitor").isPresent()).findFirst());
        List<String> names = remotes.stream().map(Node::name).toList();
        return Optional.of(step(Kind.DETECTION, start, monitor.failsAfter(start),
                "%s lost: monitor %s + timeout %s".formatted(Names.listed(names, Prose.MOST), Durations.seconds(monitor.interval()), Durations.seconds(monitor.timeout())),
                "The monitor of the connection to %s has failed: %s no longer %s.".formatted(Names.listed(names, Prose.MOST), Count.form(names.size(), "it", "they"),
                        Count.form(names.size(), "answers", "answer")),
                remotes.stream().map(Node::element).toList(),
                monitor.origin()));
    }

    /// resources that fail where they run: their monitors tell, as soon as they run again
    private Optional<TimelineStep> failed(When start, Course course) {
        Situation situation = course.judged().situation();
        boolean crashed = course.events().stream().anyMatch(Event.Crash.class::isInstance);
        Set<String> told = new HashSet<>(crashed ? Set.of() : FailedOperations.stopped(course.before(), course.events()));
        told.addAll(fencedGuests(course));
        List<Primitive> failed = Stream.concat(situation.failing().stream(), situation.banned().stream()).distinct().filter(instance -> !told.contains(instance)).filter(course.before().placement()::containsKey).sorted()
                .flatMap(instance -> facts.resources().find(Assignment.resource(instance)).stream()).filter(Primitive.class::isInstance).map(Primitive.class::cast)
                .filter(primitive -> !primitive.isFenceDevice() && !primitive.isRemoteConnection()).distinct().toList();
        if (failed.isEmpty()) {
            return Optional.empty();
        }
        List<Primitive> watched = failed.stream().filter(primitive -> Operations.of(primitive, "monitor").isPresent()).toList();
        List<String> names = (watched.isEmpty() ? failed : watched).stream().map(Primitive::name).toList();
        List<String> guests = failed.stream().flatMap(primitive -> primitive.guestNode().stream()).toList();
        if (watched.isEmpty() && !guests.isEmpty()) {
            return Optional.of(step(Kind.DETECTION, start, Monitor.OF_GUEST.failsAfter(start), Names.listed(guests, Prose.MOST) + " lost",
                    "The monitor of the connection to %s has failed.".formatted(Names.listed(guests, Prose.MOST)),
                    failed.stream().filter(primitive -> primitive.guestNode().isPresent()).map(Primitive::id).toList(), Monitor.OF_GUEST.origin()));
        }
        // what is known to have no monitor is not noticed at all; to the others pcs adds the agent's own
        Monitor monitor = (watched.isEmpty() ? failed : watched).stream().map(each -> Monitor.orAdvised(facts.actions(), each)).max(Comparator.comparingLong(Monitor::interval)).orElseThrow();
        return Optional.of(step(Kind.DETECTION, start, start.plus(monitor.interval() / 2, monitor.interval() + monitor.timeout()),
                "%s failed: monitor %s".formatted(Names.listed(names, Prose.MOST), Durations.seconds(monitor.interval())),
                "The %s of %s %s failed.".formatted(Count.form(names.size(), "monitor", "monitors"), Names.listed(names, Prose.MOST), Count.form(names.size(), "has", "have")),
                failed.stream().map(Primitive::id).toList(), "half a monitor interval of %s%s; its timeout %s at worst".formatted(Durations.seconds(monitor.interval()),
                        watched.isEmpty() ? ", which pcs adds where none is given" : "", Durations.seconds(monitor.timeout()))));
    }

    /// the machines that the cluster starts anew because of what ran in them
    private Set<String> fencedGuests(Course course) {
        ClusterCondition before = course.before();
        Set<String> machines = new HashSet<>(before.running().ticketlessMachines(before.tickets(), before.maintenance()));
        Set<String> nodes = FailedOperations.fenced(facts, before, course.events(), course.judged().situation().failing()).keySet();
        facts.remotes().stream().filter(remote -> nodes.contains(remote.node().name())).map(remote -> remote.resource().name()).forEach(machines::add);
        return machines;
    }

    private Optional<TimelineStep> joining(When start, Course course) {
        List<String> joined = course.joined();
        boolean isFirst = course.before().up().isEmpty();
        List<String> still = course.judged().lost().stream().filter(Node::isClusterNode).map(Node::name).toList();
        return joined.isEmpty() ? Optional.empty() : Optional.of(step(Kind.DETECTION, start, start.plus(JOIN, facts.totem().consensus()),
                Names.listed(joined, Prose.MOST) + " joined", "%s %s%s.".formatted(Names.listed(joined, Prose.MOST), isFirst ? Count.form(joined.size(), "forms a membership alone", "form a membership")
                        : Count.form(joined.size(), "has", "have") + " joined the membership again",
                        still.isEmpty() ? "" : "; %s %s not been seen".formatted(Names.listed(still, Prose.MOST), Count.form(still.size(), "has", "have"))),
                joined.stream().flatMap(name -> facts.nodes().find(name).stream()).map(Node::element).toList(), "typically at once when corosync runs; consensus at worst"));
    }

    private TimelineStep quorum(When start, Course course) {
        boolean device = facts.topology().quorumDevice().isPresent();
        boolean isMissed = course.silent().stream().flatMap(name -> facts.nodes().find(name).stream())
                .anyMatch(node -> node.machine().filter(machine -> !course.judged().outage().works(machine)).isPresent());
        When end = device ? start.plus(isMissed ? UNTIL_MISSED : SECOND / 2, 30 * SECOND) : start;
        boolean kept = course.judged().isQuorate();
        List<ElementId> none = List.of();
        return new TimelineStep(Kind.QUORUM, Lane.MEMBERSHIP, kept ? Ending.DONE : Ending.OPEN, start.typical(), end.typical(), end.bound(),
                "quorum " + (kept ? course.hadQuorum() ? "kept" : "regained" : course.hadQuorum() ? "lost" : "missing"), kept ? keeping(course) : losing(course), none, device ? "the quorum device's vote%s; sync_timeout 30s at worst".formatted(isMissed ? ", once it misses who is gone" : "") : "");
    }

    private static String keeping(Course course) {
        PartitionOutcome winner = course.partitions().get(course.judged().winner().orElseThrow());
        List<String> nodes = winner.nodes();
        String first = winner.quorate() ? "%s %s quorum and %s (%s)".formatted(Names.listed(nodes, Prose.MOST), course.hadQuorum() ? Count.form(nodes.size(), "keeps", "keep") : Count.form(nodes.size(), "has", "have"),
                course.hadQuorum() ? Count.form(nodes.size(), "goes on", "go on") : Count.form(nodes.size(), "begins to work", "begin to work"), winner.reason().text())
                : "%s %s on without quorum, as no-quorum-policy says (%s)".formatted(Names.listed(nodes, Prose.MOST), Count.form(nodes.size(), "goes", "go"), winner.reason().text());
        String rivals = course.partitions().stream().filter(part -> part.acts() && !part.equals(winner)).map(part -> ", and so %s %s".formatted(
                Count.form(part.nodes().size(), "does", "do"), Names.listed(part.nodes(), Prose.MOST))).collect(Collectors.joining());
        List<String> others = course.partitions().stream().filter(part -> !part.acts()).flatMap(part -> part.nodes().stream()).toList();
        return first + rivals + (others.isEmpty() ? "." : "; %s %s no quorum.".formatted(Names.listed(others, Prose.MOST), Count.form(others.size(), "has", "have")));
    }

    private static String losing(Course course) {
        if (course.partitions().stream().anyMatch(PartitionOutcome::quorate)) {
            return course.partitions().stream().filter(PartitionOutcome::quorate).map(part -> "%s %s quorum (%s), and sbd does not trust it."
                    .formatted(Names.listed(part.nodes(), Prose.MOST), Count.form(part.nodes().size(), "has", "have"), part.reason().text()))
                    .collect(Collectors.joining(" "));
        }
        return course.partitions().isEmpty() ? "No cluster node is left."
                : "%s: %s.".formatted(course.hadQuorum() ? "Quorum is lost" : "There is no quorum",course.partitions().stream().map(part -> "%s (%s)".formatted(Names.listed(part.nodes(), Prose.MOST), part.reason().text())).collect(Collectors.joining(" | ")));
    }

    private static TimelineStep step(Kind kind, When begin, When end, String label, String text, List<ElementId> elements, String origin) {
        return new TimelineStep(kind, Lane.MEMBERSHIP, Ending.DONE, begin.typical(), end.typical(), end.bound(), label, text, elements, origin);
    }
}

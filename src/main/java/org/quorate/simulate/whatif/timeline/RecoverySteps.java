package org.quorate.simulate.whatif.timeline;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.agents.AgentTime;
import org.quorate.analysis.Facts;
import org.quorate.analysis.operations.OperationTimes;
import org.quorate.analysis.values.Durations;
import org.quorate.model.ElementId;
import org.quorate.model.Primitive;
import org.quorate.simulate.schedule.SchedulingProblem;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.event.Prose;
import org.quorate.simulate.whatif.outage.Failures;
import org.quorate.simulate.whatif.placement.Course;
import org.quorate.simulate.whatif.placement.Fate;
import org.quorate.simulate.whatif.placement.Turn;
import org.quorate.simulate.whatif.timeline.Lane.Subject;
import org.quorate.simulate.whatif.timeline.RecoveryAction.Awaits;
import org.quorate.simulate.whatif.timeline.RecoveryAction.Deed;
import org.quorate.simulate.whatif.timeline.TimelineStep.Ending;
import org.quorate.simulate.whatif.timeline.TimelineStep.Kind;
import org.quorate.simulate.whatif.timeline.TimelineStep.Words;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// What starts again, and where: connections, machines, their guests, services. What moves from a node that lives stops there first.
///
/// Source: Pacemaker Explained, "Resource Operations"; resource-agents' metadata. Typical times are experience
final class RecoverySteps {

    private static final long SECOND = Timeline.SECOND;

    private final Facts facts;

    RecoverySteps(Facts facts) {
        this.facts = facts;
    }

    /// Whose steps follow each other: instances to which the same happens at the same times.
    private record Row(Subject subject, List<Bar> bars) {
    }

    private record Bar(Deed deed, long begin, long end) {
    }

    /// Returns the actions with their order, before they are scheduled.
    RecoveryOrder actions(Course course) {
        List<String> fenced = course.decision().problem().nodeNames().stream().filter(node -> isFenced(node, course)).toList();
        return new RecoveryOrder(facts, course, course.fates().stream().filter(RecoverySteps::needsActions)
                .flatMap(fate -> course.primitive(facts, fate.instance()).stream().flatMap(primitive -> actions(primitive, fate, course, fenced))).toList());
    }

    private static boolean needsActions(Fate fate) {
        return fate.turn() != Turn.KEPT || fate.role().before() != fate.role().after();
    }

    List<TimelineStep> steps(RecoveryOrder order, Course course) {
        List<TimelineStep> steps = new ArrayList<>();
        Map<Fate, List<RecoveryAction>> byFate = new IdentityHashMap<>();
        order.actions().forEach(action -> byFate.computeIfAbsent(action.fate(), _ -> new ArrayList<>()).add(action));
        Map<Row, List<List<RecoveryAction>>> rows = course.fates().stream().filter(byFate::containsKey).map(byFate::get)
                .collect(Collectors.groupingBy(own -> row(own, order), LinkedHashMap::new, Collectors.toList()));
        rows.forEach((row, all) -> {
            Lane lane = Lane.of(row.subject(), names(all.stream().map(List::getFirst).toList()));
            for (int i = 0; i < row.bars().size(); i++) {
                int number = i;
                if (!all.getFirst().get(i).isImplied()) {
                    steps.add(step(lane, all.stream().map(own -> own.get(number)).toList(), order));
                }
            }
        });
        return steps;
    }

    private Row row(List<RecoveryAction> own, RecoveryOrder order) {
        return new Row(own.getFirst().deed() == Deed.MIGRATE ? Subject.MACHINES : subject(own.getFirst().primitive()),
                own.stream().map(action -> new Bar(action.deed(), order.begin(action).typical(), order.end(action).typical())).toList());
    }

    private Subject subject(Primitive primitive) {
        if (OperationTimes.isMachine(facts, primitive)) {
            return primitive.guestNode().isPresent() ? Subject.GUESTS : Subject.MACHINES;
        }
        return facts.isRemoteConnection(primitive) ? Subject.REMOTE_NODES : Subject.SERVICES;
    }

    /// what happens to an instance, in its order
    private Stream<RecoveryAction> actions(Primitive primitive, Fate fate, Course course, List<String> fenced) {
        boolean starts = fate.turn() == Turn.MOVED || fate.turn() == Turn.RESTARTED || fate.turn() == Turn.STARTED;
        if (facts.isRemoteConnection(primitive) && starts && fate.from().isPresent()
                && course.plan().situation().gone().contains(fate.instance())) {
            return Stream.of(new RecoveryAction(Deed.BOOT, primitive, fate, Awaits.FENCING, OperationTimes.of(facts, primitive, "boot"), 60 * SECOND));
        }
        if (facts.isRemoteConnection(primitive)) {
            return starts || fate.turn() == Turn.MIGRATED ? Stream.of(new RecoveryAction(Deed.START, primitive, fate, startAwaits(fate, course, fenced), OperationTimes.of(facts, primitive, "start"), 60 * SECOND)) : Stream.empty();
        }
        List<RecoveryAction> actions = new ArrayList<>();
        if (fate.role().before() && (!fate.role().after() || fate.turn() != Turn.KEPT) && fate.from().isPresent()
                && !isCutOff(fate.from().get(), course)) {
            actions.add(course.isAlive(fate.from().get()) && !course.plan().failures().isForcedToStop(fate.instance())
                    ? new RecoveryAction(Deed.DEMOTE, primitive, fate, Awaits.PLAN, OperationTimes.of(facts, primitive, "demote"), limit(primitive, "demote"))
                    : new RecoveryAction(Deed.DEMOTE, primitive, fate, impliedAwaits(fate, course), 0, 0));
        }
        if (fate.turn() == Turn.MIGRATED) {
            actions.add(new RecoveryAction(Deed.MIGRATE, primitive, fate, Awaits.PLAN, OperationTimes.of(facts, primitive, "migrate_to"),
                    limit(primitive, "migrate_to") + limit(primitive, "migrate_from")));
        }
        if (fate.to().isEmpty() && fate.turn() != Turn.BLOCKED
                && (fate.from().filter(node -> !course.isAlive(node)).isPresent() || course.isStoppedToFence(fate.instance()))) {
            actions.add(stop(primitive, fate, course));
        }
        if (starts && !facts.isFenceDevice(primitive)) {
            if (fate.turn() != Turn.STARTED && fate.from().isPresent()) {
                actions.add(stop(primitive, fate, course));
            }
            actions.add(new RecoveryAction(Deed.START, primitive, fate, startAwaits(fate, course, fenced),
                    startBeforeTakeover(facts, primitive, fate).orElseGet(() -> OperationTimes.of(facts, primitive, "start")),
                    limit(primitive, "start")));
            if (subject(primitive) == Subject.GUESTS) {
                actions.add(new RecoveryAction(Deed.BOOT, primitive, fate, Awaits.NOTHING, OperationTimes.of(facts, primitive, "boot"),
                        OperationTimes.connectTimeout(primitive)));
            }
        }
        if (fate.isPromotedAnew()) {
            actions.add(new RecoveryAction(Deed.PROMOTE, primitive, fate, awaits(fate, course), OperationTimes.of(facts, primitive, "promote"), limit(primitive, "promote")));
        }
        return actions.stream();
    }

    /// Whether a healthy remote node executes nothing, because its connection has lost its holder and is blocked.
    private static boolean isCutOff(String node, Course course) {
        return course.isAlive(node) && course.decision().problem().isConnection(node) && course.fates().stream()
                .anyMatch(fate -> fate.instance().equals(node) && fate.turn() == Turn.BLOCKED
                        && fate.from().filter(course::isAlive).isEmpty());
    }

    /// Returns the time of a start that returns without starting a former primary; empty for a normal start.
    static Optional<Long> startBeforeTakeover(Facts facts, Primitive primitive, Fate fate) {
        boolean isFormerPrimary = fate.turn() == Turn.RESTARTED && fate.role().before() && !fate.role().after();
        return isFormerPrimary ? AgentTime.of(facts.agent(primitive), "start-before-takeover").map(AgentTime::millis) : Optional.empty();
    }

    private static Awaits awaits(Fate fate, Course course) {
        return course.decision().problem().requiresFencing(fate.instance()) ? Awaits.FENCING : Awaits.PLAN;
    }

    private static Awaits startAwaits(Fate fate, Course course, List<String> fenced) {
        SchedulingProblem problem = course.decision().problem();
        if (!problem.startAwaitsFencing(fate.instance(), fenced.stream().filter(node -> !fate.from().equals(Optional.of(node))))) {
            return course.decision().startsLater(fate.resource(), fate.to()) ? Awaits.FENCING : Awaits.PLAN;
        }
        return problem.isConnection(fate.instance()) && !problem.requiresFencing(fate.instance()) ? Awaits.REMOTE_FENCING : Awaits.FENCING;
    }

    /// Resources in a lost guest node count as stopped when that guest is fenced, whatever they require.
    private static Awaits impliedAwaits(Fate fate, Course course) {
        Optional<String> guest = fate.from().filter(node -> course.decision().problem().container(node).isPresent());
        return guest.filter(node -> !course.isAlive(node)).map(node -> isFenced(node, course) ? Awaits.FENCING : Awaits.PLAN)
                .orElseGet(() -> awaits(fate, course));
    }

    private static boolean isFenced(String node, Course course) {
        SchedulingProblem problem = course.decision().problem();
        return !course.isAlive(node) && problem.container(node)
                .map(container -> problem.isFencedAfterHost(node, course.before().placement().getOrDefault(container, ""))).orElse(true);
    }

    /// the same that happens to several at the same time
    private TimelineStep step(Lane lane, List<RecoveryAction> all, RecoveryOrder order) {
        RecoveryAction one = all.getFirst();
        When begin = order.begin(one);
        When end = all.stream().map(order::end).reduce(order.end(one), When::later);
        Kind kind = switch (one.deed()) {
            case DEMOTE, STOP -> Kind.STOP;
            case MIGRATE -> Kind.MACHINES;
            case START -> lane.subject() == Subject.SERVICES ? Kind.SERVICES : Kind.MACHINES;
            case BOOT -> Kind.CONNECTION;
            case PROMOTE -> Kind.SERVICES;
        };
        long delay = order.startDelay(one);
        return new TimelineStep(facts.isRemoteConnection(one.primitive())
                ? Kind.CONNECTION : kind, lane, Ending.DONE, begin.typical(), end.typical(),
                end.bound(), all.stream().map(each -> each.primitive().id()).distinct().toList(), () -> withChange(words(lane, all, delay), lane, all, order),
                all.stream().anyMatch(order::awaitsUnmeasuredDatabase), all.stream().map(RecoveryAction::action).toList());
    }

    private static String booted(String guests, List<RecoveryAction> all) {
        return "%s %s booted and reconnected to the cluster.".formatted(guests, Count.form(names(all).size(), "has", "have"));
    }

    /// The connection to a remote node is no move: the node stays where it is.
    private Words withChange(Words words, Lane lane, List<RecoveryAction> all, RecoveryOrder order) {
        return facts.isRemoteConnection(all.getFirst().primitive()) ? words : switch (all.getFirst().deed()) {
            case START -> words.withChange(StepChange.ofStarts(all, lane.subject() == Subject.SERVICES ? "resource" : "VM"));
            case MIGRATE -> words.withChange(StepChange.ofMigrations(all));
            case PROMOTE -> words.withChange(StepChange.ofPromotions(all, order.actions(), words.text()));
            case BOOT -> words.withCaption(booted(StepChange.named(names(all), "guest"), all));
            case DEMOTE, STOP -> words;
        };
    }

    private Words words(Lane lane, List<RecoveryAction> all, long delay) {
        RecoveryAction one = all.getFirst();
        Map<String, String> places = places(all);
        String targets = Prose.targets(places);
        Map<String, String> resources = new LinkedHashMap<>();
        all.forEach(each -> resources.put(each.fate().instance(), each.place()));
        String running = Prose.places(resources, "is running on", "are running on");
        String typically = (delay > 0 ? "start-delay %s, then ".formatted(Durations.seconds(delay)) : "")
                + "typically " + Durations.seconds(one.typical()) + parameter(one);
        String worst = Durations.seconds(limit(all));
        if (facts.isRemoteConnection(one.primitive()) && one.deed() != Deed.BOOT) {
            return new Words("connect from " + targets, "%s.".formatted(Prose.places(places, "is connected from", "are connected from")),
                    typically + ", after any fencing of remote and guest nodes; %s at worst".formatted(worst));
        }
        return switch (one.deed()) {
            case DEMOTE -> new Words("demote on " + targets, "%s.".formatted(Prose.places(places, "is demoted on", "are demoted on")),
                    "%s; demote timeout %s at worst".formatted(typically, worst));
            case STOP -> new Words("stop on " + targets, "%s.".formatted(Prose.places(places, "stops on", "stop on")),
                    "%s; stop timeout %s at worst".formatted(typically, worst));
            case MIGRATE -> new Words("migrate to " + targets,
                    "%s.".formatted(Prose.places(places, "migrates live to", "migrate live to")),
                    "%s; migrate_to and migrate_from timeouts %s at worst".formatted(typically, worst))
                    .withMilestone(Prose.places(resources, "has migrated to", "have migrated to"));
            case START -> new Words(
                    (lane.subject() == Subject.SERVICES ? "start on " : Count.form(all.size(), "VM starts on ", "VMs start on ")) + targets,
                    "%s.".formatted(running), "%s; start timeout %s at worst".formatted(typically, worst)).withMilestone(running);
            case BOOT -> new Words("connect", booted(Names.listed(names(all), Prose.MOST), all),
                    "%s to boot; remote-connect-timeout %s at worst".formatted(typically, worst));
            case PROMOTE -> new Words("promote on " + targets, "%s.".formatted(Prose.places(places, "is promoted on", "are promoted on")),
                    "%s; promote timeout %s at worst".formatted(typically, worst)).withMilestone(Prose.places(resources, "is promoted on", "are promoted on"));
        };
    }

    /// Names the agent's parameter that sets the duration, in brackets.
    private String parameter(RecoveryAction action) {
        return AgentTime.of(facts.agent(action.primitive()), action.deed().action()).filter(time -> time.millis() == action.typical())
                .flatMap(AgentTime::parameter).map(" (%s)"::formatted).orElse("");
    }

    /// What went with its node counts as stopped once that is fenced, and a machine that has crashed is off already. Others may have to stop before.
    private RecoveryAction stop(Primitive primitive, Fate fate, Course course) {
        boolean machine = OperationTimes.isMachine(facts, primitive);
        boolean runs = !(machine && isOff(primitive, fate.instance(), course)) && course.isAlive(fate.from().orElseThrow());
        return runs ? new RecoveryAction(Deed.STOP, primitive, fate, Awaits.PLAN,
                OperationTimes.of(facts, primitive, "stop"), limit(primitive, "stop"))
                : new RecoveryAction(Deed.STOP, primitive, fate, impliedAwaits(fate, course), 0, 0);
    }

    /// As the operation or the operation defaults say; Pacemaker's own 20 s where that hangs on a date.
    private long limit(Primitive primitive, String action) {
        return facts.actions().timeout(primitive, action).orElse(20 * SECOND);
    }

    /// A VM also counts as failed if only its guest node has to be fenced. It then still runs.
    private boolean isOff(Primitive vm, String instance, Course course) {
        Failures failures = course.plan().failures();
        if (!course.isStoppedToFence(instance)) {
            return course.plan().situation().failing().contains(instance) && !failures.isForcedToStop(instance);
        }
        List<ElementId> parts = Stream.concat(Stream.of(vm.id(), facts.resources().outermost(vm).id()), vm.machine().stream()).toList();
        return failures.unstarted().contains(instance) || !parts.stream().allMatch(failures.outage()::works)
                || course.events().stream().anyMatch(event -> event instanceof Event.Crash crash && parts.contains(crash.part().element()));
    }

    private static long limit(List<RecoveryAction> all) {
        return all.stream().mapToLong(RecoveryAction::limit).max().orElse(0);
    }

    private static List<String> names(List<RecoveryAction> all) {
        return all.stream().map(RecoveryAction::name).distinct().toList();
    }

    private static Map<String, String> places(List<RecoveryAction> all) {
        Map<String, String> places = new LinkedHashMap<>();
        all.forEach(each -> places.put(each.name(), each.place()));
        return places;
    }
}

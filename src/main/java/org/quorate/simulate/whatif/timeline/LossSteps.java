package org.quorate.simulate.whatif.timeline;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.model.ElementId;
import org.quorate.model.Primitive;
import org.quorate.simulate.whatif.event.Prose;
import org.quorate.simulate.whatif.placement.Course;
import org.quorate.simulate.whatif.placement.Fate;
import org.quorate.simulate.whatif.placement.FateReason;
import org.quorate.simulate.whatif.placement.Turn;
import org.quorate.simulate.whatif.state.Situation;
import org.quorate.simulate.whatif.timeline.TimelineStep.Ending;
import org.quorate.simulate.whatif.timeline.TimelineStep.Kind;
import org.quorate.simulate.whatif.timeline.TimelineStep.Words;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// What can run nowhere and stays down.
final class LossSteps {

    private final Facts facts;

    LossSteps(Facts facts) {
        this.facts = facts;
    }

    /// What those that are lost together have in common.
    private record Loss(boolean blocked, boolean ran, Optional<FateReason> reason) {

        Words words(List<String> names) {
            String how = (blocked ? "blocked: " : "stopped: ") + reason.map(FateReason::text).orElse("");
            String verb = ran ? Count.form(names.size(), "is", "are") : Count.form(names.size(), "stays", "stay");
            String pattern = StepChange.NAMES + (ran ? " are " : " stay ") + (blocked ? "blocked." : "stopped.");
            StepChange.Plural plural = new StepChange.Plural(pattern, reason.map(FateReason::word).orElse(""));
            String caption = "%s %s %s.".formatted(StepChange.named(names, "resource"), verb, how);
            return new Words(how, "%s %s %s.".formatted(Names.listed(names, Prose.MOST), verb, how), "")
                    .withChange(new StepChange(List.of(), caption, Optional.of(plural)));
        }
    }

    /// @param known when the cluster knows
    /// @param fates those of the course that are known by then
    Phase at(When known, Course course, List<Fate> fates) {
        Map<Loss, List<Fate>> alike = changing(facts, course, fates).filter(fate -> fate.to().isEmpty())
                .filter(fate -> primitive(facts, fate).filter(facts::isRemoteConnection).isEmpty())
                .collect(Collectors.groupingBy(fate -> loss(fate, course), LinkedHashMap::new, Collectors.toList()));
        return new Phase(alike.entrySet().stream().map(entry -> {
            List<String> names = entry.getValue().stream().map(Fate::label).distinct().toList();
            List<ElementId> elements = entry.getValue().stream().flatMap(fate -> primitive(facts, fate).stream()).map(Primitive::id).distinct().toList();
            When when = entry.getKey().reason().filter(FateReason.NodeReset.class::isInstance).isPresent() ? known.afterSelfReset(facts) : known;
            return new TimelineStep(Kind.LOSS, Lane.of(Lane.Subject.RESOURCES, names), Ending.OPEN, when.typical(), when.typical(), when.bound(),
                    elements, () -> entry.getKey().words(names));
        }).toList(), known);
    }

    /// The parts of a lost bundle replica share the loss of their container.
    private static Loss loss(Fate part, Course course) {
        Fate fate = part.replica()
                .flatMap(replica -> course.fates().stream().filter(each -> each.instance().equals(replica.container())).findFirst()).orElse(part);
        return new Loss(fate.turn() == Turn.BLOCKED, isStopped(fate, course) || stopsWithoutQuorum(fate, course), fate.reason());
    }

    /// Whether it ran well on a node that is still there, and is ended.
    static boolean isStopped(Fate fate, Course course) {
        Situation now = course.plan().situation();
        return course.plan().isQuorate() && (fate.turn() == Turn.LOST || fate.turn() == Turn.ENDED)
                && !now.failing().contains(fate.instance()) && !now.banned().contains(fate.instance())
                && fate.from().filter(node -> !now.gone().contains(node) && !now.stuck().contains(node) && course.isContainerAlive(node)).isPresent();
    }

    private static boolean stopsWithoutQuorum(Fate fate, Course course) {
        return fate.reason().filter(FateReason.QuorumLost.class::isInstance).isPresent() && fate.from()
                .filter(node -> course.plan().membership().votes().stream().anyMatch(partition -> partition.nodes().contains(node))).isPresent();
    }

    /// those that change; of fence devices, which may run anywhere, only those that are lost while others go on
    static Stream<Fate> changing(Facts facts, Course course, List<Fate> fates) {
        return fates.stream().filter(fate -> fate.turn() != Turn.KEPT && fate.turn() != Turn.IDLE && fate.turn() != Turn.ENDED)
                .filter(fate -> primitive(facts, fate).filter(facts::isFenceDevice).isEmpty() || fate.to().isEmpty()
                        && course.plan().isQuorate());
    }

    private static Optional<Primitive> primitive(Facts facts, Fate fate) {
        return facts.resources().find(fate.resource()).filter(Primitive.class::isInstance).map(Primitive.class::cast);
    }
}

package org.quorate.advice;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.quorate.advice.FinalEdit.Part;
import org.quorate.advice.Proposal.Line;
import org.quorate.advice.Proposal.Role;
import org.quorate.analysis.Facts;
import org.quorate.diff.instructions.Instructions;
import org.quorate.export.pcs.ManualStep;
import org.quorate.export.pcs.ManualStep.Moment;
import org.quorate.export.pcs.WorkItem;
import org.quorate.model.Element;
import org.quorate.model.Host;
import org.quorate.model.ManagementController;
import org.quorate.model.edit.Assumed;
import org.quorate.simulate.goal.AlikeConditions;
import org.quorate.simulate.goal.Assumption;
import org.quorate.simulate.safety.CheckedDesign;
import org.quorate.simulate.safety.Price;
import org.quorate.text.Groups;
import org.quorate.text.Names;
import org.quorate.text.Ranges;

/// Words one step of a plan.
final class StepText {

    private static final String MANUAL_WORK = "Manual work";

    private final FinalEdit edit;
    private final Part part;
    private final List<Line> outcome;

    StepText(FinalEdit edit, Part part) {
        this.edit = edit;
        this.part = part;
        outcome = outcome();
    }

    /// @param isFull whether it has every cable and command
    List<Line> lines(boolean isFull) {
        List<Line> lines = new ArrayList<>();
        AlikeConditions.of(questions()).forEach(alike -> lines.add(new Line(Role.QUESTION, question(alike))));
        if (edit.parts().size() == 1) {
            lines.addAll(edit.shoppingList());
        }
        List<String> unsafe = part.unsafeInstructions();
        Instructions instructions = part.instructions();
        for (String change : isFull || !unsafe.isEmpty() ? instructions.changes() : instructions.overview(edit.finished().facts())) {
            String end = unsafe.contains(change) ? FinalEdit.UNSAFE_MARK + "." : ".";
            lines.add(new Line(Role.CHANGE, change.substring(0, change.length() - 1) + end));
        }
        lines.addAll(outcome);
        lines.addAll(isFull ? manualSteps() : workList());
        part.notes().forEach(note -> lines.add(new Line(Role.WORK, MANUAL_WORK, note)));
        for (List<Assumed> alike : Groups.of(part.assumed(), Assumed::what)) {
            lines.add(new Line(Role.ASSUMED, alike.getFirst().what(), Names.listed(alike.stream().map(Assumed::value).distinct()
                    .toList())));
        }
        return lines;
    }

    private String question(AlikeConditions alike) {
        String how = switch (alike.fact()) {
            case VOLUME -> "For a VM, set storage. For a service, group it with a Filesystem resource whose device is in a storage's luns.";
            case SWITCHES -> "List them under topology.switches, and set through: SWITCH on each port.";
            default -> "The Goals view asks for this data.";
        };
        List<String> added = alike.all().stream().flatMap(each -> each.avoided().stream()).distinct()
                .filter(id -> !edit.start().design().topology().elements().contains(id))
                .flatMap(id -> edit.finished().design().topology().find(id).stream()).map(Element::name).toList();
        return "First specify the %s of %s. %s %s holds only if %s.".formatted(alike.fact().label(), alike.objects(), how,
                added.isEmpty() ? "The advice" : "The advice adds %s, and".formatted(Ranges.all(added)), alike.clause());
    }

    private List<Line> outcome() {
        List<Line> lines = new ArrayList<>();
        part.dangers().forEach(each -> lines.add(new Line(Role.WARNING, each.line())));
        add(Role.DETAIL, "Unsafe without the later steps", edit.passingDangers(part).stream().map(Price::text), lines);
        add(Role.RESULT, "Result", Stream.of(result()).filter(text -> !text.isEmpty()), lines);
        List<Assumption> ofNewObjects = conditions().stream().filter(each -> !isAboutObjectOf(edit.start(), each)).toList();
        if (!ofNewObjects.isEmpty()) {
            lines.add(new Line(Role.DETAIL, "Condition", "This holds " + Assumption.onlyIf(ofNewObjects) + "."));
        }
        add(Role.DETAIL, "Note", missingBmcs(), lines);
        lines.addAll(drawbacks());
        add(Role.DETAIL, "Still after this failure", part.advice().stream().flatMap(this::remainingHarm), lines);
        Stream<String> ofHardware = part.instructions().manualSteps().stream().filter(step -> step.hardware().isPresent())
                .flatMap(step -> step.caution().stream());
        add(Role.INTERRUPTION, "Interruption", Stream.concat(interruptions(), ofHardware), lines);
        // A stop of the cluster is among the interruptions.
        Stream<ManualStep> work = part.instructions().furtherSteps().stream().filter(step -> !step.isOfStop());
        add(Role.RISK, "Risk", work.flatMap(step -> step.caution().stream()), lines);
        return lines;
    }

    /// Times and findings are compared with the design before the plan, as `diff` compares them.
    private List<Line> drawbacks() {
        List<Line> lines = new ArrayList<>();
        Stream<Price> ofStep = part.drawbacks().stream().filter(each -> !each.isUnsafe() && each.kind() != Price.Kind.SLOWER_RECOVERY);
        Stream.concat(ofStep, edit.slowerRecovery(part).stream()).forEach(each -> lines.add(new Line(Role.DRAWBACK, each.line())));
        List<String> rules = edit.newlyReportedRules(part).stream().map(id -> "%s (%s)".formatted(id, edit.finished().titleOf(id)))
                .toList();
        if (!rules.isEmpty()) {
            lines.add(new Line(Role.DRAWBACK, "New findings afterwards", Names.listed(rules) + "."));
        }
        return lines;
    }

    private List<Line> manualSteps() {
        return part.instructions().furtherSteps().stream().map(step -> work(step, step.text())).toList();
    }

    private List<Line> workList() {
        return WorkItem.of(part.instructions().furtherSteps()).stream().map(item -> work(item.steps().getFirst(), item.title())).toList();
    }

    private static Line work(ManualStep first, String text) {
        return new Line(Role.WORK, first.moment() == Moment.AFTER ? MANUAL_WORK + " afterwards" : MANUAL_WORK, text);
    }

    /// The first step asks for all steps, because an answer can make its purchases useless.
    private List<Assumption> questions() {
        return conditions(part == edit.parts().getFirst() ? edit.parts() : List.of()).stream()
                .filter(each -> isAboutObjectOf(edit.start(), each) && isAboutObjectOf(edit.finished(), each)).toList();
    }

    /// Says why some nodes get only SBD, while their peers have a BMC.
    private Stream<String> missingBmcs() {
        Facts before = part.advice().getFirst().before().facts();
        Facts after = part.advice().getLast().after().facts();
        List<String> hosts = before.nodes().all().stream()
                .filter(node -> !before.fencing().isCovered(node) && (after.fencing().isByDisk(node) || after.fencing().isByWatchdog(node)))
                .flatMap(node -> after.topology().find(node.machine(), Host.class).stream()).filter(host -> !hasBmc(host)).map(Host::name)
                .toList();
        return hosts.isEmpty() || after.topology().all(Host.class).noneMatch(StepText::hasBmc) ? Stream.empty()
                : Stream.of("The design specifies no BMC address for %s, so the plan adds no BMC fencing there.".formatted(Ranges.of(
                        hosts)));
    }

    private static boolean hasBmc(Host host) {
        return host.controller().flatMap(ManagementController::address).isPresent();
    }

    /// Omits the remarks of earlier steps, such as what they assume.
    private String result() {
        List<Promise> promises = part.advice().stream().map(Advice::promise).toList();
        boolean isKnown = promises.stream().allMatch(promise -> promise.unknown().isEmpty());
        List<String> said = advice(earlierParts()).flatMap(each -> each.promise().remarks().stream()).toList();
        return Promise.text(promises, isKnown ? List.of() : edit.finished().goals().cells(), said);
    }

    private List<Part> earlierParts() {
        return edit.parts().subList(0, edit.parts().indexOf(part));
    }

    static boolean isAboutObjectOf(CheckedDesign design, Assumption condition) {
        return condition.object().filter(design.design().topology().elements()::contains).isPresent();
    }

    /// Returns those that no earlier step states.
    private List<Assumption> conditions() {
        List<Assumption> stated = conditions(earlierParts());
        return conditions(List.of(part)).stream().filter(each -> !stated.contains(each))
                .filter(each -> each.object().isEmpty() || isAboutObjectOf(edit.finished(), each)).toList();
    }

    private static List<Assumption> conditions(List<Part> parts) {
        return advice(parts).flatMap(each -> each.promise().conditions().stream()).distinct().toList();
    }

    /// The final edit is deployed once, so only the last step with an interruption names it.
    private Stream<String> interruptions() {
        List<Part> later = edit.parts().subList(edit.parts().indexOf(part) + 1, edit.parts().size());
        List<String> repeated = advice(later).flatMap(each -> each.price().interruptions().stream()).toList();
        return part.advice().stream().flatMap(each -> each.price().interruptions().stream()).filter(each -> !repeated.contains(each));
    }

    private static Stream<Advice> advice(List<Part> parts) {
        return parts.stream().flatMap(each -> each.advice().stream());
    }

    private Stream<String> remainingHarm(Advice advice) {
        return (advice.after() == edit.finished() ? advice.price().remainingHarm()
                : advice.weakness().remainingHarm(advice.before().facts(), edit.finished().facts())).stream();
    }

    private static void add(Role role, String label, Stream<String> sentences, List<Line> lines) {
        List<String> distinct = sentences.distinct().toList();
        if (!distinct.isEmpty()) {
            lines.add(new Line(role, label, String.join(" ", distinct)));
        }
    }
}

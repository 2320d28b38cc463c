package org.quorate.advice;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.quorate.advice.FinalEdit.Part;
import org.quorate.advice.Proposal.Line;
import org.quorate.advice.Proposal.Role;
import org.quorate.analysis.Facts;
import org.quorate.export.pcs.ManualStep;
import org.quorate.export.pcs.ManualStep.Moment;
import org.quorate.model.Host;
import org.quorate.model.ManagementController;
import org.quorate.model.edit.Assumed;
import org.quorate.simulate.goal.AlikeConditions;
import org.quorate.simulate.goal.Assumption;
import org.quorate.simulate.safety.CheckedDesign;
import org.quorate.simulate.safety.Price;
import org.quorate.text.Ranges;

/// Words one step of a plan.
record StepText(FinalEdit edit, Part part) {

    List<Line> lines() {
        List<Line> lines = new ArrayList<>();
        for (AlikeConditions alike : AlikeConditions.of(questions())) {
            lines.add(new Line(Role.QUESTION, "First specify the %s of %s. The advice holds only if %s."
                    .formatted(alike.fact().label(), alike.objects(), alike.clause())));
        }
        if (edit.parts().size() == 1) {
            lines.addAll(edit.shoppingList());
        }
        List<String> unsafe = part.unsafeInstructions();
        List<String> changes = part.instructions().changes();
        List<String> headlines = part.instructions().headlines();
        for (int i = 0; i < changes.size(); i++) {
            String change = changes.get(i);
            String end = unsafe.contains(change) ? FinalEdit.UNSAFE_MARK + "." : ".";
            lines.add(new Line(Role.CHANGE, change.substring(0, change.length() - 1) + end, headlines.get(i) + end));
        }
        part.dangers().forEach(each -> lines.add(new Line(Role.WARNING, each.line())));
        detail("Unsafe without the later steps", edit.passingDangers(part).stream().map(Price::text), lines);
        detail("Result", Stream.of(result()), lines);
        List<Assumption> ofNewObjects = conditions().stream().filter(each -> !isAboutObjectOf(edit.start(), each)).toList();
        detail("Condition", ofNewObjects.isEmpty() ? Stream.empty() : Stream.of("This holds " + Assumption.onlyIf(ofNewObjects) + "."),
                lines);
        detail("Interruption", interruptions(), lines);
        for (ManualStep step : part.instructions().furtherSteps()) {
            detail(step.moment() == Moment.AFTER ? "Manual work afterwards" : "Manual work", Stream.of(step.text()), lines);
        }
        detail("Note", Stream.concat(part.notes().stream(), missingBmcs()), lines);
        Assumed.inFull(part.assumed()).ifPresent(values -> lines.add(new Line(Role.DETAIL, values)));
        part.drawbacks().stream().filter(each -> !each.isUnsafe()).forEach(each -> lines.add(new Line(Role.DETAIL, each.line())));
        detail("Still after this failure", part.advice().stream().flatMap(this::remainingHarm), lines);
        return lines;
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

    private String result() {
        List<Promise> promises = part.advice().stream().map(Advice::promise).toList();
        boolean isKnown = promises.stream().allMatch(promise -> promise.unknown().isEmpty());
        return Promise.text(promises, isKnown ? List.of() : edit.finished().goals().cells());
    }

    static boolean isAboutObjectOf(CheckedDesign design, Assumption condition) {
        return condition.object().filter(design.design().topology().elements()::contains).isPresent();
    }

    /// Returns those that no earlier step states.
    private List<Assumption> conditions() {
        List<Assumption> stated = conditions(edit.parts().subList(0, edit.parts().indexOf(part)));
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

    private static void detail(String label, Stream<String> sentences, List<Line> lines) {
        List<String> distinct = sentences.distinct().toList();
        if (!distinct.isEmpty()) {
            lines.add(new Line(Role.DETAIL, label + ": " + String.join(" ", distinct)));
        }
    }
}

package org.quorate.diff.instructions;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.quorate.diff.instructions.Instructions.Entry;
import org.quorate.export.pcs.ManualStep;
import org.quorate.export.pcs.Procedure;

/// Divides the instructions for a whole plan among its steps.
///
/// An object is added, in its final state, by the first step that has it or needs it. Any other change belongs to the last step that
/// works on its subject, because that step sets the final value. A further manual step belongs to the last step that
/// needs it, unless that would change the order of the manual steps.
///
/// @param steps the difference that each step makes by itself
record StepShares(Instructions whole, List<Instructions> steps) {

    private record Share(Entry entry, int step) {}

    List<Instructions> all() {
        List<Share> shares = new ArrayList<>();
        for (Entry entry : whole.entries().reversed()) {
            int firstUse = shares.stream().filter(later -> entry.instruction().isNeededBy(later.entry().instruction()))
                    .mapToInt(Share::step).min().orElse(steps.size());
            if (entry.topic().isChange()) {
                shares.addFirst(new Share(entry, Math.min(firstUse, origin(entry))));
            }
        }
        int earliest = 0;
        for (Entry entry : whole.entries()) {
            if (!entry.topic().isChange()) {
                earliest = Math.max(earliest, lastNeed(entry.instruction()));
                shares.add(new Share(entry, earliest));
            }
        }
        List<Instructions> result = new ArrayList<>();
        for (int i = 0; i < steps.size(); i++) {
            int step = i;
            result.add(new Instructions(shares.stream().filter(share -> share.step() == step).map(Share::entry).toList()));
        }
        return result;
    }

    /// Work that no single step has needs all changes.
    private int lastNeed(Instruction work) {
        Object purpose = purpose(work);
        return stepsWith(Topic.MANUAL_WORK::equals, own -> purpose(own).equals(purpose)).max().orElse(steps.size() - 1);
    }

    /// Returns equal values for the steps of one procedure, and for the other work on one object.
    private static Object purpose(Instruction work) {
        ManualStep step = work.step().orElseThrow();
        if (step.isOfStop()) {
            return Procedure.Kind.CLUSTER_STOP;
        }
        return step.procedure().<Object>map(Procedure::kind).orElse(step.element());
    }

    private int origin(Entry entry) {
        Predicate<Topic> same = entry.topic()::equals;
        Instruction instruction = entry.instruction();
        List<OptionalInt> choices = List.of(
                stepsWith(same, own -> instruction.isAddition() && own.isAddition() && own.sharesSubjectWith(instruction)).min(),
                stepsWith(same, own -> own.text().equals(instruction.text())).max(), stepsWith(same, instruction::sharesSubjectWith).max(),
                stepsWith(Topic::isChange, instruction::sharesSubjectWith).max());
        return choices.stream().flatMapToInt(OptionalInt::stream).findFirst().orElse(steps.size() - 1);
    }

    private IntStream stepsWith(Predicate<Topic> topics, Predicate<Instruction> isWanted) {
        return IntStream.range(0, steps.size()).filter(step -> steps.get(step).of(topics).anyMatch(isWanted));
    }
}

package org.quorate.diff.instructions;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Divides the instructions for a whole plan among its steps.
///
/// An object is added, in its final state, by the first step that has it or needs it. Any other change belongs to the last step that
/// works on its subject, because that step sets the final value.
///
/// @param steps the difference that each step makes by itself
record StepShares(Instructions whole, List<Instructions> steps) {

    private record Share(Topic topic, Instruction instruction, int step) {}

    List<Instructions> all() {
        List<Share> shares = new ArrayList<>();
        for (Topic topic : List.of(Topic.values()).reversed()) {
            for (Instruction instruction : whole.of(topic).reversed()) {
                int firstUse = shares.stream().filter(later -> instruction.isNeededBy(later.instruction())).mapToInt(Share::step).min()
                        .orElse(steps.size());
                shares.addFirst(new Share(topic, instruction, Math.min(firstUse, origin(topic, instruction))));
            }
        }
        List<Instructions> result = Stream.generate(Instructions::new).limit(steps.size()).toList();
        shares.forEach(share -> result.get(share.step()).add(share.topic(), List.of(share.instruction())));
        return result;
    }

    private int origin(Topic topic, Instruction instruction) {
        List<Topic> same = List.of(topic);
        List<OptionalInt> choices = List.of(
                stepsWith(same, own -> instruction.isAddition() && own.isAddition() && own.sharesSubjectWith(instruction)).min(),
                stepsWith(same, instruction::equals).max(), stepsWith(same, instruction::sharesSubjectWith).max(),
                stepsWith(List.of(Topic.values()), instruction::sharesSubjectWith).max());
        return choices.stream().flatMapToInt(OptionalInt::stream).findFirst().orElse(steps.size() - 1);
    }

    private IntStream stepsWith(List<Topic> topics, Predicate<Instruction> isWanted) {
        return IntStream.range(0, steps.size())
                .filter(step -> topics.stream().flatMap(topic -> steps.get(step).of(topic).stream()).anyMatch(isWanted));
    }
}

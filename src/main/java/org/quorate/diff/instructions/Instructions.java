package org.quorate.diff.instructions;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.diff.ScriptedChange;
import org.quorate.export.change.Differences;
import org.quorate.export.change.HardwareChange;
import org.quorate.export.pcs.HardwareSteps;
import org.quorate.export.pcs.ManualStep;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.PlaceTree;
import org.quorate.model.Topology;
import org.quorate.simulate.safety.CheckedDesign;
import org.quorate.text.Groups;
import org.quorate.text.Ranges;

/// The difference between two designs: the manual steps of its change script, and short imperatives for what the script itself does.
public final class Instructions {

    record Entry(Topic topic, Instruction instruction) {}

    private final List<Entry> entries;

    Instructions(List<Entry> entries) {
        this.entries = List.copyOf(entries);
    }

    /// Has only those manual steps that change hardware, which are quick to find.
    public static Instructions brief(CheckedDesign before, CheckedDesign after) {
        return between(before, after, HardwareSteps.between(before.facts(), after.facts()));
    }

    /// Has the manual steps that `diff` prints.
    public static Instructions complete(CheckedDesign before, CheckedDesign after) {
        Map<String, String> agents = before.facts().topology().ownAgents();
        UnaryOperator<Design> described = design -> design.withTopology(design.topology().withOwnAgents(agents));
        return between(before, after, new ScriptedChange(before.design(), after.design(), List.of(), Optional.empty(), described)
                .steps().manual());
    }

    private static Instructions between(CheckedDesign before, CheckedDesign after, List<ManualStep> steps) {
        Delta delta = new Delta(before.design().topology(), before.facts(), after.design().topology(), after.facts());
        List<Entry> entries = new ArrayList<>();
        steps.forEach(step -> entries.add(new Entry(Topic.of(step), Instruction.of(step))));
        add(entries, Topic.NODES, new NodeInstructions(delta).all());
        add(entries, Topic.FENCING, new FencingInstructions(delta).all());
        RemainingInstructions remaining = new RemainingInstructions(delta, Differences.between(before.design(), after.design()));
        add(entries, Topic.OTHER_CONFIGURATION, remaining.ofConfiguration());
        if (entries.stream().allMatch(entry -> entry.topic() == Topic.MANUAL_WORK)) {
            add(entries, Topic.OTHER_CONFIGURATION, remaining.ofAnyObject());
        }
        return new Instructions(entries);
    }

    private static void add(List<Entry> entries, Topic topic, List<Instruction> instructions) {
        instructions.forEach(instruction -> entries.add(new Entry(topic, instruction)));
    }

    /// Returns the instructions that any of the shares has, in their order here.
    public Instructions joined(List<Instructions> shares) {
        return new Instructions(entries.stream().filter(entry -> shares.stream().anyMatch(share -> share.entries.contains(entry)))
                .toList());
    }

    /// Gives each instruction to one of the steps that together make this difference.
    ///
    /// @param steps the difference that each step makes by itself
    public List<Instructions> dividedAmong(List<Instructions> steps) {
        return new StepShares(this, steps).all();
    }

    /// Whether a difference that includes this one still changes any of its objects.
    public boolean hasEffectOn(Instructions whole) {
        return of(Topic::isChange).anyMatch(own -> whole.of(Topic::isChange).anyMatch(own::sharesSubjectWith));
    }

    List<Entry> entries() {
        return entries;
    }

    Stream<Instruction> of(Predicate<Topic> isWanted) {
        return entries.stream().filter(entry -> isWanted.test(entry.topic())).map(Entry::instruction);
    }

    /// Returns the changes to hardware and cluster, without procedures and full stops.
    public List<String> headlines() {
        return of(Topic::isChange).map(Instruction::text).toList();
    }

    /// Returns the changes to hardware and cluster in full.
    public List<String> changes() {
        return of(Topic::isChange).map(Instruction::sentences).toList();
    }

    /// Returns the [#changes] without the procedures that interrupt nothing. Several new devices are one entry, without their cables.
    public List<String> overview(Facts after) {
        List<Instruction> changes = of(Topic::isChange).toList();
        List<Instruction> installations = changes.stream().filter(Instruction::isPlainInstallation).toList();
        List<String> sentences = new ArrayList<>();
        for (Instruction change : changes) {
            if (installations.size() < 2 || !installations.contains(change)) {
                sentences.add(change.brief());
            } else if (change.equals(installations.getFirst())) {
                sentences.add(installing(installations, after.topology()));
            }
        }
        return sentences;
    }

    private static String installing(List<Instruction> installations, Topology after) {
        List<Element> added = installations.stream().flatMap(Instruction::hardware).map(HardwareChange::object).toList();
        List<String> phrases = new ArrayList<>();
        for (List<Element> together : Groups.of(added, PlaceTree::place)) {
            Element place = after.find(PlaceTree.place(together.getFirst()).orElseThrow()).orElseThrow();
            phrases.add(Ranges.all(together.stream().map(Element::name).toList()) + " in " + place.name());
        }
        return "Add %s.".formatted(String.join("; ", phrases));
    }

    /// Returns those of the [#changes] that the script makes.
    public List<String> configuration() {
        return of(Topic::isConfiguration).map(Instruction::sentences).toList();
    }

    /// Returns all manual steps in their order, including those among the [#changes].
    public List<ManualStep> manualSteps() {
        return of(_ -> true).flatMap(instruction -> instruction.step().stream()).toList();
    }

    /// Returns the manual steps that are not among the [#changes].
    public List<ManualStep> furtherSteps() {
        return of(topic -> !topic.isChange()).flatMap(instruction -> instruction.step().stream()).toList();
    }
}

package org.quorate.advice;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.Tag;
import org.quorate.ProofSize;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.availability.FencingMatrix;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.nodes.Node;
import org.quorate.designfile.DesignText;
import org.quorate.designfile.yaml.Comments;
import org.quorate.finding.Finding;
import org.quorate.finding.Severity;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.AgentKind;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.FencingLevel;
import org.quorate.model.Pdu;
import org.quorate.model.Primitive;
import org.quorate.model.QuorumDevice;
import org.quorate.model.SiteLink;
import org.quorate.model.Switch;
import org.quorate.model.edit.Edit;
import org.quorate.rules.Checker;
import org.quorate.rules.catalogue.RuleCatalogue;
import org.quorate.simulate.sweep.Sweep;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.template.Templates;

/// What every suggestion promises, tried on random failures of the samples as they are and of the same with something missing.
class SuggestionLawTest {

    /// a word that no dictionary has: a name or an option
    private static final Pattern NAME = Pattern.compile("(?=[\\w.:-]*[a-z])(?=\\w[\\w.:-]*[\\d_-])\\w[\\w.:=-]*\\w");
    private static final Checker CHECKER = new Checker(RuleCatalogue.standard());

    @Property(tries = 25, seed = "7", shrinking = ShrinkingMode.OFF)
    void aSuggestionKeepsWhatItPromises(@ForAll long seed) throws UnusableFileException {
        Random random = new Random(seed);
        List<String> small = List.of("two-node-qdevice", "three-node-remotes-guests", "stretched-two-site");
        check(design(small.get(random.nextInt(small.size())), random), random);
    }

    @Property(tries = 300, seed = "3890912057916843277", shrinking = ShrinkingMode.OFF)
    @Tag("full")
    void soItIsForEverySample(@ForAll long seed) throws UnusableFileException {
        if (ProofSize.CURRENT.includes(seed)) {
            checkAnySample(seed);
        }
    }

    @Example
    void aNodeThatCouldNeverBeFencedGetsAnSbdDisk() throws UnusableFileException {
        checkAnySample(-44);
    }

    private static void checkAnySample(long seed) throws UnusableFileException {
        Random random = new Random(seed);
        check(design(Templates.all().get(random.nextInt(Templates.all().size())).name(), random), random);
    }

    private static Design design(String template, Random random) throws UnusableFileException {
        Design design = Templates.named(template).orElseThrow().create(Map.of());
        List<Element> spare = design.topology().elements().stream().filter(SuggestionLawTest::canBeMissing).toList();
        for (int i = random.nextInt(7); i > 0; i--) {
            design = Edit.remove("", List.of(spare.get(random.nextInt(spare.size())).id())).apply(design);
        }
        return again(design);
    }

    /// the same as other objects, in the order of a design file
    private static Design again(Design design) throws UnusableFileException {
        return DesignText.parse("again", DesignText.print(design, Comments.NONE)).design();
    }

    private static boolean canBeMissing(Element element) {
        return element instanceof FencingLevel || element instanceof QuorumDevice || element instanceof Pdu || element instanceof Switch || element instanceof SiteLink
                || element instanceof Primitive primitive && AgentKind.FENCE.includes(primitive.agent());
    }

    private static List<List<Event>> instants(Design design, Random random) {
        Facts facts = Facts.of(design.topology());
        List<Part> parts = Sweep.of(facts, WhatIf.of(facts), false).candidates();
        List<List<Event>> instants = new ArrayList<>();
        for (int i = 1 + random.nextInt(2); i > 0; i--) {
            instants.add(random.ints(1 + random.nextInt(2), 0, parts.size()).distinct().mapToObj(part -> (Event) new Event.Fail(parts.get(part))).toList());
        }
        return instants;
    }

    private static void check(Design design, Random random) throws UnusableFileException {
        List<List<Event>> instants = instants(design, random);
        Design before = design;
        List<Advice> found = Advise.advisor(design).forScenario(instants).advice();
        assertThat(Advise.advisor(again(design)).forScenario(instants).advice()).as("a repeated search").extracting(Advice::text)
                .containsExactlyElementsOf(found.stream().map(Advice::text).toList());
        List<Finding> knownErrors = found.isEmpty() ? List.of() : errors(design);
        for (Advice advice : found) {
            Design edited = advice.edit().apply(before);
            Design changed = again(edited);
            Facts facts = Facts.of(edited.topology());
            List<Finding> errors = errors(changed);
            Set<ElementId> neverFenceable = neverFenceable(before, knownErrors, errors);
            List<StepSymptom> left = StepSymptom.in(WhatIf.of(facts), instants);

            assertThat(keys(knownErrors)).as("%s: %s", instants, advice.text())
                    .containsAll(keys(errors.stream().filter(error -> !isMilderError(error, changed, neverFenceable)).toList()));
            assertThat(left).as("%s: %s", instants, advice.text()).noneMatch(advice.weakness().keys()::contains);
            assertThat(advice.weakness().symptoms()).as("%s: %s", instants, advice.text()).isNotEmpty()
                    .allMatch(symptom -> symptom.replay(facts).isEmpty());
            speaksOfWhatExists(advice, before, changed);
            before = edited;
            knownErrors = errors;
        }
        addsNoHarm(design, before, instants);
    }

    /// Nodes that cannot be fenced are no added harm in a step that had no quorum.
    private static void addsNoHarm(Design design, Design advised, List<List<Event>> instants) {
        List<StepSymptom> known = StepSymptom.in(WhatIf.of(Facts.of(design.topology())), instants);
        Predicate<StepSymptom> hadNoQuorum = added -> added.kind() == StepSymptom.Kind.UNFENCED
                && known.contains(new StepSymptom(added.instants(), StepSymptom.Kind.NO_QUORUM, ""));
        assertThat(StepSymptom.in(WhatIf.of(Facts.of(advised.topology())), instants)).as("the harm after %s", instants)
                .allMatch(hadNoQuorum.or(known::contains));
    }

    /// Returns the nodes that cannot be fenced even without a failure, and that lose an error through the advice.
    private static Set<ElementId> neverFenceable(Design design, List<Finding> errors, List<Finding> errorsAfter) {
        Set<String> removed = new HashSet<>(keys(errors));
        removed.removeAll(keys(errorsAfter));
        return FencingMatrix.of(Facts.of(design.topology())).rows().stream().filter(row -> !row.verdict().isPossible())
                .map(row -> row.node().element()).filter(node -> errors.stream().anyMatch(error -> removed.contains(error.rule() + " " + node)))
                .collect(Collectors.toSet());
    }

    /// DOM-02 leaves a node that can never be fenced to other rules. It names that node once only some failures prevent its fencing.
    /// To refuse such advice would leave the node without any fencing.
    private static boolean isMilderError(Finding error, Design design, Set<ElementId> neverFenceable) {
        List<ElementId> nodes =
                Facts.of(design.topology()).nodes().all().stream().map(Node::element).filter(error.subjects()::contains).toList();
        return error.rule().equals("DOM-02") && !nodes.isEmpty() && neverFenceable.containsAll(nodes);
    }

    private static List<Finding> errors(Design design) {
        return CHECKER.check(design).findings().stream().filter(finding -> finding.severity() == Severity.ERROR).toList();
    }

    private static Set<String> keys(List<Finding> errors) {
        return errors.stream()
                // one that names fewer nodes than before is no new one
                .flatMap(finding -> finding.subjects().isEmpty() ? Stream.of(finding.rule()) : finding.subjects().stream().map(id -> finding.rule() + " " + id))
                .collect(Collectors.toSet());
    }

    /// every name and every option stands in the design
    private static void speaksOfWhatExists(Advice suggestion, Design design, Design changed) {
        String text = DesignText.print(design, Comments.NONE) + DesignText.print(changed, Comments.NONE);
        Predicate<String> stands = word -> text.contains(word.replaceFirst("=.*", "")) || word.matches("fence_watchdog|(pcmk|stonith|concurrent)[\\w-]*(=.*)?");
        assertThat(NAME.matcher(suggestion.edit().label()).results().map(match -> match.group()).toList()).as(suggestion.edit().label()).allMatch(stands);
        // what is to be removed stands in the first one only
        suggestion.element().ifPresent(element -> assertThat(changed.topology().find(element).or(() -> design.topology().find(element)))
                .as(suggestion.edit().label()).isPresent());
    }
}

package org.quorate.advice.cure;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.advice.Advise;
import org.quorate.analysis.hardware.Part;
import org.quorate.designfile.DesignText;
import org.quorate.designfile.yaml.Comments;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;
import org.quorate.model.Equipment;
import org.quorate.model.PhysicalElement;
import org.quorate.model.PowerFeed;
import org.quorate.model.Site;
import org.quorate.rules.Checker;
import org.quorate.rules.DesignCheck;
import org.quorate.rules.catalogue.RuleCatalogue;
import org.quorate.simulate.goal.cause.CauseChain;
import org.quorate.simulate.goal.search.WeakDesigns;
import org.quorate.simulate.safety.ChangeGuard;
import org.quorate.simulate.safety.CheckedDesign;
import org.quorate.simulate.safety.Price;
import org.quorate.simulate.whatif.event.Event;

/// No change cures anything by deleting a fact. The facts are counted in the design file, independently of the guard.
class StatedFactsLawTest {

    private static final Checker CHECKER = new Checker(RuleCatalogue.standard());
    private static final Pattern FACT =
            Pattern.compile("\\b(place|site|rack|feed|source|through|address|subnet|roundTrip|start|promote): [\\w./-]+");
    private static final int DELETIONS = 30;
    private static final int FAILURES = 10;

    @ParameterizedTest
    @ValueSource(strings = {"qnetd-in-east", "array-on-one-switch", "hospital", "three-weaknesses"})
    void everyGuardObjectsToADeletedFact(String name) throws UnusableFileException {
        Random random = new Random(61);
        String text = DesignText.print(WeakDesigns.read(name), Comments.NONE);
        CheckedDesign before = DesignCheck.of(CHECKER, DesignText.parse(name, text).design());
        List<MatchResult> facts = FACT.matcher(text).results().toList();
        for (int i = 0; i < DELETIONS; i++) {
            MatchResult fact = facts.get(random.nextInt(facts.size()));
            CheckedDesign after = before.after(DesignText.parse(name, without(fact, text)).design());
            List<ChangeGuard> guards = List.of(ChangeGuard.ofChange(before, after), ChangeGuard.ofAdvice(before, before, after));
            for (ChangeGuard guard : guards) {
                assertThat(guard.objection()).as(fact.group()).map(Price::kind).contains(Price.Kind.ERASED_FACT);
            }
        }
    }

    private static String without(MatchResult fact, String text) {
        String head = text.substring(0, fact.start());
        String tail = text.substring(fact.end());
        return head + tail.replaceFirst("^, ", "");
    }

    @ParameterizedTest
    @ValueSource(strings = {"qnetd-in-east", "array-on-one-switch", "hospital", "three-weaknesses", "witness-in-room"})
    void noCandidateErasesAFactOrAddsHardwareWithoutAPlaceOrPower(String name) {
        Design design = WeakDesigns.read(name);
        Map<String, Long> stated = counts(design);
        List<Candidate> candidates = candidates(design, new Random(61));
        assertThat(candidates).isNotEmpty();
        for (Candidate candidate : candidates) {
            String label = candidate.edit().label();
            Design changed = candidate.edit().apply(design);
            Map<String, Long> left = counts(changed);
            stated.forEach((key, count) -> assertThat(left.getOrDefault(key, 0L)).as("%s: %s", label, key).isGreaterThanOrEqualTo(count));
            for (PhysicalElement added : changed.topology().all(PhysicalElement.class).toList()) {
                if (design.topology().find(added.id()).isEmpty()) {
                    assertIsInstalled(added, design, label);
                }
            }
        }
    }

    private static void assertIsInstalled(PhysicalElement added, Design design, String label) {
        if (added instanceof PowerFeed feed) {
            assertThat(feed.site()).as(label).isPresent();
        } else if (added instanceof Equipment equipment) {
            if (design.topology().all(equipment.getClass()).anyMatch(each -> each.place().isPresent())) {
                assertThat(equipment.place()).as(label).isPresent();
            }
            assertThat(equipment.supplies()).as(label).allMatch(supply -> supply.source().isPresent());
            if (design.topology().all(equipment.getClass()).anyMatch(each -> !each.supplies().isEmpty())) {
                assertThat(equipment.supplies()).as(label).isNotEmpty();
            }
        }
    }

    /// Returns the candidates against the failure of each site, and of random pairs of objects.
    private static List<Candidate> candidates(Design design, Random random) {
        List<Event> failures =
                design.topology().all(PhysicalElement.class).<Event>map(each -> new Event.Fail(Part.of(each.id()))).toList();
        List<List<Event>> instants = new ArrayList<>();
        design.topology().all(Site.class).forEach(site -> instants.add(List.of(new Event.Fail(Part.of(site.id())))));
        for (int i = 0; i < FAILURES; i++) {
            instants.add(random.ints(2, 0, failures.size()).distinct().mapToObj(failures::get).toList());
        }
        List<Candidate> candidates = new ArrayList<>();
        for (List<Event> instant : instants) {
            Trouble trouble = Advise.trouble(design, instant);
            Stream.of(CauseChain.Kind.DEPENDENCY, CauseChain.Kind.PATH, CauseChain.Kind.QUORUM, CauseChain.Kind.FENCING,
                    CauseChain.Kind.WITNESS)
                    .flatMap(kind -> Cures.of(kind).cures().stream()).filter(cure -> !(cure instanceof FixFinding))
                    .forEach(cure -> candidates.addAll(cure.against(trouble)));
        }
        return candidates;
    }

    private static Map<String, Long> counts(Design design) {
        return FACT.matcher(DesignText.print(design, Comments.NONE)).results()
                .collect(Collectors.groupingBy(fact -> fact.group(1), Collectors.counting()));
    }
}

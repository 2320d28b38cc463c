package org.quorate.app.mode.whatif.consequences;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.hardware.Part;
import org.quorate.app.mode.whatif.consequences.Row.Sign;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Resource;
import org.quorate.model.Term;
import org.quorate.model.VirtualMachine;
import org.quorate.simulate.whatif.outage.Death;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// What is dead, counted by kind, with names and what took them along.
final class Casualties {

    /// these are told before others
    private static final List<Word> FIRST = Stream.of(Term.SITE, Term.RACK, Term.HOST, Term.VM).map(Word::of).toList();

    /// so many causes are told
    private static final int MOST = 5;
    private static final int NAMED = 6;

    private final Facts facts;
    private final List<Death> deaths;

    private Casualties(Facts facts, List<Death> deaths) {
        this.facts = facts;
        this.deaths = deaths;
    }

    /// Empty when nothing is dead.
    static Optional<Row.Verdict> of(Facts facts, List<Death> dead) {
        Set<ElementId> machines = dead.stream().map(death -> death.part().element()).collect(Collectors.toSet());
        // a cluster node is its machine
        List<Death> deaths = dead.stream().filter(death -> facts.nodes().all().stream().noneMatch(node -> node.element().equals(death.part().element())
                && node.machine().filter(machines::contains).isPresent())).toList();
        return deaths.isEmpty() ? Optional.empty() : Optional.of(new Casualties(facts, deaths).verdict());
    }

    private Row.Verdict verdict() {
        List<Part> wholes = deaths.stream().map(Death::part).filter(part -> part.aspect() == Part.Aspect.WHOLE).toList();
        List<Part> parts = deaths.stream().map(Death::part).filter(part -> part.aspect() != Part.Aspect.WHOLE).toList();
        List<String> lines = new ArrayList<>();
        List<String> alone = deaths.stream().filter(death -> death.cause().isEmpty() && took(death.part()).isEmpty()).map(death -> name(death.part())).toList();
        if (!alone.isEmpty()) {
            lines.add("%s failed".formatted(Names.listed(alone, NAMED)));
        }
        List<Part> causes = deaths.stream().map(Death::part).filter(part -> !took(part).isEmpty()).toList();
        causes.stream().limit(MOST).forEach(part -> lines.add("Down because of %s: %s".formatted(name(part), Names.listed(took(part), NAMED))));
        if (causes.size() > MOST) {
            lines.add("and " + Count.of(causes.size() - MOST, "more cause"));
        }
        if (!wholes.isEmpty() && !parts.isEmpty()) {
            lines.add("Components also down: " + counted(parts));
        }
        return new Row.Verdict(Sign.DEAD, "Down: " + counted(wholes.isEmpty() ? parts : wholes), lines);
    }

    /// the whole elements of which a part is the cause
    private List<String> took(Part cause) {
        return deaths.stream().filter(death -> death.part().aspect() == Part.Aspect.WHOLE && death.cause().filter(cause::equals).isPresent()).map(death -> name(death.part())).toList();
    }

    private String name(Part part) {
        return part.nameIn(facts.topology());
    }

    private String counted(List<Part> parts) {
        Map<Word, Integer> counts = new LinkedHashMap<>();
        parts.stream().map(this::word).sorted(Comparator.comparing(word -> FIRST.contains(word) ? FIRST.indexOf(word) : FIRST.size()))
                .forEach(word -> counts.merge(word, 1, Integer::sum));
        return counts.entrySet().stream().map(each -> Count.of(each.getValue(), each.getKey().one(), each.getKey().many())).collect(Collectors.joining(", "));
    }

    private record Word(String one, String many) {

        Word(String one) {
            this(one, one + "s");
        }

        static Word of(Term term) {
            return new Word(term.one(), term.many());
        }
    }

    private Word word(Part part) {
        return switch (part.aspect()) {
            case WHOLE -> facts.topology().find(part.element()).map(this::term).map(Word::of).orElse(new Word("object"));
            case CONTROLLER -> new Word("BMC");
            case SUPPLY -> new Word("power supply", "power supplies");
            case PORT -> new Word("network port");
            case CABLE -> new Word("cable");
            case GATEWAY -> new Word("gateway");
            case LINK -> new Word("Corosync link");
            case API -> Word.of(Term.CLOUD_API);
            case POWER -> new Word("host power input");
            case SWITCHES -> Word.of(Term.SWITCH);
        };
    }

    private Term term(Element element) {
        return switch (element) {
            case VirtualMachine _ -> Term.VM;
            case Resource _ -> Term.RESOURCE;
            default -> Term.of(element, facts.topology());
        };
    }
}

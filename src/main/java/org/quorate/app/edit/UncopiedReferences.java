package org.quorate.app.edit;

import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceAgent;
import org.quorate.analysis.fencing.Fencing;
import org.quorate.model.Cluster;
import org.quorate.model.ClusterNode;
import org.quorate.model.Constraint;
import org.quorate.model.Corosync;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.FencingLevel;
import org.quorate.model.Resource;
import org.quorate.model.Term;
import org.quorate.model.Topology;
import org.quorate.model.edit.Edit;
import org.quorate.model.edit.Removal;
import org.quorate.text.Names;

/// References that a copy does not include. They are written as comments below the copy, so that any window can report them.
final class UncopiedReferences {

    private static final String START = "# Not copied: ";
    private static final Pattern LINE = Pattern.compile("^" + START + "(.+?), id (\\S+): (.*)$", Pattern.MULTILINE);
    private static final Set<Term> PLUGGED_INTO = EnumSet.of(Term.POWER_FEED, Term.PDU, Term.NETWORK, Term.SWITCH, Term.STORAGE);
    private static final Set<FenceAgent> NEEDING_SBD = EnumSet.of(FenceAgent.WATCHDOG, FenceAgent.SBD);
    /// more of one kind are counted
    private static final int NAMED = 3;

    /// What a design says as a whole, and so no copy carries.
    ///
    /// @param has      whether a design has any
    /// @param concerns whether they matter to a clip of that design
    private record Whole(String words, Predicate<Design> has, BiPredicate<Design, Topology> concerns) {

        String line() {
            return START + words;
        }
    }

    private static final List<Whole> WHOLES = List.of(
            new Whole("SBD settings", design -> cluster(design).sbd().isPresent(),
                    (_, clip) -> clip.fenceDevices().anyMatch(device -> NEEDING_SBD.contains(FenceAgent.of(device.agent().type())))),
            new Whole("Corosync settings", UncopiedReferences::hasCorosyncSettings, UncopiedReferences::hasAllNodes),
            new Whole("cluster properties", design -> !cluster(design).properties().isEmpty(), UncopiedReferences::hasAllNodes),
            new Whole("resource defaults", design -> !cluster(design).resourceDefaults().isEmpty(),
                    UncopiedReferences::hasResources),
            new Whole("operation defaults", design -> !cluster(design).operationDefaults().isEmpty(),
                    UncopiedReferences::hasResources),
            new Whole("goals", design -> !design.goals().isEmpty(),
                    (design, clip) -> !Edit.remove("", List.copyOf(clip.elements().ids())).apply(design).goals().equals(design.goals())),
            new Whole("scenarios", design -> !design.scenarios().isEmpty(),
                    (design, clip) -> !Edit.remove("", List.copyOf(clip.elements().ids())).apply(design).scenarios()
                            .equals(design.scenarios())));

    private UncopiedReferences() {
    }

    /// @param drawnInside what the canvas shows inside of the copied elements
    static String comments(Design design, Design clip, Collection<ElementId> drawnInside) {
        Set<ElementId> copied = clip.topology().elements().ids();
        List<Element> elements = clip.topology().elements().stream().toList();
        Set<ElementId> referring = new HashSet<>(Removal.closure(design, copied));
        governing(design, copied).map(Element::id).forEach(referring::add);
        Stream<String> lines = design.topology().elements().stream().filter(element -> !copied.contains(element.id()))
                .filter(element -> drawnInside.contains(element.id()) || referring.contains(element.id())
                        || isPluggedInto(element, elements))
                .map(element -> "%s%s, id %s: %s".formatted(START, Term.of(element, design.topology()).one(), element.id().value(),
                        element.name().replaceAll("[\\p{C}\\p{Z}]", " ")));
        Stream<String> wholes =
                WHOLES.stream().filter(whole -> whole.has().test(design) && whole.concerns().test(design, clip.topology()))
                        .map(Whole::line);
        return Stream.concat(lines, wholes).map(line -> line + "\n").collect(Collectors.joining());
    }

    /// Constraints and fencing levels that hold for what is copied, also by a pattern, an attribute, a tag or a set.
    private static Stream<Element> governing(Design design, Set<ElementId> copied) {
        Facts facts = Facts.of(design.topology());
        List<Resource> resources = design.topology().all(Resource.class).filter(resource -> copied.contains(resource.id())).toList();
        Set<String> names = resources.stream().map(Resource::name).collect(Collectors.toSet());
        return Stream.<Stream<? extends Element>>of(resources.stream().flatMap(resource -> facts.locations().of(resource).stream()),
                design.topology().all(Constraint.class).filter(constraint -> constraint.resources().stream()
                        .flatMap(name -> facts.resources().meant(name).stream()).anyMatch(names::contains)),
                facts.nodes().all().stream().filter(node -> copied.contains(node.element()))
                        .flatMap(node -> facts.fencing().levels(node.name()).stream()))
                .flatMap(each -> each);
    }

    private static Cluster cluster(Design design) {
        return design.topology().cluster();
    }

    private static boolean hasAllNodes(Design design, Topology clip) {
        long nodes = clip.all(ClusterNode.class).count();
        return nodes > 0 && nodes == design.topology().all(ClusterNode.class).count();
    }

    private static boolean hasResources(Design design, Topology clip) {
        return design.topology().all(Resource.class).anyMatch(resource -> clip.elements().contains(resource.id()));
    }

    private static boolean isPluggedInto(Element element, List<Element> copied) {
        return PLUGGED_INTO.contains(Term.of(element)) && !Removal.withoutDangling(copied, id -> !id.equals(element.id())).equals(copied);
    }

    /// `Not copied: power feeds a and b; 4 services.`
    ///
    /// @param pasted a copy with its comments
    /// @param leftOut of the copy itself, since the design has no use for it
    /// @return empty when the design has all of that itself
    static Optional<String> sentence(String pasted, Design into, List<Element> leftOut) {
        boolean lacksSbd =
                leftOut.stream().anyMatch(each -> each instanceof FencingLevel level && level.devices().contains(Fencing.WATCHDOG));
        String why = lacksSbd ? " This design has no SBD, so the copy has no watchdog fencing." : "";
        return listed(pasted, into, leftOut).map(parts -> "Not copied: " + parts + "." + why);
    }

    /// `power feeds a and b; 4 services`
    static Optional<String> listed(String pasted, Design into, List<Element> leftOut) {
        Set<String> present = into.topology().elements().ids().stream().map(ElementId::value).collect(Collectors.toSet());
        Map<Term, List<String>> missing = new EnumMap<>(Term.class);
        LINE.matcher(pasted).results().filter(line -> !present.contains(line.group(2)))
                .forEach(line -> Stream.of(Term.values()).filter(term -> term.one().equals(line.group(1))).findFirst()
                        .ifPresent(term -> missing.computeIfAbsent(term, _ -> new ArrayList<>()).add(line.group(3))));
        for (Element element : leftOut) {
            missing.computeIfAbsent(Term.of(element, into.topology()), _ -> new ArrayList<>()).add(element.name());
        }
        List<String> parts = new ArrayList<>();
        missing.forEach((term, names) -> parts.add(names.size() > NAMED ? term.counted(names.size())
                : (names.size() == 1 ? term.one() : term.many()) + " " + Names.listed(names)));
        WHOLES.stream().filter(whole -> pasted.lines().anyMatch(whole.line()::equals) && !whole.has().test(into)).map(Whole::words)
                .forEach(parts::add);
        return parts.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", parts));
    }

    /// A link without options is no setting: pasting its network creates it again.
    private static boolean hasCorosyncSettings(Design design) {
        Corosync corosync = cluster(design).corosync();
        return !corosync.withLinks(corosync.links().stream().filter(link -> !link.options().isEmpty()).toList()).equals(Corosync.DEFAULT);
    }
}

package org.quorate.compose.law;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.compose.Offer;
import org.quorate.compose.Verdict;
import org.quorate.compose.consequences.Consequences;
import org.quorate.compose.consequences.RefusedEdit;
import org.quorate.compose.copying.Copying;
import org.quorate.compose.naming.Naming;
import org.quorate.model.ClusterElement;
import org.quorate.model.ClusterNode;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.model.edit.Edit;
import org.quorate.model.edit.References;
import org.quorate.model.edit.Renaming;
import org.quorate.rules.Checker;
import org.quorate.rules.DesignCheck;
import org.quorate.rules.Fixer;
import org.quorate.rules.catalogue.RuleCatalogue;

/// Edits a design, and collects the violations of this law:
///
/// - crm_verify accepts what it accepted before.
/// - Each object that the edit did not announce keeps its effective parameters, operations and permissions.
/// - A rename changes no placement, apart from equal scores, unless Quorate refuses it.
final class EditLaw {

    private static final Checker CHECKER = new Checker(RuleCatalogue.standard());
    /// No CIB contains this text, so removing it restores the old names.
    private static final String MARK = "0zq0";

    private final Path folder;
    private final Map<String, Integer> counts = new TreeMap<>();
    private final List<String> violations = new ArrayList<>();

    /// A design that crm_verify accepts.
    private record Start(String name, Design design, ExportedCib cib) {
    }

    EditLaw(Path folder) {
        this.folder = folder;
    }

    Map<String, Integer> counts() {
        return counts;
    }

    List<String> violations() {
        return violations;
    }

    /// @param each how many nodes, resources and other objects are renamed, deleted and copied
    void judge(String name, Design design, int each) {
        Start start = new Start(name, design, ExportedCib.of(folder, design));
        if (start.cib().objection().isPresent()) {
            count("designs that crm_verify refuses");
            return;
        }
        count("designs");
        Set<String> actions = start.cib().actions();
        Random random = new Random(name.hashCode());
        List<Predicate<Element>> kinds = List.of(ClusterNode.class::isInstance, Resource.class::isInstance,
                element -> !(element instanceof ClusterNode || element instanceof Resource));
        for (Predicate<Element> kind : kinds) {
            List<Element> elements = new ArrayList<>(design.topology().all(ClusterElement.class).filter(kind).toList());
            Collections.shuffle(elements, random);
            for (Element element : elements.subList(0, Math.min(each, elements.size()))) {
                rename(start, element, actions);
                delete(start, element);
                copy(start, element);
            }
        }
        fix(start);
    }

    /// Pacemaker decides between equal scores by the order of node names, so a node keeps its place in that order.
    private void rename(Start start, Element element, Set<String> actions) {
        boolean isNode = Facts.of(start.design().topology()).nodes().find(element.name()).isPresent();
        String name = isNode ? element.name() + "-" + MARK : "_" + MARK + element.name();
        if (!(Naming.deployed(start.design(), element.id(), name) instanceof Verdict.Offers offers)) {
            count("renames refused");
            return;
        }
        UnaryOperator<String> unmarked = text -> text.replace("-" + MARK, "").replace("_" + MARK, "");
        ExportedCib after = ExportedCib.of(folder, offers.best().edit().apply(start.design()));
        List<String> faults = faults(start, after, Set.of(), unmarked);
        Set<String> changed = difference(actions, after.actions().stream().map(unmarked).collect(Collectors.toSet()));
        if (!changed.isEmpty() && !isDueToEqualScores(start.cib(), element.name(), name, after)) {
            faults.add("actions change: " + changed.iterator().next());
        }
        record(start, "renames", element.name(), faults);
    }

    /// Some ties depend on the hash of a name. Then replacing the name in the text of the CIB has the same result.
    private boolean isDueToEqualScores(ExportedCib before, String old, String name, ExportedCib after) {
        String replaced = before.text().replace('"' + old + '"', '"' + name + '"');
        return !replaced.contains("-pattern=") && placement(new ExportedCib(folder, replaced)).equals(placement(after));
    }

    private static Set<String> placement(ExportedCib cib) {
        return cib.actions().stream()
                .map(action -> action.replaceFirst("(?s) .*?(CRM_meta_on_node=[^,]*).*", " $1").replace("-" + MARK, ""))
                .collect(Collectors.toSet());
    }

    /// Fence devices lose a deleted node from their targets.
    private void delete(Start start, Element element) {
        Design after;
        try {
            after = Consequences.PLAIN.completed(Edit.remove("", List.of(element.id())), start.design()).apply(start.design());
        } catch (RefusedEdit _) {
            count("deletions refused");
            return;
        }
        Set<String> announced = new HashSet<>();
        start.design().topology().elements().without(after.topology().elements().ids()).forEach(gone -> announced.add(gone.name()));
        Facts facts = Facts.of(start.design().topology());
        if (facts.nodes().all().stream().anyMatch(node -> !after.topology().elements().contains(node.element()))) {
            facts.topology().fenceDevices().forEach(device -> announced.add(device.name()));
        }
        ExportedCib rest = ExportedCib.of(folder, after);
        List<String> faults = faults(start, rest, announced, UnaryOperator.identity());
        // A member stores what it has inherited, so only its effective values are the same.
        Stream<Primitive> members = element instanceof Resource parent ? facts.resources().primitives(parent) : Stream.empty();
        for (String member : members.map(Primitive::name).filter(name -> !announced.contains(name)).toList()) {
            faults.remove("changes " + member);
            if (!start.cib().inheritedValues(member).equals(rest.inheritedValues(member))) {
                faults.add("changes the values of " + member);
            }
        }
        record(start, "deletions", element.name(), faults);
    }

    /// A resource must also be complete when it is pasted into another design, together with its machine and container.
    private void copy(Start start, Element element) {
        Offer offer = Copying.duplicate(start.design(), List.of(element.id()), Design.EMPTY).orElse(null);
        if (offer != null) {
            ExportedCib after = ExportedCib.of(folder, offer.edit().apply(start.design()));
            record(start, "copies", element.name(), faults(start, after, Set.of(), UnaryOperator.identity()));
        }
        if (element instanceof Resource) {
            List<ElementId> selected = new ArrayList<>(List.of(element.id()));
            References.machine(element).ifPresent(selected::add);
            Renaming.container(element).flatMap(name -> start.design().topology().named(Resource.class, name))
                    .ifPresent(container -> selected.add(container.id()));
            Design clip = Copying.clip(start.design(), selected);
            Design pasted = Copying.paste(Design.EMPTY, clip).orElseThrow().edit().apply(Design.EMPTY);
            ExportedCib alone = ExportedCib.of(folder, pasted);
            List<String> faults = new ArrayList<>();
            alone.objection().ifPresent(faults::add);
            String copied = alone.settings().get(element.name());
            if (!Objects.equals(copied, start.cib().settings().get(element.name()))) {
                faults.add("the copy has other settings: " + copied);
            }
            record(start, "pastes", element.name(), faults);
        }
    }

    private void fix(Start start) {
        Facts facts = Facts.of(start.design().topology());
        Fixer.Fixed fixed = new Fixer(CHECKER).fix(DesignCheck.of(CHECKER, start.design(), facts), List.of());
        if (fixed.applied().isEmpty()) {
            return;
        }
        Set<String> announced = new HashSet<>();
        Set<String> rules = new TreeSet<>();
        for (var applied : fixed.applied()) {
            rules.add(applied.finding().rule());
            applied.finding().subjects().forEach(id -> start.design().topology().find(id).ifPresent(each -> announced.add(each.name())));
        }
        ExportedCib after = ExportedCib.of(folder, fixed.design());
        record(start, "runs of fix", rules.toString(), faults(start, after, announced, UnaryOperator.identity()));
    }

    private static List<String> faults(Start start, ExportedCib after, Set<String> announced, UnaryOperator<String> oldNames) {
        List<String> faults = new ArrayList<>();
        after.objection().ifPresent(objection -> faults.add("crm_verify refuses: " + objection));
        Set<String> known = start.design().topology().elements().stream().map(Element::name).collect(Collectors.toSet());
        known.add("op_defaults");
        known.removeAll(announced);
        Map<String, String> settings = start.cib().settings();
        Map<String, String> now = new TreeMap<>();
        after.settings().forEach((name, value) -> now.put(oldNames.apply(name), oldNames.apply(value)));
        known.stream().filter(name -> !Objects.equals(settings.get(name), now.get(name))).forEach(name -> faults.add("changes " + name));
        faults.addAll(difference(coverage(start.cib(), known, oldNames), coverage(after, known, oldNames)));
        return faults;
    }

    private static Set<String> coverage(ExportedCib cib, Set<String> known, UnaryOperator<String> oldNames) {
        return cib.coverage().stream()
                .filter(each -> known.contains(oldNames.apply(each.object())) && known.contains(oldNames.apply(each.source())))
                .map(each -> oldNames.apply(each.toString())).collect(Collectors.toSet());
    }

    private static Set<String> difference(Set<String> one, Set<String> other) {
        Set<String> difference = new TreeSet<>(one);
        difference.addAll(other);
        difference.removeIf(each -> one.contains(each) && other.contains(each));
        return difference;
    }

    private void record(Start start, String edits, String subject, List<String> faults) {
        count(edits);
        if (!faults.isEmpty()) {
            count(edits + " that break the law");
            violations.add("%s, %s, %s: %s".formatted(start.name(), edits, subject, faults));
        }
    }

    private void count(String what) {
        counts.merge(what, 1, Integer::sum);
    }
}

package org.quorate.export.change;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.agents.AttributeUse;
import org.quorate.analysis.agents.AttributeUse.Writer;
import org.quorate.model.CibRule;
import org.quorate.model.CibRule.Expression;
import org.quorate.model.CibRule.NestedRule;
import org.quorate.model.CibRule.NodeExpression;
import org.quorate.model.ColocationConstraint;
import org.quorate.model.Components;
import org.quorate.model.Constraint;
import org.quorate.model.Element;
import org.quorate.model.Elements;
import org.quorate.model.LocationConstraint;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.model.Topology;
import org.quorate.text.Names;

/// Divides a change so that no constraint reads a node attribute while that attribute is missing. Scripts do the same with the
/// configuration of the running cluster, in `stages.py`; this class serves predictions and the header.
public final class AttributeStages {

    /// Begins the name of the copy of an attribute that rules read while its writer stops.
    private static final String HELD = "quorate-held-";
    private static final int NAMED = 4;

    private final Facts before;
    private final Facts after;
    private final Set<String> readAfter;
    private final List<Writer> newWriters;
    /// the attributes whose probes stop or restart
    private final Set<String> fading;
    private final List<Constraint> deferred = new ArrayList<>();
    private final List<Writer> awaited;

    public AttributeStages(Facts before, Facts after) {
        this.before = before;
        this.after = after;
        AttributeUse old = new AttributeUse(before);
        AttributeUse now = new AttributeUse(after);
        readAfter = now.read();
        Set<String> read = new HashSet<>(old.read());
        read.addAll(readAfter);
        List<Writer> oldWriters = old.writers(read).stream().filter(Writer::isEnabled).toList();
        newWriters = now.writers(read).stream().filter(Writer::isEnabled).toList();
        List<Writer> starting = newWriters.stream().filter(writer -> !oldWriters.contains(writer) || isChanged(writer)).toList();
        fading = oldWriters.stream().filter(writer -> !writer.isService() && (!newWriters.contains(writer) || isChanged(writer)))
                .map(Writer::attribute).collect(Collectors.toSet());
        Set<String> needed = new HashSet<>(fading);
        needed.retainAll(readAfter);
        for (Constraint constraint : after.topology().all(Constraint.class).toList()) {
            List<String> lacking = starting.stream().filter(writer -> waitsFor(constraint, writer)).map(Writer::attribute).toList();
            if (!lacking.isEmpty()) {
                deferred.add(constraint);
                needed.addAll(lacking);
            }
        }
        awaited = newWriters.stream().filter(writer -> needed.contains(writer.attribute())).toList();
    }

    /// Whether the later design reads an attribute that changes with the push.
    public boolean changesAttributes() {
        return !awaited.isEmpty() || !Collections.disjoint(fading, readAfter);
    }

    /// Whether the values that the last stage reads are known. If they are not, the script lets that stage interrupt nothing.
    public boolean isPredictable() {
        return awaited.stream().allMatch(writer -> writer.value().isPresent());
    }

    /// The earlier configuration in which rules read copies of the attributes whose writers stop.
    public Topology held() {
        return holding(before.topology());
    }

    /// The later configuration without the constraints that must wait; empty if the change needs no wait.
    public Optional<Topology> early() {
        if (awaited.isEmpty()) {
            return Optional.empty();
        }
        Elements elements = after.topology().elements();
        for (Constraint reader : deferred) {
            List<Constraint> former = siblings(before, reader);
            List<Constraint> later = siblings(after, reader);
            elements = elements.without(List.of(reader.id()));
            // What a reader replaces stays until the reader comes.
            if (!former.stream().allMatch(constraint -> isAmong(constraint, later))) {
                List<Constraint> restored =
                        former.stream().filter(each -> each.resources().stream().allMatch(after.resources()::isReferable)).toList();
                elements = elements.without(later.stream().map(Element::id).toList()).with(restored);
            }
        }
        return Optional.of(holding(after.topology().withElements(elements)));
    }

    /// Adds the copies to the attributes of a node.
    public Map<String, String> withCopies(Map<String, String> attributes) {
        Map<String, String> all = new HashMap<>(attributes);
        fading.stream().filter(attributes::containsKey).forEach(name -> all.put(HELD + name, attributes.get(name)));
        return all;
    }

    /// Removes the attributes that no resource writes any more.
    public Map<String, String> withoutUnwritten(Map<String, String> attributes) {
        Set<String> unwritten = new HashSet<>(fading);
        newWriters.forEach(writer -> unwritten.remove(writer.attribute()));
        Map<String, String> rest = new HashMap<>(attributes);
        rest.keySet().removeAll(unwritten);
        return rest;
    }

    /// Describes the stages, for the header of a script.
    public List<String> description() {
        List<String> sentences = new ArrayList<>();
        if (!fading.isEmpty()) {
            sentences.add("While the resources that write %s stop or restart, rules keep the present values."
                    .formatted(Names.listed(fading.stream().sorted().toList(), NAMED)));
        }
        if (!awaited.isEmpty()) {
            List<String> waits = awaited.stream().map(writer -> writer.resource() + " has set " + writer.attribute()).toList();
            String readers = deferred.isEmpty() ? "the new values" : Names.listed(deferred.stream().map(Element::name).toList(), NAMED);
            sentences.add("push waits until %s, and only then applies %s.".formatted(Names.listed(waits, NAMED), readers));
            sentences.add("It exits with 1 before that stage after ATTRIBUTE_TIMEOUT=120 seconds, "
                    + "or if the values would interrupt more than build has shown.");
        }
        return sentences;
    }

    private boolean isChanged(Writer writer) {
        return !setup(before, writer).equals(setup(after, writer));
    }

    /// The settings whose change can start, stop or restart a writer.
    private static List<Object> setup(Facts facts, Writer writer) {
        List<Object> settings = new ArrayList<>();
        Optional<Resource> owner = facts.resources().find(writer.resource());
        while (owner.isPresent()) {
            Resource resource = owner.get();
            settings.add(resource instanceof Primitive primitive ? primitive.agent() : resource.name());
            settings.add(Stream.concat(resource.instanceAttributes().stream(), resource.metaAttributes().stream())
                    .flatMap(set -> set.pairs().stream()).map(pair -> List.of(pair.name(), pair.value())).collect(Collectors.toSet()));
            settings.add(facts.topology().all(LocationConstraint.class).filter(each -> each.resources().contains(resource.name()))
                    .map(AttributeStages::meaning).collect(Collectors.toSet()));
            owner = facts.resources().parent(resource.name());
        }
        return settings;
    }

    /// A resource cannot wait for itself, and a new one is not interrupted.
    private boolean waitsFor(Constraint constraint, Writer writer) {
        if (AttributeUse.readBy(constraint).noneMatch(writer.attribute()::equals) || isAmong(constraint, siblings(before, constraint))) {
            return false;
        }
        Resource family = after.resources().outermost(after.resources().find(writer.resource()).orElseThrow());
        List<String> subjects = subjects(constraint);
        if (subjects.stream().anyMatch(name -> after.resources().isIn(name, family))) {
            return false;
        }
        if (subjects.isEmpty() || !subjects.stream().allMatch(after.resources()::exists)) {
            return before.topology().all(Primitive.class).findAny().isPresent();
        }
        return subjects.stream().flatMap(name -> after.resources().find(name).stream()).flatMap(after.resources()::primitives)
                .anyMatch(primitive -> before.resources().exists(primitive.name()));
    }

    private static List<String> subjects(Constraint constraint) {
        return constraint instanceof ColocationConstraint colocation ? List.of(colocation.resource()) : constraint.resources();
    }

    /// The constraints of the same type that place the same resources.
    private static List<Constraint> siblings(Facts facts, Constraint model) {
        return facts.topology().all(Constraint.class)
                .filter(each -> each.getClass() == model.getClass() && subjects(each).equals(subjects(model))).toList();
    }

    private static boolean isAmong(Constraint constraint, List<Constraint> others) {
        return others.stream().map(AttributeStages::meaning).anyMatch(meaning(constraint)::equals);
    }

    /// Is equal for readers that differ only in ids.
    private static Object meaning(Element element) {
        return switch (element) {
            case LocationConstraint location -> List.of(location.subject(), location.role(), location.discovery(),
                    location.rules().isEmpty() ? location.place() : location.rules().stream().map(rule -> copy(rule, Set.of())).toList());
            case ColocationConstraint colocation -> List.of(colocation.resources(), colocation.role(), colocation.withRole(),
                    colocation.score(), colocation.nodeAttribute());
            default -> element;
        };
    }

    private Topology holding(Topology topology) {
        List<Element> held = new ArrayList<>();
        for (Element element : topology.elements()) {
            if (AttributeUse.readBy(element).noneMatch(fading::contains)) {
                continue;
            }
            if (element instanceof LocationConstraint location) {
                List<CibRule> rules = location.rules().stream().map(rule -> copy(rule, fading)).toList();
                held.add(location.withPlace(new LocationConstraint.ByRules(rules)));
            } else if (element instanceof ColocationConstraint colocation) {
                held.add(Components.with(colocation, "nodeAttribute", colocation.nodeAttribute().map(HELD::concat)));
            }
        }
        return held.isEmpty() ? topology : topology.withElements(topology.elements().with(held));
    }

    /// Copies a rule without its ids, so that it reads the copies of some attributes.
    private static CibRule copy(CibRule rule, Set<String> held) {
        List<Expression> expressions = new ArrayList<>();
        for (Expression expression : rule.expressions()) {
            expressions.add(switch (expression) {
                case NodeExpression test -> new NodeExpression(Optional.empty(), name(test.attribute(), held), test.operation(),
                        test.value(), test.type(), test.valueSource());
                case NestedRule(CibRule nested) -> new NestedRule(copy(nested, held));
                default -> expression;
            });
        }
        return new CibRule(Optional.empty(), rule.reference(), rule.score(), rule.scoreAttribute().map(each -> name(each, held)),
                rule.isOr() ? Optional.of("or") : Optional.empty(), rule.role(), expressions);
    }

    private static String name(String attribute, Set<String> held) {
        return held.contains(attribute) ? HELD + attribute : attribute;
    }
}

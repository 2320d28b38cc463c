package org.quorate.export.change;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.quorate.agents.OptionCatalogue;
import org.quorate.agents.RuntimeWriters;
import org.quorate.analysis.Facts;
import org.quorate.analysis.agents.AttributeUse;
import org.quorate.analysis.nodes.ToldAttributes;
import org.quorate.analysis.work.Lazy;
import org.quorate.export.change.ObjectChange.Kind;
import org.quorate.export.change.ObjectChange.Part;
import org.quorate.model.CibRule;
import org.quorate.model.ClusterElement;
import org.quorate.model.Components;
import org.quorate.model.Foreign;
import org.quorate.model.LocationConstraint;
import org.quorate.model.NvSet;
import org.quorate.model.Topology;
import org.quorate.model.Unmodelled;
import org.quorate.text.Names;

/// Lists the changed settings whose effect Quorate neither simulates nor checks.
///
/// @param settings each in words, such as `totem window_size`
public record UnknownImpact(List<String> settings) {

    public UnknownImpact {
        settings = List.copyOf(settings);
    }

    public static UnknownImpact of(List<ObjectChange> changes, Topology before, Topology after) {
        Lazy<List<String>> unsetAttributes = new Lazy<>(() -> unsetAttributes(Facts.of(after)));
        List<String> settings = new ArrayList<>();
        for (ObjectChange change : changes) {
            boolean isOfSbd = Differences.isOfSbd(change);
            // A corosync.conf that only one side has is unknown to the other, and does not change.
            if (isOfSbd || (change.part() == Part.COROSYNC && change.kind() == Kind.CHANGED)) {
                change.values().stream().map(ValueChange::name)
                        .filter(name -> !SettingProcedure.of(isOfSbd ? SettingProcedure.SBD + name : name).isImpactKnown())
                        .forEach(settings::add);
            } else if (change.part() == Part.CIB) {
                settings.addAll(inCib(change, before, after, unsetAttributes));
            }
        }
        return new UnknownImpact(settings.stream().distinct().toList());
    }

    public boolean isEmpty() {
        return settings.isEmpty();
    }

    /// Returns empty if all effects are known.
    public Optional<String> sentence() {
        return isEmpty() ? Optional.empty()
                : Optional.of("Quorate does not know the full impact of changing %s.".formatted(Names.listed(settings, settings.size())));
    }

    private static List<String> inCib(ObjectChange change, Topology before, Topology after, Lazy<List<String>> unsetAttributes) {
        List<Record> old = parts(change, before);
        List<Record> now = parts(change, after);
        List<String> settings = new ArrayList<>();
        if (differ(old, now, UnknownImpact::preservedXml)) {
            settings.add("the preserved XML of " + change.title());
        }
        if (differ(old, now, UnknownImpact::timeBased)) {
            settings.add("the time-based rule of " + change.title());
        }
        for (Record part : now) {
            if (part instanceof LocationConstraint location && ToldAttributes.asked(location).anyMatch(unsetAttributes.get()::contains)) {
                settings.add("the rule of %s (nothing in the design sets its attribute)".formatted(change.title()));
            }
        }
        // The options of a removed resource have no effect any more, and its stop is predicted.
        boolean isRemovedObject = change.kind() == Kind.REMOVED && change.element().isPresent();
        for (ValueChange value : change.values()) {
            if (!isRemovedObject && isUnknownOption(change.key().type(), value.key(), before, after)) {
                settings.add("%s in %s".formatted(value.key().option(), change.title()));
            }
        }
        return settings;
    }

    /// A measured attribute does not count, because the script waits for its value before it applies the rule.
    private static List<String> unsetAttributes(Facts facts) {
        List<String> names = new ArrayList<>(facts.toldAttributes().unknown());
        new AttributeUse(facts).writers().forEach(writer -> names.remove(writer.attribute()));
        return names;
    }

    private static boolean isUnknownOption(ObjectKey.Type type, ValueKey key, Topology before, Topology after) {
        String name = key.option();
        boolean isMeta = key.section().endsWith("meta ");
        return switch (type) {
            case PROPERTIES -> !name.equals(ConfigurationValues.SHARED) && OptionCatalogue.CLUSTER_PROPERTIES.find(name).isEmpty()
                    && Stream.of(before, after).noneMatch(side -> new RuntimeWriters(side).writesProperty(name));
            case RESOURCE, GROUP, CLONE, BUNDLE, TEMPLATE, RESOURCE_DEFAULTS, OPERATION_DEFAULTS ->
                    isMeta && !name.equals(ConfigurationValues.SHARED) && !isMetaAttribute(name);
            default -> false;
        };
    }

    /// Meta attributes are inherited, so each type of resource can have those of the others.
    private static boolean isMetaAttribute(String name) {
        return Stream.of(OptionCatalogue.values())
                .filter(each -> each != OptionCatalogue.CLUSTER_PROPERTIES && each != OptionCatalogue.FENCE_DEVICE)
                .anyMatch(each -> each.find(name).isPresent());
    }

    /// Returns the changed object as one of the designs has it, and all records within it.
    private static List<Record> parts(ObjectChange change, Topology side) {
        return Components.records(switch (change.key().type()) {
            case PROPERTIES -> side.cluster().properties();
            case RESOURCE_DEFAULTS -> side.cluster().resourceDefaults();
            case OPERATION_DEFAULTS -> side.cluster().operationDefaults();
            default -> side.elements().stream()
                    .filter(each -> each instanceof ClusterElement && each.name().equals(change.name())).toList();
        });
    }

    private static boolean differ(List<Record> old, List<Record> now, Function<Record, Stream<?>> aspect) {
        return !old.stream().flatMap(aspect).toList().equals(now.stream().flatMap(aspect).toList());
    }

    private static Stream<?> preservedXml(Record part) {
        return switch (part) {
            case Unmodelled object -> Stream.of(object.xml());
            case CibRule.ForeignExpression(String xml) -> Stream.of(xml);
            case Foreign foreign -> Stream.concat(foreign.elements().stream().map(Foreign.Fragment::xml),
                    foreign.attributes().entrySet().stream().filter(each -> !each.getKey().equals("description")));
            default -> Stream.empty();
        };
    }

    /// The prediction holds only for the present moment.
    private static Stream<?> timeBased(Record part) {
        List<CibRule> rules = switch (part) {
            case NvSet set -> set.rule().stream().toList();
            case LocationConstraint location -> location.rules();
            default -> List.of();
        };
        return rules.stream().flatMap(CibRule::dates).findAny().isEmpty() ? Stream.empty() : Stream.of(withoutIds(part));
    }

    private static Object withoutIds(Record part) {
        return Components.replaced(part, value -> value instanceof Record record ? Components.map(record,
                (name, old) -> name.equals("id") && old instanceof Optional<?> ? Optional.empty() : old) : value);
    }
}

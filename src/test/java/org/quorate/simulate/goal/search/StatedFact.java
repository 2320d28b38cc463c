package org.quorate.simulate.goal.search;

import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.quorate.designfile.DesignSchema;
import org.quorate.model.Components;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Machine;
import org.quorate.model.PhysicalElement;
import org.quorate.model.PlaceTree;
import org.quorate.model.Port;
import org.quorate.model.Switch;
import org.quorate.model.Topology;
import org.quorate.model.TypicalTimes;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/// One optional key that a design states, with the object as it would be without that key and with each other answer. The schema
/// decides which keys are optional, so a new key needs no change here.
///
/// @param key the schema's name of the record, and the key: `Port.through`
record StatedFact(String key, Element forgotten, List<Answer> answers) {

    private static final JsonNode DEFINITIONS = definitions();

    /// @param value empty if the fact is no reference
    record Answer(Optional<ElementId> value, Element object) {
    }

    private static JsonNode definitions() {
        return new ObjectMapper().readTree(DesignSchema.text()).path("$defs");
    }

    /// Returns the keys of the hardware, and those of the cluster that refer to hardware or give typical times.
    static List<StatedFact> in(Topology topology) {
        List<StatedFact> facts = new ArrayList<>();
        for (Element object : topology.elements()) {
            new Collector(topology, object, facts).add((Record) object, changed -> (Element) changed);
        }
        return facts;
    }

    static boolean isOptional(String record, String key) {
        JsonNode definition = DEFINITIONS.path(record);
        return definition.path("properties").has(key) && !key.equals("id")
                && definition.path("required").valueStream().map(JsonNode::asString).noneMatch(key::equals);
    }

    String name() {
        return key + " of " + forgotten.name();
    }

    private record Collector(Topology topology, Element object, List<StatedFact> facts) {

        /// @param rebuilt returns the whole object with another value of the record
        void add(Record record, Function<Object, Element> rebuilt) {
            String type = record.getClass().getSimpleName();
            for (RecordComponent component : record.getClass().getRecordComponents()) {
                String key = component.getName();
                Object value = Components.get(record, key);
                if (!isOptional(type, key) || !(object instanceof PhysicalElement || isAboutHardware(value))) {
                    continue;
                }
                Function<Object, Element> with = other -> rebuilt.apply(Components.with(record, key, other));
                Object absent = absent(value);
                if (!absent.equals(value)) {
                    facts.add(new StatedFact(type + "." + key, with.apply(absent), answers(record, value, with)));
                    addParts(value, with);
                }
            }
        }

        private boolean isAboutHardware(Object value) {
            return value instanceof TypicalTimes
                    || Components.contains(value,
                            each -> each instanceof ElementId id && topology.find(id, PhysicalElement.class).isPresent());
        }

        private static Object absent(Object value) {
            return switch (value) {
                case Optional<?> _ -> Optional.empty();
                case List<?> _ -> List.of();
                case Map<?, ?> _ -> Map.of();
                case Boolean _ -> false;
                case String _ -> "";
                case TypicalTimes _ -> new TypicalTimes(Optional.empty(), Optional.empty(), Optional.empty());
                default -> throw new IllegalArgumentException("The law cannot delete " + value);
            };
        }

        private void addParts(Object value, Function<Object, Element> with) {
            if (value instanceof Optional<?> optional && optional.orElseThrow() instanceof Record part) {
                add(part, changed -> with.apply(Optional.of(changed)));
            }
            List<?> items = value instanceof List<?> list ? list : List.of();
            for (int i = 0; i < items.size(); i++) {
                int index = i;
                if (items.get(i) instanceof Record part) {
                    add(part, changed -> with.apply(replaced(items, index, changed)));
                }
                if (items.get(i) instanceof Port port) {
                    List<?> others = items.stream().filter(each -> !((Port) each).network().equals(port.network())).toList();
                    facts.add(new StatedFact("Port", with.apply(others), List.of(new Answer(Optional.empty(), object))));
                }
            }
        }

        /// A reference can name any object of the same type, and a number can be much smaller or larger.
        private List<Answer> answers(Record record, Object value, Function<Object, Element> with) {
            return switch (value instanceof Optional<?> optional ? optional.orElseThrow() : value) {
                case ElementId id -> topology.all(topology.find(id).orElseThrow().getClass())
                        .filter(other -> (other.id().equals(id) && !(record instanceof Port)) || isPossible(record, other))
                        .map(other -> new Answer(Optional.of(other.id()), with.apply(Optional.of(other.id())))).toList();
                case Integer number -> Stream.of(number, number / 8, number * 8)
                        .map(other -> new Answer(Optional.empty(), with.apply(Optional.of(other)))).toList();
                default -> List.of(new Answer(Optional.empty(), object));
            };
        }

        /// A cable ends at a switch of its own network and site. Two nodes cannot have one machine.
        private boolean isPossible(Record record, Element answer) {
            PlaceTree places = PlaceTree.of(topology);
            if (record instanceof Port port && answer instanceof Switch device) {
                return device.carries(port.network()) && places.site(device).equals(places.site(object));
            }
            return object instanceof PhysicalElement || !(answer instanceof Machine);
        }

        private static List<Object> replaced(List<?> items, int index, Object item) {
            List<Object> copy = new ArrayList<>(items);
            copy.set(index, item);
            return copy;
        }
    }
}

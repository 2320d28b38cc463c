package org.quorate.analysis.agents;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.agents.AttributeWriterTable;
import org.quorate.agents.Verb;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.ToldAttributes;
import org.quorate.model.CibRule;
import org.quorate.model.ColocationConstraint;
import org.quorate.model.Element;
import org.quorate.model.LocationConstraint;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;

/// Finds the resources that write the node attributes which a configuration reads.
public final class AttributeUse {

    private final Facts facts;
    private final Set<String> read = new LinkedHashSet<>();

    /// A resource and one attribute that it writes.
    ///
    /// @param value the usual one; empty: it cannot be predicted
    /// @param isService whether the attribute shows the state of a service, so that rules are meant to follow its restart
    public record Writer(String resource, String attribute, Optional<String> value, boolean isService, boolean isEnabled) {}

    public AttributeUse(Facts facts) {
        this.facts = facts;
        facts.topology().elements().stream().flatMap(AttributeUse::readBy).forEach(read::add);
    }

    /// The node attributes that a constraint, or the rules in a resource's settings, read.
    public static Stream<String> readBy(Element element) {
        return switch (element) {
            case LocationConstraint location -> ToldAttributes.asked(location);
            case ColocationConstraint colocation -> colocation.nodeAttribute().stream();
            case Resource resource -> Stream.concat(resource.instanceAttributes().stream(), resource.metaAttributes().stream())
                    .flatMap(set -> set.rule().stream()).flatMap(CibRule::attributes);
            default -> Stream.empty();
        };
    }

    public Set<String> read() {
        return Set.copyOf(read);
    }

    /// The writers of the attributes that the configuration reads.
    public List<Writer> writers() {
        return writers(read);
    }

    /// The writers of some attributes.
    public List<Writer> writers(Set<String> attributes) {
        List<Writer> writers = new ArrayList<>();
        List<String> names = attributes.stream().sorted().toList();
        for (Primitive primitive : facts.topology().all(Primitive.class).toList()) {
            Map<String, String> usual = facts.agent(primitive).attributes();
            List<String> measured = facts.agent(primitive).words(Verb.MEASURES);
            for (String name : names) {
                if (usual.containsKey(name) || measured.stream().anyMatch(pattern -> matches(pattern, name))) {
                    writers.add(new Writer(primitive.name(), name, Optional.ofNullable(usual.get(name)),
                            AttributeWriterTable.isService(facts.agents().describe(primitive.agent())), isEnabled(primitive)));
                }
            }
        }
        return writers;
    }

    private static boolean matches(String pattern, String name) {
        return pattern.startsWith("*") ? name.endsWith(pattern.substring(1)) : name.equals(pattern);
    }

    private boolean isEnabled(Primitive primitive) {
        return !facts.resources().isDisabled(primitive, facts.topology().cluster().resourceDefaults());
    }
}

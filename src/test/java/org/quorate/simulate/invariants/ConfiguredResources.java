package org.quorate.simulate.invariants;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.cib.XmlElement;

/// Reads from a CIB's text what the invariants need, without the model and the scheduler.
final class ConfiguredResources {

    private static final Pattern CONTAINER = Pattern.compile("(.+)-(?:podman|docker|rkt)-(\\d+)");
    private static final Pattern BUNDLE_PART = Pattern.compile("(.+?)-(?:(?:podman|docker|rkt)-\\d+|ip-[\\d.]+|\\d+)");
    private static final Set<String> RESOURCES = Set.of("primitive", "template", "group", "clone", "master", "bundle");

    private final XmlElement cib;
    private final Map<String, XmlElement> resources = new HashMap<>();
    private final Map<String, String> parents = new HashMap<>();

    ConfiguredResources(XmlElement cib) {
        this.cib = cib;
        for (XmlElement resource : cib.all().filter(element -> RESOURCES.contains(element.name())).toList()) {
            resources.put(id(resource), resource);
            resource.children().stream().filter(child -> RESOURCES.contains(child.name()))
                    .forEach(child -> parents.put(id(child), id(resource)));
        }
    }

    private static String id(XmlElement element) {
        return element.attribute("id").orElse("");
    }

    boolean isRemoteNode(String name) {
        return agent(name, "type").equals("remote") && agent(name, "provider").equals("pacemaker");
    }

    private String agent(String resource, String attribute) {
        return lineage(resource).stream().flatMap(each -> each.attribute(attribute).stream()).findFirst().orElse("");
    }

    /// Returns the guest or bundle node that a resource runs.
    Optional<String> nodeIn(String resource) {
        Matcher container = CONTAINER.matcher(resource);
        return container.matches() && !resources.containsKey(resource) ? Optional.of(container.group(1) + "-" + container.group(2))
                : Optional.ofNullable(resources.get(resource)).flatMap(element -> meta(element, "remote-node"));
    }

    /// Whether Pacemaker must fence a lost node before it starts the resource elsewhere.
    boolean requiresFencing(String resource) {
        boolean isBundleConnection = resource.matches(Pattern.quote(owner(resource)) + "-\\d+");
        if (isFencingDisabled() || agent(resource, "class").equals("stonith") || isRemoteNode(resource) || isBundleConnection) {
            return false;
        }
        List<XmlElement> owners = new ArrayList<>(lineage(owner(resource)));
        for (String parent = parents.get(owner(resource)); parent != null; parent = parents.get(parent)) {
            owners.add(resources.get(parent));
        }
        cib.all().filter(element -> element.name().equals("rsc_defaults")).forEach(owners::add);
        String requires = owners.stream().flatMap(owner -> meta(owner, "requires").stream()).findFirst().orElse("fencing");
        return !requires.equals("quorum") && !requires.equals("nothing");
    }

    /// Returns the bundle of an implicit resource, or else the resource itself.
    String owner(String resource) {
        Matcher part = BUNDLE_PART.matcher(resource);
        return !resources.containsKey(resource) && part.matches() ? part.group(1) : resource;
    }

    private List<XmlElement> lineage(String resource) {
        Optional<XmlElement> own = Optional.ofNullable(resources.get(resource));
        return Stream.concat(own.stream(), own.flatMap(element -> element.attribute("template")).map(resources::get).stream()).toList();
    }

    private boolean isFencingDisabled() {
        return value(cib.all().filter(element -> element.name().equals("cluster_property_set")), "stonith-enabled")
                .filter(value -> Set.of("false", "no", "off", "0").contains(value.toLowerCase(Locale.ROOT))).isPresent();
    }

    private static Optional<String> meta(XmlElement owner, String name) {
        return value(owner.children().stream().filter(child -> child.name().equals("meta_attributes")), name);
    }

    private static Optional<String> value(Stream<XmlElement> sets, String name) {
        return sets.flatMap(XmlElement::all).filter(pair -> pair.attribute("name").equals(Optional.of(name)))
                .flatMap(pair -> pair.attribute("value").stream()).findFirst();
    }

    /// Returns the ids of the location constraints that ban a resource from a node by its name.
    List<String> bans(String resource, String node) {
        Map<String, String> ban = Map.of("rsc", resource, "node", node, "score", "-INFINITY");
        return cib.all().filter(element -> element.name().equals("rsc_location") && element.attribute("role").isEmpty())
                .filter(location -> location.attributes().entrySet().containsAll(ban.entrySet())).map(ConfiguredResources::id).toList();
    }
}

package org.quorate.simulate.sweep;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.address.IpAddress;
import org.quorate.analysis.Facts;
import org.quorate.analysis.agents.Prerequisite;
import org.quorate.cib.XmlElement;
import org.quorate.model.LocationConstraint;
import org.quorate.model.NvSet;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.simulate.whatif.state.ClusterCondition;

/// Lists what placement and recovery times depend on: the scheduler's CIB, the running state and the agents' behaviour.
///
/// Addresses, file paths and the parameters of fence devices are omitted. They affect paths and fencing, which a sweep evaluates for
/// every failure. So are the name and the parameters of an agent about which Quorate knows nothing.
public final class Statements {

    private static final Set<String> LISTS = Set.of("nodes", "resources", "constraints", "tags");
    private static final Set<String> IRRELEVANT = Set.of("fencing-topology", "acls", "alerts");
    private static final Set<String> IDENTIFIED =
            Set.of("primitive", "group", "clone", "master", "bundle", "template", "tag", "resource_ref", "obj_ref");
    private static final Set<String> REFERENCES = Set.of("id", "uname", "node", "rsc", "with-rsc", "first", "then", "value");
    private static final Set<String> HOST_OPTIONS = Set.of("server", "remote-addr");
    private static final Set<String> KNOWN_PROVIDERS = Set.of("pacemaker", "heartbeat");
    private static final Pattern WORD = Pattern.compile("[^\\s,;:=]+");

    private final Facts facts;
    private final Map<String, String> nodesByLowerCase = new HashMap<>();
    private final Set<String> referencedIds = new HashSet<>();
    private final List<Statement> all = new ArrayList<>();
    private final List<Statement> utilization = new ArrayList<>();
    private final int configured;
    private boolean readsSpelling;

    public Statements(Facts facts, ClusterCondition start) {
        this.facts = facts;
        facts.nodes().all().forEach(node -> nodesByLowerCase.put(node.name().toLowerCase(Locale.ROOT), node.name()));
        List<XmlElement> sections = start.running().problem().cib().children().stream().filter(each -> each.name().equals("configuration"))
                .flatMap(each -> each.children().stream()).filter(each -> !IRRELEVANT.contains(each.name())).toList();
        sections.forEach(this::scan);
        sections.stream().flatMap(each -> LISTS.contains(each.name()) ? each.children().stream() : Stream.of(each)).forEach(this::addXml);
        facts.resources().all().forEach(this::addResource);
        Prerequisite.all(facts).forEach(each -> add("needs", each.user().name(), each.bringer().name()));
        facts.nodes().all().forEach(node -> add(start.running().node(node.name()).toString(), node.name()));
        configured = all.size();
        all.addAll(utilization);
        start.placement().entrySet().stream().sorted(Map.Entry.comparingByValue())
                .forEach(each -> all.add(Statement.ofInstance(start.running(), each.getKey(), each.getValue())));
    }

    /// Returns none if a rule depends on the spelling of names, because no two names are then interchangeable.
    List<Statement> all() {
        return readsSpelling ? List.of() : all;
    }

    /// Returns the statements that depend neither on where resources run, nor on their sizes and those of the nodes.
    public List<Statement> withoutUtilization() {
        return all.subList(0, configured);
    }

    /// Whether a rule depends on the spelling of names.
    public boolean readsSpelling() {
        return readsSpelling;
    }

    private void scan(XmlElement element) {
        Map<String, String> attributes = element.attributes();
        Optional.ofNullable(attributes.get("id-ref")).ifPresent(referencedIds::add);
        String attribute = attributes.getOrDefault("attribute", attributes.getOrDefault("score-attribute", ""));
        boolean readsName = attribute.equals("#uname") || attribute.equals("#id");
        readsSpelling |= attribute.contains("%") || !attributes.getOrDefault("value-source", "literal").equals("literal")
                || (readsName && !List.of("eq", "ne").contains(attributes.getOrDefault("operation", "")));
        element.children().forEach(this::scan);
    }

    private void add(String form, String... names) {
        all.add(new Statement(form, List.of(names)));
    }

    private void addResource(Resource resource) {
        facts.locations().of(resource).stream().filter(each -> each.subject() instanceof LocationConstraint.Pattern)
                .forEach(each -> add("matches " + each.name(), resource.name()));
        if (resource instanceof Primitive primitive) {
            add(primitive.times() + " " + primitive.machine().isPresent(), resource.name());
        }
    }

    private void addXml(XmlElement element) {
        StringBuilder form = new StringBuilder();
        List<String> names = new ArrayList<>();
        write(element, false, form, names);
        all.add(new Statement(form.toString(), names));
    }

    private void write(XmlElement element, boolean isInPrimitive, StringBuilder form, List<String> names) {
        boolean isPrimitive = element.name().equals("primitive");
        String id = element.attributes().getOrDefault("id", "");
        boolean isOpaque = isPrimitive && hasUnknownAgent(id);
        form.append('<').append(element.name());
        element.attributes().forEach((key, value) -> {
            if (isRelevant(element, key, value, isInPrimitive) && !(isOpaque && key.equals("type"))) {
                form.append(' ').append(key).append('=').append(REFERENCES.contains(key) ? withoutNames(value, names) : value);
            }
        });
        boolean omitsParameters = isOpaque || (isPrimitive && onlyFences(id));
        for (XmlElement child : element.children()) {
            if (child.name().equals("utilization")) {
                addUtilization(element.attributes().getOrDefault("uname", id), child);
            } else if (!omitsParameters || !child.name().equals("instance_attributes")) {
                write(child, isInPrimitive || isPrimitive, form, names);
            }
        }
        form.append('>');
    }

    private void addUtilization(String owner, XmlElement amounts) {
        StringBuilder form = new StringBuilder();
        List<String> names = new ArrayList<>(List.of(owner));
        write(amounts, false, form, names);
        utilization.add(new Statement(form.toString(), names));
    }

    /// Pacemaker's own agents and those of the resource-agents package are known even without a description.
    private boolean hasUnknownAgent(String resource) {
        return facts.resources().find(resource).orElse(null) instanceof Primitive primitive && !facts.isFenceDevice(primitive)
                && primitive.agent().provider().filter(KNOWN_PROVIDERS::contains).isEmpty()
                && facts.agents().describe(primitive.agent()).isEmpty();
    }

    /// Resources wait for a device that also unfences, so its targets count.
    private boolean onlyFences(String resource) {
        return facts.fencing().device(resource).filter(device -> !NvSet.names(device.primitive().metaAttributes(), "provides")).isPresent();
    }

    private boolean isRelevant(XmlElement element, String key, String value, boolean isInPrimitive) {
        return switch (key) {
            case "id" -> IDENTIFIED.contains(element.name()) || referencedIds.contains(value);
            case "value" -> !isInPrimitive || !element.name().equals("nvpair") || !isAddressOrPath(element, value);
            default -> !key.equals("description");
        };
    }

    private static boolean isAddressOrPath(XmlElement pair, String value) {
        return HOST_OPTIONS.contains(pair.attributes().getOrDefault("name", "")) || value.startsWith("/")
                || IpAddress.parse(value).isPresent();
    }

    private String withoutNames(String value, List<String> names) {
        return WORD.matcher(value).replaceAll(match -> {
            String word = match.group();
            String name = facts.resources().find(word).isPresent() ? word : nodesByLowerCase.get(word.toLowerCase(Locale.ROOT));
            if (name == null) {
                return "$0";
            }
            names.add(name);
            return name.equals(word) ? "<>" : "<$0>";
        });
    }
}

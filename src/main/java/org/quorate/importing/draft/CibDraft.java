package org.quorate.importing.draft;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.cib.CibPositions;
import org.quorate.cib.XmlElement;
import org.quorate.finding.FileProblem;
import org.quorate.finding.Severity;
import org.quorate.finding.SourceEntry;
import org.quorate.model.ClusterPart;
import org.quorate.model.Ordered;
import org.quorate.model.Sbd;
import org.quorate.text.Identifiers;

/// A CIB that is put together section by section, with what could not be understood and what the text cannot say.
public final class CibDraft {

    private static final List<String> SECTIONS =
            List.of("crm_config", "nodes", "resources", "constraints", "fencing-topology", "tags", "acls",
                    "alerts", "rsc_defaults", "op_defaults");
    private static final List<String> ALWAYS = List.of("crm_config", "nodes", "resources", "constraints");
    /// what the id of a constraint or level is made of
    private static final List<String> NAMING = List.of("ticket", "first", "then", "rsc", "rsc-pattern", "with-rsc", "node", "kind", "score",
            "target", "target-pattern", "target-attribute", "target-value", "index");
    private static final String SCHEMA = "pacemaker-3.9";
    /// the last one that has `<master>` and its roles
    private static final String OLD_SCHEMA = "pacemaker-3.0";

    private final Map<String, Part> sections = new LinkedHashMap<>();
    private final List<FileProblem> problems = new ArrayList<>();
    private final LineLedger lines = new LineLedger();
    private final Map<String, Part> resources = new HashMap<>();
    private final Set<ClusterPart> unknown = EnumSet.noneOf(ClusterPart.class);
    private final Map<String, String> newIds = new LinkedHashMap<>();
    private final List<SourceEntry> validatedCommands = new ArrayList<>();
    private String name = "";
    private String corosync = "";
    private Optional<Sbd> sbd = Optional.empty();

    public CibDraft() {
        SECTIONS.forEach(section -> sections.put(section, new Part(section)));
    }

    /// One for a text that need not be a whole CIB: each part is unknown until the text [#says] it.
    public static CibDraft ofParts() {
        CibDraft draft = new CibDraft();
        SECTIONS.forEach(section -> draft.unknown.addAll(ClusterPart.in(section)));
        return draft;
    }

    public void says(ClusterPart part) {
        unknown.remove(part);
    }

    public void lacks(ClusterPart part) {
        unknown.add(part);
    }

    public List<ClusterPart> unknown() {
        return List.copyOf(unknown);
    }

    /// Notes the name of the cluster, which a CIB does not need to have.
    public void name(String cluster) {
        name = cluster;
    }

    /// empty: the text does not say it
    public String name() {
        return name;
    }

    /// Notes what the text says of corosync.
    ///
    /// @param conf the text of a corosync.conf; empty: nothing
    public void corosync(String conf) {
        corosync = conf;
    }

    public String corosync() {
        return corosync;
    }

    public void sbd(Sbd settings) {
        sbd = Optional.of(settings);
    }

    public Optional<Sbd> sbd() {
        return sbd;
    }

    public void renamed(String formerId, String id) {
        newIds.put(formerId, id);
    }

    /// Returns the id of each object that a command renamed, by its former id.
    public Map<String, String> newIds() {
        return Ordered.copyOf(newIds);
    }

    public Part section(String name) {
        return Optional.ofNullable(sections.get(name)).orElseThrow();
    }

    /// The record of what became of each line.
    public LineLedger lines() {
        return lines;
    }

    public void validatedByPcs(int line) {
        validatedCommands.add(SourceEntry.start(SourceEntry.Owner.VALIDATED_COMMAND, "", line));
    }

    /// Adds a line that is not understood.
    public void unread(int line, String text) {
        lines.notUnderstood(line, line, text, LineLedger.ALL_PARTS);
    }

    /// Adds what has to be known about the text.
    public void tell(Severity severity, int line, String sentence) {
        if (severity == Severity.ERROR) {
            lines.rejected(line, line, sentence, LineLedger.ALL_PARTS);
        } else {
            problems.add(new FileProblem(severity, line, 0, sentence));
        }
    }

    public List<FileProblem> problems() {
        return Stream.of(lines.errors(), lines.warnings(), problems).flatMap(List::stream).toList();
    }

    /// Marks as unknown what the lines that were not applied may have changed.
    public void forgetUncertain(List<String> text) {
        unknown.addAll(lines.affected());
        // a few rules trust each property that is there, even if the list is incomplete
        Set<String> named = Set.copyOf(List.of(lines.rejectedText(text).split("[^\\w-]+")));
        for (Part set : section("crm_config").children()) {
            set.children().stream().filter(pair -> pair.get("name").filter(named::contains).isPresent()).toList().forEach(pair -> {
                set.remove(pair);
                unknown.add(ClusterPart.PROPERTIES);
            });
        }
    }

    /// Drops the settings of each file that a command edits.
    public void forgetEditedFiles() {
        if (lines.hasSkipped(SkipReason.EDITS_COROSYNC_CONF)) {
            corosync = "";
            unknown.add(ClusterPart.QUORUM_DEVICES);
        }
        if (lines.hasSkipped(SkipReason.EDITS_SBD_SETTINGS)) {
            sbd = Optional.empty();
        }
    }

    /// Adds a resource, a template included, that others may take in.
    public Part resource(Part parent, String element, String id) {
        Part resource = parent.add(element).set("id", id);
        resources.put(id, resource);
        return resource;
    }

    /// Moves a resource into the group, clone or bundle that names it, before what that has already.
    ///
    /// @param line that names it; 0: it is not known
    public void move(String id, Part into, int position, int line) {
        Part resource = resources.get(id);
        if (resource == null) {
            tell(Severity.ERROR, line, "%s has the member %s, which is not defined in the text.".formatted(into.get("id").orElse(""), id));
        } else if (resource.has(into)) {
            tell(Severity.ERROR, line, "%s is a member of itself.".formatted(id));
        } else {
            section("resources").remove(resource);
            into.insert(Math.min(position, into.children().size()), resource);
        }
    }

    /// @param nodeIds the ids that corosync.conf has, by name; a node without one gets the next free number
    public XmlElement cib(Map<String, String> nodeIds) {
        number(nodeIds);
        nameRest();
        Part cib = new Part("cib");
        Part configuration = cib.add("configuration");
        sections.values().stream().filter(section -> ALWAYS.contains(section.name()) || !section.children().isEmpty())
                .forEach(configuration::add);
        return cib.set("validate-with", schema(cib.element())).element();
    }

    /// Lists the lines of its objects and options. Call [#cib] first, which completes the ids.
    public List<SourceEntry> positions() {
        CibPositions positions = new CibPositions("");
        sections.values().forEach(section -> section.record(positions, 0));
        return Stream.concat(positions.entries().stream(), validatedCommands.stream()).toList();
    }

    /// The schema that is taken for a configuration that names none.
    public static String schema(XmlElement element) {
        boolean old = element.all().anyMatch(each -> each.name().equals("master")
                || each.attributes().entrySet().stream().anyMatch(each2 -> each2.getKey().endsWith("role") && isOldRole(each2.getValue())));
        return old ? OLD_SCHEMA : SCHEMA;
    }

    private static boolean isOldRole(String role) {
        return role.equals("Master") || role.equals("Slave");
    }

    private void number(Map<String, String> nodeIds) {
        List<String> used = new ArrayList<>(nodeIds.values());
        section("nodes").children().forEach(node -> node.get("id").ifPresent(used::add));
        int next = 1;
        for (Part node : section("nodes").children()) {
            if (node.get("id").isPresent()) {
                continue;
            }
            String known = nodeIds.get(node.get("uname").orElse(""));
            while (known == null && used.contains(Integer.toString(next))) {
                next++;
            }
            String id = known == null ? Integer.toString(next) : known;
            used.add(id);
            node.set("id", id);
        }
    }

    /// Constraints and levels without an id, which pcs leaves out without `--full`, get those that pcs would give.
    private void nameRest() {
        Set<String> used = new HashSet<>();
        sections.values().forEach(section -> section.children().forEach(child -> child.get("id").ifPresent(used::add)));
        for (Part part : Stream.of("constraints", "fencing-topology").flatMap(section -> section(section).children().stream()).toList()) {
            if (part.get("id").isEmpty()) {
                String wanted = Stream.concat(Stream.of(part.name().equals("fencing-level") ? "fl" : part.name().replace("rsc_", "")),
                        NAMING.stream().flatMap(attribute -> part.get(attribute).stream())).collect(Collectors.joining("-"))
                        .replaceAll("[^A-Za-z0-9._-]", "");
                String id = Identifiers.unique(wanted, 1, used::add);
                part.set("id", id);
            }
        }
    }
}

package org.quorate.importing.pcs.command;

import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.quorate.cib.XmlText;
import org.quorate.finding.Severity;
import org.quorate.importing.draft.CibDraft;
import org.quorate.model.ClusterPart;

/// The configuration that the commands so far have built, and how much of the cluster they describe.
final class ClusterState {

    static final String[] RESOURCES = {"primitive", "group", "clone", "bundle"};

    private final Journal journal = new Journal();
    private final Cib cib = new Cib(journal);
    private final Notes notes = new Notes(journal);
    private final CorosyncSettings corosync = new CorosyncSettings(journal);
    private final Element sbd = new Element(journal, "sbd");
    private final Map<String, String> authenticatedAddresses = new HashMap<>();
    private final Set<ClusterPart> described = EnumSet.noneOf(ClusterPart.class);
    private final Set<ClusterPart> incomplete = EnumSet.noneOf(ClusterPart.class);
    private final DefaultMonitors defaultMonitors = new DefaultMonitors();
    private final Set<Element> withAgentOperations = new HashSet<>();
    private final Set<Release> releases = EnumSet.noneOf(Release.class);
    private final Map<String, Integer> firstReferences = new LinkedHashMap<>();
    private final Set<String> createdLate = new HashSet<>();
    private final Set<Integer> validatedLines = new HashSet<>();
    private final boolean startsEmpty;
    private final Set<String> neverCreated;

    /// A release of pcs that a command's syntax reveals.
    enum Release {
        PCS_0_9, PCS_0_12
    }

    /// @param neverCreated ids that are known not to exist, from an earlier pass over the same commands
    ClusterState(boolean startsEmpty, Set<String> neverCreated) {
        this.startsEmpty = startsEmpty;
        this.neverCreated = Set.copyOf(neverCreated);
        journal.commit();
    }

    Journal journal() {
        return journal;
    }

    Cib cib() {
        return cib;
    }

    Notes notes() {
        return notes;
    }

    CorosyncSettings corosync() {
        return corosync;
    }

    /// Holds the options of SBD, with a child for each disk and one for the disk header.
    Element sbd() {
        return sbd;
    }

    void authenticate(String host, String address) {
        journal.put(authenticatedAddresses, host, address);
    }

    /// Returns the address that pcs uses for a host if a command specifies none.
    String defaultAddress(String host) {
        return authenticatedAddresses.getOrDefault(host, host);
    }

    void reveals(Release release) {
        journal.add(releases, release);
    }

    boolean uses(Release release) {
        return releases.contains(release);
    }

    /// Records that the commands configure a part, and are therefore assumed to contain all of it.
    void describes(ClusterPart part) {
        journal.add(described, part);
    }

    /// Returns a section that the current command configures.
    Element configure(String section) {
        ClusterPart.in(section).forEach(this::describes);
        return cib.section(section);
    }

    /// Records that pcs adds operations from the agent's metadata, which depend on the agent's release.
    void getsAgentOperations(Element primitive) {
        journal.add(withAgentOperations, primitive);
    }

    /// Records that pcs compares the names in the current command with the metadata of the agent or of Pacemaker, unless it is forced.
    void validatesNames(Arguments words) {
        if (!words.isForced()) {
            journal.add(validatedLines, journal.line());
        }
    }

    DefaultMonitors defaultMonitors() {
        return defaultMonitors;
    }

    boolean hasAgentOperations(Element primitive) {
        return withAgentOperations.contains(primitive);
    }

    Element resource(String id) {
        return cib.require(id, "a resource", RESOURCES);
    }

    /// Returns the resource that a command changes, or nothing if it can be a resource that was created outside the text.
    Optional<Element> resourceToChange(String id) {
        if (startsEmpty || corosync.isSetUp() || cib.find(id).isPresent() || cib.wasDeleted(id) || !XmlText.isName(id)) {
            return Optional.of(resource(id));
        }
        journal.add(incomplete, ClusterPart.RESOURCES);
        journal.add(incomplete, ClusterPart.FENCE_DEVICES);
        notes.warn("No earlier command creates %s, so the change to it is not imported. The cluster's resources are treated as unknown."
                .formatted(id));
        return Optional.empty();
    }

    /// Returns the resource that a constraint, level or tag refers to, or nothing if no command has created it yet.
    Optional<Element> reference(String id) {
        if (cib.isLoaded() || cib.find(id).isPresent() || cib.wasDeleted(id) || neverCreated.contains(id)) {
            return Optional.of(resource(id));
        }
        Refusal.unless(XmlText.isName(id), "'%s' is not a valid resource id", id);
        // Listings of constraints and of resources can come in any order, but a script must create a resource first.
        boolean isScript = described.contains(ClusterPart.RESOURCES);
        journal.put(firstReferences, id, firstReferences.getOrDefault(id, isScript ? notes.line() : 0));
        return Optional.empty();
    }

    /// Reports earlier references to a resource that the current command creates.
    void created(Element resource) {
        int line = firstReferences.getOrDefault(resource.id(), 0);
        journal.put(firstReferences, resource.id(), null);
        if (line > 0) {
            notes.warn(line,
                    "pcs refuses this command: %s is created later. It is read as if it came after that.".formatted(resource.id()));
            // The resource may have existed before if all commands are printed, or if one has changed a resource from outside the text.
            if (!validatedLines.isEmpty() && !incomplete.contains(ClusterPart.RESOURCES)) {
                journal.add(createdLate, resource.id());
            }
        }
    }

    /// Returns the ids that commands refer to and that cannot exist, because the text creates them later, or builds the whole cluster
    /// without them.
    Set<String> missingResources() {
        Set<String> missing = new HashSet<>(createdLate);
        missing.addAll(corosync.isSetUp() && described.contains(ClusterPart.RESOURCES) ? firstReferences.keySet() : Set.of());
        return missing;
    }

    /// Discards the whole configuration.
    void reset() {
        cib.clear();
        corosync.clear();
        sbd.children("settings").forEach(Element::remove);
        notes.resolveAll("");
        List.copyOf(firstReferences.keySet()).forEach(id -> journal.put(firstReferences, id, null));
        journal.clear(described);
        journal.clear(incomplete);
    }

    void writeTo(CibDraft draft) {
        defaultMonitors.add(this);
        cib.writeTo(draft);
        corosync.writeTo(draft);
        if (corosync.isSetUp()) {
            // A quorum device is usually added later, in a separate step.
            draft.lacks(ClusterPart.QUORUM_DEVICES);
        }
        validatedLines.forEach(draft::validatedByPcs);
        described.forEach(draft::says);
        incomplete.forEach(draft::lacks);
        draft.says(ClusterPart.PARAMETERS);
        if (cib.section("resources").descendants("primitive").stream().noneMatch(this::hasAgentOperations)) {
            draft.says(ClusterPart.OPERATIONS);
        } else {
            draft.lacks(ClusterPart.OPERATIONS);
        }
        firstReferences.forEach((id, line) -> {
            if (line > 0) {
                draft.tell(Severity.WARNING, line, undefinedReference(id));
            }
        });
    }

    static String undefinedReference(String id) {
        return "The text does not create %s. pcs refuses this reference unless the cluster has %s.".formatted(id, id);
    }
}

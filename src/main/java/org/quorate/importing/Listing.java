package org.quorate.importing;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.cib.CibPositions;
import org.quorate.cib.XmlText;
import org.quorate.finding.FileProblem;
import org.quorate.finding.Severity;
import org.quorate.finding.SourceEntry;
import org.quorate.finding.UnusableFileException;
import org.quorate.importing.ansible.HaClusterVariables;
import org.quorate.importing.ansible.InventoryText;
import org.quorate.importing.crmsh.CrmConfiguration;
import org.quorate.importing.draft.CibDraft;
import org.quorate.importing.draft.OmittedLines;
import org.quorate.importing.pcs.ClusterConfig;
import org.quorate.importing.pcs.PcsCommands;
import org.quorate.importing.pcs.PcsJson;
import org.quorate.importing.pcs.PcsSession;
import org.quorate.importing.pcs.PcsStatus;
import org.quorate.model.ClusterNode;
import org.quorate.model.ClusterPart;
import org.quorate.model.Sbd;

/// What a tool printed for people to read, as a CIB.
///
/// @param cib         its text
/// @param clusterName empty: it is not said
/// @param corosync    what it says of corosync, as a corosync.conf; empty: nothing
/// @param unknown     the parts that it is silent about
/// @param problems    what the listing cannot say, and what was not understood
/// @param omittedLines the lines that were not understood
record Listing(String cib, String clusterName, String corosync, Optional<Sbd> sbd, List<ClusterPart> unknown,
        List<FileProblem> problems, OmittedLines omittedLines, Supplier<List<SourceEntry>> positions) {

    /// @param files   of one form: the outputs of several commands say together what one of all would
    /// @param members of corosync.conf, which has the ids of the nodes
    /// @throws UnusableFileException if a line is not understood, unless that may be
    static Listing of(List<NamedText> files, List<ClusterNode> members, UnreadLines unread) throws UnusableFileException {
        Form form = Form.of(files.getFirst().text());
        String text = files.stream().map(file -> InventoryText.asYaml(file.text()).lines().collect(Collectors.joining("\n")))
                .collect(Collectors.joining(form == Form.HA_CLUSTER ? "\n---\n" : "\n\n"));
        // In YAML, three dots end a document.
        boolean isShortened = form != Form.HA_CLUSTER && Omissions.areIn(text);
        String readable = isShortened ? Omissions.without(text) : text;
        CibDraft draft = draft(form, readable);
        draft.lines().close(readable.lines().toList());
        if (isShortened) {
            Omissions.warnings(text).forEach(warning -> draft.tell(warning.severity(), warning.line(), warning.message()));
            Omissions.parts(text).forEach(draft::lacks);
        }
        List<FileProblem> problems = draft.problems().stream().map(problem -> placed(problem, files)).toList();
        Optional<FileProblem> error = problems.stream().filter(problem -> problem.severity() == Severity.ERROR).findFirst();
        if (unread == UnreadLines.REFUSED && error.isPresent()) {
            throw new UnreadLinesException(error.get().file(), problems);
        }
        if (unread != UnreadLines.NO_EFFECT) {
            draft.forgetUncertain(text.lines().toList());
        }
        draft.forgetEditedFiles();
        Map<String, String> ids = new HashMap<>();
        members.forEach(node -> node.nodeId().ifPresent(id -> ids.put(node.name(), id)));
        Optional<FileProblem> pairing = UnnamedNodes.pair(draft, members).map(problem -> problem.in(files.getFirst().name()));
        boolean counted = ids.isEmpty() && form != Form.HA_CLUSTER
                && draft.section("nodes").children().stream().anyMatch(node -> node.get("id").isEmpty());
        List<ClusterPart> unknown = draft.unknown().stream()
                .filter(part -> members.isEmpty() || part != ClusterPart.NODES && part != ClusterPart.QUORUM_DEVICES).toList();
        String lacking = unknown.stream().map(ClusterPart::words).collect(Collectors.joining(", "));
        String unsaid =
                unsaid(form)
                        + (lacking.isEmpty() ? ""
                                : " Unknown: %s.".formatted(lacking))
                        + (form == Form.HA_CLUSTER && unknown.contains(ClusterPart.NODES) ? " Add the inventory for the nodes." : "")
                        + (counted ? " Node IDs are assumed to count from 1; add corosync.conf for the real IDs." : "");
        return new Listing(XmlText.of(draft.cib(ids)), draft.name(), draft.corosync(), draft.sbd(), unknown, Stream.of(
                problems.stream().map(Listing::warning), pairing.stream(), skippedLines(draft, files).stream(),
                Stream.of(new FileProblem(Severity.INFO, 0, 0, unsaid, files.getFirst().name()))).flatMap(each -> each).toList(),
                draft.lines().omitted(),
                () -> placed(form == Form.SECTIONS ? CibPositions.of("", Sections.document(text)) : draft.positions(), files));
    }

    /// Maps lines of the joined text to lines of its files.
    private static List<SourceEntry> placed(List<SourceEntry> entries, List<NamedText> files) {
        NavigableMap<Integer, String> offsets = offsets(files);
        return entries.stream().map(entry -> {
            Map.Entry<Integer, String> file = offsets.lowerEntry(entry.line());
            return entry.movedTo(file.getValue(), entry.line() - file.getKey());
        }).toList();
    }

    /// Returns the names of the files, by the number of lines that precede each in the joined text.
    private static NavigableMap<Integer, String> offsets(List<NamedText> files) {
        NavigableMap<Integer, String> offsets = new TreeMap<>();
        int offset = 0;
        for (NamedText file : files) {
            offsets.put(offset, file.name());
            offset += (int) file.text().lines().count() + 1;
        }
        return offsets;
    }

    private static List<FileProblem> skippedLines(CibDraft draft, List<NamedText> files) {
        List<FileProblem> messages = new ArrayList<>();
        int offset = 0;
        for (NamedText file : files) {
            List<String> lines = file.text().lines().toList();
            draft.lines().skippedLines(lines, offset).forEach(message -> messages.add(message.in(file.name())));
            offset += lines.size() + 1;
        }
        return messages;
    }

    /// from a line of the joined text to one of its file
    private static FileProblem placed(FileProblem problem, List<NamedText> files) {
        Map.Entry<Integer, String> file = offsets(files).lowerEntry(Math.max(1, problem.line()));
        return new FileProblem(problem.severity(), problem.line() - file.getKey(), problem.column(), problem.message(), file.getValue(),
                problem.isAboutStatus());
    }

    private static CibDraft draft(Form form, String text) {
        return switch (form) {
            case SECTIONS -> Sections.read(text);
            case PCS_STATUS -> PcsStatus.read(text);
            case PCS_COMMANDS -> PcsCommands.read(text);
            case PCS -> PcsSession.read(text);
            case PCS_JSON -> PcsJson.read(text);
            case HA_CLUSTER -> HaClusterVariables.read(text);
            case CRMSH -> CrmConfiguration.read(text);
            case COROSYNC -> ClusterConfig.read(text);
            default -> throw new IllegalArgumentException(form + " is no listing");
        };
    }

    private static FileProblem warning(FileProblem problem) {
        return problem.severity() == Severity.ERROR
                ? new FileProblem(Severity.WARNING, problem.line(), problem.column(), problem.message(), problem.file())
                : problem;
    }

    private static String unsaid(Form form) {
        return switch (form) {
            case SECTIONS -> "The input has only sections of a CIB. For the complete CIB, run 'cibadmin --query'.";
            case PCS_STATUS -> "The input is cluster status, not configuration. Only node, resource and agent names are imported. "
                    + "Where the resources run is ignored.";
            case PCS_COMMANDS -> "The commands were imported, not run.";
            case PCS -> "'pcs config' omits ACLs, templates, node attributes, node utilization "
                    + "and a resource's second attribute set. Import the CIB to include them.";
            case COROSYNC -> "'pcs cluster config' omits logging, node votes and two_node. The pcs default is assumed for two_node.";
            case HA_CLUSTER -> "Only the ha_cluster variables are imported. Other roles and tasks in the playbook are ignored.";
            case PCS_JSON -> "pcs JSON omits ACLs, templates and any section that was not printed. Import the CIB to include them.";
            default -> "crmsh syntax omits the IDs of attribute sets and operations. Import the CIB to keep them.";
        };
    }
}

package org.quorate.spreadsheet;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.failover.FailoverPairs;
import org.quorate.analysis.nodes.Node;
import org.quorate.compose.hosts.MachineKind;
import org.quorate.finding.FileProblem;
import org.quorate.finding.Severity;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.ClusterNode;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.FencingLevel;
import org.quorate.model.RemoteNodeEntry;
import org.quorate.model.Switch;
import org.quorate.model.Term;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// The result of merging the tables of a file into a design by name. Nothing is deleted.
///
/// @param design   with every value that has no error; the same instance if nothing has changed
/// @param problems errors for invalid values, warnings for valid ones that were skipped, and info on what has no place in a design
/// @param rows     the rows that the user can include or exclude
/// @param isPastLimit whether reading stopped at a limit, so that nothing is imported
public record SheetImport(Design before, Design design, List<FileProblem> problems, List<Row> rows, boolean isPastLimit) {

    public SheetImport {
        problems = List.copyOf(problems);
        rows = List.copyOf(rows);
    }

    /// @param table    the index among the given tables
    /// @param kind     empty: the row is not imported
    /// @param proposed whether the row is imported unless the user excludes it
    public record Row(int table, int line, String name, Optional<MachineKind> kind, boolean proposed) {}

    public static SheetImport of(Design design, Facts facts, List<TableChoices> tables) {
        try {
            return new TablesImport(tables, design, facts).into(design, facts);
        } catch (UnusableFileException pastLimit) {
            return new SheetImport(design, design, pastLimit.problems().stream().map(each -> each.in(pastLimit.file())).toList(), List.of(),
                    true);
        }
    }

    public boolean hasErrors() {
        return problems.stream().anyMatch(problem -> problem.severity() == Severity.ERROR);
    }

    /// Whether the import adds objects, but the design still has no cluster node.
    public boolean lacksClusterNodes() {
        return design.topology().all(ClusterNode.class).findAny().isEmpty() && !rows.isEmpty() && !added().isEmpty();
    }

    /// Counts the new objects, as in `40 hosts and 4 racks`; empty if there are none.
    public String added() {
        Map<Term, Long> counts =
                design.topology().elements().stream().filter(element -> !before.topology().elements().contains(element.id()))
                        .filter(element -> !(element instanceof RemoteNodeEntry))
                        .collect(Collectors.groupingBy(this::term,
                                LinkedHashMap::new, Collectors.counting()));
        List<String> parts = new ArrayList<>();
        counts.forEach((term, count) -> parts.add(term.counted(count)));
        long uplinks = uplinks(design) - uplinks(before);
        if (uplinks > 0) {
            parts.add(Count.of(uplinks, "uplink"));
        }
        long pairs = newPairs();
        if (pairs > 0) {
            parts.add(Count.of(pairs, "failover pair"));
        }
        return Names.listed(parts);
    }

    private static long uplinks(Design design) {
        return design.topology().all(Switch.class).mapToLong(device -> device.uplinks().size()).sum();
    }

    private long newPairs() {
        Facts facts = Facts.of(design.topology());
        FailoverPairs old = new FailoverPairs(Facts.of(before.topology()));
        FailoverPairs now = new FailoverPairs(facts);
        return facts.nodes().all().stream().map(Node::name)
                .filter(node -> now.partner(node).isPresent() && !now.partner(node).equals(old.partner(node))).count() / 2;
    }

    /// The existing switches that get another place.
    public List<String> movedSwitches() {
        return before.topology().all(Switch.class)
                .filter(old -> design.topology().find(old.id(), Switch.class).filter(now -> !now.place().equals(old.place())).isPresent())
                .map(Switch::name).toList();
    }

    /// The existing fence devices and levels that follow the new values.
    public List<String> changedFencing() {
        return Stream.<Element>concat(before.topology().fenceDevices(), before.topology().all(FencingLevel.class))
                .filter(old -> !design.topology().find(old.id()).equals(Optional.of(old))).map(Element::name).toList();
    }

    private Term term(Element element) {
        Term term = Term.of(element, design.topology());
        return term == Term.CONNECTION ? Term.REMOTE_NODE : term;
    }
}

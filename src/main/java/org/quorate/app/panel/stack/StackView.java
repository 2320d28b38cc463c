package org.quorate.app.panel.stack;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.nodes.Node.Kind;
import org.quorate.app.widget.words.RoleWords;
import org.quorate.simulate.Placement;

/// The nodes that are shown side by side: the selected one, the cluster node that holds its connection, and an example of each kind that is
/// missing. Remote nodes stand left of the cluster node that holds them, guest nodes right of it.
///
/// @param selected the one that it is about
record StackView(List<StackColumn> columns, Node selected) {

    StackView {
        columns = List.copyOf(columns);
    }

    /// @param selected empty: the first node
    /// @param wide     whether more than the node and its partner have room
    /// @return empty when there is no node at all
    static Optional<StackView> of(Facts facts, Placement placement, Optional<Node> selected, boolean wide) {
        return selected.or(() -> facts.nodes().all().stream().findFirst()).map(node -> {
            List<Node> nodes = new Neighbours(facts, placement).of(node, wide);
            return new StackView(nodes.stream().map(each -> StackColumn.of(each, facts, placement)).toList(), node);
        });
    }

    private record Neighbours(Facts facts, Placement placement) {

        List<Node> of(Node selected, boolean wide) {
            if (!selected.isClusterNode()) {
                return row(selected, wide);
            }
            Predicate<Node> held = node -> holder(node).filter(selected::equals).isPresent();
            return wide
                    ? first(Kind.GUEST, held).or(() -> first(Kind.REMOTE, held)).map(end -> row(end, true))
                            .orElseGet(() -> beside(selected, Kind.GUEST))
                    : Stream.concat(Stream.of(selected), other(selected).stream()).toList();
        }

        /// A remote or guest node, the one that holds it, and wide: the same of the other kind.
        private List<Node> row(Node end, boolean wide) {
            List<Node> row = new ArrayList<>(List.of(end));
            holder(end).ifPresent(
                    core -> row.addAll(wide ? beside(core, end.kind() == Kind.GUEST ? Kind.REMOTE : Kind.GUEST) : List.of(core)));
            return end.kind() == Kind.GUEST ? row.reversed() : row;
        }

        /// A cluster node, and what stands beside it with an example of a kind at the end: best one that another cluster node holds.
        private List<Node> beside(Node core, Kind kind) {
            Optional<Node> elsewhere = first(kind, node -> holder(node).filter(holder -> !holder.equals(core)).isPresent());
            Optional<Node> example = elsewhere.or(() -> first(kind, node -> holder(node).isPresent()));
            Optional<Node> next = elsewhere.flatMap(this::holder).or(() -> example.isPresent() ? Optional.empty() : other(core));
            return Stream.of(Optional.of(core), next, example).flatMap(Optional::stream).toList();
        }

        private Optional<Node> first(Kind kind, Predicate<Node> which) {
            return facts.nodes().of(kind).filter(which).findFirst();
        }

        private Optional<Node> other(Node than) {
            return facts.nodes().clusterNodes().stream().filter(node -> !node.equals(than)).findFirst();
        }

        private Optional<Node> holder(Node node) {
            return RoleWords.holder(node, facts, placement).flatMap(facts.nodes()::find);
        }
    }

    /// Whether it has cluster nodes that talk to each other.
    boolean hasRing() {
        return columns.stream().filter(column -> column.node().isClusterNode()).count() > 1;
    }

    /// The number of the note on connections to remote and guest nodes. That on the ring comes first.
    String connectionNote() {
        return hasRing() ? "2" : "1";
    }
}

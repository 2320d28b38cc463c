package org.quorate.compose.services;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.work.Lazy;
import org.quorate.compose.Fresh;
import org.quorate.model.Constraint;
import org.quorate.model.ElementId;
import org.quorate.model.Foreign;
import org.quorate.model.Resource;
import org.quorate.model.Score;
import org.quorate.model.edit.Edit;

/// The constraints of one kind on the selected resources, as editable rows. Each row has a peer: a node or another resource. Constraints
/// that a row cannot show completely are listed separately and never changed.
public abstract sealed class ConstraintList<C extends Constraint> permits AllowedNodes, ColocatedWith, StartsAfter {

    final ResourceSelection selection;
    private final Class<C> type;
    private final String peerAttribute;
    private final Lazy<Map<String, List<C>>> byOwner = new Lazy<>(this::index);

    /// One constraint of each resource; fewer if the resources differ.
    ///
    /// @param settings the peer first
    public record Row(List<ElementId> constraints, List<Setting> settings, Edit removal) {}

    ConstraintList(ResourceSelection selection, Class<C> type, String peerAttribute) {
        this.selection = selection;
        this.type = type;
        this.peerAttribute = peerAttribute;
    }

    /// The name of the resource that a constraint places or delays. Empty: the constraint does not fit a row.
    abstract Optional<String> owner(C constraint);

    abstract String peer(C constraint);

    abstract C withPeer(C constraint, String peer);

    /// All possible peers, the likeliest first.
    abstract List<String> peers();

    abstract C create(Resource resource, String peer, Fresh fresh);

    /// The settings of a row after its peer.
    abstract List<Setting> settings(List<C> row);

    /// The constraints of this kind that affect the resources, whether or not they fit a row.
    abstract Stream<Constraint> affecting();

    /// The noun for the labels of edits.
    abstract String noun();

    /// Warnings about the rows.
    public List<Advice> advice() {
        return List.of();
    }

    /// Adds to an edit of the rows what has to follow from it.
    Edit completed(Edit edit) {
        return edit;
    }

    /// The rows that all resources have, then the remaining constraints side by side.
    public List<Row> rows() {
        List<List<C>> left = selection.placed().stream().<List<C>>map(resource -> new ArrayList<>(of(resource))).toList();
        List<Row> rows = new ArrayList<>();
        for (C first : List.copyOf(left.getFirst())) {
            if (left.stream().allMatch(each -> find(each, peer(first)).isPresent())) {
                rows.add(row(take(left, each -> find(each, peer(first)))));
            }
        }
        while (left.stream().anyMatch(each -> !each.isEmpty())) {
            rows.add(row(take(left, each -> each.stream().findFirst())));
        }
        return rows;
    }

    private List<C> take(List<List<C>> lists, Function<List<C>, Optional<C>> which) {
        List<C> taken = new ArrayList<>();
        for (List<C> list : lists) {
            which.apply(list).ifPresent(constraint -> {
                list.remove(constraint);
                taken.add(constraint);
            });
        }
        return taken;
    }

    /// The constraints that affect the resources and fit no row.
    public List<Constraint> others() {
        Set<ElementId> shown = selection.placed().stream().flatMap(resource -> of(resource).stream()).map(Constraint::id)
                .collect(Collectors.toSet());
        return affecting().filter(constraint -> !shown.contains(constraint.id())).toList();
    }

    /// The peers that at least one resource has no row for.
    public List<String> candidates() {
        return peers().stream().filter(peer -> selection.placed().stream().anyMatch(resource -> lacks(resource, peer))).toList();
    }

    /// Adds a row for each peer to each resource that has none. Never replaces a row.
    public Edit add(List<String> newPeers) {
        Fresh fresh = selection.draft().fresh();
        List<C> created = selection.placed().stream().flatMap(resource -> newPeers.stream().distinct()
                .filter(peer -> lacks(resource, peer)).map(peer -> create(resource, peer, fresh))).toList();
        return completed(Edit.put("Add %s to %s".formatted(noun(), selection.title()), created));
    }

    /// The constraints of a resource that fit a row.
    List<C> of(Resource resource) {
        return byOwner.get().getOrDefault(resource.name(), List.of());
    }

    boolean lacks(Resource resource, String peer) {
        return find(of(resource), peer).isEmpty();
    }

    private Optional<C> find(List<C> constraints, String peer) {
        return constraints.stream().filter(constraint -> peer(constraint).equals(peer)).findFirst();
    }

    private Map<String, List<C>> index() {
        Map<String, List<C>> index = new HashMap<>();
        selection.draft().all(type).forEach(constraint -> owner(constraint)
                .ifPresent(name -> index.computeIfAbsent(name, _ -> new ArrayList<>()).add(constraint)));
        return index;
    }

    private Row row(List<C> constraints) {
        List<ElementId> ids = constraints.stream().map(Constraint::id).toList();
        Optional<String> peer = common(constraints, this::peer);
        Setting first = new Setting(peerAttribute, peer, () -> Stream.concat(peer.stream(), candidates().stream()).distinct().toList(),
                newPeer -> retarget(constraints, newPeer));
        return new Row(ids, Stream.concat(Stream.of(first), settings(constraints).stream()).toList(),
                completed(Edit.remove("Remove %s of %s".formatted(noun(), selection.title()), ids)));
    }

    private Edit retarget(List<C> row, String peer) {
        Fresh fresh = selection.draft().fresh();
        List<C> changed = selection.placed().stream().filter(resource -> lacks(resource, peer))
                .map(resource -> of(resource).stream().filter(row::contains).findFirst().map(old -> withPeer(old, peer))
                        .orElseGet(() -> create(resource, peer, fresh)))
                .toList();
        return changing(changed);
    }

    /// A setting that reads and writes one attribute of each constraint in a row.
    Setting setting(String attribute, List<C> row, Function<C, String> read, List<String> options, BiFunction<C, String, C> write) {
        Optional<String> value = common(row, read);
        return new Setting(attribute, value, () -> Stream.concat(options.stream(), value.stream()).distinct().toList(),
                text -> changing(
                        row.stream().filter(each -> !read.apply(each).equals(text)).map(each -> write.apply(each, text)).toList()));
    }

    Edit changing(List<C> changed) {
        return completed(Edit.entered("Change %s of %s".formatted(noun(), selection.title()), changed));
    }

    private Optional<String> common(List<C> row, Function<C, String> read) {
        return row.size() < selection.placed().size() ? Optional.empty() : Setting.common(row.stream().map(read));
    }

    /// Whether a constraint has no preserved XML that could change its meaning.
    static boolean isPlain(Foreign foreign) {
        return foreign.elements().isEmpty() && foreign.attributes().keySet().stream().allMatch("description"::equals);
    }

    /// Reads a typed score.
    static Score score(String text) {
        return new Score(text).value().map(Score::of)
                .orElseThrow(() -> new IllegalArgumentException("Enter a whole number, INFINITY or -INFINITY."));
    }
}

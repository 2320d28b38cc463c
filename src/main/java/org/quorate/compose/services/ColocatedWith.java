package org.quorate.compose.services;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.failover.DependentNodes;
import org.quorate.analysis.nodes.Node;
import org.quorate.compose.Fresh;
import org.quorate.model.ColocationConstraint;
import org.quorate.model.ColocationSetConstraint;
import org.quorate.model.Constraint;
import org.quorate.model.ConstraintNames;
import org.quorate.model.Foreign;
import org.quorate.model.Resource;
import org.quorate.model.Score;
import org.quorate.model.edit.Edit;
import org.quorate.text.Names;

/// The colocation constraints in which the selected resources are the dependents.
public final class ColocatedWith extends ConstraintList<ColocationConstraint> {

    static final String PROMOTED = "Promoted";
    private static final String UNPROMOTED = "Unpromoted";
    private static final String ANY_ROLE = "Any role";
    private static final int NAMED = 3;

    public ColocatedWith(ResourceSelection selection) {
        super(selection, ColocationConstraint.class, "with-rsc");
    }

    @Override
    Optional<String> owner(ColocationConstraint constraint) {
        boolean fits = role(constraint.role()).equals(ANY_ROLE) && constraint.nodeAttribute().isEmpty() && isPlain(constraint.foreign())
                && constraint.score().flatMap(Score::value).isPresent() && selection.facts().resources().exists(constraint.with());
        return fits ? Optional.of(constraint.resource()) : Optional.empty();
    }

    @Override
    String peer(ColocationConstraint constraint) {
        return constraint.with();
    }

    @Override
    ColocationConstraint withPeer(ColocationConstraint constraint, String peer) {
        return constraint.withWith(peer);
    }

    @Override
    List<String> peers() {
        return selection.otherResources();
    }

    @Override
    ColocationConstraint create(Resource resource, String peer, Fresh fresh) {
        String name = fresh.wanted(ConstraintNames.colocation(resource.name(), peer));
        return new ColocationConstraint(fresh.id(ColocationConstraint.class, name), name, resource.name(), Optional.empty(), peer,
                selection.isPromotable(peer) ? Optional.of(PROMOTED) : Optional.empty(), Optional.of(Score.INFINITY), Optional.empty(),
                Optional.empty(), Foreign.NONE);
    }

    @Override
    List<Setting> settings(List<ColocationConstraint> row) {
        boolean hasRoles = row.stream().allMatch(each -> selection.isPromotable(each.with()));
        return List.of(
                setting("with-rsc-role", row, each -> role(each.withRole()),
                        hasRoles ? List.of(PROMOTED, UNPROMOTED, ANY_ROLE) : List.of(ANY_ROLE),
                        (each, role) -> each.withWithRole(role.equals(ANY_ROLE) ? Optional.empty() : Optional.of(role))),
                setting("score", row, each -> Score.of(each.weight()).text(), List.of("INFINITY", "1000", "100", "-100", "-INFINITY"),
                        (each, text) -> each.withScore(Optional.of(score(text)))));
    }

    private static String role(Optional<String> written) {
        return switch (written.orElse("Started").toLowerCase(Locale.ROOT)) {
            case "started" -> ANY_ROLE;
            case "promoted", "master" -> PROMOTED;
            case "unpromoted", "slave" -> UNPROMOTED;
            default -> written.orElseThrow();
        };
    }

    /// Whether a role exists only in promotable clones.
    static boolean needsPromotable(Optional<String> role) {
        return Set.of(PROMOTED, UNPROMOTED).contains(role(role));
    }

    @Override
    Stream<Constraint> affecting() {
        return selection.facts().topology().all(Constraint.class).filter(constraint -> switch (constraint) {
            case ColocationConstraint pair -> selection.isMeantBy(pair.resource());
            case ColocationSetConstraint sets -> sets.resources().stream().anyMatch(selection::isMeantBy);
            default -> false;
        });
    }

    @Override
    String noun() {
        return "colocation";
    }

    /// Warns if a primary can run where its dependent cannot.
    @Override
    public List<Advice> advice() {
        return selection.placed().stream().flatMap(resource -> of(resource).stream().filter(each -> each.weight() >= Score.LIMIT)
                .flatMap(each -> advice(resource, each).stream())).limit(NAMED).toList();
    }

    private Optional<Advice> advice(Resource dependent, ColocationConstraint constraint) {
        Facts facts = selection.facts();
        boolean promoted = role(constraint.withRole()).equals(PROMOTED);
        List<String> nodes = DependentNodes.missing(facts, dependent, facts.resources().find(constraint.with()).orElseThrow(), promoted)
                .stream().map(Node::name).toList();
        if (nodes.isEmpty()) {
            return Optional.empty();
        }
        String listed = Names.listed(nodes, NAMED);
        AllowedNodes allowed = new AllowedNodes(new ResourceSelection(selection.draft(), List.of(dependent)));
        boolean canAdd = allowed.isRestricted(dependent) && allowed.others().isEmpty() && allowed.candidates().containsAll(nodes);
        return Optional.of(new Advice(
                "%s can %s on %s, where %s is not allowed.".formatted(constraint.with(), promoted ? "be promoted" : "run", listed,
                        dependent.name()),
                canAdd ? Optional.of(Edit.of("Allow " + listed, design -> allowed.add(nodes).apply(design))) : Optional.empty()));
    }
}

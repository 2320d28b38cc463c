package org.quorate.compose.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.quorate.Designs.id;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.compose.Draft;
import org.quorate.compose.Offer;
import org.quorate.model.ColocationConstraint;
import org.quorate.model.Constraint;
import org.quorate.model.Group;
import org.quorate.model.OrderConstraint;
import org.quorate.model.Resource;
import org.quorate.model.Score;
import org.quorate.model.Topology;

class DependenciesTest {

    private final Designs designs = Designs.cluster().nodes(2).resource("a1").resource("a2").resource("b1").resource("b2").resource("db")
            .clone("db-clone", "db").meta("db-clone", "promotable", "true");

    private Draft draft() {
        return new Draft(designs.design(), designs.facts());
    }

    private List<Offer> offers(List<String> primaries, List<String> dependents) {
        Draft draft = draft();
        Function<List<String>, List<Resource>> found =
                names -> names.stream().map(name -> draft.facts().resources().find(name).orElseThrow()).toList();
        return new Dependencies(draft, found.apply(primaries), found.apply(dependents)).offers();
    }

    private Topology after(Offer offer) {
        return offer.edit().apply(designs.design()).topology();
    }

    @Test
    void aDependentFollowsThePromotedInstance() {
        List<Offer> offers = offers(List.of("db-clone"), List.of("a1"));

        assertThat(offers).extracting(offer -> offer.shows().size()).containsExactly(2, 1, 1, 1);
        assertThat(after(offers.getFirst()).all(OrderConstraint.class))
                .extracting(Constraint::resources, OrderConstraint::firstAction, OrderConstraint::waitingAction)
                .containsExactly(tuple(List.of("db-clone", "a1"), Optional.of("promote"), "start"));
        assertThat(after(offers.getFirst()).all(ColocationConstraint.class))
                .extracting(Constraint::resources, ColocationConstraint::withRole, ColocationConstraint::weight)
                .containsExactly(tuple(List.of("a1", "db-clone"), Optional.of("Promoted"), Score.LIMIT));
        assertThat(after(offers.getLast()).all(ColocationConstraint.class)).extracting(ColocationConstraint::weight)
                .containsExactly(-Score.LIMIT);
    }

    @Test
    void foldsArePairedStackByStack() {
        assertThat(after(offers(List.of("a1", "a2"), List.of("b1", "b2")).get(1)).all(Constraint.class)).extracting(Constraint::resources)
                .containsExactly(List.of("a1", "b1"), List.of("a2", "b2"));
    }

    @Test
    void noConstraintIsOfferedTwice() {
        designs.colocation("b1", "a1", "100");

        assertThat(offers(List.of("a1"), List.of("b1"))).singleElement()
                .satisfies(offer -> assertThat(after(offer).all(OrderConstraint.class)).hasSize(1));
    }

    @Test
    void aGroupKeepsTheStartOrderAndReplacesTheConstraintsInsideIt() {
        designs.order("a1", "b1").colocation("b1", "a1", "INFINITY").order("db-clone", "a1");
        Topology grouped = after(Grouping.of(draft(), List.of(List.of(id("b1"), id("a1"), id("a2")))).orElseThrow());

        assertThat(grouped.all(Group.class)).extracting(Group::members).containsExactly(List.of("a1", "b1", "a2"));
        assertThat(grouped.all(Constraint.class)).extracting(Constraint::resources).containsExactly(List.of("db-clone", "a1"));
    }

    @Test
    void aSelectedGroupTakesTheOthersButNoClone() {
        designs.group("both", "a1", "a2");

        assertThat(after(Grouping.of(draft(), List.of(List.of(id("both"), id("b1")))).orElseThrow()).all(Group.class))
                .extracting(Group::name, Group::members).containsExactly(tuple("both", List.of("a1", "a2", "b1")));
        assertThat(Grouping.of(draft(), List.of(List.of(id("b1"), id("db-clone"))))).isEmpty();
        assertThat(Grouping.of(draft(), List.of(List.of(id("b1"), id("a1"))))).isEmpty();
    }

    @Test
    @Tag("wording")
    void anOfferMentionsThePromotedRoleIfItUsesIt() {
        assertThat(offers(List.of("db-clone"), List.of("a1"))).allMatch(offer -> offer.effect().contains("db-clone is promoted"));
        assertThat(offers(List.of("b1"), List.of("a1"))).noneMatch(offer -> offer.effect().contains("promoted"));
    }
}

package org.quorate.app.welcome;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.compose.plan.Infrastructure;
import org.quorate.compose.plan.Plan;
import org.quorate.compose.plan.PlannedCluster;
import org.quorate.drawing.shape.Shape;
import org.quorate.drawing.shape.Token;
import org.quorate.model.Design;
import org.quorate.template.Template;
import org.quorate.template.Templates;

class MiniatureTest {

    @Test
    void itIsTheSameAfterItWasKept() {
        for (Template template : Templates.all()) {
            List<String> lines = Miniature.of(template.create(Map.of())).lines();
            assertThat(lines).hasSizeGreaterThan(10);
            assertThat(Miniature.read(lines).lines()).isEqualTo(lines);
        }
    }

    @Test
    void itShowsMoreForMore() {
        Template template = Templates.named("three-node-remotes-guests").orElseThrow();
        List<Shape> few = Miniature.of(template.create(Map.of("guests", 1))).shapes();
        assertThat(Miniature.of(template.create(Map.of("guests", 12))).shapes()).hasSizeGreaterThan(few.size());
    }

    @Test
    void itShowsGuestsThatHaveNoService() {
        Plan.Machines three = new Plan.Machines(3, "10.0.0.11");
        Plan plan =
                new Plan("c", 0, 1, 1, three, Optional.empty(), new Plan.Machines(0, ""), new Plan.Machines(2, "10.0.0.101"),
                        Optional.empty(),
                        Optional.empty(), Optional.of("10.0.9.11"), "admin", false, Optional.empty(), Infrastructure.NONE);
        assertThat(Miniature.of(PlannedCluster.of(plan)).shapes())
                .filteredOn(shape -> shape instanceof Shape.Fill fill && fill.ink() == Token.GUEST_SOFT).hasSize(2);
    }

    @Test
    void itLeavesFenceDevicesBehindTheirShields() {
        List<Shape> shapes = Miniature.of(Templates.named("three-node-remotes-guests").orElseThrow().create(Map.of())).shapes();
        assertThat(shapes).filteredOn(shape -> shape instanceof Shape.Frame frame && frame.ink() == Token.FENCE).isEmpty();
    }

    @Test
    void anEmptyDesignHasNothingToShow() {
        assertThat(Miniature.of(Design.EMPTY).area()).isEmpty();
    }

    @Test
    void otherTextIsRefused() {
        for (List<String> other : List.<List<String>>of(List.of(), List.of("x"), List.of("0 0 9 9", "fill PINK 0 0 1 1"),
                List.of("0 0 9 9", "fill"))) {
            assertThatThrownBy(() -> Miniature.read(other)).isInstanceOf(IllegalArgumentException.class);
        }
    }
}

package org.quorate.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.Designs.id;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;

class PlaceTreeTest {

    private final Topology topology = Designs.cluster().site("north").site("south").rack("r1", "north").rack("loose").hosts(3)
            .place("host1", "r1").place("host2", "south").place("host3", "loose").vm("vm1", "host1").design().topology();
    private final PlaceTree places = PlaceTree.of(topology);

    @Test
    void anObjectIsInTheSiteOfWhatContainsIt() {
        for (String object : List.of("north", "r1", "host1", "vm1")) {
            assertThat(places.site(id(object))).as(object).contains(id("north"));
        }
        assertThat(places.site(id("host2"))).contains(id("south"));
    }

    @Test
    void theSiteIsUnknownIfALocationIsMissing() {
        assertThat(places.site(id("host3"))).isEmpty();
        assertThat(places.site(id("nothing"))).isEmpty();
        assertThat(places.site(new Rack(id("r2"), "r2", Optional.of(id("deleted"))))).isEmpty();
    }

    @Test
    void placesAreListedFromTheInsideOutward() {
        assertThat(places.around(topology.find(id("vm1")).orElseThrow())).extracting(Element::name).containsExactly("host1", "r1", "north");
        assertThat(places.isIn(id("vm1"), id("r1"))).isTrue();
        assertThat(places.isIn(id("vm1"), id("vm1"))).isTrue();
        assertThat(places.isIn(id("vm1"), id("south"))).isFalse();
    }

    @Test
    void aLoopOfLocationsHasNoSite() {
        Rack insideItself = new Rack(id("r1"), "r1", Optional.of(id("r1")));

        assertThat(new PlaceTree(_ -> Optional.of(insideItself)).site(id("r1"))).isEmpty();
    }
}

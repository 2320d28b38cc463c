package org.quorate.rules.resources;

import static org.quorate.rules.ExpectedProblem.on;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.model.Design;
import org.quorate.model.Primitive;
import org.quorate.rules.RuleVerdict;

class Res40NamesInResourcesTest {

    private final Res40NamesInResources rule = new Res40NamesInResources();

    @Test
    void aMemberThatDoesNotExist() {
        RuleVerdict.of(rule, Designs.cluster().resource("address").resource("web-server").group("g", "address", "web-sevrer"))
                .finds(on("g").stating("web-sevrer")).everyFixRemoves();
    }

    @Test
    void aCloneOfNothing() {
        RuleVerdict.of(rule, Designs.cluster().resource("drbd").clone("c", "drdb")).finds(on("c").stating("drdb"))
                .everyFixRemoves();
    }

    @Test
    void whatRunsElsewhereIsNotMeant() {
        RuleVerdict.of(rule, Designs.cluster().resource("web1").group("g", "web1").group("h", "webb1")).offersNothing();
    }

    @Test
    void aTemplateThatDoesNotExist() {
        Design design = Designs.cluster().resource("vm1").design();
        Primitive primitive = design.topology().named(Primitive.class, "vm1").orElseThrow().withTemplate(Optional.of("vms"));

        RuleVerdict.of(rule, design.withTopology(design.topology().withElements(design.topology().elements().with(primitive))))
                .finds(on("vm1").stating("vms"));
    }

    @Test
    void whatExists() {
        RuleVerdict.of(rule, Designs.cluster().resource("a").resource("b").group("g", "a", "b").clone("c", "g")).findsNothing();
    }
}

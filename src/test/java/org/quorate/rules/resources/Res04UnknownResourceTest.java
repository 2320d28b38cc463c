package org.quorate.rules.resources;

import static org.quorate.rules.ExpectedFix.changing;
import static org.quorate.rules.ExpectedFix.removing;
import static org.quorate.rules.ExpectedProblem.on;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.model.Components;
import org.quorate.model.Foreign;
import org.quorate.model.LocationConstraint;
import org.quorate.model.Tag;
import org.quorate.rules.RuleVerdict;

class Res04UnknownResourceTest {

    private final Res04UnknownResource rule = new Res04UnknownResource();

    @Test
    void oneOfEachKind() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).resource("web").order("web", "database").colocation("wbe", "web", "INFINITY")
                .location("WEB1", "node1", "100"))
                .finds(
                        on("ord-web-database").ofCase("unknown").stating("database"),
                        on("col-wbe-web").ofCase("unknown").stating("wbe"),
                        on("loc-WEB1-node1").ofCase("unknown").stating("WEB1"))
                .about("ord-web-database").everyFixRemoves();
    }

    @Test
    void resourcesAndTags() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).resource("web").group("g", "web").order("web", "httpd").location("g", "node1", "1")
                .with(new Tag(Designs.id("tag.httpd"), "httpd", List.of("g"), Foreign.NONE))).findsNothing();
    }

    /// The constraint is called after another resource, so only a person can tell.
    @Test
    void aSimilarNameThatIsAnotherThing() {
        Designs designs = Designs.cluster().nodes(2).resource("rsc_ip_HA1", "ocf:heartbeat:IPaddr2").resource("rsc_SAP_QAS")
                .location("rsc_SAP_HA1", "node1", "-INFINITY").change(LocationConstraint.class, "loc-rsc_SAP_HA1-node1",
                        location -> Components.with(location, "name", "loc_QAS_never_on_a"));
        RuleVerdict.of(rule, designs).everyFixRemoves();
        String id = "loc-rsc_SAP_HA1-node1";
        RuleVerdict.of(rule, designs).offers(changing(id).writing("rsc_SAP_QAS").asChoice(), changing(id).writing("rsc_ip_HA1").asChoice(),
                removing(id).asChoice());
    }

    @Test
    void whatStandsInACloneHasNoNameOfItsOwn() {
        Designs design = Designs.cluster().nodes(2).resource("a").resource("b").clone("bs", "b");
        RuleVerdict.of(rule, design.order("a", "bs")).findsNothing();
        RuleVerdict.of(rule, design.order("a", "b")).finds(on("ord-a-b", "bs").ofCase("clone-member").stating("b"));
    }
}

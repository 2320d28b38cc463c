package org.quorate.rules.network;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.corosync.CorosyncImport;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Corosync;
import org.quorate.rules.RuleVerdict;

class Net17LinksByTheirNumberTest {

    private static final String TWO = """
            totem {
              version: 2
              interface {
                ringnumber: 0
                mcastport: 5414
              }
              interface {
                ringnumber: 1
                mcastport: 5415
              }
            }
            """;

    private final Net17LinksByTheirNumber rule = new Net17LinksByTheirNumber();

    private static Designs imported(String text) throws UnusableFileException {
        Corosync corosync = CorosyncImport.parts("corosync.conf", text, false).corosync();
        return Designs.cluster().nodes(2).corosync(_ -> corosync);
    }

    @Test
    void ringnumberIsNotReadByKnet() throws Exception {
        RuleVerdict.of(rule, imported(TWO)).finds(on().ofCase("ringnumber").at("ringnumber").stating("2", "0")).everyFixRemoves();
        RuleVerdict.of(rule, imported(TWO.replace("version: 2", "transport: knet")))
                .finds(on().ofCase("ringnumber").at("ringnumber").stating("2", "0"));
    }

    @Test
    void whatSetsTheLinksThatItMeans() throws Exception {
        RuleVerdict.of(rule, imported(TWO.replace("ringnumber", "linknumber"))).findsNothing();
        RuleVerdict.of(rule, imported(TWO.replace("version: 2", "transport: udpu"))).findsNothing();
        RuleVerdict.of(rule, imported(TWO.replace("version: 2", "rrp_mode: passive"))).findsNothing();
        RuleVerdict.of(rule, imported(TWO.replace("ringnumber: 1", "# ringnumber: 1"))).findsNothing();
        RuleVerdict.of(rule, imported(TWO.replace("mcastport", "ttl"))).findsNothing();
    }

    @Test
    void allLinksAtOnceAreAskedForByLinkMode() {
        Designs knet = Designs.cluster().nodes(2).property("dc-version", "2.1.7-5.el9").totem("rrp_mode", "active");
        RuleVerdict.of(rule, knet).findsNothing();
        RuleVerdict.of(rule, knet.links(2)).finds(on().ofCase("rrp-mode").at("rrp_mode").stating("3"))
                .everyFixRemoves();
    }
}

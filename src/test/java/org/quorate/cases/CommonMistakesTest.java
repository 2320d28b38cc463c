package org.quorate.cases;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.Listings;
import org.quorate.Stated;
import org.quorate.finding.Finding;
import org.quorate.model.Design;
import org.quorate.rules.CheckResult;
import org.quorate.rules.Checker;
import org.quorate.rules.catalogue.RuleCatalogue;

/// Each is told as people write it, and is not once it is mended.
class CommonMistakesTest {

    /// @param finding the rule, then names and numbers that its finding states
    /// @param caseId  empty: the finding has none; `skipped`: the rule is skipped
    /// @param wrong   what stands for `@` in the mistake
    record Mistake(String finding, String caseId, String wrong, String right, String cluster) {
    }

    static Stream<Mistake> mistakes() {
        return Stream.of(new Mistake("RES-47 fs db", "asymmetrical", "symmetrical=false", "", """
                primitive fs Filesystem params device=/dev/sdb directory=/srv fstype=xfs
                primitive db mysql
                colocation c inf: db fs
                order o Mandatory: fs db @
                """), new Mistake("RES-47 web 192.0.2.5 ip", "unordered", "web ip", "ip web", """
                primitive ip IPaddr2 params ip=192.0.2.5
                primitive web apache params statusurl="http://192.0.2.5/server-status"
                group g @
                """), new Mistake("RES-32 m", "", "", "order o Mandatory: m:promote lv:start", """
                primitive d ocf:linbit:drbd params drbd_resource=r0
                ms m d meta notify=true
                primitive lv LVM params volgrpname=vg
                @
                """), new Mistake("RES-62 IS_ERS=true", "unmarked", "", "IS_ERS=true", """
                primitive ascs SAPInstance params InstanceName=EN1_ASCS00_a
                primitive ers SAPInstance params InstanceName=EN1_ERS10_e @
                location l ascs rule 2000: runs_ers_EN1 eq 1
                """), new Mistake("RES-01 b m", "loop", "promote", "start", """
                primitive s ocf:pacemaker:Stateful
                ms m s
                primitive b Dummy
                order o1 Mandatory: m:@ b:start
                order o2 Mandatory: b:start m:promote
                """), new Mistake("RES-22 c fs ip g", "group-member", "nfs", "g", """
                primitive ip Dummy
                primitive nfs Dummy
                primitive fs Dummy
                group g ip nfs
                location here ip 10: n1
                location there fs inf: n2
                colocation c inf: @ fs
                """), new Mistake("FEN-57 v pcmk_host_map", "skipped", "list=n1,n2", "map=n1:a;n2:b", """
                primitive v stonith:fence_virsh params pcmk_host_@
                """), new Mistake("OPS-09 10s", "", "10s", "10", """
                primitive d Dummy meta migration-threshold=@
                """), new Mistake("RES-46 AUTOMATIC_RECOVER Yes d", "not-boolean", "Yes", "yes", """
                primitive d SAPDatabase params SID=AB1 DBTYPE=ORA AUTOMATIC_RECOVER=@
                """), new Mistake("RES-46 pgport 5432/tcp", "wrong-type", "5432/tcp", "5432", """
                primitive d pgsql params pgport=@
                """), new Mistake("RES-46 md5 password none", "wrong-type", "sha", "MD5", """
                primitive i stonith:fence_ipmilan params ip=192.0.2.1 lanplus=True auth=@
                """), new Mistake("RES-57 c z", "pool", "clone c z", "", """
                primitive z ZFS params pool=tank
                @
                """), new Mistake("OPS-02 pcmk_delay_max", "fence-parameter", "pcmk_delay_max", "priority-fencing-delay", """
                primitive d Dummy
                property @=15
                """), new Mistake("RES-30 notify=true m", "replicas", "2.0.5", "1.1.10", """
                primitive r redis
                ms m r params notify=true
                property dc-version=@
                """), new Mistake("RES-42 a n1", "failback", "", "location other b -inf: n1", """
                primitive a Dummy
                primitive b Dummy
                colocation c inf: b a
                location home a 100: n1
                @
                """), new Mistake("RES-42 m n1", "promotion", "inf", "2", """
                primitive d ocf:pacemaker:Stateful
                ms m d
                location l m role=Master @: n1
                """));
    }

    /// Returns the case and the text of each finding of the rule, and the reason if the rule is skipped.
    private static List<Map.Entry<String, String>> check(String rule, Mistake mistake, String part) {
        Design design = Listings.text("node 1: n1\nnode 2: n2\nprimitive f stonith:external/sbd\n" + mistake.cluster().replace("@", part));
        CheckResult result = new Checker(RuleCatalogue.standard()).check(design);
        assertThat(result.findings()).extracting(Finding::rule).contains("RES-24");
        return Stream.concat(
                result.findings().stream().filter(each -> each.rule().equals(rule))
                        .map(each -> Map.entry(each.caseId().orElse(""), each.message() + " " + each.because())),
                result.unjudged().stream().filter(each -> each.rule().equals(rule)).map(each -> Map.entry("skipped", each.reason())))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    void isTold(Mistake mistake) {
        List<String> words = List.of(mistake.finding().split(" ", -1));
        List<String> values = words.subList(1, words.size());

        assertThat(check(words.getFirst(), mistake, mistake.wrong())).anySatisfy(found -> {
            assertThat(found.getKey()).isEqualTo(mistake.caseId());
            assertThat(Stated.in(found.getValue(), values)).isEqualTo(values);
        });
        assertThat(check(words.getFirst(), mistake, mistake.right())).extracting(Map.Entry::getKey).doesNotContain(mistake.caseId());
    }
}

package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.quorate.designfile.DesignText;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;
import org.quorate.simulate.whatif.Play;
import org.quorate.simulate.whatif.impact.ServiceImpact;

class WaitingClientsTest {

    private static String[] arguments(String example, String... events) {
        String path = "src/test/resources/workloads/" + example;
        return Stream.concat(Stream.of(path + ".crm", path + ".corosync.conf"), Stream.of(events)).toArray(String[]::new);
    }

    private static Stream<Double> waits(SimulateAnswer answer) {
        return answer.steps("clients").stream()
                .map(step -> (double) Math.round(step.get("typical").asDouble() - step.get("begin").asDouble()));
    }

    @Test
    void nfsClientsWaitOnlyAfterAFailover() {
        SimulateAnswer answer = SimulateAnswer.to(arguments("nfs-drbd", "--fail", "nfs1"));
        assertThat(answer.promoted()).map(answer::node).containsExactly("nfs2");
        assertThat(waits(answer)).containsExactly(90.0);
        assertThat(waits(SimulateAnswer.to(arguments("nfs-drbd", "--fail", "nfs2")))).isEmpty();
    }

    @Test
    void lustreClientsRecover() {
        SimulateAnswer answer = SimulateAnswer.to(arguments("lustre-remotes", "--fail", "oss1"));
        assertThat(answer.resources("moved")).anyMatch(each -> each.contains("ost0") && each.contains("oss1>oss2"));
        assertThat(waits(answer)).containsOnly(300.0);
    }

    @Test
    void gfs2HangsUntilTheLostNodeIsFenced() {
        assertThat(SimulateAnswer.to(arguments("gfs2-kvm-guests", "--fail", "kvm3,kvm3/bmc")).warnings())
                .containsExactly("locks-await-fencing");
        assertThat(SimulateAnswer.to(arguments("gfs2-kvm-guests", "--fail", "kvm3,kvm3/bmc", "--then", "kvm2/bmc")).warnings())
                .containsExactly("locks-await-fencing");
        assertThat(SimulateAnswer.to(arguments("gfs2-kvm-guests", "--fail", "kvm3,kvm3/bmc", "--then", "return:kvm3/bmc")).warnings())
                .isEmpty();
    }

    @Test
    void guestsHangWithTheirStorage() throws UnusableFileException {
        String text = Answer.to("import", arguments("gfs2-kvm-guests")[0], "-o", "-").out();
        Design design = DesignText.parse("design", text).design();
        ServiceImpact impact = ServiceImpact.of(Play.engine(design), Play.on(design).then("kvm3", "kvm3/bmc"));
        assertThat(impact.hanging()).contains("vm-fs", "vm-guest1", "vm-guest2", "httpd");
        assertThat(impact.unaffected()).isEmpty();
    }
}

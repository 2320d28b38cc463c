package org.quorate.importing.source;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.Designs;
import org.quorate.analysis.nodes.NodeIds;
import org.quorate.designfile.DesignText;
import org.quorate.designfile.yaml.Comments;
import org.quorate.finding.Severity;
import org.quorate.model.ClusterNode;
import org.quorate.model.Design;
import org.quorate.model.Host;
import org.quorate.model.NvSet;
import org.quorate.model.Operation;
import org.quorate.model.Primitive;
import org.quorate.model.Value;
import org.quorate.model.edit.Edit;

/// Commands that are applied to an open design.
class PastedCommandsTest {

    private static Design sample(String name) throws Exception {
        return DesignText.parse(name, Files.readString(Path.of("samples", name + ".yaml"))).design();
    }

    private static PastedCommands paste(Design design, String text) {
        return PastedCommands.apply(text, design, NodeIds.of(design.topology()));
    }

    private static Design applied(Design design, String text) throws Exception {
        PastedCommands pasted = paste(design, text);
        assertThat(pasted.problems()).noneMatch(problem -> problem.severity() == Severity.ERROR);
        assertThat(DesignText.parse("saved", saved(pasted.design())).design().topology().elements())
                .containsExactlyInAnyOrderElementsOf(pasted.design().topology().elements());
        return pasted.design();
    }

    private static String saved(Design design) {
        return DesignText.print(design, Comments.NONE);
    }

    private static Primitive primitive(Design design, String name) {
        return design.topology().named(Primitive.class, name).orElseThrow();
    }

    @ParameterizedTest
    @ValueSource(strings = {"three-node-remotes-guests", "stretched-two-site", "two-node-qdevice"})
    void everythingElseStaysAsItWas(String name) throws Exception {
        Design before = sample(name);
        for (String text : List.of("[root@n1 ~]# pcs resource create extra systemd:extra", "crm configure primitive extra systemd:extra",
                "primitive extra systemd:extra")) {
            Design after = applied(before, text);
            assertThat(Edit.remove("", List.of(primitive(after, "extra").id())).apply(after)).isEqualTo(before);
            assertThat(paste(after, "pcs resource meta extra priority=1").changes())
                    .containsExactly("Resource extra changed: meta attributes.");
            assertThat(applied(after, "pcs resource delete extra")).isEqualTo(before);
            assertThat(applied(after, "crm configure delete extra")).isEqualTo(before);
        }
        assertThat(paste(before, "pcs cluster config update totem token=7777").changes()).hasSize(1);
        assertThat(applied(applied(before, "pcs cluster config update totem join=77"), "pcs cluster config update totem join="))
                .isEqualTo(before);
    }

    @Test
    void aRenamedResourceKeepsItsIdAndVm() throws Exception {
        Design before = sample("three-node-remotes-guests");
        Primitive renamed = primitive(applied(before, "crm configure rename vm-guest1 shop"), "shop");

        assertThat(renamed.id()).isEqualTo(primitive(before, "vm-guest1").id());
        assertThat(renamed.machine()).isEqualTo(primitive(before, "vm-guest1").machine());
    }

    @Test
    void goalsFollowRenamedAndDeletedResources() throws Exception {
        Design plain = Designs.cluster().nodes(2).resource("web").design();
        Design before = DesignText.parse("goal", saved(plain).replaceFirst("quorate: \\d", "quorate: 4")
                + "goals:\n  - services: [web]\n    survive: [host]\n").design();

        assertThat(applied(before, "pcs resource meta web priority=1").goals()).isEqualTo(before.goals());
        assertThat(applied(before, "crm configure rename web shop").goals().getFirst().services()).containsExactly("shop");
        assertThat(applied(before, "pcs resource delete web").goals()).isEmpty();
    }

    @Test
    void typedPasswordsAreNotStored() throws Exception {
        Design before = Designs.cluster().nodes(2).fence("plain", "fence_ipmilan", "node1").param("plain", "password", "old-one")
                .fence("named", "fence_ipmilan", "node2").change(Primitive.class, "named", device -> device.withInstanceAttributes(
                        NvSet.with(device.instanceAttributes(), "password", Optional.of(new Value.Secret("bmc")))))
                .design();
        PastedCommands pasted = paste(before, """
                pcs stonith update plain password=hunter2
                pcs stonith update named password=hunter2
                pcs stonith create added fence_ipmilan password=hunter2
                """);

        assertThat(pasted.toString()).doesNotContain("hunter2", "old-one").contains("password is not stored");
        assertThat(primitive(pasted.design(), "named")).isEqualTo(primitive(before, "named"));
        assertThat(primitive(applied(before, "pcs stonith update plain ip=bmc1"), "plain").parameter("password")).contains("old-one");
        assertThat(saved(applied(before, "crm resource param plain set password hunter2"))).doesNotContain("hunter2", "old-one");
    }

    @Test
    void oneWrongLineChangesNothing() {
        Design before = Designs.cluster().nodes(2).resource("web").design();
        PastedCommands pasted = paste(before, "pcs resource disable web\npcs constraint order wbe then web");

        assertThat(pasted.design()).isSameAs(before);
        assertThat(pasted.problems()).singleElement().matches(each -> each.line() == 2 && each.message().contains("wbe does not exist"));
        assertThat(paste(before, "pcs resource disable web\n".repeat(10_000)).problems().getFirst().message()).contains("limit");
        assertThat(PastedCommands.areIn("Ask about pcs tomorrow")).isFalse();
    }

    @Test
    void aClusterIsBuiltAndChangedInSteps() throws Exception {
        Design first = applied(Design.EMPTY, """
                pcs cluster setup shop a addr=10.0.0.1 b addr=10.0.0.2
                pcs stonith create fence-b fence_ipmilan pcmk_host_list=b
                pcs resource create disk ocf:linbit:drbd drbd_resource=r0 promotable
                """);
        Design second = applied(first, """
                pcs cluster node add c addr=10.0.0.3
                pcs cluster node remove b
                pcs cluster link add a=10.0.1.1 c=10.0.1.3
                pcs quorum device add model net host=q algorithm=ffsplit
                pcs stonith sbd enable
                """);

        assertThat(primitive(first, "disk").operations()).extracting(Operation::name).contains("start", "promote", "monitor");
        assertThat(second.topology().all(ClusterNode.class).map(ClusterNode::addresses))
                .containsExactly(List.of("10.0.0.1", "10.0.1.1"), List.of("10.0.0.3", "10.0.1.3"));
        assertThat(second.topology().all(Host.class).map(Host::name)).containsExactly("a", "b", "c");
        assertThat(primitive(second, "fence-b")).isEqualTo(primitive(first, "fence-b"));
        assertThat(second.topology().cluster().name()).isEqualTo("shop");
        assertThat(second.topology().cluster().unknown()).isEmpty();
        assertThat(second.topology().cluster().corosync().quorum()).doesNotContainKey("two_node");
        assertThat(second.topology().cluster().sbd()).isPresent();
        assertThat(applied(second, "pcs quorum device remove").topology().quorumDevice()).isEmpty();
        assertThat(applied(second, "pcs stonith sbd disable").topology().cluster().sbd()).isEmpty();
    }
}

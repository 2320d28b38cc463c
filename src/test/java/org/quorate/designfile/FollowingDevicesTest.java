package org.quorate.designfile;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.compose.copying.Contents;
import org.quorate.compose.copying.Copying;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Primitive;
import org.quorate.model.edit.Edit;

/// What a node brings along into a design whose fencing is one line.
class FollowingDevicesTest {

    private static final List<ElementId> NODE2 = List.of(ElementId.of("node2"));
    private static final String OWN = """
              resources:
                - primitive: fence-node2
                  agent: stonith:fence_ilo5
                  parameters: {ip: 10.0.9.12, ipport: 6230, pcmk_host_list: node2}
            """;

    private static DesignText.Parsed sample(String resources) throws Exception {
        return DesignText.parse("x.yaml",
                Files.readString(Path.of("src/test/resources/fixed-designs/three-nodes-by-hand.yaml")).replace("  resources:\n",
                        resources));
    }

    private static Design duplicated(DesignText.Parsed parsed) {
        return parsed.followingDevices().with(Copying.duplicate(parsed.design(), NODE2, Design.EMPTY).orElseThrow().edit())
                .apply(parsed.design());
    }

    @Test
    void whatWasCutComesBackAsItWas() throws Exception {
        DesignText.Parsed parsed = sample(OWN);
        Design design = parsed.design();
        Design cut = parsed.followingDevices().with(Edit.remove("", List.copyOf(Contents.with(design, NODE2)))).apply(design);
        assertThat(parsed.followingDevices().with(Edit.of("", _ -> design)).apply(cut)).isEqualTo(design);
    }

    @Test
    void aCopyKeepsADeviceThatWasWrittenDown() throws Exception {
        Primitive device = duplicated(sample(OWN)).topology().named(Primitive.class, "fence-node4").orElseThrow();
        assertThat(device.agent().type()).isEqualTo("fence_ilo5");
        assertThat(device.parameter("ipport")).contains("6230");
    }

    @Test
    void theCopyOfAnOrdinaryNodeKeepsTheShortFormForTheOthers() throws Exception {
        DesignText.Parsed parsed = sample("  resources:\n");
        assertThat(DesignText.write(duplicated(parsed), parsed.comments())).contains("fence-node4", "fencing: {by:")
                .doesNotContain("fence-node2", "fl-node2");
    }
}

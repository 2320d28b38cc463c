package org.quorate.designfile;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.cli.Answer;

class VolumeRangeTest {

    private static final String DESIGN = """
            quorate: 7
            topology:
              storage: [{name: %s, luns: [{name: "%s", device: "/dev/mapper/vol{n}"}]}]
            """;

    @Test
    void aRangeOfVolumesIsRefused() {
        Answer check = Answer.typing(DESIGN.formatted("san", "vol1..vol2"), "check", "-");

        assertThat(check.code()).isEqualTo(2);
        assertThat(check.err()).contains(":3:", "one item for each volume");
    }

    @Test
    void aRangeOfStoragesNumbersTheirVolumes() {
        assertThat(Answer.typing(DESIGN.formatted("san1..san2", "vol{n}"), "format", "--expand", "-").out()).contains("/dev/mapper/vol2");
    }
}

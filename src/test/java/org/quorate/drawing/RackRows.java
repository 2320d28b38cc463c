package org.quorate.drawing;

import java.util.ArrayList;
import java.util.List;
import org.quorate.designfile.DesignText;
import org.quorate.model.Design;

/// Writes large designs of alike racks, each with 20 cabled hosts.
public enum RackRows {
    /// Each rack has a switch for each of its two networks.
    TOP_OF_RACK,
    /// The same, and one switch of each rack has uplinks to two core switches.
    WITH_CORES,
    /// All racks share three switches in their site.
    SHARED_SWITCHES,
    /// Each rack has one switch with an uplink. There is no site, and no switch has a location.
    UNPLACED_SWITCHES;

    public static final int HOSTS = 20;

    public Design design(int racks) {
        StringBuilder text = new StringBuilder("quorate: 4\ntopology:\n");
        text.append("  networks: [{name: ring0, purpose: cluster}, {name: mgmt, purpose: management}]\n");
        text.append(this == UNPLACED_SWITCHES ? "" : "  sites: [{name: hall}]\n").append("  racks:\n");
        for (int rack = 1; rack <= racks; rack++) {
            text.append("    - {name: rack%d%s}\n".formatted(rack, this == UNPLACED_SWITCHES ? "" : ", site: hall"));
        }
        text.append("  switches:\n");
        switches(racks).forEach(device -> text.append("    - {name: ").append(device).append("}\n"));
        text.append("  hosts:\n");
        for (int rack = 1; rack <= racks; rack++) {
            int number = this == SHARED_SWITCHES ? 1 + rack % 2 : rack;
            String bmc = this == UNPLACED_SWITCHES ? ""
                    : ", controller: {port: {network: mgmt, through: swm%d}}".formatted(this == SHARED_SWITCHES ? 1 : rack);
            for (int host = 1; host <= HOSTS; host++) {
                text.append("    - {name: r%dn%d, place: rack%d, ports: [{network: ring0, through: sw%d}]%s}\n"
                        .formatted(rack, host, rack, number, bmc));
            }
        }
        try {
            return DesignText.parse("racks.yaml", text.toString()).design();
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    private List<String> switches(int racks) {
        List<String> switches = new ArrayList<>(switch (this) {
            case TOP_OF_RACK -> List.<String>of();
            case WITH_CORES -> List.of("core-1, place: hall, networks: [ring0]", "core-2, place: hall, networks: [ring0]");
            case SHARED_SWITCHES -> List.of("sw1, place: hall, networks: [ring0]", "sw2, place: hall, networks: [ring0]",
                    "swm1, place: hall, networks: [mgmt]");
            case UNPLACED_SWITCHES -> List.of("core-1, networks: [ring0]");
        });
        for (int rack = 1; rack <= racks && this != SHARED_SWITCHES; rack++) {
            if (this == UNPLACED_SWITCHES) {
                switches.add("sw%d, networks: [ring0], uplinks: [core-1]".formatted(rack));
            } else {
                String uplinks = this == WITH_CORES ? ", uplinks: [core-1, core-2]" : "";
                switches.add("sw%d, place: rack%d, networks: [ring0]%s".formatted(rack, rack, uplinks));
                switches.add("swm%d, place: rack%d, networks: [mgmt]".formatted(rack, rack));
            }
        }
        return switches;
    }
}

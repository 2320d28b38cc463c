package org.quorate.export.change;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.agents.CorosyncCatalogue;
import org.quorate.agents.CorosyncOption;
import org.quorate.export.change.SettingProcedure.Method;
import org.quorate.export.change.SettingProcedure.Need;
import org.quorate.fencing.SbdDefaults;

class SettingProcedureTest {

    @Test
    void eachOptionOfCorosyncConfHasAProcedure() {
        List<String> settings = new ArrayList<>();
        for (String section : CorosyncCatalogue.sections()) {
            String label = switch (section) {
                case "totem.interface" -> "totem interface 1";
                case "nodelist.node" -> "node birch";
                default -> section.replace('.', ' ');
            };
            for (CorosyncOption option : CorosyncCatalogue.of(section)) {
                settings.add(label + " " + option.name().replace("#", "1").replace("*", "ping"));
            }
        }

        assertThat(settings).hasSizeGreaterThan(100).filteredOn(setting -> SettingProcedure.listed(setting).isEmpty()).isEmpty();
    }

    @Test
    void eachSettingOfSbdHasAProcedure() {
        List<String> names = new ArrayList<>(SbdDefaults.OPTIONS.keySet());
        names.addAll(List.of("disks", "SBD_DEVICE", "SBD_WATCHDOG_DEV", "SBD_OPTS", "SBD_SYNC_RESOURCE_STARTUP", "header watchdog",
                "header allocate", "header loop", "header msgwait"));

        assertThat(names).filteredOn(name -> SettingProcedure.listed(SettingProcedure.SBD + name).isEmpty()).isEmpty();
    }

    @Test
    void anUnlistedSettingNeedsAStopAndHasAnUnknownImpact() {
        assertThat(SettingProcedure.of("totem novelty"))
                .isEqualTo(new SettingProcedure(Need.STOPPED, false, Method.EDIT, List.of(), "totem novelty"));
    }
}

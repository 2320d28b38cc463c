package org.quorate.compose.fencing;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.agents.AgentCatalogue;
import org.quorate.agents.AgentMetadata;
import org.quorate.fencing.DeviceParameters;
import org.quorate.model.AgentName;
import org.quorate.model.ElementId;

/// A fencing level with the settings that its devices share.
///
/// @param settings without those in which the existing devices differ
public record PlannedLevel(FencingMethod method, Map<Setting, String> settings) {

    public PlannedLevel {
        settings = Map.copyOf(settings);
    }

    public enum Setting {
        AGENT,
        USER,
        /// The name of the secret that holds the password or SNMP community.
        SECRET,
        /// Device paths, separated by commas.
        DISKS,
        /// The watchdog timeout, or the wait for a crash dump, in seconds.
        TIMEOUT
    }

    public Optional<String> get(Setting setting) {
        return Optional.ofNullable(settings.get(setting));
    }

    /// The settings that this method and agent use.
    public List<Setting> used() {
        return switch (method) {
            case IPMI, PDU, HYPERVISOR -> usesCommunity() ? List.of(Setting.AGENT, Setting.SECRET)
                    : needsAddress() ? List.of(Setting.AGENT, Setting.USER, Setting.SECRET) : List.of(Setting.AGENT);
            case SCSI -> List.of(Setting.DISKS);
            case SBD_DISK, WATCHDOG -> List.of(Setting.DISKS, Setting.TIMEOUT);
            case KDUMP -> List.of(Setting.TIMEOUT);
            case OTHER -> List.of();
        };
    }

    public boolean usesCommunity() {
        return metadata().flatMap(agent -> agent.parameter("community")).isPresent();
    }

    boolean needsAddress() {
        return method != FencingMethod.HYPERVISOR || metadata().map(_ -> DeviceParameters.takesAddress(agent())).orElse(true);
    }

    private Optional<AgentMetadata> metadata() {
        return AgentCatalogue.bundled().find(agent());
    }

    AgentName agent() {
        return AgentName.stonith(get(Setting.AGENT).orElse(method.defaultAgent()));
    }

    List<String> disks() {
        return Stream.of(get(Setting.DISKS).orElse("").split("[,;\\s]+")).filter(disk -> !disk.isEmpty()).toList();
    }

    /// Giving SBD a disk, or removing its disks, also changes the method.
    ///
    /// @throws IllegalArgumentException if the text is no value for the setting
    public PlannedLevel with(Setting setting, String text) {
        String value = text.strip();
        switch (setting) {
            case AGENT -> require(method.agents().contains(value), "Choose an agent from the list.");
            case USER -> require(!value.isEmpty(), "Enter a user name.");
            case SECRET -> require(ElementId.isValid(value), "Enter the name of a secret. Use letters, digits, '.', '_' and '-'.");
            case DISKS -> require(value.matches("(/[^,;\\s]+[,;\\s]*)*"), "Enter device paths, such as /dev/disk/by-id/wwn-0x6001.");
            case TIMEOUT -> require(value.matches("[1-9]\\d{0,3}"), "Enter the timeout in seconds, from 1 to 9999.");
        }
        Map<Setting, String> changed = new HashMap<>(settings);
        changed.put(setting, value);
        boolean ofSbd = method.isSbd() && setting == Setting.DISKS;
        return new PlannedLevel(!ofSbd ? method : value.isEmpty() ? FencingMethod.WATCHDOG : FencingMethod.SBD_DISK, changed);
    }

    static void require(boolean valid, String otherwise) {
        if (!valid) {
            throw new IllegalArgumentException(otherwise);
        }
    }
}

package org.quorate.fencing;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.model.Sbd;
import org.quorate.model.edit.Changes;

/// Creates SBD configurations, and derives the timeouts that depend on the watchdog timeout. All times are in seconds.
///
/// Source: sbd(8); Pacemaker Explained, `stonith-watchdog-timeout`
public final class SbdDefaults {

    public static final String WATCHDOG_DEVICE = "/dev/watchdog";
    public static final String DELAY_START = "SBD_DELAY_START";
    public static final String WAIT_PROPERTY = "stonith-watchdog-timeout";
    /// The values that sbd uses for options that are not set. Source: sbd 1.5.2 src/sbd.sysconfig
    public static final Map<String, String> OPTIONS = Map.of(DELAY_START, "no", "SBD_PACEMAKER", "yes", "SBD_STARTMODE", "always",
            "SBD_WATCHDOG_TIMEOUT", "5", "SBD_TIMEOUT_ACTION", "flush,reboot", "SBD_MOVE_TO_ROOT_CGROUP", "auto");

    private static final int DEFAULT_FENCING_TIMEOUT = 60;
    /// The two attempts of `fence_ipmilan` with a BMC that does not respond.
    private static final int SILENT_BMC = 57;
    /// For a device that fails more slowly than is typical.
    private static final int MARGIN = 30;
    /// For a device that fails at a known time.
    private static final int SLACK = 5;

    private SbdDefaults() {
    }

    /// For a cluster that does not run sbd yet. Without the delay, a node that boots fast rejoins before its fencing has ended.
    public static Sbd initial() {
        return new Sbd(List.of(), Map.of(DELAY_START, "yes"), Map.of());
    }

    /// For a cluster that runs sbd with unknown options.
    public static Sbd running(List<String> disks) {
        return new Sbd(disks, Map.of(), Map.of());
    }

    public static Sbd diskless(Sbd sbd, int watchdogTimeout) {
        return withOption(sbd.withDisks(List.of()).withHeader(Map.of()), "SBD_WATCHDOG_TIMEOUT", Integer.toString(watchdogTimeout));
    }

    public static Sbd withHeader(Sbd sbd, int watchdogTimeout) {
        Map<String, Integer> header = new LinkedHashMap<>(sbd.header());
        header.put("watchdog", watchdogTimeout);
        header.put("msgwait", waitFor(watchdogTimeout));
        return sbd.withHeader(header);
    }

    public static Sbd withOption(Sbd sbd, String name, String value) {
        return sbd.withOptions(Changes.option(sbd.options(), name, Optional.of(value)));
    }

    /// The time after which a node is assumed fenced.
    public static int waitFor(int watchdogTimeout) {
        return 2 * watchdogTimeout;
    }

    /// Returns the fencing timeout for a level before the watchdog. Before Pacemaker 2.1.6, the watchdog wait must end within 1.2 times
    /// that timeout. A device that uses all of it leaves a fifth. These times are in ms.
    ///
    /// @param failing the time that the level takes to fail if no timeout ends it
    public static long fencingTimeout(long failing, long wait) {
        long forAnyDevice = 5 * (wait + SLACK * 1000L);
        long needed = Math.min(Math.min(failing, forAnyDevice) + wait + MARGIN * 1000L, forAnyDevice);
        return Math.ceilDiv(needed, 10_000) * 10_000;
    }

    /// The properties of a new cluster whose last fencing level is the watchdog.
    public static Map<String, String> properties(int watchdogTimeout) {
        Map<String, String> properties = new LinkedHashMap<>();
        properties.put(WAIT_PROPERTY, waitFor(watchdogTimeout) + "s");
        int wait = waitFor(watchdogTimeout);
        if (SILENT_BMC + wait + SLACK > DEFAULT_FENCING_TIMEOUT * 12 / 10) {
            properties.put("stonith-timeout", fencingTimeout(SILENT_BMC * 1000L, wait * 1000L) / 1000 + "s");
        }
        return properties;
    }
}

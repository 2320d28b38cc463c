package org.quorate.importing.survey;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What one node says of its processors, memory, programs and watchdog.
///
/// Sources: lscpu(1), proc_cpuinfo(5), os-release(5), wdctl(8), lsmod(8); Linux, Documentation/ABI/testing/sysfs-class-watchdog
///
/// @param text all its outputs, one after the other
public record MachineText(String text) {

    private static final Pattern SOCKETS = Pattern.compile("(?m)^ *Socket\\(s\\): +(\\d{1,4})");
    private static final Pattern CORES = Pattern.compile("(?m)^(?: *Core\\(s\\) per socket|cpu cores\\s*): +(\\d{1,5})");
    private static final Pattern CPUS = Pattern.compile("(?m)^CPU\\(s\\): +(\\d{1,6})");
    private static final Pattern SOCKET = Pattern.compile("(?m)^physical id\\s*: (\\d+)");
    private static final Pattern PROCESSOR = Pattern.compile("(?m)^processor\\s*: (\\d+)");
    private static final Pattern VIRTUAL = Pattern.compile("(?m)^(?: *Hypervisor vendor:|flags\\s*:.* hypervisor\\b)");
    private static final Pattern MEMORY = Pattern.compile("(?m)^MemTotal:\\s+(\\d{1,12}) kB");
    /// of rpm, dpkg and supportconfig, which has the distribution between name and version
    private static final String PACKAGE = "(?m)^(?:ii[ \\t]+)?%s(?:-|[ \\t]++(?:[A-Za-z(].{0,80}? {2,}+)?)(\\d+\\.\\d+\\.\\d+)";
    private static final Pattern PACEMAKER = Pattern.compile(PACKAGE.formatted("pacemaker"));
    private static final Pattern PCS = Pattern.compile(PACKAGE.formatted("pcs"));
    private static final Pattern ARCHITECTURE = Pattern.compile("(?m)^Architecture: +(\\w+)");
    private static final Pattern SYSTEM = Pattern.compile("(?m)^PRETTY_NAME=\"?([^\"\\r\\n]+)");
    private static final Pattern SYSTEM_ID = Pattern.compile("(?m)^ID=\"?([a-z][\\w.-]*)");
    private static final Pattern SYSTEM_VERSION = Pattern.compile("(?m)^VERSION_ID=\"?([\\w.-]+)");
    private static final Pattern WATCHDOG = Pattern.compile("(?m)^(?:/sys/class/watchdog/|Device: +/dev/)watchdog(\\d*)"
            + "(?:/identity|\\RIdentity): +(.+)");
    /// with the number of its users
    private static final Pattern DRIVER = Pattern.compile("(?m)^(softdog|\\w*wdt|ipmi_watchdog|i6300esb|sp5100_tco) +\\d+ +[1-9]");
    private static final List<Pattern> READ = Stream.of(List.of(SOCKETS, CORES, CPUS, SOCKET, PROCESSOR, VIRTUAL, MEMORY, PACEMAKER, PCS,
            ARCHITECTURE, SYSTEM, SYSTEM_ID, SYSTEM_VERSION, DRIVER,
            Pattern.compile("/sys/class/watchdog/|Device: +/dev/watchdog|Identity: ")), Interfaces.READ,
            SbdText.READ, Domain.READ).flatMap(List::stream).toList();
    private static final String SOFTDOG = "softdog";
    private static final long KIB_PER_MIB = 1024;

    /// The lines of a text that this package reads. Reports have long lists of processes and counters between them.
    public static String essence(String text) {
        List<Matcher> read = READ.stream().map(pattern -> pattern.matcher("")).toList();
        String lines = text.lines().filter(line -> read.stream().anyMatch(matcher -> matcher.reset(line).lookingAt()))
                .map(line -> line + "\n").collect(Collectors.joining());
        return Domain.is(lines) ? lines + new Domain(text).diskText() : lines;
    }

    /// Whether the line is an entry of `/etc/hosts`.
    public static boolean isHostsEntry(String line) {
        return Interfaces.HOST.matcher(line).lookingAt();
    }

    /// Whether it says anything that belongs to one machine alone.
    public boolean hasHardware() {
        return cores().isPresent() || memory().isPresent() || !new Interfaces(text).addresses().isEmpty();
    }

    public Optional<Integer> cores() {
        return first(SOCKETS).map(Integer::valueOf).or(() -> count(SOCKET))
                .flatMap(sockets -> first(CORES).map(cores -> sockets * Integer.parseInt(cores)))
                .or(() -> first(CPUS).map(Integer::valueOf)).or(() -> count(PROCESSOR)).filter(cores -> cores > 0);
    }

    /// In MiB.
    public Optional<Integer> memory() {
        return first(MEMORY).map(kib -> Math.toIntExact(Long.parseLong(kib) / KIB_PER_MIB)).filter(memory -> memory > 0);
    }

    public boolean isVirtual() {
        return VIRTUAL.matcher(text).find();
    }

    /// The version, with three numbers.
    public Optional<String> pacemaker() {
        return first(PACEMAKER);
    }

    public Optional<String> pcs() {
        return first(PCS);
    }

    public Optional<String> architecture() {
        return first(ARCHITECTURE);
    }

    public Optional<String> system() {
        return first(SYSTEM).or(() -> first(SYSTEM_ID).flatMap(id -> first(SYSTEM_VERSION).map(version -> id + " " + version)));
    }

    /// The device that sbd opens, or `softdog` where the kernel stands in for one.
    public Optional<String> watchdog() {
        String device = new SbdText(text).settings().getOrDefault("SBD_WATCHDOG_DEV", "/dev/watchdog");
        return WATCHDOG.matcher(text).results().filter(found -> numbered("/dev/watchdog" + found.group(1)).equals(numbered(device)))
                .map(found -> found.group(2).startsWith("Software Watchdog")).findFirst().or(() -> first(DRIVER).map(SOFTDOG::equals))
                .map(isSoft -> isSoft ? SOFTDOG : device);
    }

    private static String numbered(String device) {
        return device.endsWith("watchdog") ? device + "0" : device;
    }

    private Optional<String> first(Pattern pattern) {
        return pattern.matcher(text).results().map(found -> found.group(1)).findFirst();
    }

    private Optional<Integer> count(Pattern pattern) {
        return Optional.of((int) pattern.matcher(text).results().map(found -> found.group(1)).distinct().count())
                .filter(count -> count > 0);
    }
}

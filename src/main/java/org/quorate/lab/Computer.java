package org.quorate.lab;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.designfile.FileTrouble;
import org.quorate.export.cib.PacemakerTarget;
import org.quorate.platform.HomeFolder;
import org.quorate.text.Names;

/// The properties of a computer that decide whether it can run a lab.
///
/// @param has            whether a program is installed
/// @param namespaceError the error message from creating namespaces; empty: they work
record Computer(String system, boolean isRoot, Predicate<String> has, Supplier<Optional<String>> namespaceError) {

    static final String REMOTED = "pacemaker-remoted";

    static Computer local() {
        return new Computer(System.getProperty("os.name"), runsAsRoot(), name -> Programs.find(name).isPresent(), Computer::tryNamespaces);
    }

    private static boolean runsAsRoot() {
        try (Stream<String> lines = Files.lines(Path.of("/proc/self/status"))) {
            return lines.anyMatch(line -> line.matches("Uid:.*\\b0\\b.*"));
        } catch (IOException _) {
            // An unknown user may be root.
            return true;
        }
    }

    private static Optional<String> tryNamespaces() {
        try {
            return Optional.of(Programs.run(Namespaces.unshare("true"))).filter(result -> !result.succeeded())
                    .map(result -> result.output().strip());
        } catch (IOException failure) {
            return Optional.of(FileTrouble.sentence(failure));
        }
    }

    Optional<Unavailable> unavailable(Facts facts) {
        if (!system.equals("Linux")) {
            return Optional.of(new Unavailable(Unavailable.Cause.NOT_LINUX,
                    "The lab needs Linux, because Pacemaker does not run on %s. Use Quorate in a Linux VM.".formatted(system)));
        }
        if (isRoot) {
            return Optional.of(new Unavailable(Unavailable.Cause.ROOT,
                    "The lab does not run as root, because Pacemaker could then reset this computer. Run Quorate as an ordinary user."));
        }
        return missing(facts).or(() -> namespaceError.get().map(error -> new Unavailable(Unavailable.Cause.NO_USER_NAMESPACES,
                "The lab needs user namespaces, which are disabled or restricted (" + error + "). Ask the administrator to check these "
                        + "sysctl settings: user.max_user_namespaces above 0, kernel.unprivileged_userns_clone=1 (Debian) and "
                        + "kernel.apparmor_restrict_unprivileged_userns=0 (Ubuntu). They apply to all programs.")));
    }

    private Optional<Unavailable> missing(Facts facts) {
        Map<String, String> packages = packages(facts);
        packages.keySet().removeIf(has);
        if (packages.isEmpty()) {
            return Optional.empty();
        }
        List<String> programs = List.copyOf(packages.keySet());
        String text = "The lab needs %s. Run 'sudo %s install %s'.".formatted(Names.listed(programs),
                has.test("apt-get") ? "apt" : has.test("zypper") ? "zypper" : "dnf", String.join(" ", new TreeSet<>(packages.values())));
        String services = packages.values().stream().filter(name -> name.matches("corosync.*|pacemaker")).collect(Collectors.joining(" "));
        return Optional.of(new Unavailable(Unavailable.Cause.MISSING_PROGRAMS, programs, services.isEmpty() ? text
                : text + " This may enable system services that the lab does not need. Disable them with "
                        + "'sudo systemctl disable --now %s'.".formatted(services)));
    }

    /// Returns the package of each required program.
    private Map<String, String> packages(Facts facts) {
        boolean isDebian = has.test("apt-get");
        Map<String, String> packages = new TreeMap<>(Map.of("corosync", "corosync", "pacemakerd", "pacemaker", "bash", "bash",
                "hostname", "hostname", "crm_mon", isDebian ? "pacemaker-cli-utils" : "pacemaker-cli",
                "ip", has.test("dnf") ? "iproute" : "iproute2"));
        Stream.of("unshare", "nsenter", "setpriv", "setsid").forEach(name -> packages.put(name, "util-linux"));
        // Debian always has util-linux, so pivot_root is missing only in the releases that have moved it.
        packages.put("pivot_root", isDebian ? "util-linux-extra" : "util-linux");
        if (facts.topology().quorumDevice().isPresent()) {
            Stream.of("corosync-qdevice", "corosync-qnetd").forEach(name -> packages.put(name, name));
        }
        if (!isDebian && !facts.remotes().isEmpty()) {
            packages.put(REMOTED, "pacemaker-remote");
        }
        return packages;
    }

    /// Explains why the overlay of /usr failed. In a user namespace, overlayfs refuses a lower folder that has mounts below it.
    ///
    /// @param mounts the lines of /proc/self/mounts
    static String overlayFailure(List<String> mounts) {
        List<String> belowUsr = mounts.stream().map(line -> line.split(" ", -1)[1].replace("\\040", " "))
                .filter(folder -> folder.startsWith("/usr/")).distinct().toList();
        if (belowUsr.isEmpty()) {
            return "The lab needs overlay mounts in user namespaces (Linux 5.11 or later)";
        }
        return "The lab cannot overlay /usr while a file system is mounted below it. Unmount %s, or use another computer. mount reports"
                .formatted(Names.listed(belowUsr));
    }

    static boolean isOverloaded() throws IOException {
        double load = Double.parseDouble(Files.readString(Path.of("/proc/loadavg")).split(" ", 2)[0]);
        return load > 2 * Runtime.getRuntime().availableProcessors();
    }

    /// Returns the installed release, such as `2.1.5`.
    static String pacemakerVersion() throws IOException {
        String output = Programs.run("pacemakerd", "--version").orThrow("pacemakerd does not run");
        return Pattern.compile("\\d+\\.\\d+\\.\\d+").matcher(output).results().map(found -> found.group()).findFirst()
                .filter(version -> PacemakerTarget.find(version).isPresent())
                .orElseThrow(() -> new IOException("The installed Pacemaker is not supported. Install Pacemaker 2.1 or 3.0."));
    }

    /// Returns the installed pacemaker-remoted, or else a copy in the user's cache, which is downloaded once.
    static Path remoted(Consumer<String> progress) throws IOException {
        Optional<Path> installed = Programs.find(REMOTED);
        if (installed.isPresent()) {
            return installed.get();
        }
        String version = Programs.run("dpkg-query", "-W", "-f", "${Version}", "pacemaker").orThrow("The package pacemaker is missing");
        Path file = Optional.ofNullable(System.getenv("XDG_CACHE_HOME")).map(Path::of).filter(Path::isAbsolute)
                .orElseGet(() -> HomeFolder.path().resolve(".cache")).resolve("quorate", REMOTED + "-" + version);
        if (!Files.isExecutable(file)) {
            progress.accept("Downloading pacemaker-remote and unpacking it to " + file);
            // apt needs the user's proxy settings.
            Programs.run(new ProcessBuilder("/bin/sh", "-c", Programs.script("unpack-remoted"), "sh", version, file.toString()))
                    .orThrow("pacemaker-remote %s could not be downloaded. Update pacemaker, or copy that package's %s to %s. apt reports"
                            .formatted(version, REMOTED, file));
        }
        return file;
    }
}

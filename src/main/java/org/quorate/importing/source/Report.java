package org.quorate.importing.source;

import com.google.common.collect.Comparators;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.finding.FileProblem;
import org.quorate.finding.Severity;
import org.quorate.finding.UnusableFileException;
import org.quorate.importing.Clusters;
import org.quorate.importing.Form;
import org.quorate.importing.NamedText;
import org.quorate.importing.survey.MachineText;
import org.quorate.platform.FileNames;
import org.quorate.text.Count;
import org.quorate.text.Names;
import org.quorate.text.Ranges;

/// What a support report or a backup has of one cluster: the CIBs of its nodes, older ones, corosync.conf of each. Of several the
/// latest counts, by the numbers that Pacemaker and corosync give them.
///
/// Sources: crm_report of Pacemaker 2.1, crm report of crmsh 3 to 5, sos 4, supportutils 3, `pcs config backup` of pcs 0.12
final class Report {

    private static final Set<String> CONFIGURATIONS =
            Set.of("cib.xml", "cib.xml.live", "corosync.conf", "ha.txt", "pcs_config", "crm_configure_show",
                    "configure_show.txt", "cib.txt");
    /// what nodes say of themselves
    private static final Pattern SURVEYS = Pattern.compile("(?:^|/)(?:sbd|lscpu|lsmod|meminfo|installed-(?:rpms|debs)|os-release|etc/hosts"
            + "|(?:sbd|sysinfo|sysstats|hardware|rpm|memory|network|modules|basic-environment)\\.txt|wdctl_[^/]*|sbd_[^/]*dump[^/]*"
            // in a report of sos, installed-rpms and installed-debs are links to these
            + "|rpm/sh_-c_rpm[^/]*|dpkg/dpkg_-l"
            + "|networking/ip(?:_-[dos])*_(?:addr|address|link)|etc/libvirt/qemu/[^/]+\\.xml)$");
    /// more of that, under the names that people give it
    private static final Pattern SAVED = Pattern.compile("(?:ip[_ .-]?(?:a|addr|address|link)|hosts|cpuinfo|wdctl)(?:\\.txt)?");
    /// `etc/libvirt/qemu/vm.xml`
    private static final int DEEPEST_OF_NODE = 4;
    private static final int MOST_OF_NODE = 1000;
    /// what a tool has gathered; there a file's name says what it is
    private static final Pattern GATHERED =
            Pattern.compile("(?:^|/)(?:sosreport-|scc_|nts_|(?:sos_commands|proc|sys|var/log)/)|\\.log[^/]*$");
    /// files of other names that are looked into for any form
    private static final int MOST_LOOKED_INTO = 1000;
    /// characters of all files that are used; a file counts as at least [#GLANCE]
    private static final long MOST_KEPT = 256L << 20;
    private static final int LONGEST_SURVEY = 4 << 20;
    private static final Set<String> STATES = Set.of("RUNNING", "STOPPED", "DC");
    /// Pacemaker keeps what it had and what it planned with
    private static final Pattern OLDER = Pattern.compile("cib-\\d+\\.raw|pe-(?:input|warn|error)-\\d+(?:\\.bz2)?");
    private static final Pattern PRIVATE =
            Pattern.compile("(?i).*(?:authkey|\\.key|\\.pem|id_[a-z0-9]+)|pcs_settings\\.conf|known-hosts|tokens");
    private static final Pattern OF_NODE = Pattern.compile("(?:^|/)([^/]+)/[^/]+$");
    /// a copy of a node's files that keeps their folders
    private static final Pattern OF_NODE_ROOT = Pattern.compile(
            "(?:^|/)([^/]+)/(?:(?:etc/)?(?:corosync|sysconfig|libvirt/qemu)|etc(?:/default)?|var/lib/pacemaker/cib)/[^/]+$");
    private static final Pattern CIB = Pattern.compile("<cib\\b[^>]*>");
    private static final Pattern NUMBER = Pattern.compile("\\b(admin_epoch|epoch|num_updates)=[\"'](\\d{1,9})[\"']");
    private static final Pattern CONFIG_VERSION = Pattern.compile("(?m)^\\s*config_version\\s*:\\s*(\\d{1,18})");
    private static final Comparator<Iterable<Long>> NUMBERS = Comparators.lexicographical(Long::compare);
    private static final int GLANCE = 4096;
    private static final int MOST_NAMED = 5;

    /// @param rank    of two kinds of files: the lower one counts
    /// @param version the numbers by which the latest is known
    private record Candidate(NamedText file, String node, Form form, int rank, List<Long> version) {

        boolean isLaterThan(Candidate other) {
            return rank != other.rank ? rank < other.rank : NUMBERS.compare(version, other.version) > 0;
        }

        boolean isEqualTo(Candidate other) {
            return rank == other.rank && version.equals(other.version);
        }
    }

    private final String name;
    /// the latest CIBs, one a node
    private final List<Candidate> cibs = new ArrayList<>();
    private final List<Candidate> members = new ArrayList<>();
    private final List<NamedText> surveys = new ArrayList<>();
    private final List<Candidate> listings = new ArrayList<>();
    private final Map<String, Set<String>> states = new HashMap<>();
    private final List<FileProblem> told = new ArrayList<>();
    private final List<String> unknown = new ArrayList<>();
    private final ReportHosts hosts = new ReportHosts();
    private int lookedInto;
    private int older;
    private long keptOfCibs;
    private long keptOfOthers;

    /// @param name of the archive or folder
    Report(String name) {
        this.name = name;
    }

    static boolean isOlder(String file) {
        return OLDER.matcher(file).matches();
    }

    /// Whether a folder is a report, by what lies in it or in the folders of its nodes.
    static boolean isUnpacked(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.anyMatch(file -> file.endsWith("ha.txt") || file.endsWith("sos_commands")
                    || Stream.concat(STATES.stream(), Stream.of("lscpu", "meminfo")).map(file::resolve).anyMatch(Files::isRegularFile));
        }
    }

    /// The latest of what the reports of several nodes have.
    static Source ofNodes(Source all) throws UnusableFileException {
        Report report = new Report("the reports of " + Ranges.of(all.files().stream().map(NamedText::node).distinct().toList()));
        all.told().stream().filter(problem -> problem.severity() != Severity.INFO).forEach(report.told::add);
        all.files().forEach(file -> report.add(file, file.node(), 0));
        return report.found();
    }

    /// @param depth how deep to look; links are not followed
    static Source ofFolder(Path folder, int depth) throws IOException, UnusableFileException {
        Report report = new Report(FileNames.of(folder));
        List<Path> files = new ArrayList<>();
        List<String> unreadable = new ArrayList<>();
        Files.walkFileTree(folder, Set.of(), depth, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                if (attributes.isRegularFile()) {
                    files.add(file);
                }
                return files.size() <= Archive.MOST_ENTRIES ? FileVisitResult.CONTINUE : FileVisitResult.TERMINATE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException failure) {
                unreadable.add(FileNames.of(folder.relativize(file)));
                return FileVisitResult.CONTINUE;
            }
        });
        if (files.size() > Archive.MOST_ENTRIES) {
            throw Source.unusable(report.name, "The folder exceeds the limit of %d million files. Import only the files that you need."
                    .formatted(Archive.MOST_ENTRIES / 1_000_000));
        }
        for (Path file : files.stream().sorted(FileNames.ORDER).toList()) {
            try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
                report.file(FileNames.of(folder.relativize(file)), in);
            } catch (FileSystemException closed) {
                unreadable.add(FileNames.of(folder.relativize(file)));
            }
        }
        if (!unreadable.isEmpty()) {
            report.tell(Severity.WARNING,
                    "Skipped %s: permission denied.".formatted(Names.listed(unreadable, MOST_NAMED)));
        }
        return report.found();
    }

    /// What nodes say of themselves in folders beside the configuration.
    ///
    /// @param configuration its text, in which the name of such a folder stands
    static Source ofNodeFolders(Path folder, String configuration) throws IOException {
        Report report = new Report(FileNames.of(folder));
        List<Path> nodes;
        try (Stream<Path> files = Files.list(folder)) {
            nodes = files.filter(file -> Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS)).filter(file -> Pattern
                    .compile("(?<![\\w/-])" + Pattern.quote(FileNames.of(file.getFileName())) + "(?![\\w/-])").matcher(configuration)
                    .find())
                    .sorted(FileNames.ORDER).toList();
        }
        for (Path node : nodes) {
            try (Stream<Path> files = Files.find(node, DEEPEST_OF_NODE, (file, attributes) -> attributes.isRegularFile()
                    && (SURVEYS.matcher(FileNames.of(file)).find() || SAVED.matcher(FileNames.of(file.getFileName())).matches()))) {
                List<Path> sorted = files.sorted(FileNames.ORDER).toList();
                if (sorted.size() > MOST_OF_NODE) {
                    report.tell(Severity.WARNING, "%s exceeds the limit of %d files for one node. %s and the later files were skipped."
                            .formatted(node.getFileName(), MOST_OF_NODE, sorted.get(MOST_OF_NODE).getFileName()));
                }
                for (Path file : sorted.stream().limit(MOST_OF_NODE).toList()) {
                    try (InputStream in = Files.newInputStream(file)) {
                        report.survey(FileNames.of(file), in, FileNames.of(node.getFileName()));
                    }
                }
            } catch (IOException | UncheckedIOException unreadable) {
                report.tell(Severity.WARNING, "Parts of %s cannot be read and were skipped.".formatted(node.getFileName()));
            }
        }
        return new Source(report.surveys, report.told);
    }

    /// The latest of several configurations in one text.
    static Source ofOneCluster(String name, Source all) throws UnusableFileException {
        if (all.files().stream().filter(file -> Form.of(file.text()) == Form.CIB).count() < 2) {
            return all;
        }
        Report report = new Report(name);
        report.told.addAll(all.told());
        all.files().forEach(file -> report.add(file, "", 0));
        return report.found();
    }

    /// @param path within the report
    /// @param in   can be marked; only what is wanted is read
    void file(String path, InputStream in) throws IOException, UnusableFileException {
        String file = path.substring(path.lastIndexOf('/') + 1);
        if (ReportHosts.mayNameHost(file)) {
            hosts.read(node(path), path, in);
        }
        if (STATES.contains(file)) {
            states.computeIfAbsent(node(path), _ -> new HashSet<>()).add(file);
            keptOfOthers += GLANCE;
        } else if (SURVEYS.matcher(path).find()) {
            survey(name + "/" + path, in, node(path));
        } else if (CONFIGURATIONS.contains(file) || isOlder(file)) {
            read(path, in, isOlder(file) ? 2 : 0);
        } else if (!PRIVATE.matcher(file).matches()) {
            other(path, in);
        }
        if (keptOfCibs + keptOfOthers + (long) GLANCE * told.size() > MOST_KEPT) {
            throw Source.unusable(name,
                    "The configuration files total more than %d MiB with %s. Unpack the files you need, and import only those."
                            .formatted(MOST_KEPT >> 20, path));
        }
    }

    /// What somebody has packed by hand has any name and any form.
    private void other(String path, InputStream in) throws IOException {
        boolean isByHand = !GATHERED.matcher(path).find() && ReportHosts.guess(name).isEmpty() && lookedInto++ < MOST_LOOKED_INTO;
        if (isAtFirstGlance(in) || isByHand && mayBeAnyForm(in)) {
            read(path, in, 1);
        } else if (isByHand) {
            unknown.add(path);
        }
    }

    private static boolean mayBeAnyForm(InputStream in) throws IOException {
        InputStream first = new ByteArrayInputStream(Packing.beginning(in, 16 * GLANCE));
        try {
            return Source.text("file", new ByteArrayInputStream(Packing.unpacked(first).readNBytes(4 * GLANCE))).files().stream()
                    .anyMatch(file -> Form.of(file.text()) == Form.CIB ? file.text().contains("<crm_config")
                            : Form.of(file.text()).isOfCluster());
        } catch (UnusableFileException | IOException noText) {
            return false;
        }
    }

    /// Whether a file with another name begins as a configuration does.
    private static boolean isAtFirstGlance(InputStream in) throws IOException {
        String first = new String(Packing.beginning(in, GLANCE), StandardCharsets.UTF_8);
        // a report has 100,000 files, and to try each form on each takes a minute
        if (!first.contains("<cib") && !first.contains("totem") && !first.contains("nodelist") && !first.startsWith("Cluster Name:")) {
            return false;
        }
        Form form = Form.of(first);
        return form == Form.CIB ? CIB.matcher(first).find()
                : form == Form.COROSYNC || form == Form.PCS && first.startsWith("Cluster Name:");
    }

    /// One file that cannot be read leaves the others as they are.
    private void read(String path, InputStream in, int rank) {
        String file = name + "/" + path;
        try {
            Source.text(file, Packing.unpacked(in)).files().forEach(text -> add(text, node(path), rank));
        } catch (NoConfigurationException _) {
            // a log or a note
        } catch (UnusableFileException none) {
            told.add(none.problems().getFirst().in(file));
        } catch (IOException damaged) {
            told.add(Source.damaged(file, damaged).problems().getFirst().in(file));
        }
    }

    private void survey(String file, InputStream in, String node) throws IOException {
        survey(new NamedText(file, new String(in.readNBytes(LONGEST_SURVEY), StandardCharsets.UTF_8), node));
        if (in.read() >= 0) {
            told.add(new FileProblem(Severity.WARNING, 0, 0,
                    "The file exceeds the limit of %d MiB for a host's data. The rest was skipped.".formatted(LONGEST_SURVEY >> 20), file));
        }
    }

    /// Adds what a node says of itself.
    void survey(NamedText file) {
        String text = MachineText.essence(file.text());
        if (Form.of(text) == Form.SURVEY) {
            surveys.add(new NamedText(file.name(), text, file.node()));
            keptOfOthers += Math.max(GLANCE, text.length());
        }
    }

    private String node(String path) {
        Optional<String> host = ReportHosts.guess(name + "/" + path);
        return host.filter(_ -> !path.contains("crm_report/"))
                .or(() -> folder(OF_NODE_ROOT, name + "/" + path).filter(_ -> path.contains("/")))
                .or(() -> folder(OF_NODE, path)).orElse("");
    }

    private static Optional<String> folder(Pattern layout, String path) {
        return layout.matcher(path).results().findFirst().map(found -> found.group(1));
    }

    private void add(NamedText file, String node, int rank) {
        Form form = Form.of(file.text());
        keptOfOthers += form == Form.COROSYNC || form == Form.INVENTORY || form.isListing() ? Math.max(GLANCE, file.text().length()) : 0;
        if (rank == 0 && (form == Form.CIB || form == Form.COROSYNC)) {
            ReportHosts.guess(file.name()).ifPresent(guess -> hosts.addNodes(guess, Clusters.nodes(List.of(file))));
        }
        if (form == Form.CIB) {
            latest(new Candidate(file, node, form, rank, numbers(file.text())));
        } else if (form == Form.COROSYNC) {
            Matcher version = CONFIG_VERSION.matcher(file.text());
            members.add(new Candidate(file, node, form, rank, List.of(version.find() ? Long.parseLong(version.group(1)) : 0L)));
        } else if (form == Form.SURVEY) {
            survey(file.of(node));
        } else if (form.isListing() || form == Form.INVENTORY) {
            listings.add(new Candidate(file, node, form, rank, List.of()));
        }
    }

    /// only the latest CIBs are kept, since a report may have thousands
    private void latest(Candidate cib) {
        if (!cibs.isEmpty() && !cib.isEqualTo(cibs.getFirst())) {
            older += cib.isLaterThan(cibs.getFirst()) ? cibs.size() : 1;
            if (!cib.isLaterThan(cibs.getFirst())) {
                return;
            }
            cibs.clear();
            keptOfCibs = 0;
        }
        // nodes mostly have the same text, which is kept once
        boolean isCopy = !cibs.isEmpty() && cibs.getFirst().file().text().equals(cib.file().text());
        keptOfCibs += GLANCE + (isCopy ? 0 : cib.file().text().length());
        cibs.add(isCopy ? new Candidate(new NamedText(cib.file().name(), cibs.getFirst().file().text()), cib.node(), cib.form(), cib.rank(),
                cib.version()) : cib);
    }

    private static List<Long> numbers(String text) {
        Matcher cib = CIB.matcher(text);
        Map<String, Long> numbers = new HashMap<>();
        if (cib.find()) {
            NUMBER.matcher(cib.group()).results().forEach(number -> numbers.put(number.group(1), Long.valueOf(number.group(2))));
        }
        return Stream.of("admin_epoch", "epoch", "num_updates").map(each -> numbers.getOrDefault(each, 0L)).toList();
    }

    /// the DC before another running node, and that before a stopped one
    private int standing(Candidate candidate) {
        Set<String> state = states.getOrDefault(candidate.node(), Set.of());
        return state.contains("DC") ? 0 : state.contains("STOPPED") ? 2 : 1;
    }

    /// @throws UnusableFileException if there is no configuration
    Source found() throws UnusableFileException {
        Stream.of(cibs, members, listings).forEach(candidates -> candidates
                .replaceAll(each -> new Candidate(each.file(), hosts.host(each.node()), each.form(), each.rank(), each.version())));
        surveys.replaceAll(survey -> survey.of(hosts.host(survey.node())));
        Optional<Candidate> cib = cibs.stream().min(Comparator.comparingInt(this::standing)
                .thenComparing(each -> !each.file().text().contains("<node_state")));
        Optional<Candidate> conf = members.stream().min(Comparator.comparingInt(Candidate::rank)
                .thenComparing(Candidate::version, NUMBERS.reversed()).thenComparingInt(this::standing));
        List<Candidate> used = new ArrayList<>(cib.map(List::of).orElseGet(this::oneListing));
        conf.ifPresent(used::add);
        if (used.isEmpty() && (surveys.isEmpty() || ReportHosts.guess(surveys.getFirst().name()).isEmpty())) {
            throw Source.unusable(name, "No CIB, corosync.conf or other cluster configuration was found.");
        }
        if (!used.isEmpty()) {
            told.add(note(Severity.INFO, "Read: %s.".formatted(Names.listed(used.stream().map(this::shown).toList()))));
        }
        List<String> unused =
                Stream.concat(listings.stream().filter(each -> !used.contains(each)).map(this::shown), unknown.stream()).toList();
        if (cib.isEmpty() && !unused.isEmpty()) {
            told.add(note(Severity.INFO, "Not used: %s.".formatted(Names.listed(unused, MOST_NAMED))));
        }
        int others = older + Math.max(0, cibs.size() - 1);
        if (others > 0) {
            told.add(note(Severity.INFO, "%s of the same cluster %s not used: none is newer.".formatted(Count.of(others, "other CIB"),
                    Count.form(others, "is", "are"))));
        }
        cib.ifPresent(this::compareNodes);
        conf.ifPresent(this::compareMembers);
        return new Source(Stream.concat(used.stream().map(each -> new NamedText(each.file().name(), each.file().text(), each.node(),
                each.form() == Form.COROSYNC ? copies(each) : List.of())), surveys.stream()).toList(), told);
    }

    private List<Candidate> oneListing() {
        List<NamedText> parts = Clusters.oneListing(listings.stream().sorted(Comparator.comparingInt(Candidate::rank)
                .thenComparing(each -> each.file().name())).map(Candidate::file).toList());
        return parts.stream().flatMap(part -> listings.stream().filter(each -> each.file().equals(part)).limit(1)).toList();
    }

    private String shown(Candidate candidate) {
        String path = candidate.file().name();
        String kind = candidate.form() == Form.CIB ? "the CIB" : candidate.form() == Form.COROSYNC ? "the corosync.conf" : "the listing";
        String within = path.replaceFirst("^" + Pattern.quote(name) + "/", "");
        String file = path.equals(name) ? kind : path.endsWith("/ha.txt") ? kind + " in " + within : within;
        return candidate.form() != Form.CIB ? file
                : file + " with epoch " + String.join(".", candidate.version().stream().map(String::valueOf).toList());
    }

    void tell(Severity severity, String sentence) {
        told.add(note(severity, sentence));
    }

    private FileProblem note(Severity severity, String sentence) {
        return new FileProblem(severity, 0, 0, sentence, name);
    }

    /// Two CIBs of one number with another configuration: the cluster is split, or somebody edited a file.
    private void compareNodes(Candidate used) {
        List<Candidate> others = cibs.stream().filter(cib -> !configuration(cib).equals(configuration(used))).toList();
        for (NamedText file : others.stream().filter(cib -> cib.node().isEmpty()).map(Candidate::file).toList()) {
            int line = 1 + (int) file.text().lines().takeWhile(String::isBlank).count();
            told.add(new FileProblem(Severity.WARNING, line, 0, "This CIB is skipped, because another one has the same epoch but a "
                    + "different configuration. Import only the one that you want to check.", file.name()));
        }
        List<String> different = others.stream().map(Candidate::node).filter(node -> !node.isEmpty()).distinct().sorted().toList();
        if (!different.isEmpty()) {
            told.add(note(Severity.WARNING,
                    "The CIB of %s has the same epoch but a different configuration: the cluster is split, or a file was edited. "
                            .formatted(Names.listed(different)) + "Specify the file that you want to import."));
        }
    }

    private static String configuration(Candidate cib) {
        String text = cib.file().text();
        int from = text.indexOf("<configuration");
        int to = text.indexOf("</configuration");
        return from < 0 || to < from ? text : text.substring(from, to).replaceAll("\\s+", " ");
    }

    /// The corosync.conf of the nodes that have another one.
    private List<NamedText> copies(Candidate used) {
        return members.stream().filter(conf -> conf.rank() == used.rank())
                .filter(conf -> !conf.file().text().strip().equals(used.file().text().strip())).map(conf -> conf.file().of(conf.node()))
                .toList();
    }

    private void compareMembers(Candidate used) {
        List<String> different = copies(used).stream().map(NamedText::node).distinct().sorted().toList();
        if (!different.isEmpty()) {
            told.add(note(Severity.WARNING, "corosync.conf differs on %s.".formatted(Names.listed(different))));
        }
    }
}

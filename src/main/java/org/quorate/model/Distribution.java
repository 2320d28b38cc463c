package org.quorate.model;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.quorate.text.DataFile;

/// A release of a Linux distribution, from `distributions.txt`. A design names it in the `platform` of its cluster nodes.
///
/// @param id          its major release, for the command line: `rhel-9`
/// @param title       `RHEL 9.4`
/// @param pacemaker   the version, with three numbers
/// @param corosync    the series
/// @param shell       the name and series: `pcs 0.11`, `crmsh 4.6`
/// @param logFile     Corosync's log file, in a folder that its package creates
/// @param defaults    the options that its Pacemaker is built with
/// @param unconfirmed the values that no source confirms
public record Distribution(String id, String title, String pacemaker, String corosync, String shell, String logFile,
        Map<String, String> defaults, Set<Detail> unconfirmed) {

    /// The values that can be unconfirmed.
    public enum Detail {
        PACEMAKER,
        COROSYNC,
        SHELL,
        LOG_FILE
    }

    private static final String PCS = "pcs ";
    private static final String STICKINESS = "resource-stickiness";
    private static final List<Row> ROWS = read();

    /// @param majorRelease matches the family and major release, and captures the minor release
    private record Row(Pattern majorRelease, int minor, Distribution distribution) {

        boolean isReachedBy(String text) {
            Matcher named = majorRelease.matcher(text);
            return named.find() && (named.group(1) == null || Integer.parseInt(named.group(1)) >= minor);
        }

        /// The minor releases of a row without a minor number all have the same versions.
        boolean isNamedBy(String text) {
            Matcher named = majorRelease.matcher(text);
            boolean hasMinor = distribution.title().matches(".*(\\.| SP)\\d+");
            return named.find() && (!hasMinor || named.group(1) == null || Integer.parseInt(named.group(1)) == minor);
        }
    }

    /// An exact Pacemaker version.
    private record Release(String number) implements OptionHistory.Version {

        @Override
        public boolean isBefore(String release) {
            return Arrays.compare(numbers(number), numbers(release)) < 0;
        }

        @Override
        public boolean isAtLeast(String release) {
            return !isBefore(release);
        }

        private static int[] numbers(String release) {
            return Arrays.stream(release.split("\\.")).mapToInt(Integer::parseInt).toArray();
        }
    }

    public Distribution {
        defaults = Map.copyOf(defaults);
        unconfirmed = Set.copyOf(unconfirmed);
    }

    /// Returns all listed releases, in ascending order within each family.
    public static List<Distribution> all() {
        return ROWS.stream().map(Row::distribution).toList();
    }

    /// The series of pcs; empty if the distribution has another shell.
    public Optional<String> pcs() {
        return shell.startsWith(PCS) ? Optional.of(shell.substring(PCS.length())) : Optional.empty();
    }

    public boolean hasCorosync2() {
        return corosync.startsWith("2.");
    }

    /// Returns the choices for a new design: the latest minor release of each major release.
    public static List<Distribution> offered() {
        return ROWS.stream().map(row -> row.distribution().id()).distinct().flatMap(id -> find(id).stream()).toList();
    }

    /// Finds the release in an id, a title or a node's platform. A major release alone means its latest minor release.
    public static Optional<Distribution> find(String text) {
        return ROWS.reversed().stream().filter(row -> row.isReachedBy(text)).map(Row::distribution).findFirst();
    }

    /// Whether a text names a listed release, and not only a later minor release that counts as one.
    public static boolean isListed(String text) {
        return ROWS.stream().anyMatch(row -> row.isNamedBy(text));
    }

    /// Returns the default of an option if the platforms of all cluster nodes are known and have the same one.
    public static Optional<String> commonDefault(Topology topology, String option) {
        List<Optional<String>> values = topology.all(ClusterNode.class).map(node -> node.platform().orElse("")).distinct()
                .map(platform -> find(platform).map(found -> found.defaults().get(option))).distinct().toList();
        return values.size() == 1 ? values.getFirst() : Optional.empty();
    }

    /// Whether this release is in a family (`rhel`), a major release (`rhel-9`) or a minor release (`rhel-9.2`, `sles-15.4`).
    public boolean belongsTo(String releases) {
        String minorRelease = title.replace(" SP", ".").replace(' ', '-').toLowerCase(Locale.ROOT);
        return id.startsWith(releases + "-") || id.equals(releases) || minorRelease.equals(releases);
    }

    /// Adds the stickiness that the distribution writes into a new CIB. An imported CIB that lacks it really has none.
    public static Topology withInitialDefaults(Topology topology) {
        Cluster cluster = topology.cluster();
        if (cluster.hasCib() || NvSet.names(cluster.resourceDefaults(), STICKINESS)) {
            return topology;
        }
        return commonDefault(topology, STICKINESS)
                .map(score -> NvSet.with(cluster.resourceDefaults(), STICKINESS, Optional.of(Value.of(score))))
                .map(sets -> topology.withCluster(cluster.withResourceDefaults(sets))).orElse(topology);
    }

    /// Sets the platform of the cluster nodes, the target versions, the transport and the resource defaults of a new design.
    /// Properties and defaults that its Pacemaker deprecates get their current form.
    public Design applyTo(Design design) {
        Topology converted = hasCorosync2() ? Corosync2Conversion.fromKnet(design.topology()) : design.topology();
        Topology topology = converted.withCluster(inCurrentForm(converted.cluster()));
        List<ClusterNode> nodes =
                topology.all(ClusterNode.class).map(node -> Components.with(node, "platform", Optional.of(title))).toList();
        return design.withTopology(withInitialDefaults(topology.withElements(topology.elements().with(nodes))))
                .withTarget(new TargetVersions(Optional.of(pacemaker), pcs()));
    }

    private Cluster inCurrentForm(Cluster cluster) {
        Release version = new Release(pacemaker);
        return cluster.withProperties(Deprecation.current(version, OptionHistory.Kind.PROPERTY, cluster.properties()))
                .withResourceDefaults(Deprecation.current(version, OptionHistory.Kind.META, cluster.resourceDefaults()))
                .withOperationDefaults(Deprecation.current(version, OptionHistory.Kind.OPERATION, cluster.operationDefaults()));
    }

    private static List<Row> read() {
        List<Row> rows = new ArrayList<>();
        List<String> heading = List.of();
        for (String line : DataFile.lines(Distribution.class, "/distributions.txt").toList()) {
            List<String> cells = List.of(line.strip().split(" {2,}"));
            if (line.startsWith(" ")) {
                rows.add(row(List.of(heading.getFirst().split(", ")), heading.getLast(), cells));
            } else {
                heading = cells;
            }
        }
        return List.copyOf(rows);
    }

    private static Row row(List<String> family, String logFile, List<String> cells) {
        List<String> numbers = List.of(cells.getFirst().split("\\.| SP"));
        Pattern majorRelease = Pattern.compile("(?i)\\b(?:" + String.join("|", family) + ")(?: release)?[ -]?" + numbers.getFirst()
                + "(?:(?:\\.|[ -]?SP)(\\d{1,2}))?\\b");
        Map<String, String> defaults =
                cells.stream().skip(4).map(cell -> cell.split("=", 2)).collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
        Map<Detail, String> details =
                Map.of(Detail.PACEMAKER, cells.get(1), Detail.COROSYNC, cells.get(2), Detail.SHELL, cells.get(3), Detail.LOG_FILE, logFile);
        Set<Detail> unconfirmed =
                details.entrySet().stream().filter(cell -> cell.getValue().endsWith("?")).map(Map.Entry::getKey)
                        .collect(Collectors.toSet());
        return new Row(majorRelease, numbers.size() > 1 ? Integer.parseInt(numbers.get(1)) : 0,
                new Distribution(family.getFirst().toLowerCase(Locale.ROOT) + "-" + numbers.getFirst(),
                        family.getFirst() + " " + cells.getFirst(),
                        unmarked(cells.get(1)), unmarked(cells.get(2)), unmarked(cells.get(3)), unmarked(logFile), defaults, unconfirmed));
    }

    private static String unmarked(String cell) {
        return cell.replace("?", "");
    }
}

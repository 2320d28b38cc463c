package org.quorate.analysis;

import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.model.Corosync;
import org.quorate.model.Info;
import org.quorate.model.Primitive;
import org.quorate.model.Topology;

/// Which Pacemaker a configuration is for: the one that the design names, else the one that wrote the imported CIB.
public final class Release {

    private static final Pattern NUMBERS = Pattern.compile("[0-9]{1,4}\\.[0-9]{1,4}\\.[0-9]{1,4}");
    /// SUSE puts the day of the sources behind the version: 2.0.4+20200616.2deceaa3a-3.3.1, 2.1.5+20221208.a3f44794f-150500.4.9
    private static final Pattern OF_SLES_15 = Pattern.compile("2\\.[0-9.]+\\+[0-9]{8}\\..*");
    private static final Pattern OF_SUSE = Pattern.compile("[0-9.]+\\+[0-9]{8}\\..*");
    /// Pacemaker 3.0 begins with 3.20
    private static final Pattern FEATURE_SET_OF_3 = Pattern.compile("3\\.[2-9]\\d\\b.*");

    private Release() {
    }

    /// Whether it is Pacemaker 3.0 or later; what says nothing is for 2.1.
    public static boolean isThree(Topology topology, Info info) {
        return version(topology, info).isAtLeast("3");
    }

    /// Returns the version from the design, `dc-version`, the nodes' distribution or, failing these, the CIB's feature set.
    public static PacemakerVersion version(Topology topology, Info info) {
        PacemakerVersion version = PacemakerVersion.of(topology, info.pacemaker());
        return !version.isKnown() && isOfThree(featureSet(topology)) ? PacemakerVersion.parse("3.0") : version;
    }

    /// Whether a `crm_feature_set` is one of Pacemaker 3.0 or later.
    public static boolean isOfThree(String featureSet) {
        return FEATURE_SET_OF_3.matcher(featureSet).matches();
    }

    /// Whether the Pacemaker that wrote a CIB (`dc-version`) is older than another one; false where nothing says which it was.
    ///
    /// @param version with three numbers: `2.1.2`
    public static boolean isBefore(Topology topology, String version) {
        return topology.cluster().property("dc-version").map(NUMBERS::matcher).filter(Matcher::lookingAt)
                .filter(numbers -> Arrays.compare(numbers(numbers.group()), numbers(version)) < 0).isPresent();
    }

    /// Whether the target Pacemaker is older than a version with three numbers; empty if neither the design nor the CIB decides that.
    public static Optional<Boolean> precedes(Topology topology, Info info, String version) {
        PacemakerVersion target = version(topology, info);
        return target.isAtLeast(version) ? Optional.of(false) : target.mayBe(version) ? Optional.empty() : Optional.of(true);
    }

    private static int[] numbers(String version) {
        return Stream.of(version.split("\\.")).mapToInt(Integer::parseInt).toArray();
    }

    /// Whether corosync is of version 2, which has no knet: the Pacemaker with it is of RHEL 7 or SLES 12 and 15, or where none is known
    /// the options say so. Beside a later Pacemaker such options are left over from before an upgrade.
    public static boolean isCorosync2(Topology topology) {
        Corosync corosync = topology.cluster().corosync();
        Optional<String> pacemaker = topology.cluster().property("dc-version");
        return !corosync.isForVersion3() && (isBefore(topology, "2.0.0")
                || pacemaker.map(version -> OF_SLES_15.matcher(version).matches()).orElseGet(corosync::isForVersion2));
    }

    /// Whether nothing but the options of corosync.conf says that it is version 2: the file may as well be an old one on corosync 3.
    public static boolean isCorosync2Guessed(Topology topology) {
        return topology.cluster().property("dc-version").isEmpty() && isCorosync2(topology);
    }

    /// Whether the cluster is looked after by crmsh, as on SUSE, and not by pcs: Pacemaker was built there, or agents come from
    /// cluster-glue.
    public static boolean isWithCrmsh(Topology topology) {
        return topology.cluster().property("dc-version").filter(version -> OF_SUSE.matcher(version).matches()).isPresent()
                || topology.all(Primitive.class).map(Primitive::agent)
                        .anyMatch(agent -> agent.type().startsWith("external/") || agent.provider().filter("suse"::equals).isPresent());
    }

    private static String featureSet(Topology topology) {
        return topology.cluster().cibAttributes().getOrDefault("crm_feature_set", "");
    }
}

package org.quorate.analysis.software;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.quorate.analysis.work.Lazy;
import org.quorate.model.ClusterNode;
import org.quorate.model.Corosync;
import org.quorate.model.Distribution;
import org.quorate.model.Primitive;
import org.quorate.model.TargetVersions;
import org.quorate.model.Topology;

/// Decides the versions of Pacemaker, Corosync and pcs. The design's target comes first. `dc-version`, the platforms of the nodes and
/// the CIB's feature set follow in this order; each counts only if it agrees with those before it.
public final class ClusterSoftware {

    /// SUSE adds the date of the sources: 2.1.5+20221208.a3f44794f-150500.4.9
    private static final Pattern SUSE_BUILD = Pattern.compile("[0-9.]+\\+[0-9]{8}\\.");
    private static final Pattern RHEL_BUILD = Pattern.compile("[0-9.]+-[\\w.]*\\.el(\\d+)");
    private static final Pattern PCS_SERIES = Pattern.compile("(?i)(?:pcs[- ]?)?(0\\.1[0-2])\\b");
    private static final Map<String, String> PACEMAKER_BY_PCS = Map.of("0.10", "2", "0.11", "2.1", "0.12", "3.0");

    private final Topology topology;
    private final PacemakerVersion pacemaker;
    private final boolean isDeployed;
    private final boolean isVersionStated;
    /// `dc-version`, if it identifies a package
    private final Optional<String> build;
    private final Optional<Distribution> distribution;
    private final Lazy<Boolean> fencesConcurrently = new Lazy<>(this::hasConcurrentDefault);

    public ClusterSoftware(Topology topology) {
        this.topology = topology;
        Optional<String> running = topology.cluster().property("dc-version");
        // the node with the oldest version becomes the DC
        Optional<String> platform = topology.all(ClusterNode.class).flatMap(node -> node.platform().stream()).distinct()
                .min(Comparator.comparing(ClusterSoftware::ofPlatform, PacemakerVersion::compare));
        PacemakerVersion ofDc = PacemakerVersion.parse(running.orElse(""));
        PacemakerVersion ofCib = PacemakerVersion.ofFeatureSet(topology.cluster().cibAttributes().getOrDefault("crm_feature_set", ""));
        PacemakerVersion stated = PacemakerVersion.parse(topology.target().pacemaker().orElse(""))
                .narrowedTo(ofPcs(topology.target().pcs().orElse(""))).narrowedTo(ofDc);
        pacemaker = stated.narrowedTo(ofPlatform(platform.orElse(""))).narrowedTo(ofCib);
        isVersionStated = stated.narrowedTo(PacemakerVersion.parse(platform.orElse(""))).narrowedTo(ofCib).isKnown();
        isDeployed = topology.cluster().importedCib() && pacemaker.equals(ofDc.narrowedTo(ofCib));
        build = running.filter(text -> !text.matches("[0-9.]*"));
        distribution = platform.flatMap(Distribution::find);
    }

    /// For code that needs no other facts.
    public static ClusterSoftware of(Topology topology) {
        return new ClusterSoftware(topology);
    }

    /// Returns the Pacemaker that comes with a pcs version. The text may also name Pacemaker itself.
    private static PacemakerVersion ofPcs(String pcs) {
        Matcher series = PCS_SERIES.matcher(pcs.strip());
        return PacemakerVersion.parse(series.lookingAt() ? PACEMAKER_BY_PCS.getOrDefault(series.group(1), "") : pcs.strip());
    }

    private static boolean isPcs(String text) {
        return PCS_SERIES.matcher(text.strip()).lookingAt();
    }

    /// Returns the Pacemaker version that a platform names, or that its distribution has.
    public static PacemakerVersion ofPlatform(String platform) {
        String packaged = Distribution.find(platform).map(Distribution::pacemaker).orElse("");
        return PacemakerVersion.parse(platform).narrowedTo(PacemakerVersion.parse(packaged));
    }

    /// The distribution that the cluster nodes specify. Of several, the one with the oldest Pacemaker.
    public Optional<Distribution> distribution() {
        return distribution;
    }

    public PacemakerVersion pacemaker() {
        return pacemaker;
    }

    /// Whether the design has a target version of Pacemaker or pcs.
    public boolean hasTarget() {
        return !topology.target().equals(TargetVersions.NONE);
    }

    /// Whether the input specifies a Pacemaker version other than through a distribution.
    boolean isVersionStated() {
        return isVersionStated;
    }

    /// The Pacemaker version to show to the user: the assumed series if the input specifies none.
    public String pacemakerLabel() {
        return pacemaker.numbers().size() > 1 || !pacemaker.mayBe("2.1") ? pacemaker.toString() : "2.1";
    }

    /// The pcs version: the design's target, or else the series that comes with the distribution or with Pacemaker.
    public String pcs() {
        if (topology.target().pcs().filter(ClusterSoftware::isPcs).isPresent()) {
            return topology.target().pcs().orElseThrow();
        }
        if (pacemaker.isAtLeast("3")) {
            return "0.12";
        }
        if (pacemaker.isAtLeast("2") && pacemaker.isBefore("2.1")) {
            return "0.10";
        }
        return distribution.or(() -> rhelRelease().flatMap(release -> Distribution.find("RHEL " + release)))
                .filter(each -> each.pacemaker().startsWith("2.1.")).flatMap(Distribution::pcs).orElse("0.11");
    }

    /// Whether the configuration is a CIB that was imported from this very version. Any other configuration is converted on export.
    public boolean isDeployed() {
        return isDeployed;
    }

    /// Returns the target versions after `--target`. The design's versions remain where they agree with the option.
    public TargetVersions overriddenBy(String option) {
        PacemakerVersion wanted = ofPcs(option).narrowedTo(pacemaker);
        Optional<String> pcs = isPcs(option) ? Optional.of(option)
                : topology.target().pcs().filter(own -> ofPcs(own).mayBe(wanted.toString()));
        return new TargetVersions(Optional.of(wanted.toString()), pcs);
    }

    /// Whether Corosync is version 2, which has no knet. It comes with Pacemaker 1 and with SLES 15.
    public boolean isCorosync2() {
        Corosync corosync = topology.cluster().corosync();
        if (!isCorosyncKnown()) {
            return corosync.isForVersion2();
        }
        if (shipsCorosync2()) {
            return corosync.transport().filter("knet"::equals).isEmpty();
        }
        return (pacemaker.isBefore("2") || (pacemaker.isBefore("3") && isSuse())) && !corosync.isForVersion3();
    }

    private boolean shipsCorosync2() {
        return distribution.filter(Distribution::hasCorosync2).isPresent() && pacemaker.isBefore("3") && isSuse();
    }

    /// Whether corosync.conf is generated, not imported, and is for the Corosync 2 of the distribution.
    public boolean generatesCorosync2() {
        return shipsCorosync2() && isCorosync2() && !topology.cluster().corosync().imported();
    }

    /// The transport that exports write: the design's, or else the distribution's default.
    public String exportedTransport() {
        return topology.cluster().corosync().transport().orElse(generatesCorosync2() ? "udpu" : "knet");
    }

    /// Whether only the options in corosync.conf indicate version 2. They could be left over from before an upgrade.
    public boolean isCorosync2Guessed() {
        return !isCorosyncKnown() && isCorosync2();
    }

    /// Pacemaker 2 runs on both versions of Corosync, so its number alone does not decide.
    private boolean isCorosyncKnown() {
        return pacemaker.isBefore("2") || pacemaker.isAtLeast("3") || build.isPresent() || distribution.isPresent();
    }

    /// Whether the cluster is administered with crmsh instead of pcs: it runs on SUSE, or has agents that only SUSE provides.
    public boolean usesCrmsh() {
        return isSuse() || topology.all(Primitive.class).map(Primitive::agent)
                .anyMatch(agent -> agent.type().startsWith("external/") || agent.provider().filter("suse"::equals).isPresent());
    }

    public boolean isSuse() {
        return build.map(text -> SUSE_BUILD.matcher(text).lookingAt())
                .orElseGet(() -> distribution.filter(each -> each.id().startsWith("sles-")).isPresent());
    }

    /// Whether the cluster nodes run a family of distributions, such as `rhel`; empty if that is unknown.
    public Optional<Boolean> isOfFamily(String family) {
        if (rhelRelease().isPresent() || isSuse()) {
            return Optional.of(family.equals(isSuse() ? "sles" : "rhel"));
        }
        List<Distribution> stated =
                topology.all(ClusterNode.class).flatMap(node -> node.platform().flatMap(Distribution::find).stream()).toList();
        return stated.isEmpty() ? Optional.empty() : Optional.of(stated.stream().allMatch(each -> each.belongsTo(family)));
    }

    /// Whether this is a Pacemaker 2 that was built with `concurrent-fencing=true`, as in RHEL 8.1 and later.
    public boolean isBuiltForConcurrentFencing() {
        return fencesConcurrently.get();
    }

    private boolean hasConcurrentDefault() {
        return build.isPresent() ? rhelRelease().isPresent() && !pacemaker.isBefore("2.0.2") && pacemaker.isBefore("3")
                : Distribution.commonDefault(topology, "concurrent-fencing").isPresent();
    }

    private Optional<String> rhelRelease() {
        return build.map(RHEL_BUILD::matcher).filter(Matcher::lookingAt).map(found -> found.group(1));
    }
}

package org.quorate.analysis.software;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.quorate.model.ClusterNode;
import org.quorate.model.Distribution;
import org.quorate.model.Topology;
import org.quorate.text.Names;

/// A platform of cluster nodes that is not among the listed distributions.
///
/// @param nearest the earlier minor release that counts instead
public record UnknownPlatform(String platform, List<ClusterNode> nodes, Optional<Distribution> nearest, ClusterSoftware software) {

    private static final Pattern NO_DISTRIBUTION = Pattern.compile("(?i)|pacemaker[ -]?[\\d.]+");

    public UnknownPlatform {
        nodes = List.copyOf(nodes);
    }

    public static List<UnknownPlatform> all(Topology topology) {
        Map<String, List<ClusterNode>> byPlatform = new LinkedHashMap<>();
        for (ClusterNode node : topology.all(ClusterNode.class).toList()) {
            String platform = node.platform().orElse("").strip();
            if (!NO_DISTRIBUTION.matcher(platform).matches()) {
                byPlatform.computeIfAbsent(platform, _ -> new ArrayList<>()).add(node);
            }
        }
        List<UnknownPlatform> unknown = new ArrayList<>();
        byPlatform.forEach((platform, nodes) -> {
            if (!Distribution.isListed(platform)) {
                unknown.add(new UnknownPlatform(platform, nodes, Distribution.find(platform), ClusterSoftware.of(topology)));
            }
        });
        return unknown;
    }

    /// Returns a warning for each platform that leaves the Pacemaker version to an assumption.
    public static List<String> warnings(Topology topology) {
        return all(topology).stream().filter(each -> !each.isVersionStated()).map(UnknownPlatform::sentence).toList();
    }

    /// Whether the design, the CIB or the platform's own text specifies a Pacemaker version.
    public boolean isVersionStated() {
        return software.isVersionStated();
    }

    /// Names the platform and the versions that apply instead.
    public String sentence() {
        String names = Names.listed(nodes.stream().map(ClusterNode::name).toList(), 3);
        String shell = software.usesCrmsh() ? "" : " and pcs " + software.pcs();
        String release = nearest.map(each -> each.title() + " with ").orElse("");
        return "Quorate does not know the platform \"%s\" of %s, and assumes %sPacemaker %s%s.".formatted(platform, names, release,
                software.pacemakerLabel(), shell);
    }
}

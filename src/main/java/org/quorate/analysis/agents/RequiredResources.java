package org.quorate.analysis.agents;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.agents.AgentTrait;
import org.quorate.agents.Asset;
import org.quorate.analysis.Facts;
import org.quorate.analysis.addresses.Addresses;
import org.quorate.analysis.hardware.Platform;
import org.quorate.model.Clone;
import org.quorate.model.Primitive;

/// Finds agents that require another resource which the cluster does not have.
///
/// Source: resource-agents, the descriptions of lvmlockd, LVM-activate, portblock, iSCSILogicalUnit, pgsql and azure-lb; gfs2(5);
/// ocf_suse_SAPHanaTopology(7); the guides of the clouds that [Platform] names
public final class RequiredResources {

    /// below `/dev`, and no volume groups
    private static final Set<String> DEVICES = Set.of("disk", "mapper", "md", "zvol", "cciss", "mpath", "block", "drbd", "rbd", "vx");
    private static final Pattern VOLUME = Pattern.compile("/dev/([^/]+)/[^/]+");

    private final Facts facts;
    private final Map<String, List<Primitive>> byAgent;
    private final Map<List<String>, Set<Optional<String>>> values = new HashMap<>();

    /// @param lacking     what is not there, after "needs"
    /// @param consequence a sentence
    public record Lack(Primitive user, String lacking, String consequence) {
    }

    private RequiredResources(Facts facts) {
        this.facts = facts;
        byAgent = facts.topology().all(Primitive.class).collect(Collectors.groupingBy(each -> each.agent().type()));
    }

    /// In document order.
    public static Stream<Lack> lacking(Facts facts) {
        RequiredResources companions = new RequiredResources(facts);
        return Stream.concat(facts.topology().all(Primitive.class).filter(each -> each.agent().standard().equals("ocf"))
                .flatMap(each -> companions.of(each).stream()), companions.inCloud().stream());
    }

    private Optional<Lack> of(Primitive user) {
        return switch (user.agent().type()) {
            case "lvmlockd", "clvm" -> locks(user);
            case "Filesystem" -> is(user, "fstype", "gfs2") && !user.parameter("options").orElse("").contains("lock_nolock")
                    ? locks(user) : volume(user);
            case "LVM-activate" -> lack(is(user, "vg_access_mode", "lvmlockd") && !provides("lvmlockd"), user,
                    "a clone of lvmlockd", "A shared volume group cannot be activated without lvmlockd.");
            case "SAPHana", "SAPHanaController" -> user.parameter("SID").flatMap(sid -> lack(!has("SAPHanaTopology", "SID", sid), user,
                    "a clone of SAPHanaTopology with SID=" + sid, "SAPHanaTopology tells the agent which site is the primary."));
            case "nfsserver" -> lack(AgentSetting.of(facts.resources(), user).lacks("nfs_shared_infodir")
                    && facts.resources().cloneOf(user.name()).isEmpty() && !has("symlink")
                    && !has("Filesystem", "directory", "/var/lib/nfs"),
                    user, "shared storage for NFS state (nfs_shared_infodir)", "Clients lose their locks at each failover.");
            case "portblock" -> lack(is(user, "action", "block") && !has("portblock", "action", "unblock"), user,
                    "a portblock resource with action=unblock after the service", "The port stays closed to clients.");
            case "iSCSILogicalUnit" -> user.parameter("target_iqn").flatMap(iqn -> lack(has("iSCSITarget")
                    && !has("iSCSITarget", "iqn", iqn), user, "iSCSI target " + iqn,
                    "No iSCSITarget resource has this IQN, so the LUN cannot be exported."));
            case "pgsql" -> user.parameter("master_ip").filter(Addresses::isNumeric).flatMap(ip -> lack(has("IPaddr2")
                    && !has("IPaddr2", "ip", ip) && !has("IPaddr", "ip", ip) && facts.platform().isEmpty()
                    && facts.resources().cloneOf(user.name()).filter(Clone::isPromotable).isPresent(), user,
                    "floating IP address " + ip, "Replicas connect to the primary at this address (master_ip)."));
            default -> Optional.empty();
        };
    }

    private Optional<Lack> locks(Primitive user) {
        // cman runs dlm itself
        boolean isCman = facts.topology().cluster().property("cluster-infrastructure").equals(Optional.of("cman"));
        return lack(!provides("dlm") && !isCman, user, "a clone of ocf:pacemaker:controld",
                "The resource cannot start without the DLM lock manager.");
    }

    private Optional<Lack> volume(Primitive mount) {
        return mount.parameter("device").map(VOLUME::matcher).filter(path -> path.matches()).map(path -> path.group(1))
                .filter(group -> !DEVICES.contains(group) && facts.resources().cloneOf(mount.name()).isEmpty()
                        && facts.locations().allowed(mount).size() > 1)
                .flatMap(group -> lack(!has("LVM-activate", "vgname", group) && !has("LVM", "volgrpname", group) && !has("clvm")
                        && !has("clvmd"), mount, "a resource that activates volume group " + group,
                        "The volume is then either active on all nodes at once or missing after a failover."));
    }

    /// The networks of these clouds do not listen to ARP. An agent of one's own may tell them.
    private Optional<Lack> inCloud() {
        boolean isTold = facts.topology().all(Primitive.class).filter(each -> !facts.isFenceDevice(each))
                .anyMatch(each -> facts.agent(each).is(AgentTrait.ADDRESS) && Platform.of(facts.agent(each)).isPresent()
                        || each.agent().type().equals("anything") || each.agent().type().startsWith("haproxy")
                        || each.agent().provider().filter(name -> !Set.of("heartbeat", "pacemaker", "suse", "linbit").contains(name))
                                .isPresent());
        return all("IPaddr2").stream().findFirst().flatMap(address -> facts.platform().flatMap(platform -> switch (platform) {
            case AZURE ->
                    lack(!isTold, address, "a health probe (azure-lb)",
                            "The Azure load balancer sends clients only to a node that answers its health probe.");
            case AWS -> lack(!isTold, address, "awsvip or aws-vpc-move-ip",
                    "AWS does not detect automatically that an IP address has moved.");
            default -> Optional.empty();
        }));
    }

    private static Optional<Lack> lack(boolean isLacking, Primitive user, String lacking, String consequence) {
        return isLacking ? Optional.of(new Lack(user, lacking, consequence)) : Optional.empty();
    }

    private static boolean is(Primitive primitive, String parameter, String value) {
        return primitive.parameter(parameter).equals(Optional.of(value));
    }

    private List<Primitive> all(String agent) {
        return byAgent.getOrDefault(agent, List.of());
    }

    private boolean provides(String service) {
        return facts.topology().all(Primitive.class).anyMatch(each -> facts.agent(each).provided(Asset.SERVICE).anyMatch(service::equals));
    }

    private boolean has(String agent) {
        return byAgent.containsKey(agent);
    }

    /// A value that is not known may be the one.
    private boolean has(String agent, String parameter, String value) {
        Set<Optional<String>> known = values.computeIfAbsent(List.of(agent, parameter), _ -> all(agent).stream()
                .map(each -> AgentSetting.of(facts.resources(), each).value(parameter)).collect(Collectors.toSet()));
        return known.contains(Optional.of(value)) || known.contains(Optional.empty());
    }
}

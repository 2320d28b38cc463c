package org.quorate.export.pcs.command;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.finding.LeftOut;
import org.quorate.model.ElementId;

/// What a script has to do and know, before it is text.
///
/// @param nodes    the cluster nodes
/// @param setup    how the cluster is made from fresh hosts; empty: nothing is known of addresses
/// @param remotes  the remote nodes, which need a key and a listening daemon before the configuration is pushed
/// @param guests   names of guest nodes, expected to bring key and daemon in their images
/// @param parts    the configuration, in order
/// @param secrets  that the configuration holds
/// @param leftOut  what a pcs script cannot express
public record PcsPlan(String clusterName, List<Member> nodes, Optional<Setup> setup, List<Remote> remotes, List<String> guests,
               List<Part> parts, Secrets secrets, List<LeftOut> leftOut) {
    public PcsPlan {
        nodes = List.copyOf(nodes);
        remotes = List.copyOf(remotes);
        guests = List.copyOf(guests);
        parts = List.copyOf(parts);
        leftOut = List.copyOf(leftOut);
    }

    /// For a sentence; an imported configuration may have no name, and a new one is named "cluster".
    public String cluster() {
        return phrase(clusterName);
    }

    public static String phrase(String name) {
        return name.equals("cluster") ? name : ("cluster " + name).strip();
    }

    /// The reason of each command that has `--force`.
    public List<String> forced() {
        return parts.stream().flatMap(part -> part.steps().stream()).filter(Step.Forced.class::isInstance).map(Step.Forced.class::cast)
                .map(Step.Forced::reason).distinct().toList();
    }

    /// Whether it names a role of a promotable clone.
    public boolean hasRoles() {
        return parts.stream().flatMap(part -> part.steps().stream()).anyMatch(PcsPlan::hasRole);
    }

    public static boolean hasRole(Step step) {
        return switch (step) {
            case Step.Say(var words, _) -> Roles.areIn(words);
            case Step.Create(var words, _) -> Roles.areIn(words);
            case Step.Forced forced -> Roles.areIn(forced.words());
            case Step.Insert _, Step.Replace _, Step.Drop _ -> false;
        };
    }

    /// A cluster node.
    public record Member(String id, String name, ElementId element) {
    }

    /// A remote node's connection.
    public record Remote(String name, String address, String port, ElementId element) {
    }

    /// Steps under one heading.
    ///
    /// @param section of the CIB, to which they contribute
    public record Part(String section, String title, List<Step> steps, boolean addsRemoteNodes) {
        public Part(String section, String title, List<Step> steps) {
            this(section, title, steps, false);
        }

        public Part {
            steps = List.copyOf(steps);
        }

        public Part withSteps(List<Step> newSteps) {
            return new Part(section, title, newSteps, addsRemoteNodes);
        }
    }

    /// Commands that make the cluster. Each list is what stands behind `pcs`.
    ///
    /// @param addresses of the cluster nodes by which they are reached, in the order of the nodes
    /// @param auth      the arguments of `host auth`: the cluster nodes, the quorum device's host
    /// @param cluster   `cluster setup ...`, in the parts that are a line each
    /// @param device    `quorum device add ...`
    /// @param byHand    values of corosync.conf that pcs cannot set, such as `quorum two_node=0`
    public record Setup(List<String> addresses, List<String> auth, List<List<String>> cluster, Optional<Device> device, Optional<Watchdogs> sbd,
                 List<String> byHand) {
        public Setup {
            byHand = List.copyOf(byHand);
            addresses = List.copyOf(addresses);
            auth = List.copyOf(auth);
            cluster = List.copyOf(cluster);
        }
    }

    /// The quorum device.
    public record Device(String host, List<String> command) {
        public Device {
            command = List.copyOf(command);
        }
    }

    /// SBD.
    ///
    /// @param disks   each with the command that initialises it
    /// @param enable  `stonith sbd enable ...`
    /// @param timeout the setting `stonith-watchdog-timeout=…`, which pcs takes only where SBD is enabled
    /// @param startDelay the seconds for which sbd delays the start of a node
    public record Watchdogs(Map<String, List<String>> disks, List<String> enable, Optional<String> timeout, long startDelay) {
        public Watchdogs {
            enable = List.copyOf(enable);
        }
    }
}

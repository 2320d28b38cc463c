package org.quorate.agents;

import java.util.List;
import java.util.Optional;
import org.quorate.model.Distribution;
import org.quorate.model.Primitive;

/// Finds the packages of a distribution in `agents/packages.txt`. A component is a program, such as `virsh`, or an agent as a design
/// writes it, such as `stonith:fence_ipmilan`.
public final class Packages {

    private static final List<PackageLine> LINES = PackageLine.readAll();

    private Packages() {
    }

    public static PackageNames of(Distribution distribution, String component) {
        return line(distribution, component).map(line -> line.names(distribution, component)).orElse(PackageNames.UNKNOWN);
    }

    /// Returns the programs on root's PATH that a resource certainly needs with its parameters.
    public static List<String> programs(Primitive primitive) {
        return AgentDescriptions.bundled().of(primitive).words(Verb.CALLS).stream().distinct().toList();
    }

    /// Returns the size of the smallest cluster that the packaged agent supports; 0 if there is no limit.
    public static int leastNodes(Distribution distribution, String component) {
        return line(distribution, component).map(line -> line.clauses().get("nodes")).map(Integer::parseInt).orElse(0);
    }

    /// Returns a sentence that names an alternative to a component that is not shipped.
    public static Optional<String> advice(Distribution distribution, String component) {
        return line(distribution, component).map(line -> line.clauses().get("advice"));
    }

    private static Optional<PackageLine> line(Distribution distribution, String component) {
        return LINES.stream().filter(line -> line.covers(distribution, component)).findFirst();
    }
}

package org.quorate.analysis.interfaces;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.quorate.address.InterfaceTable;
import org.quorate.address.IpAddress;
import org.quorate.address.Subnet;
import org.quorate.agents.AgentBehaviour;
import org.quorate.agents.AgentTrait;
import org.quorate.agents.Asset;
import org.quorate.analysis.Facts;
import org.quorate.analysis.addresses.Addresses;
import org.quorate.analysis.expressions.RuleContext;
import org.quorate.analysis.expressions.RuleEvaluator;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.NvSet;
import org.quorate.model.Primitive;

/// Holds the interface and the address that the parameters of a resource specify.
///
/// @param subnet     from the address and its prefix length; empty: the agent must find the length
/// @param seeksRoute whether the agent fails without a direct route to the address
public record InterfaceNeed(Optional<String> name, Optional<IpAddress> address, Optional<Subnet> subnet, boolean seeksRoute) {

    private static final String NETMASK = "cidr_netmask";

    /// Returns the subnet that an address resource specifies with a prefix length or a dotted netmask.
    public static Optional<Subnet> subnet(Optional<String> netmask, String address) {
        return netmask.map(String::strip)
                .map(mask -> IpAddress.parseV4(mask).map(dotted -> Integer.toString(dotted.number().bitCount())).orElse(mask))
                .flatMap(prefix -> Subnet.parse(address + "/" + prefix));
    }

    /// Returns the parameter sets of a resource, including those of the group and clone around it.
    static List<NvSet> parameters(Facts facts, Primitive resource) {
        List<NvSet> sets = new ArrayList<>(resource.instanceAttributes());
        sets.sort(Comparator.comparingLong(NvSet::rank).reversed());
        facts.resources().parent(resource.name()).ifPresent(parent -> sets.addAll(parent.instanceAttributes()));
        if (!facts.resources().outermost(resource).equals(resource)) {
            sets.addAll(facts.resources().outermost(resource).instanceAttributes());
        }
        return sets;
    }

    /// Returns the need on one node. Empty: a parameter depends on an unknown node attribute.
    static Optional<InterfaceNeed> on(Facts facts, Primitive resource, Node node) {
        Set<String> unknown = new HashSet<>();
        RuleContext context = RuleContext.ofNode(attribute -> {
            String value = facts.preferences().attribute(node, attribute);
            if (value == null) {
                unknown.add(attribute);
            }
            return value;
        });
        RuleEvaluator rules = new RuleEvaluator(null);
        List<NvSet> sets = new ArrayList<>(parameters(facts, resource));
        sets.removeIf(set -> set.rule().isPresent() && !rules.holds(set.rule().get(), context));
        return unknown.isEmpty() ? Optional.of(of(facts, resource, sets)) : Optional.empty();
    }

    /// @param sets those that apply, the strongest first
    static InterfaceNeed of(Facts facts, Primitive resource, List<NvSet> sets) {
        AgentBehaviour agent = facts.agents().describe(resource.agent()).of(resource.name(), parameter -> value(sets, parameter));
        Optional<String> name = agent.used(Asset.INTERFACE).map(InterfaceTable::withoutLabel).filter(each -> !each.isEmpty()).findFirst();
        Optional<IpAddress> address = agent.owned(Asset.ADDRESS).flatMap(each -> Addresses.parsed(each).stream()).findFirst()
                .filter(each -> !each.isLoopback() && !each.isLinkLocal());
        Optional<String> netmask = value(sets, NETMASK).or(() -> value(sets, "netmask"));
        return new InterfaceNeed(name, address, address.flatMap(each -> subnet(netmask, each.toString())),
                agent.is(AgentTrait.ON_LINK) && (name.isEmpty() || netmask.isEmpty()));
    }

    private static Optional<String> value(List<NvSet> sets, String parameter) {
        return sets.stream().flatMap(set -> set.pair(parameter).stream()).findFirst().flatMap(pair -> pair.text())
                .filter(text -> !text.isEmpty());
    }

    boolean isEmpty() {
        return name.isEmpty() && address.isEmpty();
    }
}

package org.quorate.analysis.preparation;

import java.util.List;
import java.util.Map;
import org.quorate.analysis.Facts;
import org.quorate.analysis.firewall.ListeningPorts;

/// The needs of the machines that have one role. The host script and the report's checklist both read this list.
///
/// @param needs in the order in which to meet them, each with the names of the machines that have it
public record Preparation(HostRole role, List<PreparedHost> hosts, Map<Need, List<String>> needs) {

    public static List<Preparation> of(Facts facts) {
        NeedList list = new NeedList(facts);
        ListeningPorts listening = new ListeningPorts(facts);
        StackNeeds stack = new StackNeeds(facts, list, listening);
        WorkloadNeeds resources = new WorkloadNeeds(facts, list);
        list.hosts().forEach(host -> list.add(host.element(), stack.programs(host)));
        resources.addSoftware();
        list.hosts().forEach(host -> list.add(host.element(), stack.network(host)));
        BondNeeds bonds = new BondNeeds(facts.topology());
        list.hosts().forEach(host -> list.add(host.element(), bonds.of(host)));
        resources.addServerPorts(listening);
        list.hosts().forEach(host -> list.add(host.element(), stack.services(host)));
        new SbdNeeds(facts, list).add();
        resources.addFilesAndDevices();
        return list.byRole();
    }

    public List<String> names() {
        return hosts.stream().map(PreparedHost::name).toList();
    }
}

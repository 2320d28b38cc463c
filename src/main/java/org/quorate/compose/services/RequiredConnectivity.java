package org.quorate.compose.services;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.quorate.address.IpAddress;
import org.quorate.agents.AgentTrait;
import org.quorate.analysis.Facts;
import org.quorate.analysis.constraints.Locations;
import org.quorate.model.Design;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.model.edit.Edit;
import org.quorate.simulate.eligibility.Pings;
import org.quorate.text.NameRanges;

/// Keeps the selected resources on the nodes that can ping at least one of some hosts.
public record RequiredConnectivity(ResourceSelection selection) {

    private static final Pattern HOST_NAME = Pattern.compile("(?=.*[A-Za-z])\\w[\\w.-]{0,252}");

    /// Whether no selected resource tests connectivity itself. Such a resource could never start.
    public boolean applies() {
        Facts facts = selection.facts();
        return selection.placed().stream().flatMap(facts.resources()::primitives)
                .noneMatch(primitive -> facts.agent(primitive).is(AgentTrait.CONNECTIVITY));
    }

    /// Adds the rules, and a ping clone unless one tests exactly these hosts.
    ///
    /// @throws IllegalArgumentException with a sentence, if the text is not a list of addresses and host names
    public Edit to(String text) {
        List<String> hosts = words(text);
        if (hosts.isEmpty() || !hosts.stream().allMatch(host -> IpAddress.parse(host).isPresent() || HOST_NAME.matcher(host).matches())) {
            throw new IllegalArgumentException("Enter IP addresses or host names, separated by spaces.");
        }
        Optional<String> existing = existingAttribute(hosts);
        String attribute = existing.orElseGet(() -> Pings.name(selection.draft().topology(), hosts.getFirst()));
        return Edit.of("Require connectivity for " + selection.title(), design -> {
            Design result = existing.isPresent() ? design : Pings.withClone(design, attribute, String.join(" ", hosts));
            for (Resource resource : selection.placed()) {
                if (selection.facts().locations().of(resource).stream().noneMatch(each -> each.rules().contains(Pings.rule(attribute)))) {
                    result = Pings.withRule(result, resource.name(), attribute);
                }
            }
            return result;
        });
    }

    private Optional<String> existingAttribute(List<String> hosts) {
        Facts facts = selection.facts();
        return facts.primitives(AgentTrait.PING).filter(this::runsOnAllAllowedNodes)
                .filter(ping -> Set.copyOf(words(ping.parameter("host_list").orElse(""))).equals(Set.copyOf(hosts)))
                .flatMap(ping -> facts.agent(ping).attributes().keySet().stream()).findFirst();
    }

    private boolean runsOnAllAllowedNodes(Primitive ping) {
        Locations locations = selection.facts().locations();
        return selection.facts().resources().cloneOf(ping.name()).isPresent()
                && selection.placed().stream().allMatch(each -> Set.copyOf(locations.allowed(ping)).containsAll(locations.allowed(each)));
    }

    private static List<String> words(String text) {
        // A semicolon separates nothing here, so the text stays one invalid word.
        return text.contains(";") ? List.of(text) : NameRanges.listOrItems(text).stream().distinct().toList();
    }
}

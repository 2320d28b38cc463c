package org.quorate.rules.nodes;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.address.IpAddress;
import org.quorate.address.PaddedAddress;
import org.quorate.analysis.Facts;
import org.quorate.analysis.addresses.AddressTexts;
import org.quorate.finding.Trait;
import org.quorate.model.Cluster;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.Elements;
import org.quorate.model.Primitive;
import org.quorate.model.Scenario;
import org.quorate.model.Topology;
import org.quorate.model.edit.Edit;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.RequiredInputs;
import org.quorate.text.Names;

final class Nod17NoPaddedAddresses extends BuiltInRule {

    private static final String WRONG_TARGET = "fence-device";
    private static final int LISTED = 3;

    Nod17NoPaddedAddresses() {
        super(declare("NOD-17").inputs(RequiredInputs.NONE).goalImpact(GoalImpact.ANY));
    }

    @Override
    public Set<Trait> traits(Problem problem) {
        return problem.caseId().equals(Optional.of(WRONG_TARGET)) ? Set.of(Trait.WRONG_TARGET) : Set.of();
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        Topology topology = facts.asWritten();
        Map<PaddedAddress, List<Element>> owners = new LinkedHashMap<>();
        for (Element element : topology.elements()) {
            addresses(element, Element.class).forEach(address -> owners.computeIfAbsent(address, _ -> new ArrayList<>()).add(element));
        }
        addresses(topology.cluster(), Cluster.class).forEach(address -> owners.putIfAbsent(address, List.of()));
        return owners.entrySet().stream().map(each -> problem(topology, each.getKey(), each.getValue()));
    }

    private static <T> Set<PaddedAddress> addresses(T object, Class<T> type) {
        Set<PaddedAddress> found = new LinkedHashSet<>();
        new AddressTexts(text -> PaddedAddress.replaceAll(text, address -> {
            found.add(address);
            return address.text();
        })).in(object, type);
        return found;
    }

    /// The fix is automatic only if no program can be using the address for another host.
    private static Problem problem(Topology topology, PaddedAddress address, List<Element> owners) {
        String place =
                owners.isEmpty() ? "the cluster options" : Names.listed(owners.stream().map(Element::name).distinct().toList(), LISTED);
        String message = "The address %s in %s has leading zeros".formatted(address.text(), place);
        Problem problem = Problem.of(message + readings(address), owners.stream().map(Element::id).toList()).atValue(address.text());
        if (address.octal().isEmpty() || address.octal().equals(address.decimal())) {
            return problem.withCase("one-reading").fix(change(address, address.decimal().orElseThrow()));
        }
        boolean fences = owners.stream().anyMatch(owner -> owner instanceof Primitive primitive && topology.isFenceDevice(primitive));
        problem = problem.withCase(fences ? WRONG_TARGET : "two-readings");
        if (address.decimal().isPresent()) {
            problem = problem.choice(change(address, address.decimal().get()));
        }
        return problem.choice(change(address, address.octal().get()));
    }

    private static String readings(PaddedAddress address) {
        if (address.octal().equals(address.decimal())) {
            return "; expected %s.".formatted(address.decimal().orElseThrow());
        }
        if (address.octal().isEmpty()) {
            return ". The C library cannot read it as %s.".formatted(address.decimal().orElseThrow());
        }
        return ". The C library reads it as %s%s.".formatted(address.octal().get(),
                address.decimal().map(meant -> ", not " + meant).orElse(""));
    }

    /// Changes all copies, so that a BMC and its fence device keep the same address.
    private static Edit change(PaddedAddress address, IpAddress plain) {
        AddressTexts texts =
                new AddressTexts(text -> PaddedAddress.replaceAll(text, each -> each.equals(address) ? plain.toString() : each.text()));
        return Edit.of("Change %s to %s".formatted(address.text(), plain), design -> changed(design, texts));
    }

    private static Design changed(Design design, AddressTexts texts) {
        Topology topology = design.topology();
        Elements elements = Elements.of(topology.elements().stream().map(element -> texts.in(element, Element.class)).toList());
        List<Scenario> scenarios = design.scenarios().stream().map(scenario -> texts.in(scenario, Scenario.class)).toList();
        return design.withTopology(topology.withElements(elements).withCluster(texts.in(topology.cluster(), Cluster.class)))
                .withScenarios(scenarios);
    }
}

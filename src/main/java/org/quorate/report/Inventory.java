package org.quorate.report;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Addresses;
import org.quorate.analysis.Node;
import org.quorate.model.ClusterNode;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Machine;
import org.quorate.model.ManagementController;
import org.quorate.model.Port;
import org.quorate.model.PowerSupply;
import org.quorate.model.Primitive;
import org.quorate.model.VirtualMachine;
import org.quorate.text.Count;
import org.quorate.text.MemorySize;
import org.quorate.text.Ranges;

/// The machines, each with its place, addresses and power. Those that are alike share a row.
final class Inventory {

    /// so many may be alike and still have a row each
    private static final int FEW = 2;

    private final Review review;

    Inventory(Review review) {
        this.review = review;
    }

    /// @param alike what machines of one row have in common
    /// @param power `pdu-a1 / 4`
    private record Line(Alike alike, String name, List<String> addresses, String controller, List<String> power) {}

    private record Alike(String role, String place, String size, List<String> sources) {}

    List<Html> section() {
        List<Line> lines =
                Stream.<Machine>concat(review.design().topology().all(Host.class), review.design().topology().all(VirtualMachine.class))
                        .map(this::line).toList();
        if (lines.isEmpty()) {
            return List.of();
        }
        Map<Alike, List<Line>> alike = lines.stream().collect(Collectors.groupingBy(Line::alike, LinkedHashMap::new, Collectors.toList()));
        Set<String> twice = twice(lines.stream().flatMap(line -> line.addresses().stream()).toList());
        boolean isPowered = lines.stream().anyMatch(line -> !line.power().isEmpty());
        boolean isControlled = lines.stream().anyMatch(line -> !line.controller().isEmpty());
        boolean isPlaced = lines.stream().anyMatch(line -> !line.alike().place().isEmpty());
        boolean isSized = lines.stream().anyMatch(line -> !line.alike().size().isEmpty());
        boolean isNarrow = isPlaced || isSized || isPowered || isControlled;
        Table table = new Table().column("Host or VM", 18).column("Role", 14);
        if (isPlaced) {
            table.column("Location", 12);
        }
        if (isSized) {
            table.column("Size", 16);
        }
        table.column("Addresses", 14 + (isPlaced ? 0 : 12) + (isSized ? 0 : 16) + (isControlled ? 0 : 13) + (isPowered ? 0 : 13));
        if (isControlled) {
            table.column("BMC address", 13);
        }
        if (isPowered) {
            table.column("PDU / outlet", 13);
        }
        alike.forEach((what, same) -> {
            boolean isOne = same.size() > FEW && same.stream().allMatch(line -> line.addresses().size() < 2)
                    && same.stream().flatMap(line -> line.addresses().stream()).noneMatch(twice::contains);
            for (Line line : isOne ? same.subList(0, 1) : same) {
                List<Object> row = new ArrayList<>(List.of(
                        Table.rowHead(isOne ? Ranges.of(same.stream().map(Line::name).toList()) : line.name()), what.role()));
                if (isPlaced) {
                    row.add(what.place());
                }
                if (isSized) {
                    row.add(what.size().isEmpty() ? Html.of("td", "unknown").styled("none") : what.size());
                }
                row.add(line.addresses().isEmpty() && !isOne ? Html.of("td", "unknown").styled("none")
                        : Html.of("td", isOne ? ends(same.stream().flatMap(each -> each.addresses().stream()).toList())
                                : listed(line.addresses(), twice, isNarrow ? Html.of("br") : new Html.Text("\u00a0 \u00a0"))).styled("m"));
                if (isControlled) {
                    row.add(Html.of("td", isOne ? ends(same.stream().map(Line::controller).filter(text -> !text.isEmpty()).toList())
                            : line.controller()).styled("m"));
                }
                if (isPowered) {
                    row.add(Html.of("td", listed(isOne ? what.sources() : line.power(), Set.of(), Html.of("br"))));
                }
                table.row(row.toArray());
            }
        });
        return List.of(Html.of("h2", "Inventory"), table.html("inventory"));
    }

    private static String ends(List<String> all) {
        return all.isEmpty() ? "" : all.getFirst() + " to " + all.getLast();
    }

    private static Set<String> twice(List<String> all) {
        Set<String> seen = new HashSet<>();
        return all.stream().filter(address -> !seen.add(address) && !address.equalsIgnoreCase("dhcp")).collect(Collectors.toSet());
    }

    private static List<Object> listed(List<String> texts, Set<String> twice, Html between) {
        List<Object> parts = new ArrayList<>();
        for (String text : texts) {
            if (!parts.isEmpty()) {
                parts.add(between);
            }
            parts.add(text);
            if (twice.contains(text)) {
                parts.addAll(List.of(" ", Sign.ERROR.html(), Html.of("span", "duplicate").styled("dup")));
            }
        }
        return parts;
    }

    private Line line(Machine machine) {
        Optional<Node> node = review.facts().nodes().on(machine.id());
        Optional<ElementId> place = Optional.empty();
        Optional<Integer> cores = Optional.empty();
        Optional<Integer> memory = Optional.empty();
        List<PowerSupply> supplies = List.of();
        String controller = "";
        switch (machine) {
            case Host host -> {
                place = host.place();
                cores = host.cores();
                memory = host.memory();
                supplies = host.supplies();
                controller = host.controller().flatMap(ManagementController::address)
                        .or(() -> node.flatMap(each -> review.facts().fencing().askedController(each.name()))).orElse("");
            }
            case VirtualMachine vm -> {
                place = vm.place();
                cores = vm.cores();
                memory = vm.memory();
            }
        }
        String size =
                Stream.of(cores.map(number -> Count.of(number, "core")),
                        memory.map(mib -> new MemorySize(mib).toString()))
                        .flatMap(Optional::stream).collect(Collectors.joining(", "));
        List<String> ports = machine.ports().stream().map(Port::address).flatMap(Optional::stream).toList();
        List<String> addresses = Stream.concat(node.map(this::addresses).orElse(List.of()).stream()
                .filter(address -> ports.isEmpty() || Addresses.isNumeric(address)), ports.stream()).distinct().toList();
        return new Line(
                new Alike(node.map(each -> each.kind().term() + (each.name().equals(machine.name()) ? "" : " " + each.name())).orElse(""),
                        place.map(this::name).orElse(""), size,
                        supplies.stream().flatMap(supply -> supply.source().stream()).map(this::name).toList()),
                machine.name(), addresses, controller,
                supplies.stream().flatMap(
                        supply -> supply.source().map(source -> name(source) + supply.outlet().map(" / "::concat).orElse("")).stream())
                        .toList());
    }

    private String name(ElementId id) {
        return review.design().topology().find(id).map(Element::name).orElse(id.value());
    }

    /// how the cluster reaches a node
    private List<String> addresses(Node node) {
        return switch (review.design().topology().find(node.element()).orElse(null)) {
            case ClusterNode member -> member.addresses();
            case Primitive connection ->
                    Stream.of(connection.parameter("server"), connection.meta("remote-addr")).flatMap(Optional::stream).limit(1).toList();
            case null, default -> List.of();
        };
    }
}

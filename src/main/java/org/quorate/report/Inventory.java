package org.quorate.report;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.analysis.addresses.Addresses;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.ClusterNode;
import org.quorate.model.DirectCable;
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
import org.quorate.text.Folds;
import org.quorate.text.Groups;
import org.quorate.text.MemorySize;
import org.quorate.text.Ranges;

/// The machines, each with its place, addresses and power. Those that are alike share a row.
final class Inventory {

    /// so many may be alike and still have a row each
    private static final int FEW = 2;
    private static final int MOST_ROWS = 20;

    private final Review review;

    Inventory(Review review) {
        this.review = review;
    }

    /// @param alike   what machines of one row have in common
    /// @param outlets one for each of its sources of power; empty texts for unknown ones
    private record Line(Alike alike, String name, List<String> addresses, String controller, List<String> outlets) {

        /// The values that a shared row gives as ranges.
        List<String> values() {
            return Stream.of(addresses, List.of(controller), outlets).flatMap(List::stream).toList();
        }

        /// Whether each value is either the same throughout a run and here, or the next number in it.
        boolean continues(List<Line> run) {
            List<String> first = run.getFirst().values();
            List<String> last = run.getLast().values();
            List<String> own = values();
            return last.size() == own.size() && IntStream.range(0, own.size()).allMatch(i -> own.get(i).equals(first.get(i))
                    ? own.get(i).equals(last.get(i))
                    : Ranges.follows(last.get(i), own.get(i)) && (run.size() == 1 || !first.get(i).equals(last.get(i))));
        }

        boolean isBlank() {
            return (alike.role() + alike.place() + alike.size() + String.join("", values())).isEmpty() && alike.sources().isEmpty();
        }
    }

    private record Alike(String role, String place, String size, List<String> sources) {}

    List<Html> section() {
        List<Line> lines =
                Stream.<Machine>concat(review.design().topology().all(Host.class), review.design().topology().all(VirtualMachine.class))
                        .map(this::line).filter(line -> !line.isBlank()).toList();
        if (lines.isEmpty()) {
            return List.of();
        }
        Set<String> twice = twice(lines.stream().flatMap(line -> line.addresses().stream()).toList());
        Table table = new Table().column("Host or VM", 16).column("Role", 11).column("Location", 9).column("Size", 14)
                .column("Addresses", 23).column("BMC address", 13).column("PDU / outlet", 14);
        for (List<Line> alike : Groups.of(lines, Line::alike)) {
            rows(alike, twice, lines.size() > Folds.MOST_LISTED).forEach(row -> add(table, row, twice));
        }
        Table.Answered answered = table.answered();
        List<Html> section = new ArrayList<>(List.of(Html.of("h2", "Inventory")));
        boolean hasData = answered.table().columns() > 2;
        if (hasData) {
            section.add(answered.table().html("inventory"));
        }
        answered.line("The design does not specify the %s of any host or VM.")
                .ifPresent(line -> section.add(Html.of("p", line).styled(hasData ? "small" : "")));
        List<String> cables = DirectCable.all(review.design().topology()).stream()
                .map(cable -> cable.phrase() + " for " + name(cable.network())).toList();
        if (!cables.isEmpty()) {
            section.add(Html.of("p", "Direct cables: %s.".formatted(String.join("; ", cables))));
        }
        return section;
    }

    /// Machines share a row if its ranges lose no value, or if there are many with one address each.
    private static List<List<Line>> rows(List<Line> alike, Set<String> twice, boolean isLong) {
        boolean isSimple = alike.stream().allMatch(line -> line.addresses().size() < 2);
        if (alike.size() <= FEW || !(isSimple || isLong) || alike.stream().flatMap(line -> line.addresses().stream()).anyMatch(
                twice::contains)) {
            return alike.stream().map(List::of).toList();
        }
        List<List<Line>> runs = new ArrayList<>();
        for (Line line : alike) {
            if (runs.isEmpty() || !line.continues(runs.getLast())) {
                runs.add(new ArrayList<>());
            }
            runs.getLast().add(line);
        }
        return isSimple && runs.size() > MOST_ROWS ? List.of(alike) : runs;
    }

    private static void add(Table table, List<Line> machines, Set<String> twice) {
        Alike what = machines.getFirst().alike();
        int links = machines.stream().mapToInt(line -> line.addresses().size()).max().orElse(0);
        List<String> addresses = IntStream.range(0, links).mapToObj(i -> range(machines, Line::addresses, i)).toList();
        String controller = range(machines, line -> List.of(line.controller()), 0);
        List<String> power = new ArrayList<>();
        for (int i = 0; i < what.sources().size(); i++) {
            String outlets = range(machines, Line::outlets, i);
            power.add(what.sources().get(i) + (outlets.isEmpty() ? "" : " / " + outlets));
        }
        table.row(Table.rowHead(Ranges.of(machines.stream().map(Line::name).toList())), what.role(),
                what.place().isEmpty() ? new Table.Unanswered("", "location") : what.place(),
                what.size().isEmpty() ? Table.unknown("size") : what.size(),
                addresses.isEmpty() ? Table.unknown("address") : Html.of("td", listed(addresses, twice)).styled("m"),
                controller.isEmpty() ? new Table.Unanswered("", "BMC address") : Html.of("td", controller).styled("m"),
                power.isEmpty() ? new Table.Unanswered("", "power source") : listed(power, Set.of()));
    }

    private static String range(List<Line> machines, Function<Line, List<String>> values, int index) {
        return Ranges.of(machines.stream().flatMap(line -> values.apply(line).stream().skip(index).limit(1)).filter(text -> !text.isEmpty())
                .distinct().toList());
    }

    private static Set<String> twice(List<String> all) {
        Set<String> seen = new HashSet<>();
        return all.stream().filter(address -> !seen.add(address) && !address.equalsIgnoreCase("dhcp")).collect(Collectors.toSet());
    }

    private static List<Object> listed(List<String> texts, Set<String> twice) {
        List<Object> parts = new ArrayList<>();
        for (String text : texts) {
            if (!parts.isEmpty()) {
                parts.add(Html.of("br"));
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
                supplies.stream().filter(supply -> supply.source().isPresent()).map(supply -> supply.outlet().orElse("")).toList());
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

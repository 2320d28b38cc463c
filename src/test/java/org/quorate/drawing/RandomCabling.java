package org.quorate.drawing;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/// Writes designs with random hardware. Half of them are cabled within their racks and sites; in the others, cables go anywhere.
public final class RandomCabling {

    private static final List<String> NETWORKS = List.of("ring0", "second-ring", "lan", "management", "WWW");
    private static final List<String> PURPOSES = List.of("cluster", "cluster", "service", "management", "storage");

    private final Random random;
    private final boolean isTidy;
    private final List<String> sites = new ArrayList<>();
    private final List<String> racks = new ArrayList<>();
    private final List<String> switchPlaces = new ArrayList<>();
    private final int networks;
    private final StringBuilder text = new StringBuilder("quorate: 4\ntopology:\n");

    private RandomCabling(long seed) {
        random = new Random(seed * 7919);
        isTidy = seed % 2 == 0;
        networks = 1 + random.nextInt(NETWORKS.size());
    }

    public static String design(long seed) {
        return new RandomCabling(seed).write();
    }

    private String write() {
        section("networks",
                IntStream.range(0, networks).mapToObj(i -> "name: " + NETWORKS.get(i) + ", purpose: " + PURPOSES.get(i)).toList());
        IntStream.range(0, random.nextInt(5)).forEach(i -> sites.add("site" + i));
        section("sites", sites.stream().map(site -> "name: " + site).toList());
        IntStream.range(0, random.nextInt(8)).forEach(i -> racks.add("rack" + i));
        section("racks", racks.stream().map(rack -> "name: " + rack + (sites.isEmpty() ? "" : ", site: " + any(sites))).toList());
        section("siteLinks", IntStream.range(0, sites.size() < 2 ? 0 : random.nextInt(6)).mapToObj(this::siteLink).toList());
        IntStream.range(0, random.nextInt(10)).forEach(_ -> switchPlaces.add(place()));
        section("switches", IntStream.range(0, switchPlaces.size()).mapToObj(this::networkSwitch).toList());
        section("hosts", IntStream.range(0, 1 + random.nextInt(random.nextInt(4) == 0 ? 60 : 12)).mapToObj(this::host).toList());
        section("storage", IntStream.range(0, random.nextInt(3)).mapToObj(i -> withPorts("array" + i, place())).toList());
        section("pdus", IntStream.range(0, racks.isEmpty() ? 0 : random.nextInt(4)).mapToObj(this::pdu).toList());
        if (!racks.isEmpty() && random.nextInt(4) == 0) {
            text.append("diagram:\n  ").append(any(racks)).append(": {folded: true}\n");
        }
        return text.toString();
    }

    private void section(String key, List<String> entries) {
        if (!entries.isEmpty()) {
            text.append("  ").append(key).append(":\n");
            entries.forEach(entry -> text.append("    - {").append(entry).append("}\n"));
        }
    }

    private String any(List<String> names) {
        return names.get(random.nextInt(names.size()));
    }

    private String place() {
        if (!racks.isEmpty() && random.nextInt(5) > 0) {
            return ", place: " + any(racks);
        }
        return sites.isEmpty() || random.nextInt(6) == 0 ? "" : ", place: " + any(sites);
    }

    private String siteLink(int number) {
        int from = random.nextInt(sites.size());
        int to = (from + 1 + random.nextInt(sites.size() - 1)) % sites.size();
        return "name: link%d, from: site%d, to: site%d".formatted(number, from, to) + (random.nextBoolean() ? "" : ", networks: [ring0]");
    }

    private String networkSwitch(int number) {
        List<String> carried = NETWORKS.subList(0, networks).stream().filter(_ -> random.nextInt(3) == 0).toList();
        List<String> uplinks = IntStream.range(0, number).filter(_ -> random.nextInt(6) == 0).mapToObj(i -> "sw" + i).toList();
        return "name: sw" + number + switchPlaces.get(number) + ", networks: " + (carried.isEmpty() ? "[ring0]" : carried) + ", uplinks: "
                + uplinks;
    }

    private String host(int number) {
        String place = place();
        String controller = random.nextInt(6) == 0 ? "{address: 192.0.2.1}" : "{port: " + port(place) + "}";
        return withPorts("host" + number, place) + (random.nextBoolean() ? "" : ", controller: " + controller);
    }

    private String pdu(int number) {
        String rack = any(racks);
        return "name: pdu" + number + ", rack: " + rack + (random.nextBoolean() ? "" : ", port: " + port(", place: " + rack));
    }

    private String withPorts(String name, String place) {
        return "name: " + name + place + ", ports: " + IntStream.range(0, random.nextInt(5)).mapToObj(_ -> port(place)).toList();
    }

    private String port(String place) {
        List<String> reachable = IntStream.range(0, switchPlaces.size())
                .filter(i -> !isTidy || switchPlaces.get(i).equals(place) || !switchPlaces.get(i).contains("rack")).mapToObj(i -> "sw" + i)
                .toList();
        String through = reachable.isEmpty() || random.nextInt(8) == 0 ? "" : ", through: " + any(reachable);
        return "{network: " + NETWORKS.get(random.nextInt(networks)) + through + "}";
    }
}

package org.quorate.export.pcs;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.export.pcs.EditableCluster.Kind;
import org.quorate.export.pcs.EditableCluster.Part;

/// A random design, one to three edits of it, and what operators have set on its cluster. The same seed gives the same change.
final class RandomChange {

    /// @param command the command of an operator, with `@1` and `@2` for the names of the subjects
    private record Setting(String option, String command, List<Part> subjects) {

        String line() {
            String line = command;
            for (int i = 0; i < subjects.size(); i++) {
                line = line.replace("@" + (i + 1), subjects.get(i).name);
            }
            return line;
        }
    }

    private static final String BAN = "crm_resource --ban --resource @1 --node @2";
    /// pcs 0.12 has different commands for a service and a fence device.
    private static final String DISABLE = "crm_resource --resource @1 --meta --set-parameter target-role --parameter-value Stopped";

    private final Random random;
    private final EditableCluster cluster;
    private final List<Setting> settings = new ArrayList<>();
    private final List<String> edits = new ArrayList<>();
    private final Set<String> standbyAfterwards = new HashSet<>();
    final String oldDesign;
    final String newDesign;
    /// The commands of the operators: bans and moves, and the others.
    final String oldBans;
    final String oldSwitches;
    /// The same for the objects that remain, with their new names.
    final String newSettings;

    RandomChange(long seed) {
        random = new Random(new Random(seed).nextLong());
        cluster = new EditableCluster(random);
        oldDesign = cluster.yaml();
        for (int count = 2 + random.nextInt(4); settings.size() < count;) {
            Setting setting = setting();
            if (settings.stream().noneMatch(each -> each.option.equals(setting.option) && each.subjects.equals(setting.subjects))) {
                settings.add(setting);
            }
        }
        oldBans = lines(each -> each.option.startsWith("cli-"));
        oldSwitches = lines(each -> !each.option.startsWith("cli-"));
        for (int count = 1 + random.nextInt(3); edits.size() < count || cluster.yaml().equals(oldDesign);) {
            cluster.edit(subjectOfEdit()).ifPresent(edits::add);
        }
        newDesign = cluster.yaml();
        newSettings = lines(this::remains);
        settings.stream().filter(each -> each.option.equals("standby")).forEach(each -> standbyAfterwards.add(each.subjects
                .getFirst().name));
    }

    /// Most edits concern an object that has a setting.
    private Part subjectOfEdit() {
        List<Part> affected = settings.stream().flatMap(each -> each.subjects.stream()).filter(cluster.parts::contains).toList();
        return cluster.any(affected.isEmpty() || random.nextInt(3) == 0 ? cluster.parts : affected);
    }

    private Setting setting() {
        Part node = cluster.any(Kind.NODE, Kind.REMOTE, Kind.GUEST);
        Part other = cluster.any(Kind.REMOTE, Kind.GUEST);
        Part service = cluster.any(Kind.SERVICE);
        return switch (random.nextInt(16)) {
            case 0, 1, 2 -> ofNode("standby", random.nextBoolean() ? node : other);
            case 3 -> ofNode("maintenance", node);
            case 4, 5, 6 -> new Setting("target-role", "live resource disable @1",
                    List.of(cluster.any(Kind.SERVICE, Kind.GROUP, Kind.REMOTE, Kind.VM)));
            case 7 -> new Setting("is-managed", "live resource unmanage @1" + (random.nextBoolean() ? " --monitor" : ""), List.of(service));
            case 8 -> new Setting("maintenance", "live resource meta @1 maintenance=true", List.of(service));
            case 9 -> new Setting("maintenance-mode", "live property set maintenance-mode=true", List.of());
            case 10 -> new Setting("target-role", DISABLE, List.of(cluster.any(Kind.DEVICE, Kind.SERVICE)));
            case 11 -> move(service, node);
            case 12, 13 -> new Setting("cli-ban", BAN + " --lifetime P1D", List.of(service, other));
            default -> new Setting("cli-ban", BAN, List.of(service, random.nextBoolean() ? node : other));
        };
    }

    /// A move would clear a ban from the same node, so it is written as pcs leaves it.
    private Setting move(Part service, Part node) {
        boolean hasMove = settings.stream().anyMatch(each -> each.option.equals("cli-prefer"));
        return hasMove ? setting() : new Setting("cli-prefer", """
                cibadmin --create -o constraints --xml-text \
                '<rsc_location id="cli-prefer-@1" rsc="@1" role="Started" node="@2" score="INFINITY"/>'""", List.of(service, node));
    }

    /// On a running cluster, the attribute manager creates the entry of a remote or guest node.
    private static Setting ofNode(String option, Part node) {
        String entry = "cibadmin --modify --allow-create -o nodes --xml-text '<node id=\"@1\" uname=\"@1\" type=\"remote\"/>'; ";
        return new Setting(option, (node.kind == Kind.NODE ? "" : entry) + "live node " + option + " @1", List.of(node));
    }

    private boolean remains(Setting setting) {
        boolean isOverruled = setting.option.equals("target-role")
                && (setting.subjects.getFirst().isStartedByDesign || isRenamedConnection(setting.subjects.getFirst()));
        return cluster.parts.containsAll(setting.subjects) && !isOverruled;
    }

    private boolean isRenamedConnection(Part part) {
        return part.kind == Kind.REMOTE && part.isRenamed() && cluster.parts.contains(part);
    }

    private String lines(Predicate<Setting> filter) {
        return String.join("\n", settings.stream().filter(filter).map(Setting::line).toList());
    }

    boolean renamesDisabledConnection() {
        return settings.stream().anyMatch(each -> each.option.equals("target-role") && isRenamedConnection(each.subjects.getFirst()));
    }

    /// Whether operators have unmanaged something, and the change removes or renames it or a node on which it may run.
    boolean mayRemoveUnmanaged() {
        List<Part> leaving = cluster.original.stream().filter(each -> each.isRenamed() || !cluster.parts.contains(each)).toList();
        boolean losesNode = leaving.stream().anyMatch(each -> List.of(Kind.REMOTE, Kind.GUEST, Kind.VM).contains(each.kind));
        for (Setting setting : settings) {
            boolean isOfService = setting.subjects.stream().anyMatch(each -> each.kind == Kind.SERVICE);
            boolean isAffected = losesNode || (isOfService ? leaving.containsAll(setting.subjects) : !leaving.isEmpty());
            if (isAffected && Set.of("is-managed", "maintenance", "maintenance-mode").contains(setting.option)) {
                return true;
            }
        }
        return false;
    }

    /// The old names of the services that operators have unmanaged or put into maintenance.
    Stream<String> unmanagedServices() {
        return settings.stream().filter(each -> Set.of("is-managed", "maintenance").contains(each.option))
                .flatMap(each -> each.subjects.stream()).filter(each -> each.kind == Kind.SERVICE).map(each -> each.firstName);
    }

    Set<String> standbyAfterwards() {
        return Collections.unmodifiableSet(standbyAfterwards);
    }

    @Override
    public String toString() {
        return String.join("; ", edits) + "\n" + oldBans + "\n" + oldSwitches;
    }
}

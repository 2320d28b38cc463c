package org.quorate.simulate.agreement;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.quorate.finding.UnusableFileException;
import org.quorate.importing.Importer;
import org.quorate.importing.NamedText;
import org.quorate.model.Design;

/// Creates a cluster of VMs that can migrate live. Each VM is ordered after storage of some shape, and usually colocated with it.
final class RandomHypervisors {

    private record Storage(String name, boolean isPromotable) {}

    private final SplittableRandom random;
    private final List<String> lines = new ArrayList<>();
    private final List<String> nodes = new ArrayList<>();
    private final List<Storage> storage = new ArrayList<>();

    private RandomHypervisors(int seed) {
        random = new SplittableRandom(seed);
    }

    static Design design(int seed) {
        try {
            return Importer.read(List.of(new NamedText("cluster.crm", text(seed))), false).design();
        } catch (UnusableFileException broken) {
            throw new IllegalStateException(broken);
        }
    }

    /// Returns the configuration in crmsh's syntax.
    static String text(int seed) {
        RandomHypervisors cluster = new RandomHypervisors(seed);
        cluster.addAll();
        return String.join("\n", cluster.lines) + "\n";
    }

    private void addAll() {
        for (int number = 1, count = 3 + random.nextInt(2); number <= count; number++) {
            nodes.add("n" + number);
            add("node %d: n%d", number, number);
        }
        add("primitive fence stonith:fence_apc_snmp params ip=10.0.0.1 pcmk_host_list=\"%s\"", String.join(" ", nodes));
        add("property cib-bootstrap-options: stonith-enabled=true dc-version=2.1.5");
        add("rsc_defaults rsc-options: resource-stickiness=%s", any(List.of("0", "1", "1000")));
        for (int number = 1, count = 1 + random.nextInt(2); number <= count; number++) {
            Storage added = addStorage("store" + number);
            if (!storage.isEmpty() && chance(2)) {
                addDependency(storage.getLast(), added.name());
            }
            storage.add(added);
        }
        for (int number = 1; number <= 3; number++) {
            addVm("vm" + number);
        }
    }

    private Storage addStorage(String name) {
        String meta = "meta interleave=" + !chance(3) + (chance(4) ? " clone-max=2" : "");
        int shape = random.nextInt(10);
        switch (shape) {
            case 0 -> addPrimitive(name, "heartbeat:Dummy", "allow-migrate=" + chance(2));
            case 1 -> addGroup(name);
            case 2, 3 -> {
                addGroup(name + "-g");
                add("clone %s %s-g %s", name, name, meta);
            }
            case 4, 5 -> {
                addPrimitive(name + "-i", "pacemaker:Stateful", "allow-migrate=false");
                add("clone %s %s-i %s promotable=true promoted-max=%d", name, name, meta, 1 + random.nextInt(nodes.size()));
            }
            default -> {
                addPrimitive(name + "-i", "heartbeat:Dummy", "allow-migrate=false");
                add("clone %s %s-i %s%s", name, name, meta, chance(6) ? " clone-min=2" : "");
            }
        }
        keepOutOfGuests(name);
        return new Storage(name, shape == 4 || shape == 5);
    }

    private void addGroup(String name) {
        addPrimitive(name + "-a", "heartbeat:Dummy", "allow-migrate=false");
        addPrimitive(name + "-b", "heartbeat:Dummy", "allow-migrate=false");
        add("group %s %s-a %s-b", name, name, name);
    }

    private void addVm(String vm) {
        boolean isGuest = chance(4);
        addPrimitive(vm, "heartbeat:VirtualDomain", "allow-migrate=true" + (isGuest ? " remote-node=" + vm + "-guest" : ""));
        String unit = vm;
        if (!isGuest && chance(4)) {
            unit = vm + "-group";
            addPrimitive(vm + "-aid", "heartbeat:Dummy", "allow-migrate=" + chance(2));
            add(chance(2) ? "group %1$s %2$s-aid %2$s" : "group %1$s %2$s %2$s-aid", unit, vm);
        }
        add("location %s-home %s 100: %s", vm, unit, any(nodes.subList(0, 2)));
        keepOutOfGuests(unit);
        addDependency(any(storage), unit);
        if (chance(4)) {
            storage.add(new Storage(unit, false));
        }
    }

    private void addDependency(Storage first, String then) {
        boolean needsPromotion = first.isPromotable() && !chance(3);
        add("order %s-after %s: %s:%s %s:start%s", then, chance(8) ? "Optional" : "Mandatory", first.name(),
                needsPromotion ? "promote" : "start", then, chance(8) ? " symmetrical=false" : "");
        if (!chance(4)) {
            add("colocation %s-with inf: %s %s%s", then, then, first.name(), needsPromotion ? ":Promoted" : "");
        }
    }

    private void keepOutOfGuests(String resource) {
        add("location %1$s-on-hosts %1$s resource-discovery=never rule -inf: #kind ne cluster", resource);
    }

    private void addPrimitive(String name, String agent, String meta) {
        add("primitive %s ocf:%s meta %s op monitor interval=10s", name, agent, meta);
    }

    @SuppressWarnings("AnnotateFormatMethod")
    private void add(String format, Object... values) {
        lines.add(format.formatted(values));
    }

    private boolean chance(int of) {
        return random.nextInt(of) == 0;
    }

    private <T> T any(List<T> list) {
        return list.get(random.nextInt(list.size()));
    }
}

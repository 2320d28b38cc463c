package org.quorate.compose.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.compose.Fresh;
import org.quorate.compose.addresses.UnitAddresses;
import org.quorate.compose.cabling.CablePattern;
import org.quorate.compose.cabling.CableRow;
import org.quorate.compose.cabling.CablingSetup;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Equipment;
import org.quorate.model.Host;
import org.quorate.model.Pdu;
import org.quorate.model.PowerFeed;
import org.quorate.model.PowerSupply;
import org.quorate.model.QuorumDevice;
import org.quorate.model.Rack;
import org.quorate.model.SharedStorage;
import org.quorate.model.Site;
import org.quorate.model.SiteLink;
import org.quorate.model.Topology;
import org.quorate.model.VirtualMachine;
import org.quorate.model.edit.Edit;

/// Adds the [Infrastructure] of a plan to a design that has its nodes, addresses and fencing.
final class PlannedInfrastructure {

    private final Plan plan;
    private final Infrastructure wanted;
    private final Fresh fresh;
    private final List<Site> sites;
    private final List<Rack> racks;
    private Design design;

    private PlannedInfrastructure(Design design, Plan plan) {
        this.design = design;
        this.plan = plan;
        wanted = plan.infrastructure();
        fresh = new Fresh(design, Design.EMPTY);
        sites = design.topology().all(Site.class).toList();
        racks = design.topology().all(Rack.class).toList();
    }

    static Design addedTo(Design design, Plan plan) {
        PlannedInfrastructure planned = new PlannedInfrastructure(design, plan);
        planned.linkSites();
        design.topology().quorumDevice().ifPresent(planned::place);
        planned.addStorage();
        plan.infrastructure().cabling().ifPresent(planned::cable);
        planned.connectPower();
        return planned.design;
    }

    private void linkSites() {
        for (int from = 0; from < sites.size(); from++) {
            for (Site to : sites.subList(from + 1, sites.size())) {
                for (int i = 0; i < wanted.siteLinks(); i++) {
                    link("link-1", sites.get(from), to);
                }
            }
        }
    }

    private void link(String firstName, Site from, Site to) {
        String name = fresh.next(firstName);
        put(new SiteLink(fresh.id(SiteLink.class, name), name, from.id(), to.id(), Optional.empty(), List.of()));
    }

    private void place(QuorumDevice device) {
        Optional<ElementId> place = switch (wanted.qnetd()) {
            case UNSPECIFIED -> Optional.empty();
            case OWN_SITE -> Optional.of(addQnetdSite());
            case FIRST_SITE -> Optional.of(sites.stream().findFirst()
                    .orElseThrow(() -> new IllegalArgumentException("Enter at least one site, or choose another qnetd location.")).id());
        };
        put(device.withPlace(place));
    }

    private ElementId addQnetdSite() {
        String name = fresh.wanted("qnetd-site");
        Site site = new Site(fresh.id(Site.class, name), name, Optional.empty());
        put(site);
        sites.forEach(other -> link("wan-1", other, site));
        return site.id();
    }

    /// The disks of all guest nodes are on the volume.
    private void addStorage() {
        if (wanted.storage() == Infrastructure.Storage.NONE) {
            return;
        }
        List<VirtualMachine> guests = design.topology().all(VirtualMachine.class).toList();
        ElementId first = fresh.id(SharedStorage.class, "san-1");
        List<ElementId> mirrors =
                wanted.storage() == Infrastructure.Storage.MIRRORED ? List.of(fresh.id(SharedStorage.class, "san-2")) : List.of();
        String volume = guests.isEmpty() ? "data" : "vm-disks";
        addArray(first, 0, List.of(new SharedStorage.Lun(volume, Optional.empty(), Optional.empty(), List.of(), mirrors,
                Optional.empty())));
        mirrors.forEach(mirror -> addArray(mirror, 1, List.of()));
        guests.forEach(vm -> put(vm.withStorage(List.of(first))));
    }

    /// Consecutive racks are in different sites.
    private void addArray(ElementId id, int index, List<SharedStorage.Lun> volumes) {
        List<? extends Element> places = racks.isEmpty() ? sites : racks;
        Optional<ElementId> place = places.isEmpty() ? Optional.empty() : Optional.of(places.get(index % places.size()).id());
        put(new SharedStorage(id, "san-" + (index + 1), place, Optional.of("iSCSI"), volumes, List.of(), List.of()));
    }

    private void cable(CablePattern pattern) {
        CablingSetup setup = new CablingSetup(design, Facts.of(design.topology()), List.of());
        List<CableRow> proposal = setup.proposal();
        boolean ringHasServices = proposal.stream().anyMatch(row -> row.link().isPresent() && setup.carriesServices(row));
        List<CableRow> rows = new ArrayList<>();
        for (CableRow row : proposal) {
            boolean isWanted = switch (row.purpose()) {
                case CLUSTER -> row.link().orElse(0) == 0 || plan.secondLink().isPresent();
                case SERVICE -> !ringHasServices || setup.carriesServices(row);
                case STORAGE -> row.isWanted();
                case MANAGEMENT -> row.isWanted() && plan.controllers().isPresent();
            };
            boolean isOnlyRing = row.link().isPresent() && plan.secondLink().isEmpty();
            boolean isRedundant = row.isRedundant() || isOnlyRing;
            boolean needsOneSwitch = pattern == CablePattern.TWO_SWITCHES && !isRedundant;
            rows.add(new CableRow(row.network(), row.link(), isWanted, needsOneSwitch ? CablePattern.ONE_SWITCH : pattern, isRedundant));
        }
        design = UnitAddresses.keptTogether(setup.edit(rows)).apply(design);
    }

    /// Switches and arrays use the PDUs of their rack, or else the feeds of their site.
    private void connectPower() {
        Topology topology = design.topology();
        for (Equipment device : topology.all(Equipment.class).filter(each -> !(each instanceof Host)).toList()) {
            Stream<? extends Element> sources = topology.find(device.place(), Rack.class).isPresent()
                    ? topology.all(Pdu.class).filter(pdu -> pdu.rack().equals(device.place()))
                    : topology.all(PowerFeed.class).filter(feed -> feed.site().equals(device.place()));
            put(device.withSupplies(sources.map(source -> new PowerSupply(Optional.of(source.id()), Optional.empty())).toList()));
        }
    }

    private void put(Element element) {
        design = Edit.put("", element).apply(design);
    }
}

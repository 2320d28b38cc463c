package org.quorate.compose.cabling;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.address.PaddedAddress;
import org.quorate.address.Subnet;
import org.quorate.analysis.Facts;
import org.quorate.analysis.paths.Links;
import org.quorate.compose.DesignOrigin;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Network;
import org.quorate.model.edit.Edit;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// Cables hosts, arrays and PDUs by one pattern for each network.
public final class CablingSetup {

    private final Design design;
    private final Facts facts;
    private final Set<ElementId> selection;
    private final CabledDevices devices;

    /// @param selection devices, or their nodes, racks or sites; without any of these, all devices are cabled
    public CablingSetup(Design design, Facts facts, Collection<ElementId> selection) {
        this.design = design;
        this.facts = facts;
        this.selection = Set.copyOf(selection);
        devices = new CabledDevices(design.topology(), facts, this.selection);
    }

    /// Returns the networks of the design and the usual ones that it lacks, each with a likely pattern.
    public List<CableRow> proposal() {
        return RowProposal.of(design, facts, devices);
    }

    /// Whether the setup is for all devices of the design.
    public boolean isForAll() {
        return devices.isAll();
    }

    /// Returns a phrase such as `8 hosts and 1 array`.
    public String subject() {
        List<String> counts = new ArrayList<>();
        if (!devices.hosts().isEmpty()) {
            counts.add(Count.of(devices.hosts().size(), "host"));
        }
        if (!devices.arrays().isEmpty()) {
            counts.add(Count.of(devices.arrays().size(), "array"));
        }
        if (!devices.pdus().isEmpty()) {
            counts.add(Count.of(devices.pdus().size(), "PDU"));
        }
        return Names.listed(counts);
    }

    /// Returns the patterns that a row can have.
    public List<CablePattern> patterns(CableRow row) {
        if (devices.isDirect(row.id())) {
            return List.of(CablePattern.DIRECT);
        }
        List<CablePattern> patterns = new ArrayList<>(CablePattern.of(row.purpose()));
        if (!devices.directEnds(row).isEmpty()) {
            patterns.add(CablePattern.DIRECT);
        }
        return patterns;
    }

    public boolean isNew(CableRow row) {
        return design.topology().find(row.id()).isEmpty();
    }

    /// Whether the design already specifies the subnet of a row.
    public boolean hasFixedSubnet(CableRow row) {
        return design.topology().find(row.id(), Network.class).flatMap(Network::subnet).isPresent();
    }

    /// Whether floating IP addresses, remote nodes or guest nodes have addresses in the subnet of a row.
    public boolean carriesServices(CableRow row) {
        return new KnownAddresses(design.topology(), facts).ofServices().stream().anyMatch(row::contains);
    }

    /// @throws IllegalArgumentException if a subnet is unusable; the message says why
    public CablingResult result(List<CableRow> rows) {
        List<CableRow> effective = rows.stream().filter(row -> row.isWanted() || hasFixedSubnet(row)).toList();
        effective.stream().filter(row -> !hasFixedSubnet(row)).forEach(row -> checkSubnet(row, effective));
        return new CableLayer(design, facts, devices, effective, true).equipAndLay();
    }

    /// Records that the existing cables follow a pattern. It adds no Corosync link. An imported cluster gets no address, and only the
    /// networks and subnets that its addresses or its arrays show.
    public CablingResult describe(CablePattern pattern) {
        boolean isImported = DesignOrigin.isImported(design.topology());
        List<CableRow> rows = new ArrayList<>();
        for (CableRow proposed : proposal()) {
            CableRow row = proposed.withPattern(pattern);
            if (row.purpose() == Network.Purpose.CLUSTER && row.link().isPresent()) {
                row = row.withWanted(row.link().getAsInt() < Math.max(1, Links.of(facts).count()));
            }
            if (isImported && !hasFixedSubnet(row) && !hasKnownAddress(row)) {
                row = row.withSubnet(Optional.empty())
                        .withWanted(
                                row.isWanted() && (!isNew(row) || row.purpose() != Network.Purpose.SERVICE || devices.hasBareOutsider()));
            }
            if (row.isWanted() || hasFixedSubnet(row)) {
                rows.add(row);
            }
        }
        return new CableLayer(design, facts, devices, rows, !isImported).lay();
    }

    private boolean hasKnownAddress(CableRow row) {
        KnownAddresses known = new KnownAddresses(design.topology(), facts);
        return Stream.of(known.on(row), known.ofServices(), known.ofManagement()).flatMap(List::stream).anyMatch(row::contains);
    }

    /// Returns the whole cabling as one edit.
    public Edit edit(List<CableRow> rows) {
        Design cabled = result(rows).design();
        return Edit.of("Cable " + subject(), present -> present.equals(design) ? cabled
                : new CablingSetup(present, Facts.of(present.topology()), selection).result(rows).design());
    }

    private void checkSubnet(CableRow row, List<CableRow> rows) {
        if (row.network().subnet().isEmpty()) {
            return;
        }
        String name = row.network().name();
        String text = row.network().subnet().orElseThrow();
        if (PaddedAddress.occursIn(text)) {
            throw new IllegalArgumentException(PaddedAddress.REFUSAL);
        }
        Subnet subnet = row.subnet().orElseThrow(
                () -> new IllegalArgumentException("%s is not a subnet. For %s, enter one such as 10.0.0.0/24.".formatted(text, name)));
        for (CableRow other : rows) {
            if (!other.equals(row) && other.subnet().filter(each -> SubnetChoice.overlap(each, subnet)).isPresent()) {
                throw new IllegalArgumentException("The subnets of %s and %s overlap. Change one.".formatted(name, other.network().name()));
            }
        }
        for (String address : new KnownAddresses(design.topology(), facts).on(row)) {
            if (row.excludes(address)) {
                throw new IllegalArgumentException(
                        "%s already has the address %s. Enter a subnet that contains it.".formatted(name, address));
            }
        }
    }
}

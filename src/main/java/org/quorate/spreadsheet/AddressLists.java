package org.quorate.spreadsheet;

import java.util.ArrayList;
import java.util.List;
import org.quorate.address.IpAddress;
import org.quorate.text.NameRanges;

/// Reads and suggests the ways to write the addresses of several machines in one cell.
final class AddressLists {
    private AddressLists() {
    }

    /// The addresses of a list such as `192.0.2.31, .32`; empty if the cell has anything else, or only one address.
    static List<String> read(String cell) {
        List<String> addresses = new ArrayList<>();
        for (String item : NameRanges.listOrItems(cell)) {
            String address = item.startsWith(".") && !addresses.isEmpty() ? withoutLastPart(addresses.getLast()) + item : item;
            if (IpAddress.parseV4(address).isEmpty()) {
                return List.of();
            }
            addresses.add(address);
        }
        return addresses.size() > 1 ? addresses : List.of();
    }

    /// A range of this length, which starts at the given address if that is possible.
    static String exampleRange(String first, int count) {
        if (IpAddress.parseV4(first).isPresent()) {
            int last = Integer.parseInt(first.substring(first.lastIndexOf('.') + 1)) + count - 1;
            if (IpAddress.parseV4(withoutLastPart(first) + "." + last).isPresent()) {
                return first + ".." + last;
            }
        }
        return "192.0.2.11..13";
    }

    private static String withoutLastPart(String address) {
        return address.substring(0, address.lastIndexOf('.'));
    }
}

package org.quorate.address;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class IpAddressTest {

    @ParameterizedTest
    @ValueSource(strings = {"", "localhost", "10.1", "3", "10.0.0.256", "10.0.0.1/24", "node1:3121", "fd00:::1"})
    void namesAndMalformedTextsAreNoAddresses(String text) {
        assertThat(IpAddress.parse(text)).isEmpty();
    }

    @Test
    void spellingsOfOneAddressAreEqual() {
        assertThat(IpAddress.parse("2001:DB8:0:0:0:0:0:1")).isEqualTo(IpAddress.parse("2001:db8::1")).get().hasToString("2001:db8::1");
    }

    @ParameterizedTest
    @CsvSource({"10.0.0.9/25, 10.0.0.127, true", "10.0.0.0/25, 10.0.0.128, false", "fd00::/8, fdff::1, true", "::/0, 10.0.0.1, false"})
    void aSubnetContainsAddressesOfItsFamily(String subnet, String address, boolean expected) {
        assertThat(Subnet.parse(subnet).orElseThrow().contains(IpAddress.parse(address).orElseThrow())).isEqualTo(expected);
    }

    @Test
    void hostsEndBeforeTheBroadcastAddress() {
        Subnet subnet = Subnet.parse("192.168.0.0/23").orElseThrow();

        assertThat(subnet.host(510)).isEqualTo(IpAddress.parse("192.168.1.254"));
        assertThat(subnet.host(511)).isEmpty();
        assertThat(Subnet.parse("192.168.0.0/33")).isEmpty();
    }
}

package io.murmur.protocol.path;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.roster.Address;
import org.junit.jupiter.api.Test;

class SubnetTest {
    @Test
    void aSubnetEndsAtItsPrefixInBothIpVersions() {
        Subnet four = new Subnet(new Address(0, 0xFFFF_C0A8_0502L, 1), 22);
        assertTrue(four.contains(new Address(0, 0xFFFF_C0A8_07FFL, 2)));
        assertFalse(four.contains(new Address(0, 0xFFFF_C0A8_03FFL, 1)));

        Subnet six = new Subnet(new Address(0x2001_0DB8_0000_0100L, 5, 1), 56);
        assertTrue(six.contains(new Address(0x2001_0DB8_0000_01FFL, -1, 2)));
        assertFalse(six.contains(new Address(0x2001_0DB8_0000_0000L, 5, 1)));
        assertFalse(four.contains(six.address()) || six.contains(four.address()));
    }
}

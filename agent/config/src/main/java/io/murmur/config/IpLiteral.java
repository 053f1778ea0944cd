package io.murmur.config;

import java.net.InetAddress;

/** Distinguishes IP addresses from host names without a DNS lookup. */
public final class IpLiteral {
    private IpLiteral() {}

    /** Returns whether the text is an IP address without brackets. */
    public static boolean isAddress(String text) {
        try {
            return InetAddress.ofLiteral(text) != null && text.indexOf('%') < 0 && text.matches(".*[:.].*");
        } catch (IllegalArgumentException e) {
            return false;
        }
    }
}

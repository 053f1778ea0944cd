/** The DNS interface to services and members. {@link io.murmur.sidecar.dns.DnsServer} listens on a loopback address. */
@NullMarked
package io.murmur.sidecar.dns;

import org.jspecify.annotations.NullMarked;

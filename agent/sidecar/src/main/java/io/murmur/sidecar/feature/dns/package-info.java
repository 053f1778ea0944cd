/** The DNS interface to services and members. {@link io.murmur.sidecar.feature.dns.DnsServer} listens on a loopback address. */
@NullMarked
package io.murmur.sidecar.feature.dns;

import org.jspecify.annotations.NullMarked;

/**
 * The certificate authority and the files that it signs. It exchanges only text files
 * ({@link io.murmur.sidecar.trust.authority.SwarmFile}) with operators and agents, so it needs neither an agent nor a
 * network.
 */
@NullMarked
package io.murmur.sidecar.trust.authority;

import org.jspecify.annotations.NullMarked;

/** Reports what the agent refuses, and which members have provably broken the protocol. */
@NullMarked
package io.murmur.sidecar.host.refusal;

import org.jspecify.annotations.NullMarked;

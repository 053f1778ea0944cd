/** API access control: roles, tokens, TLS certificates and the audit log. */
@NullMarked
package io.murmur.sidecar.trust.access;

import org.jspecify.annotations.NullMarked;

/** The authority's commands: its key, passports, issuers and revocations. */
@NullMarked
package io.murmur.sidecar.cli.authority;

import org.jspecify.annotations.NullMarked;

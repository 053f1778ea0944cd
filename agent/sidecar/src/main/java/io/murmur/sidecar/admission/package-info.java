/** Which agents may be members: passports at the greeting, and their revocation. */
@NullMarked
package io.murmur.sidecar.admission;

import org.jspecify.annotations.NullMarked;

/** Which agents may be members: passports at the greeting, and their revocation. */
@NullMarked
package io.murmur.sidecar.feature.admission;

import org.jspecify.annotations.NullMarked;

/**
 * Support for generated pages of the manual. Each page has a test, in the module it describes, that keeps it current.
 */
@NullMarked
package io.murmur.protocol.manual;

import org.jspecify.annotations.NullMarked;

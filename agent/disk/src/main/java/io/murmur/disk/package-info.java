/** Changes to files that survive a crash or a power cut, and deadlines for erasure. No other code renames a file. */
@NullMarked
package io.murmur.disk;

import org.jspecify.annotations.NullMarked;

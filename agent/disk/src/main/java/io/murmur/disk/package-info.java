/**
 * Changes to files that survive a crash or a power cut, deadlines for erasure, and temporary directories. No other code
 * renames a file.
 */
@NullMarked
package io.murmur.disk;

import org.jspecify.annotations.NullMarked;

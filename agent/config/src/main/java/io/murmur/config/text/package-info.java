/** Reads the text files and YAML that people write, and locates their mistakes. */
@NullMarked
package io.murmur.config.text;

import org.jspecify.annotations.NullMarked;

/** Decoding of text files and YAML, with errors that point to a line and column, and the formats of messages. */
@NullMarked
package io.murmur.config.text;

import org.jspecify.annotations.NullMarked;

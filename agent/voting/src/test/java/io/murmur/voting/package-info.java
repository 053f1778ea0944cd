@NullMarked
package io.murmur.voting;

import org.jspecify.annotations.NullMarked;

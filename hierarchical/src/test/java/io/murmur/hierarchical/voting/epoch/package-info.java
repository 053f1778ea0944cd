@NullMarked
package io.murmur.hierarchical.voting.epoch;

import org.jspecify.annotations.NullMarked;

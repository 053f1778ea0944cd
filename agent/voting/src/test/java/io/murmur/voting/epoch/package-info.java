@NullMarked
package io.murmur.voting.epoch;

import org.jspecify.annotations.NullMarked;

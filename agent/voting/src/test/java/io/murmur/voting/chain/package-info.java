@NullMarked
package io.murmur.voting.chain;

import org.jspecify.annotations.NullMarked;

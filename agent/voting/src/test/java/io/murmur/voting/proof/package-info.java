@NullMarked
package io.murmur.voting.proof;

import org.jspecify.annotations.NullMarked;

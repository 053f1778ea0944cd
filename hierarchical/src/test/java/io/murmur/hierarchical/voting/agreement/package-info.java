@NullMarked
package io.murmur.hierarchical.voting.agreement;

import org.jspecify.annotations.NullMarked;

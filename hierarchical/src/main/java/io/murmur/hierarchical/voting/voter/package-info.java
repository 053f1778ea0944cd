/** What an agent does while it is in the voter set. */
@NullMarked
package io.murmur.hierarchical.voting.voter;

import org.jspecify.annotations.NullMarked;

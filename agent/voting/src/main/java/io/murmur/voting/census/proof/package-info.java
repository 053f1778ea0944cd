/**
 * The roll, question and certificate of a census, with their encodings. Verifying a certificate needs nothing else.
 */
@NullMarked
package io.murmur.voting.census.proof;

import org.jspecify.annotations.NullMarked;

/**
 * BLS signatures on the curve BLS12-381, which add up to one signature. The scheme is the proof-of-possession
 * ciphersuite with public keys in G1, and the arithmetic is that of the native library blst.
 */
@NullMarked
package io.murmur.bls;

import org.jspecify.annotations.NullMarked;

/**
 * What the routes that answer for the whole swarm share: their parameters, the blocking call of a gather, and the
 * document that says whom an answer covers.
 */
@NullMarked
package io.murmur.sidecar.api.gather;

import org.jspecify.annotations.NullMarked;

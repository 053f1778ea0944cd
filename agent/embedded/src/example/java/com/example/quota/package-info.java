/** An example: agents that share a limited capacity in proportion to their demand. */
@NullMarked
package com.example.quota;

import org.jspecify.annotations.NullMarked;
